/// Explains to a courier what a store, a buyer, an operator or a deadline has changed.
import { formatMoney, formatTime } from '../../shared/i18n.js';
import { findDetails, noticeState, noticesView as unreadNotices, watchNotices } from '../../shared/notices/notices.js';
import { correctionNotice, orderName, reasonText, shareNotice } from '../../shared/notices/orders.js';
import { texts as noticeTexts } from '../../shared/notices/texts.js';
import { texts as courierTexts } from '../texts.js';
import { trip } from '../trip-state.js';
import { texts } from './texts.js';

/** The feed has an event a moment after the trip shows its effect. */
const FEED_DELAYS_MS = [0, 1500, 4000];
const REASONS_OF_OTHERS = ['called_back', 'bag_lost', 'courier_silent', 'pickup_overdue'];

/** @param {{deliveryId: string}} data */
const nameOf = async ({ deliveryId }) =>
  orderName(trip.numbers[deliveryId] ?? (await findDetails(`/v1/deliveries/${deliveryId}`))?.number);

/** @param {{reason: string, fault?: string}} data */
function whyOf({ reason, fault }) {
  const isCancellation = reason === 'order_cancelled' || reason === 'called_back';
  if (isCancellation && fault === 'store') return texts.byStore;
  return reasonText(reason === 'order_cancelled' && fault === 'resident' ? 'changed_mind' : reason);
}

/** @param {{courierPay?: import('../../types.js').Money}} data */
const payOf = ({ courierPay }) => (courierPay ? texts.paid(formatMoney(courierPay)) : courierTexts.tripUnpaid);

/**
 * Explains a step unless the courier took it. Without an actor, only a reason can show that they did not.
 * @param {(order: string, data: any) => import('../../shared/notices/notices.js').Notice} explain
 * @returns {import('../../shared/notices/notices.js').Explainers[string]}
 */
const ifByOthers =
  explain =>
  async ({ actor, data }) =>
    (actor ? actor !== 'courier' : REASONS_OF_OTHERS.includes(data.reason))
      ? explain(await nameOf(data), data)
      : undefined;

const readFeed = watchNotices(`courier:${trip.id}`, {
  'account.order_adjusted.v1': async event => ({
    ...(await shareNotice(event)),
    ...(event.data.kind === 'refund' && { why: texts.refundIsYours }),
  }),
  'delivery.cancelled.v1': async ({ data }) => ({
    what: texts.cancelled(await nameOf(data)),
    why: whyOf(data),
    money: texts.notPickedUp,
  }),
  'delivery.unassigned.v1': ifByOthers((order, data) => ({
    what: texts.reassigned(order),
    why: whyOf(data),
    money: texts.notPickedUp,
  })),
  'delivery.corrected.v1': async ({ data }) =>
    data.actor === 'operator' ? correctionNotice(await nameOf(data), data) : undefined,
  'delivery.returning.v1': ifByOthers((order, data) => ({
    what: texts.goesBack(order),
    why: whyOf(data),
    money: data.fault === 'courier' ? courierTexts.tripUnpaid : courierTexts.tripPaid,
  })),
  'delivery.returned.v1': ifByOthers((order, data) =>
    data.reason === 'bag_lost'
      ? { what: texts.isLost(order), why: whyOf(data), money: payOf(data) }
      : {
          what: texts.isBack(order),
          why: data.secondTrip ? texts.sentAgain : texts.returnConfirmed,
          money: payOf(data),
        },
  ),
  'delivery.delivered.v1': ifByOthers((order, data) => ({
    what: noticeTexts.delivered(order),
    why: noticeTexts.recordedForYou,
    money: `${payOf(data)} ${data.collected?.method === 'cash' ? texts.holdsCash(formatMoney(data.collected.amount)) : ''}`,
  })),
});

let checkedCourier = trip.storedCourier;

/** @param {import('../../types.js').Courier} courier */
const shiftOf = ({ onShift, shiftEndsAt }) => (onShift ? `until ${Date.parse(shiftEndsAt ?? '') || 'ended'}` : 'off');

/** A shift has no events and no history, so the notice cannot name who changed it. */
function checkShift() {
  if (!trip.courier || trip.courier === checkedCourier) return;
  checkedCourier = trip.courier;
  const { onShift, shiftEndsAt } = trip.courier;
  const what = !onShift
    ? texts.shiftEnded
    : shiftEndsAt
      ? texts.shiftEndsAt(formatTime(shiftEndsAt))
      : texts.shiftStarted;
  const shift = shiftOf(trip.courier);
  const isByCourier = trip.isChangingShift || (trip.ownShift && shiftOf(trip.ownShift) === shift);
  trip.ownShift = null;
  noticeState(shift, isByCourier ? undefined : { what, why: texts.changedElsewhere, money: texts.payStays });
}

export function noticesView() {
  checkShift();
  return unreadNotices();
}

trip.onChanged = () => FEED_DELAYS_MS.forEach(delay => setTimeout(readFeed, delay));
