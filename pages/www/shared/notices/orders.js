/// The notices about an order that its store and its courier both get.
import { formatMoney } from '../i18n.js';
import { earningsChange, findLine } from './notices.js';
import { texts } from './texts.js';

/** @param {number} [number] */
export const orderName = number => (number ? `#${number}` : texts.anOrder);

/**
 * Says why an order or a delivery has ended; empty for an unknown code.
 * @param {string} [code]
 */
export const reasonText = (code = '') => /** @type {Record<string, string>} */ (texts.reasons)[code] ?? '';

/**
 * Explains a correction of a delivery. Only operators may read the reason that was typed.
 * @param {string} order
 * @param {{actor: string, from: keyof typeof texts.corrections, collected?: import('../../types.js').Delivery['collected']}} data
 */
export const correctionNotice = (order, { actor, from, collected }) => ({
  what: (actor === 'operator' ? texts.corrected : texts.correctedByCourier)(order),
  why: texts.corrections[from],
  money: collected ? texts.paidBy[collected.method](formatMoney(collected.amount)) : texts.noChange,
});

/**
 * Explains a change of the party's share of an order.
 * @param {import('./notices.js').FeedEvent} event
 * @returns {Promise<import('./notices.js').Notice>}
 */
export async function shareNotice({ data }) {
  const line = await findLine(`/v1/accounts/${data.party}`, data);
  const order = orderName(line?.orderNumber);
  const money = earningsChange(data);
  if (data.kind === 'adjustment') return { what: texts.adjusted(order), why: line?.adjustmentReasons?.at(-1), money };
  return {
    what: (data.kind === 'refund' ? texts.refunded : texts.compensated)(order),
    why: texts.compensatedWhy,
    money,
  };
}
