/// The word lists of a language file, each with English examples. Their keys begin with `words.`.

export const WORD_LISTS = {
  restricted: {
    alcohol: 'alcohol, beer, wine, red wine, sparkling wine, spirits',
    tobacco: 'tobacco, tobacco products, cigarettes, vapes',
    medicine: 'medicine, pharmacy, painkillers',
    exceptions: 'non-alcoholic*, *cooking wine',
  },
  // By the name of the picture in shared/goods-kinds.
  category: {
    carton: 'dairy, milk, cheese',
    bread: 'bakery, bread',
    greens: 'vegetable, salad',
    fruit: 'fruit',
    meat: 'meat, sausage',
    fish: 'fish, seafood',
    eggs: 'eggs',
    bottle: 'drink, water, juice',
    flask: 'beer, wine, spirits',
    medicine: 'medicine, pharmacy',
  },
  column: {
    sku: 'item no, product code',
    barcode: 'barcode, EAN',
    name: 'product name, description',
    price: 'selling price, price with tax',
    onHand: 'stock, in stock',
    category: 'category, department',
    unit: 'unit, unit of measure',
    size: 'size, contents',
    taxRate: 'tax rate, VAT rate',
    weighed: 'sold by weight',
    onSale: 'on sale',
    keywords: 'search words',
    details: 'product details',
  },
};
