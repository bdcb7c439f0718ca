/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: order => `Cancel ${order}?`,
  why: 'Reason',
  reasons: {
    ordered_by_mistake: 'Entered by mistake',
    changed_mind: 'The customer cancelled',
    item_sold_out: 'Sold out',
    store_too_busy: 'Too busy',
    store_closed: 'Store closed',
    other: 'Other',
  },
  free: 'The customer pays nothing, and neither do you.',
  tripIsYours: 'The bag comes back. The customer pays nothing, and you pay for the courier’s trip.',
  bringBack: 'The customer pays nothing. Bring the bag back to the store.',
  customerPays: fee => `The bag has left, so the customer pays ${fee}.`,
  payBack: amount => `Give the customer ${amount} back, and record that under Sales.`,
  passOn: 'Pass to another store',
  passOnMeans: 'The next store is asked. If there is none, the order ends free of charge.',
  passedOn: 'Order passed on',
  cancel: 'Cancel order',
  cancelled: 'Order cancelled',
  ended: 'This order has already ended.',
};
