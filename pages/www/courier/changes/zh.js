/// Chinese texts. en.js has the same keys.
export default {
  cancelled: (/** @type {string} */ order) => `${order} 已取消`,
  byStore: '门店无法供货。',
  reassigned: (/** @type {string} */ order) => `${order} 已转派其他骑手`,
  goesBack: (/** @type {string} */ order) => `${order} 需退回门店`,
  isBack: (/** @type {string} */ order) => `${order} 已退回门店`,
  isLost: (/** @type {string} */ order) => `${order} 已结束`,
  returnConfirmed: '退回已确认，无需再输入退回码。',
  sentAgain: '商品将作为新的配送单再次送出。',
  notPickedUp: '尚未取货，本单没有配送费。',
  paid: (/** @type {string} */ sum) => `本单收入 ${sum}。`,
  holdsCash: (/** @type {string} */ sum) => `需上交现金 ${sum}。`,
  refundIsYours: '这笔退款由配送方承担。',
};
