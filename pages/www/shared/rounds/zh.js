/// Chinese texts for group buying.
export default {
  groupBuy: '邻里团购',
  tomorrow: '明天',
  until: (/** @type {string} */ time) => `${time} 截单`,
  pickUpAt: (/** @type {string} */ place) => `${place}自提`,
  join: '去参团',
  missing: (/** @type {number} */ count) => `还差 ${count} 单成团`,
  enough: (/** @type {number} */ left) => `已达成团单数，还剩 ${left} 个名额`,
  count: (/** @type {number} */ orders, /** @type {number} */ fewest) =>
    orders > fewest ? `已有 ${orders} 单` : `${orders} / ${fewest} 单`,
  members: '仅限名单内的居民参加',
  headStart: (/** @type {string} */ time) => `${time} 前仅限优先对象`,
  refund: '不成团全额退款',
  states: {
    full: '名额已满',
    open: '可预订',
    closing: '已截单',
    going_ahead: '已成团',
    round_too_small: '人数不足，未成团',
    round_cancelled: '门店已取消',
  },
  share: '分享给邻居',
  canteen: '社区食堂',
  seeMenu: '看菜单',
};
