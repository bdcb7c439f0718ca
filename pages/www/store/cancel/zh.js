/// Chinese texts.
export default {
  title: (/** @type {string} */ order) => `取消订单 ${order}？`,
  why: '原因',
  reasons: {
    ordered_by_mistake: '录入有误',
    changed_mind: '顾客取消',
    item_sold_out: '商品售罄',
    store_too_busy: '门店太忙',
    store_closed: '门店已打烊',
    other: '其他',
  },
  free: '顾客无需付款，门店也不产生费用。',
  tripIsYours: '商品将退回门店。顾客无需付款，本趟配送费由门店承担。',
  bringBack: '顾客无需付款。请把商品带回门店。',
  customerPays: (/** @type {string} */ fee) => `商品已离店，顾客需支付 ${fee}。`,
  payBack: (/** @type {string} */ amount) => `请退还顾客 ${amount}，并在“经营”中登记。`,
  passOn: '转给其他门店',
  passOnMeans: '订单将转给下一家门店。如果没有其他门店，订单结束，不收取费用。',
  passedOn: '订单已转出',
  cancel: '取消订单',
  cancelled: '订单已取消',
  ended: '该订单已结束。',
};
