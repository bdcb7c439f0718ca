/// Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  nothingFound: 'Sem resultados',
  rangeOf: (range, total) => `${range} de ${total}`,
  previous: 'Página anterior',
  next: 'Página seguinte',
  showMore: count => `Mostrar mais ${count}`,
  actions: 'Ações',
};
