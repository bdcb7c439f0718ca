/// The notices about an order that its store and its courier both get.
import { formatMoney } from '../i18n.js';
import { findDetails } from './notices.js';
import { texts } from './texts.js';

/** @typedef {import('./notices.js').FeedEvent} FeedEvent */
/** @typedef {import('./ledger.js').Posting} Posting */

/** @param {number} [number] */
export const orderName = number => (number ? `#${number}` : texts.anOrder);

/**
 * Says why an order or a delivery has ended; empty for an unknown code.
 * @param {string} [code]
 */
export const reasonText = (code = '') => /** @type {Record<string, string>} */ (texts.reasons)[code] ?? '';

/**
 * Returns the kind of party that caused a delivery's event, such as `courier` or `operator`.
 * @param {FeedEvent} event
 */
export async function actorOf({ data, sequence }) {
  /** @type {{changes: {sequence: number, actor: string}[]} | undefined} */
  const history = await findDetails(`/v1/deliveries/${data.deliveryId}/history`);
  return history?.changes.find(change => change.sequence === sequence)?.actor.split(':')[0] ?? '';
}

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

/** @param {Posting} posting */
export const adjustmentNotice = ({ line, money }) => ({
  what: texts.adjusted(orderName(line.orderNumber)),
  why: line.adjustmentReasons?.at(-1),
  money,
});

/** @param {Posting} posting */
export const compensationNotice = ({ line, money }) => ({
  what: texts.compensated(orderName(line.orderNumber)),
  why: texts.compensatedWhy,
  money,
});
