/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Your shop’s link',
  why: 'Customers who open it see only your items, and their orders come only to you. The link never changes.',
  notYet: 'The link works once the operator has approved this store.',
  poster: 'Poster for the door',
  print: 'Print A4 poster',
  scan: 'Scan to order',
  how: 'See our goods and prices on your phone. No app needed.',
};
