/// Chinese texts. en.js has the same keys.
export default {
  nothingFound: '没有符合条件的记录',
  rangeOf: (/** @type {string} */ range, /** @type {string} */ total) => `第 ${range} 条，共 ${total} 条`,
  previous: '上一页',
  next: '下一页',
  showMore: (/** @type {number} */ count) => `展开其余 ${count} 项`,
  actions: '操作',
};
