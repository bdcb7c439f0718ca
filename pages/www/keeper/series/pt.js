/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Série',
  cashForAll: sum => `Recebi ${sum} em dinheiro por todas as datas`,
  cancel: 'Cancelar todas as datas restantes',
  until: 'Repetir todas as semanas até (opcional)',
  skipped: count => `Datas indisponíveis que ficaram de fora: ${count}`,
  override: 'Ignorar os limites de duração, antecedência e utilização',
  endDay: 'Último dia, se for outro (opcional)',
  fortnightly: 'Só de duas em duas semanas',
};
