/// Chinese texts.
import { spaced } from '../../../shared/spaced.js';

export default {
  orders: (/** @type {number} */ count) => `分 ${count} 单`,
  ownOrder: (/** @type {string} */ name, /** @type {string} */ store) => spaced`${name}由${store}供货，需单独下单。`,
  severalStores: (/** @type {number} */ count) => `商品来自 ${count} 家门店，需分 ${count} 单结算。`,
  orderFirst: '先下这一单',
  orderedNext: '以下商品留在购物车，稍后下单',
  placeFirstOf: (/** @type {number} */ count) => `提交第 1 单（共 ${count} 单）`,
  firstOf: (/** @type {number} */ count) => `第 1/${count} 单`,
  totalOf: (/** @type {number} */ count) => `${count} 单合计`,
  unavailable: '暂时无法购买',
  someUnavailable: (/** @type {number} */ count) => `${count} 种无法购买`,
  notSold: '已下架',
  outOfReach: '超出该门店的服务范围',
  storeClosed: '门店暂停营业',
  remove: '移除',
  tryOtherStores: '看看别家有没有',
  priceChanged: '价格有变',
  changedByStore: (/** @type {string} */ name, /** @type {string} */ was, /** @type {string} */ now) =>
    spaced`门店已调价，${name}由 ${was} 变为 ${now}。`,
  specialEnded: (/** @type {string} */ name, /** @type {string} */ was, /** @type {string} */ now) =>
    spaced`特价已结束，${name}由 ${was} 变为 ${now}。`,
  otherStore: (
    /** @type {string} */ name,
    /** @type {string} */ was,
    /** @type {string} */ now,
    /** @type {string} */ store,
  ) => spaced`本单由${store}供货，${name}由 ${was} 变为 ${now}。`,
  keepPrice: (/** @type {string} */ price) => `按 ${price} 单独下单`,
  youSave: (/** @type {string} */ sum) => `特价已省 ${sum}`,
};
