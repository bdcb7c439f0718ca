/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  nothingFound: 'Nothing found',
  rangeOf: (range, total) => `${range} of ${total}`,
  previous: 'Previous page',
  next: 'Next page',
  showMore: count => `Show ${count} more`,
  actions: 'Actions',
};
