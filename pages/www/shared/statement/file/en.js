/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  statement: 'Statement',
  day: 'Date',
  time: 'Time',
  account: 'Account',
  event: 'Event',
  orderNumber: 'Order no.',
  orderDay: 'Order date',
  store: 'Store',
  courier: 'Courier',
  otherParty: 'Paid to or by',
  reference: 'Reference',
  adjustmentReason: 'Reason for the adjustment',
  total: 'Total',
  balance: 'Balance',
  currency: 'Currency',
  id: 'Record ID',
  opening: 'Opening balance',
  voucher: 'Voucher',
  voucherAmount: 'Of which paid by voucher',
};
