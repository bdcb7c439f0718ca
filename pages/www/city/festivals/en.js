/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  festivals: 'Festivals',
  add: 'New festival',
  addIt: 'Add festival',
  about:
    'A festival has a public page with its vouchers and stores. Residents see it under This week nearby once it has a campaign.',
  none: 'No festivals yet',
  dates: 'Dates',
  opens: 'Opens at',
  closes: 'Closes at',
  place: 'Place',
  addVouchers: 'Add vouchers',
  page: 'Public page',
  payer: 'Paid by',
  city: 'The city',
  store: 'The store',
  newSponsor: 'New sponsor',
  sponsorName: 'Name of the sponsor',
  allStores: 'Add all stores',
  noStores: 'Add at least one store.',
  oneStore: 'A campaign that a store pays for has only that store.',
  noSms:
    'This city sends no SMS. Before a resident can take a voucher, open their record and choose “Verify at the desk”. A campaign for earlier customers needs no verification, but excludes newcomers.',
  statement: 'The sponsor’s statement',
  sponsor: 'The sponsor’s logins',
};
