/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  addOrImport: 'Add or import',
  categories: 'Categories',
  allItems: 'All items',
  noCategory: 'No category',
  found: 'Search results',
  states: 'Stock',
  views: {
    '': 'All',
    short: 'Short',
    missing: 'Missing',
    blocked: 'Not allowed',
    low: 'Low',
    out: 'Sold out',
    off_sale: 'Off sale',
  },
  item: 'Item',
  inStock: 'In stock',
  offSale: 'Not on sale',
  photos: 'Item photos',
  bringFile: 'Import spreadsheet',
  takeFile: 'Export spreadsheet',
  ordersNeed: count => `Orders need ${count} more`,
  forSale: 'For sale',
  isForSale: name => `${name} for sale`,
  reserved: amount => `${amount} reserved`,
  takenOffSale: name => `${name} is off sale`,
  noItemsYet: 'No items yet',
  addFirst: 'Add an item, or import a spreadsheet.',
  narrowSearch: 'These are the best matches. Type more to find others.',
  notCounted: 'Not counted',
  mark: { today: 'Sold out today', until_further_notice: 'Keep sold out', none: 'Back on sale' },
  marked: {
    today: 'Sold out until tomorrow',
    until_further_notice: 'Sold out until further notice',
    none: 'On sale again',
  },
  countHint: 'Leave it empty if you do not count this item. It is then on sale until you mark it sold out.',
  countMeans: recorded =>
    `This replaces the recorded stock of ${recorded}. Include the goods in packed bags that are still in the store.`,
  noBarcode: 'Leave empty if it has none',
  updated: time => `Stock last updated ${time}`,
  tillIsQuiet: time =>
    `Your till has sent no updates since ${time}. Prices and stock may be out of date. Check that the till and its link to Yike are running.`,
  fromTill: 'Update from the till',
};
