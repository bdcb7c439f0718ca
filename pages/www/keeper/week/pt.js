/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  previous: 'Semana anterior',
  next: 'Semana seguinte',
  thisWeek: 'Esta semana',
  resource: 'Sala ou ferramenta',
  capacity: count => `Até ${count} pessoas`,
  bookedTools: count => `Ferramentas com reserva esta semana: ${count}`,
  search: 'Ferramenta, etiqueta ou pessoa',
  closed: 'Fechado',
  blocked: 'Bloqueado',
  allDay: 'Todo o dia',
  more: count => `Mais ${count}`,
  bookOn: (what, day) => `Reservar ${what}, ${day}`,
  legend: {
    booked: 'Reservado',
    out: 'Em uso ou emprestado',
    asks: 'Por aprovar',
    overdue: 'Em atraso',
    ended: 'Terminado ou bloqueado',
  },
  bars: 'As barras mostram a parte reservada do horário',
  nextToday: 'A seguir, hoje',
  nothingToday: 'Nada mais para hoje.',
  details: 'Detalhes e mais',
  nothingYet: 'Ainda sem salas nem ferramentas',
  block: 'Bloquear horário',
  from: 'Das',
  until: 'Até às',
  wholeDays: 'Vazio para o dia todo',
  sameDay: 'Vazio para o mesmo dia',
  unblock: what => `Desbloquear ${what}?`,
  endingSeries: 'Séries no último mês',
  lastDate: day => `Última data: ${day}`,
};
