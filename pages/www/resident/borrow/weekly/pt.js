/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  repeat: 'Repetir todas as semanas',
  until: 'Até',
  latest: day => `Pode reservar até ${day}.`,
  book: count => `Reservar ${count} datas`,
  hold: count => `Continuar com ${count} datas`,
  title: 'Todas as semanas',
  skipped: 'Indisponível',
  payAll: 'Um só pagamento cobre o preço e a caução de todas as datas. Ficam guardadas durante 10 minutos.',
  cancel: 'Cancelar todas as datas restantes',
  fortnightly: 'Só de duas em duas semanas',
  fortnightlyTitle: 'De duas em duas semanas',
};
