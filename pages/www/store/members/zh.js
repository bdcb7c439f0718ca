/// Chinese texts. en.js has the same keys.
import { spaced } from '../../shared/spaced.js';

export default {
  title: '刷卡助餐 / 保供',
  card: '卡号',
  begin: '请扫描卡上的条码，或输入 16 位卡号',
  find: '查询',
  sixteenDigits: '卡号是 16 位数字。',
  subsidyLeft: (/** @type {string} */ sum) => `补贴还剩 ${sum}`,
  piecesLeft: (/** @type {number} */ count) => `本户还可买 ${count} 件`,
  moreOn: (/** @type {string} */ day) => `${day} 恢复额度`,
  ceiling: (/** @type {string} */ sum) => `高于限价 ${sum}`,
  noGoods: '本店还没有该项目的商品，请先在“商品”中添加。',
  choose: '请选择商品',
  take: (/** @type {string} */ sum) => `收 ${sum}，交付`,
  handOver: '交付',
  done: (/** @type {string} */ name, /** @type {string} */ sum) => spaced`已交给${name}，收款 ${sum}`,
  changed: '额度或价格有变化，请核对金额。',
  next: '下一位',
};
