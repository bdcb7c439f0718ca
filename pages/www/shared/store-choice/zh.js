/// Chinese texts.

/** @param {number} metres */
const length = metres =>
  metres < 1000 ? `${metres} 米` : `${(Math.round(metres / 100) / 10).toLocaleString('zh')} 公里`;

export default {
  why: '为什么是这家店？',
  rule: '优先选择商品齐全的门店，其中最快送达的接单。',
  named: '下单时已指定这家门店。',
  chosen: '已选中',
  skipped: '未选用',
  slower: '送达较慢',
  farther: '一样快，但距离不占优',
  lacksItems: '部分商品缺货',
  total: (/** @type {number} */ minutes) => `共约 ${minutes} 分钟`,
  away: (/** @type {number} */ metres) => `直线 ${length(metres)}`,
  byRoad: (/** @type {number} */ metres, /** @type {number} */ minutes) => `沿道路 ${length(metres)}，${minutes} 分钟`,
  straight: (/** @type {number} */ metres, /** @type {number} */ minutes) =>
    `直线 ${length(metres)}，按直线估算 ${minutes} 分钟`,
  estimated: (/** @type {number} */ metres, /** @type {number} */ minutes) =>
    `直线 ${length(metres)}，约 ${minutes} 分钟（按直线估算，未按道路计算）`,
  reasons: {
    out_of_reach: '不在配送范围',
    store_closed: '已打烊',
    store_busy: '门店繁忙',
    store_paused: '暂停接单',
    load_cap: '订单已满',
    licence_missing: '没有所需的许可证',
    capability_missing: '现在不提供这类商品',
    item_not_carried: '不卖这些商品',
    item_sold_out: '商品已售完',
    price_higher: '价格更高',
    no_courier: '暂无骑手在岗',
    outside_delivery_hours: '不在配送时段',
    promise_unreachable: '送达太慢',
    window_unreachable: '赶不上所选时段',
    declined: '门店未接单',
    offer_expired: '门店没有回应',
    withdrawn: '派单已撤回',
  },
};
