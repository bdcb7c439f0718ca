/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  groupBuy: 'Group buy',
  tomorrow: 'tomorrow',
  until: time => `Closes ${time}`,
  pickUpAt: place => `Pick up at ${place}`,
  join: 'Join',
  missing: count => `${count} more ${count === 1 ? 'order' : 'orders'} needed`,
  enough: left => `Minimum reached, ${left} ${left === 1 ? 'place' : 'places'} left`,
  count: (orders, fewest) => (orders > fewest ? `${orders} orders` : `${orders} of ${fewest}`),
  members: 'For members of a programme only',
  headStart: time => `Priority members only until ${time}`,
  refund: 'Full refund if too few join',
  states: {
    full: 'No places left',
    open: 'Taking orders',
    closing: 'Closed',
    going_ahead: 'Going ahead',
    round_too_small: 'Cancelled: too few orders',
    round_cancelled: 'Cancelled by the store',
  },
  share: 'Share with neighbours',
  canteen: 'Canteen',
  seeMenu: 'See the menu',
};
