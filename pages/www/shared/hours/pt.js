/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  eachWeek: 'Horário semanal',
  likeFirstDay: 'Copiar segunda para todos os dias',
  openToday: times => `Aberto ${times}`,
  closedToday: 'Fechado',
  todayUntil: 'Aberto até',
  closeToday: 'Fechar hoje',
  openTodayAfterAll: 'Abrir hoje',
  specialDays: 'Dias especiais',
  specialDaysToo: 'Feriados e outras exceções',
  followsHolidays: 'Fechado nos feriados da cidade',
  followsHolidaysHint: 'Para abrir num deles, acrescente-o como dia especial',
  closesForHoliday: days => `Fechado nos feriados da cidade: ${days}. Para receber encomendas, altere o horário.`,
  addDay: 'Adicionar dia',
  asUsual: 'Horário normal',
  nextDayToo: 'Também no dia seguinte',
  closedThen: 'Fechado',
  opensOn: day => `${day}: abre`,
  closesOn: day => `${day}: fecha`,
  addTime: day => `${day}: adicionar horário`,
  removeTime: day => `${day}: remover horário`,
};
