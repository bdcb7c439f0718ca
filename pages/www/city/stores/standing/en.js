/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Change of owner or closure',
  actions: { suspended: 'Suspend', retired: 'Retire', active: 'Reinstate' },
  meanings: {
    suspended:
      'The store takes no orders until you reinstate it, and cannot reopen itself. Residents read that it is closed for now.',
    retired:
      'The store closes for good and disappears from Nearby. Its orders, receipts and statements stay. Its webhooks, printer and open invitations are removed.',
    active: 'The store takes orders again within its opening hours.',
  },
  reason: 'Reason',
  reasonMeans: 'The store sees it, but residents do not',
  cancelAccepted: 'Cancel the accepted orders. Buyers pay nothing and are notified',
  removeLogins: 'Remove the store’s logins',
  removeConnections:
    'Remove the logins, webhooks, printer and open invitations. Payment accounts need a new confirmation',
  phone: 'The store’s phone',
  phoneMeans: 'It gets the SMS about waiting orders. If you leave it empty, the former number is removed',
  removeLicences: 'Remove the former owner’s licences',
  newOwner: 'New owner',
  newOwnerMeans:
    'Earlier receipts keep the former seller. The new owner takes over the items, ratings and open orders, but sees no earlier orders. Standing orders are removed, with their orders in open meals. Check the payment accounts afterwards.',
  recordOwner: 'Record the new owner',
  ownerRecorded: 'Recorded. Invite the new owner under Logins.',
  stillOpen: 'Still open',
  nothingOpen: 'The store has no open orders, balance or logins.',
  waitingOrders: 'Orders not accepted yet',
  acceptedOrders: 'Accepted orders',
  ordersUnderWay: 'Orders on their way',
  areDelivered: 'Their delivery continues',
  openRounds: 'Open group buys',
  openClaims: 'Open refund requests',
  storeOwes: 'The store owes',
  storeIsOwed: 'The store is owed',
  logins: 'Logins',
  loginsMean: 'They can read the orders and the statement until they are removed',
  ifClosed: {
    waiting: 'They go to another store, or end free of charge',
    accepted: 'The store can finish them, unless you cancel them',
    rounds: 'They are cancelled free of charge',
    claims: 'Decide them under Needs attention. A refund can change the balance',
    balance: 'Settle it under Money',
  },
  ifSold: {
    waiting: 'The new owner will be their seller. Those of standing orders are cancelled',
    accepted: 'They keep the former seller',
    rounds: 'The new owner will supply them',
    claims: 'Decide them first under Needs attention. A later refund is in the new owner’s statement',
    balance: 'Settle it with the former owner first, or it passes to the new one',
  },
};
