/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  search: 'Search',
  searchExamples: 'Milk, a drill, shoe repair…',
  services: 'Services',
  borrow: { name: 'Borrow', what: 'Tools, rooms' },
  buy: { name: 'Shop', what: 'Groceries' },
  away: { name: 'Recycle', what: 'Pickups, bins', pickupsOnly: 'Bulky pickups' },
  visits: { name: 'Services', what: 'At home, nearby', nearbyOnly: 'Nearby' },
  orderAgain: 'Order again',
  addAll: 'Reorder all',
  seeAll: 'See all',
  nearby: 'Nearby',
  nearbyWhy: 'Repairs, hairdressers, pharmacies and more.',

  underWay: 'In progress',
  requested: 'Awaiting approval',
  returnBy: time => `On loan · return by ${time}`,
  inUseUntil: time => `In use until ${time}`,
  overdue: 'Overdue',
  unconfirmed: 'Not confirmed',
  missed: 'Missed',
  pickupOf: things => `Recycling pickup: ${things}`,
  weekly: 'Every week',
  datesLeft: count => `Every week, ${count} dates left`,
  moreInOrders: count => `${count} more in Orders`,
};
