/// Why an order changed its store, is going back, or ended without a hand-over.
import { formatMoney } from '../../../shared/i18n.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { hasEnded, isDeliveredByStore } from '../../orders.js';
import { storeOf } from '../../shared/order-store.js';
import { storeNameAt } from '../steps.js';
import { texts as orderTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */
/** @typedef {import('../../../types.js').TimelineEntry} Entry */

/** @type {(names: Record<string, string>, key?: string) => string} */
const textIn = (names, key = '') => names[key] ?? '';

/**
 * Returns the reason as a sentence. A buyer's own reason, such as a changed mind, has none.
 * @param {string} [reason]
 * @param {Order} [order] a courier reports a failed age check as a refusal
 */
export const reasonText = (reason, order) =>
  reason === 'recipient_refused' && order?.ageRestricted ? texts.refusedOrUnderAge : textIn(texts.endReasons, reason);

/** @param {string} [actor] */
export const cancelledBy = actor => textIn(texts.cancelledBy, actor);

/**
 * @param {Order} order
 * @param {Entry[]} entries
 */
function passOnText(order, entries) {
  const entry = entries.filter(({ type }) => type === 'order.passed_on').pop();
  return entry ? `${texts.passedOn(storeNameAt(entry, order, entries))} ${reasonText(entry.reason)}` : '';
}

/**
 * @param {Order} order
 * @param {Entry[]} entries
 */
export function endReason(order, entries) {
  const passedOn = order.state === 'unfulfilled' && passOnText(order, entries);
  const actor = entries.find(({ type }) => type === 'order.cancelled')?.actor?.kind;
  const isTooDear = order.nextStore?.priceDifference && !order.onlyStoreId;
  const text = passedOn
    ? `${passedOn} ${order.nextStore ? '' : texts.noOtherStore}`
    : isTooDear
      ? texts.notAtThisPrice
      : order.meal && order.reason?.startsWith('round_')
        ? texts.endReasons.meal_cancelled
        : `${cancelledBy(actor)} ${reasonText(order.reason, order)}`;
  return text.trim() ? html`<p>${text.trim()}</p>` : nothing;
}

/**
 * Explains why an open order has gone back a step.
 * @param {Order} order
 * @param {Entry[]} entries
 * @returns {string[]}
 */
export function setbacks(order, entries) {
  if (hasEnded(order)) return [];
  const passedOn = passOnText(order, entries);
  const last = entries
    .filter(({ type, reason }) => /picked_up|at_dropoff|returning/.test(type) || textIn(texts.setbacks, reason))
    .pop();
  return [passedOn && `${passedOn} ${texts.noHigherPrice}`, textIn(texts.setbacks, last?.reason)];
}

/** @param {Order} order */
const returnCosts = ({ deliveryFee, total }) =>
  texts.returnCosts(deliveryFee.amount ? formatMoney(deliveryFee) : '', formatMoney(total));

/**
 * Why the bag is going back, what that costs, and whom to call.
 * @param {Order} order
 * @param {Entry[]} entries
 * @param {string} [courierPhone]
 */
export function returningPart(order, entries, courierPhone) {
  const { reason, fault } = entries.filter(({ type }) => type === 'delivery.returning').pop() ?? {};
  const [phone, { callCourier }] = isDeliveredByStore(order)
    ? [storeOf(order)?.phone, orderTexts.staff]
    : [courierPhone, orderTexts];
  return html`${fault ? html`<p><b>${reasonText(reason, order)}</b> ${fault === 'resident' ? returnCosts(order) : texts.returnIsFree}</p>` : nothing}${
    phone ? html`<a class="button" href="tel:${phone}">${icon('call')}${callCourier}</a>` : nothing
  }`;
}
