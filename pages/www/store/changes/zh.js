/// Chinese texts. en.js has the same keys.
export default {
  nowPickup: (/** @type {string} */ order) => `${order} 已改为自提`,
  goodsOnly: (/** @type {string} */ sum) => `顾客应付 ${sum}，不收配送费。`,
  sentAgain: (/** @type {string} */ order) => `${order} 已由运营人员安排再次配送`,
  cameAfterAll: '顾客最终收下了，商品不再退回。',
  paidAsUsual: '货款照常结算。',
  earns: (/** @type {string} */ sum) => `本单实得 ${sum}。`,
  costs: (/** @type {string} */ sum) => `本单需承担 ${sum}。`,
  earnsNothing: '本单没有收入，也没有扣款。',
};
