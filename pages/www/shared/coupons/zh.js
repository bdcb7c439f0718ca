/// Chinese texts. en.js has the same keys.
export default {
  coupon: '优惠券',
  voucher: '消费券',
  offer: (/** @type {string} */ amount, /** @type {string} */ minimum) => `满 ${minimum} 减 ${amount}`,
  add: (/** @type {string} */ lacking, /** @type {string} */ amount) => `再买 ${lacking} 可减 ${amount}`,
  reduced: (/** @type {string} */ sum) => `缺货商品如果没有替换，则不收费，优惠相应减为约 ${sum}。`,
  ageRestricted: '含烟酒等限龄商品的订单不能用消费券',
  left: (/** @type {number} */ count) => `还剩 ${count} 张`,
  festival: '节庆活动',
};
