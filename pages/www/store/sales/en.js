/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  sales: 'Sales',
  orders: 'Past orders',
  underWay: 'Packed, not yet with the customer',
  underWayMeans: 'They count as sales once the customer has them.',
  returned: 'Returned orders',
  returnedMeans: 'Check the goods. The customer does not pay for those that you can sell again.',
  checkGoods: 'Check the goods',
  whichResaleable: 'What can you sell again?',
  resaleMeans:
    'Ticked goods are refunded to the customer and deducted from your sales. The stock does not change. You can answer only once.',
  confirm: 'Confirm',
};
