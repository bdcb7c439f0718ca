/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  tabs: { now: 'Now', accounts: 'Accounts', couriers: 'Couriers' },
  title: 'Fleet',
  noFleet: 'This account belongs to no fleet.',
  withCity: 'Your account with the city',
  statement: 'Statement',
  couriers: 'Your couriers',
  couriersMean: 'Receive their cash or pay them, then record it here.',
};
