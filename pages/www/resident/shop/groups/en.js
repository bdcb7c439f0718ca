/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  orders: count => `${count} orders`,
  ownOrder: (name, store) => `${name} comes from ${store}, as a separate order.`,
  severalStores: count => `Your items come from ${count} stores, so they make ${count} orders.`,
  orderFirst: 'Order this first',
  orderedNext: 'Still in your cart, to order next',
  placeFirstOf: count => `Place order 1 of ${count}`,
  firstOf: count => `1 of ${count}`,
  totalOf: count => `Total of ${count} orders`,
  unavailable: 'Cannot be ordered now',
  someUnavailable: count => `${count} unavailable`,
  notSold: 'No longer on sale',
  outOfReach: 'Its store does not serve this address',
  storeClosed: 'Its store is closed',
  remove: 'Remove',
  tryOtherStores: 'Try other stores',
  priceChanged: 'price changed',
  changedByStore: (name, was, now) => `${name} now costs ${now} instead of ${was}: the store has changed the price.`,
  specialEnded: (name, was, now) => `${name} now costs ${now} instead of ${was}: the special price has ended.`,
  otherStore: (name, was, now, store) =>
    `${name} costs ${now} instead of ${was}, because this order comes from ${store}.`,
  keepPrice: price => `Order it separately for ${price}`,
  youSave: sum => `Special prices save you ${sum}`,
};
