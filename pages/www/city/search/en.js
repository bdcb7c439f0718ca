/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  results: 'Results',
  searching: 'Searching',
  nothingFound: 'Nothing found',
  numberedOrders: 'Orders · each store counts from #1 every day',
  allOrders: 'Show all matching orders',
  points: 'Recycling points',
  organisations: 'Chains, fleets and platforms',
  hint: 'Type a whole phone number or email address to find a buyer’s orders. Lookups by phone are logged.',
};
