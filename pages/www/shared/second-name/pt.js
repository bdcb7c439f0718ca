/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  name: 'Noutra língua (opcional)',
  place: 'Local noutra língua (opcional)',
  address: 'Morada noutra língua (opcional)',
};
