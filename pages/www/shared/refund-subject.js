/// Says what a refund is for, in the same words to the buyer and to the store that pays it.
import { commonTexts, formatDay, localDate } from './i18n.js';
import { lineNameOf } from './names.js';

/**
 * @param {import('../types.js').Order} order
 * @param {number[]} [lines] the numbers of the refunded lines
 */
export const refundedGoods = (order, lines = []) =>
  order.lines
    .filter(({ line }) => lines.includes(line))
    .map(line => lineNameOf(line.substitute && !line.filled?.quantity ? line.substitute : line))
    .join(commonTexts.comma);

/**
 * @param {import('../types.js').Order} order
 * @param {number[]} [lines] the numbers of the refunded lines
 * @returns {string} such as `#12 · Sat 26 Dec · Eggs`
 */
export const refundSubject = (order, lines = []) =>
  [
    order.number ? `#${order.number}` : `…${order.orderId.slice(-6)}`,
    formatDay(localDate(order.placedAt)),
    refundedGoods(order, lines),
  ]
    .filter(Boolean)
    .join(' · ');
