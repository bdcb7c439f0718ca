/// Chinese texts.
export default {
  handedOver: '已交付',
  onTime: (/** @type {string} */ time) => `${time} 准时送达`,
  yourPay: '本单收入',
  payOnceConfirmed: '本单收入，确认后入账',
  deliveries: (/** @type {number} */ count) => `${count} 单`,
  cashToHandIn: '待上交现金',
  fromThisOrder: (/** @type {string} */ sum) => `其中本单 ${sum}`,
  saved: '已保存在手机上',
  beingSent: '正在同步，请保持本页面打开。',
  sentLater: '联网后自动同步，请保持本页面打开。',
  nextStop: '下一站',
  done: '完成',
};
