/// 中文。商家信息和评价。
export default {
  seller: '销售方',
  registration: '营业执照',
  licences: { food: '食品经营许可', fresh_food: '生鲜经营许可', medicine: '药品经营许可', tobacco: '烟草专卖许可', alcohol: '酒类经营许可', publications: '出版物经营许可' },
  verified: '已核验',
  validUntil: (/** @type {string} */ day) => `有效期至 ${day}`,
  allDay: '24 小时营业',
  machineNearby: (/** @type {string} */ name) => `附近自助取货：${name}`,
  machine: '自动售货机：先付款，再到机器上输入自提码。',
  closedToday: '今天休息',
  afterSales: '售后',
  afterSalesHow: '商品有问题，可在订单页申请售后',
  rating: (/** @type {string} */ average, /** @type {number} */ count) => `${average} 分 · ${count} 条评价`,
  stars: (/** @type {number} */ count) => `${count} 星`,
  noRatings: '暂无评价',
  reply: (/** @type {string} */ text) => `商家回复：${text}`,
};
