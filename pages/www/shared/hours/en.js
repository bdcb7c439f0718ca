/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  eachWeek: 'Weekly hours',
  likeFirstDay: 'Copy Monday to all days',
  openToday: times => `Open ${times}`,
  closedToday: 'Closed',
  todayUntil: 'Open until',
  closeToday: 'Closed today',
  openTodayAfterAll: 'Open today',
  specialDays: 'Special days',
  specialDaysToo: 'Holidays and other exceptions',
  followsHolidays: 'Closed on the city’s holidays',
  followsHolidaysHint: 'To open on one of them, add it as a special day',
  closesForHoliday: days => `Closed for the city’s holidays: ${days}. To take orders, change your hours.`,
  addDay: 'Add a day',
  asUsual: 'As usual',
  nextDayToo: 'Copy to the next day',
  closedThen: 'Closed',
  opensOn: day => `${day} opens`,
  closesOn: day => `${day} closes`,
  addTime: day => `${day}: add hours`,
  removeTime: day => `${day}: remove these hours`,
};
