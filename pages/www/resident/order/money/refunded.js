/// What a refund is for, and why it is less than the price on the bill.
import { commonTexts, formatMoney } from '../../../shared/i18n.js';
import { lineNameOf } from '../../../shared/names.js';
import { refundedGoods } from '../../../shared/refund-subject.js';
import { texts as orderTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */
/** @typedef {import('../../../types.js').OrderMoney['refunds'][number]} Refund */

/**
 * @param {Order} order
 * @param {NonNullable<Refund['items']>[number]} item
 */
function describeItem(order, { itemId, quantity, amount }) {
  const line = order.lines.find(each => each.line === parseInt(itemId, 10));
  if (!line) return { text: /** @type {Record<string, string>} */ (texts.keptFor)[itemId], discount: 0 };
  const own = line.filled ?? line;
  const packed = ((itemId.endsWith('-substitute') || !own.quantity) && line.substitute) || own;
  const name = lineNameOf(packed.name || packed.sku !== line.sku ? packed : line);
  if (!quantity) return { text: name, discount: 0 };
  const price = packed.unitPrice.amount * quantity;
  const paid = packed.total ? (packed.total.amount * quantity) / packed.quantity : price;
  // An earlier refund of a part of the price also lowers the amount, and is not the coupon's share.
  return { text: `${quantity} × ${name}`, discount: Math.abs(paid - amount.amount) <= 1 ? price - amount.amount : 0 };
}

/**
 * @param {Order} order
 * @param {Refund} refund
 * @returns {string} such as `1 × Sponge cakes · Damaged item · less ¥0.94 of the coupon`
 */
export function refundedFor(order, { items = [], lines, cause, reason, amount }) {
  const parts = items.map(item => describeItem(order, item));
  const discount = parts.reduce((sum, part) => sum + part.discount, 0);
  return [
    parts
      .map(part => part.text)
      .filter(Boolean)
      .join(commonTexts.comma) || refundedGoods(order, lines),
    /** @type {Record<string, string>} */ ({ ...orderTexts.refundReasons, ...texts.refundCauses })[reason ?? cause],
    order.coupon && discount > 0 && texts.lessCoupon(formatMoney({ ...amount, amount: discount })),
  ]
    .filter(Boolean)
    .join(' · ');
}
