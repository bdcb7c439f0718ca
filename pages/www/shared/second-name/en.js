/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  name: 'In a second language (optional)',
  place: 'Place in a second language (optional)',
  address: 'Address in a second language (optional)',
};
