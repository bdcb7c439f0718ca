/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  repeat: 'Repeat every week',
  until: 'Until',
  latest: day => `This can be booked until ${day}.`,
  book: count => `Book ${count} dates`,
  hold: count => `Continue with ${count} dates`,
  title: 'Every week',
  skipped: 'Not available',
  payAll: 'One payment covers the fee and any deposit of every date. The dates are held for 10 minutes.',
  cancel: 'Cancel all remaining dates',
  fortnightly: 'Only every two weeks',
  fortnightlyTitle: 'Every two weeks',
};
