/// An order's state and times, as the list, the record and the search show them.
import { now } from '../../shared/api.js';
import { stateChip } from '../../shared/table/table.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */

const MINUTE = 60_000;

/** @param {Order} order */
export const numberOf = ({ number, endedAt }) => (number ? `#${number}` : endedAt ? texts.noNumber : texts.unnumbered);

/** @param {Order} order */
export const dueAt = order => order.expectedAt ?? order.promiseAt ?? order.window?.end;

/**
 * How many minutes a running delivery is past the promised time; 0 if it is not.
 * @param {Order} order
 */
export const minutesLate = ({ endedAt, fulfilment, promiseAt }) =>
  !endedAt && fulfilment === 'delivery' && promiseAt
    ? Math.max(0, Math.floor((now() - Date.parse(promiseAt)) / MINUTE))
    : 0;

/** @param {Order} order */
export const minutesTaken = ({ placedAt, endedAt = placedAt }) =>
  Math.max(1, Math.round((Date.parse(endedAt) - Date.parse(placedAt)) / MINUTE));

/**
 * @param {Order} order
 * @returns {keyof typeof texts.states}
 */
export function stateOf({ state, fulfilment, delivery, payment, window, roundId }) {
  if (state === 'completed') return fulfilment === 'pickup' ? 'collected' : 'delivered';
  if (state === 'placed')
    return payment?.status === 'pending' ? 'paying' : roundId ? 'inRound' : window ? 'scheduled' : 'routing';
  if (state !== 'accepted' && state !== 'ready') return state;
  if (delivery?.state === 'picked_up' || delivery?.state === 'at_dropoff' || delivery?.state === 'returning')
    return delivery.state;
  if (state === 'accepted') return state;
  if (fulfilment === 'pickup') return 'ready';
  return delivery?.courierId || delivery?.handledBy ? 'packed' : 'no_courier';
}

/** @param {Order} order */
export function orderChip(order) {
  const state = stateOf(order);
  const isHot = state === 'no_courier' || state === 'returning' || minutesLate(order) > 0;
  return stateChip(texts.states[state], order.endedAt ? 'off' : isHot ? 'hot' : '');
}

/** @param {Order} order */
export function paymentText({ payment }) {
  if (!payment) return '';
  if (payment.refunded?.amount || payment.status === 'refunded')
    return payment.status === 'refunded' || payment.status === 'released'
      ? texts.payments.refunded
      : texts.payments.partlyRefunded;
  if (payment.status === 'pending' || payment.status === 'refused' || payment.status === 'released')
    return texts.payments[payment.status];
  return payment.paidAlready ? texts.payments.paidAlready : texts.payments[payment.method];
}

/**
 * The number of items. Weighed goods count as one.
 * @param {Order} order
 */
export const itemCount = order => order.lines.reduce((sum, line) => sum + line.quantity, 0);
