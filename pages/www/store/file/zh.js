/// What is said of a file of items, in Chinese.
export default {
  readWhole: (/** @type {number} */ count) => `${count} 种商品已更新`,
  wouldChange: (/** @type {number} */ count, /** @type {number} */ added) => `会更新 ${count} 种商品${added ? `，其中 ${added} 种是新的` : ''}`,
  readAs: (/** @type {string} */ written, /** @type {string} */ price) => `文件里的售价 ${written} 就是 ${price}`,
  inMajor: (/** @type {string} */ currency) => (currency === 'CNY' ? '是元' : `单位是 ${currency}`),
  inMinor: (/** @type {string} */ currency) => (currency === 'CNY' ? '是分' : `单位是 ${currency} 的分`),
  pricesMove: (/** @type {number} */ count) => `${count} 种价格变动超过一半，请看一下`,
  notInFile: (/** @type {number} */ count) => `${count} 种在售商品不在文件里，它们不变`,
  linesWrong: (/** @type {number} */ count) => `${count} 行有错，不会导入`,
  toMend: '下载有错的行，改好再传',
  countedThen: (/** @type {string} */ time) => `库存按 ${time} 盘点的算`,
  takeThem: (/** @type {number} */ count) => `导入 ${count} 种`,
  problems: {
    price_unit_unclear: '售价用的是哪个单位？',
    currency_not_supported: '售价的表头写的不是本市使用的货币。',
  },
};
