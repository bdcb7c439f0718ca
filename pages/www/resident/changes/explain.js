/// Says what someone else has changed, why, and what it means for the resident's money.
import { refundReason } from '../../shared/booking-history/history.js';
import { paidBack, paymentsToReturn } from '../../shared/booking-history/paid-back.js';
import { texts as historyTexts } from '../../shared/booking-history/texts.js';
import { formatMoney } from '../../shared/i18n.js';
import { inLanguage, storeNameIn } from '../../shared/names.js';
import { texts as pickupTexts } from '../away/pickup/texts.js';
import { cancelledBy, reasonText } from '../order/money/reason.js';
import { refundedFor } from '../order/money/refunded.js';
import { texts as moneyTexts } from '../order/money/texts.js';
import { texts as orderTexts } from '../order/texts.js';
import { cachedGet } from '../shared/cache.js';
import { dayAndSpan, dayAndEnd } from '../shared/time-text.js';
import { texts } from './texts.js';

/** @typedef {import('./feed.js').Change['data']} Data */
/** @typedef {import('../../types.js').Money} Money */

/** An event and its entry in a record's history are written in one transaction, but read the clock separately. */
const SAME_MOMENT_MS = 2000;

/** @type {(names: Record<string, string>, key: string) => string | undefined} */
const textIn = (names, key) => names[key];

/** @param {string} [reason] */
const because = reason => reason && texts.because(reason.replace(/[.。]$/, ''));

/** @param {Money} [sum] */
const cost = sum => (sum?.amount ? texts.costs(formatMoney(sum)) : texts.free);

/** @param {Money} [sum] */
const refund = sum => sum?.amount && texts.refunded(formatMoney(sum));

/**
 * @param {Money} price
 * @param {Money} credit
 */
const amounts = (price, credit) =>
  `${texts.youPay(formatMoney(price))}${credit.amount ? ` ${texts.credit(formatMoney(credit))}` : ''}`;

/**
 * Finds the history's entry for an event. Events do not carry what staff have typed.
 * @param {Data[] | undefined} history
 * @param {string} at
 */
function entryAt(history, at) {
  const gap = (/** @type {Data} */ entry) => Math.abs(Date.parse(entry.at) - Date.parse(at));
  return history?.filter(entry => gap(entry) < SAME_MOMENT_MS).sort((one, other) => gap(one) - gap(other))[0];
}

/** @param {Data} data */
const pickupReason = ({ pickupId, at }) => entryAt(cachedGet(`/v1/pickups/${pickupId}/changes`)?.items, at)?.reason;

/** @param {Data} data */
function orderRefund({ orderId, refundId }) {
  const order = cachedGet(`/v1/orders/${orderId}`);
  const found = cachedGet(`/v1/orders/${orderId}/money`)?.refunds.find(
    (/** @type {Data} */ each) => each.refundId === refundId,
  );
  return order && found && refundedFor(order, found);
}

/** @param {Data} data */
function returnCost({ orderId }) {
  const money = cachedGet(`/v1/orders/${orderId}/money`);
  return money && cost({ ...money.kept, amount: money.kept.amount + money.unpaid.amount });
}

/** @param {Data} data */
function bookingCancellation({ bookingId, reason }) {
  /** @type {import('../../types.js').Booking | undefined} */
  const booking = cachedGet(`/v1/bookings/${bookingId}`);
  const why = booking?.cancellationReason;
  const checkouts = booking?.payments?.some(each => each.checkout) && cachedGet(`/v1/bookings/${bookingId}/checkouts`);
  const refunds = paidBack(booking ? [booking] : [], checkouts || undefined);
  return [
    why === 'resident_asked'
      ? texts.cancelledAsAsked
      : (textIn(texts.cancellations, reason) ?? texts.cancellations.cancelled_by_keeper),
    why !== 'resident_asked' && why !== 'other' && because(why && historyTexts.cancellationReasons[why]),
    ...(refunds.length ? refunds : [texts.noCharge]),
  ];
}

/** @param {Data} data */
function bookingRefund({ bookingId, refundId, refunded, to }) {
  const found = cachedGet(`/v1/bookings/${bookingId}/corrections`)?.refunds.find(
    (/** @type {Data} */ each) => each.refundId === refundId,
  );
  const sentence = to === 'cash' ? texts.cashFromKeeper : to === 'waived' ? moneyTexts.forgiven : texts.refunded;
  return [sentence(formatMoney(refunded)), because(found && refundReason(found.reason))];
}

/** @param {Data} data */
function pickupCorrection(data) {
  const reason = pickupReason(data);
  if (data.change === 'refunded')
    return [refund(data.refunded), because(reason && (textIn(texts.pickupRefunds, reason) ?? reason))];
  if (data.change === 'adjusted') return [texts.creditAdjusted, because(reason)];
  const settled = cachedGet(`/v1/pickups/${data.pickupId}`)?.settlement;
  return [
    texts.pickupCorrected,
    because(reason),
    settled && amounts(settled.charged, settled.credited),
    refund(data.refunded),
  ];
}

/** @param {{reason: string, note?: string}} refusal */
export const refusalSentences = ({ reason, note }) => [
  note && reason === 'other' ? '' : textIn(texts.refusals, reason),
  because(note),
  texts.free,
];

/** @type {Record<import('./feed.js').ChangeType, (data: Data) => unknown[]>} */
const SENTENCES = {
  'order.cancelled.v1': ({ actor, reason, fee }) => [
    cancelledBy(actor) || texts.orderCancelled,
    reasonText(reason),
    cost(fee),
  ],
  'order.unfulfilled.v1': ({ reason }) => [
    texts.unfulfilled,
    reason !== 'stores_declined' && reasonText(reason),
    texts.free,
  ],
  'order.returned.v1': data => [
    texts.returned,
    reasonText(data.reason, cachedGet(`/v1/orders/${data.orderId}`)),
    returnCost(data),
  ],
  'order.passed_on.v1': ({ reason }) => [
    moneyTexts.passedOn(texts.theStore),
    reasonText(reason),
    moneyTexts.noHigherPrice,
  ],
  'order.pickup_moved.v1': ({ placeName, placeSecondName }) => [
    orderTexts.pickupMoved(inLanguage(placeName, placeSecondName)),
  ],
  'order.postponed.v1': ({ window }) => [
    orderTexts.handoverPostponed,
    texts.newTime(dayAndSpan(window.start, window.end)),
  ],
  'order.refunded.v1': data => [refund(data.refunded), orderRefund(data)],
  'delivery.delivered.v1': () => [moneyTexts.handOverRecorded],
  'refund.due.v1': data => [
    texts.cashAt(formatMoney(data.amount), storeNameIn(data) || texts.theStore),
    orderRefund(data),
  ],
  'claim.declined.v1': ({ orderId, claimId }) => [
    texts.claimDeclined,
    because(
      cachedGet(`/v1/orders/${orderId}/refunds`)?.claims?.find((/** @type {Data} */ each) => each.claimId === claimId)
        ?.answer,
    ),
  ],
  'booking.cancelled.v1': bookingCancellation,
  'booking.refused.v1': ({ bookingId, reason }) => [
    texts.refused,
    ...refusalSentences({ ...cachedGet(`/v1/bookings/${bookingId}`)?.refused, reason }),
  ],
  'booking.changed.v1': ({ reason, end, workerName, workerSecondName, laterDates = 0 }) => [
    reason === 'worker_changed'
      ? texts.substitute(inLanguage(workerName, workerSecondName), laterDates)
      : reason === 'closed'
        ? texts.dueLater(dayAndEnd(end))
        : reason === 'move_refused'
          ? texts.moveRefused
          : texts.moved,
  ],
  'booking.corrected.v1': ({ bookingId, reason, at }) => [
    reason === 'available_again'
      ? texts.availableAgain
      : texts.bookingCorrected(textIn(historyTexts.kinds, reason) ?? historyTexts.corrected),
    because(entryAt(cachedGet(`/v1/bookings/${bookingId}/corrections`)?.items, at)?.note),
  ],
  'booking.delayed.v1': ({ visit }) => [visit ? texts.workerDelayed : texts.delayed],
  'booking.no_show.v1': ({ bookingId }) => {
    const kept = cachedGet(`/v1/bookings/${bookingId}`)?.kept;
    return [texts.noShow, kept && cost(kept)];
  },
  'booking.refunded.v1': bookingRefund,
  'booking.charged.v1': ({ bookingId, charged }) => [
    texts.depositKept(formatMoney(charged)),
    because(
      cachedGet(`/v1/bookings/${bookingId}/damages`)?.items.find((/** @type {Data} */ each) => each.kept?.amount)
        ?.description,
    ),
  ],
  'booking.waiting_ended.v1': ({ start, end }) => [texts.waitingEnded(dayAndSpan(start, end))],
  'recycling.pickup_booked.v1': ({ window, price, credit }) => [
    texts.rebooked,
    texts.newTime(dayAndSpan(window.start, window.end)),
    amounts(price, credit),
  ],
  'recycling.pickup_changed.v1': data => [
    texts.pickupChanged,
    because(pickupReason(data)),
    texts.newTime(dayAndSpan(data.window.start, data.window.end)),
    amounts(data.price, data.credit),
  ],
  'recycling.pickup_cancelled.v1': data => [texts.pickupCancelled, because(pickupReason(data)), cost(data.fee)],
  'recycling.pickup_collected.v1': ({ charged, credited }) => [texts.partly, amounts(charged, credited)],
  'recycling.pickup_not_collected.v1': ({ pickupId, reason }) => {
    const settled = reason !== 'lapsed' && cachedGet(`/v1/pickups/${pickupId}`)?.settlement;
    return reason === 'missed'
      ? [texts.missed]
      : [textIn(pickupTexts.reasons, reason), settled && cost(settled.charged)];
  },
  'recycling.pickup_corrected.v1': pickupCorrection,
  'recycling.weigh_in_corrected.v1': ({ weighInId, credited, at }) => [
    texts.weightCorrected,
    because(entryAt(cachedGet(`/v1/weigh-ins/${weighInId}`)?.corrections, at)?.reason),
    texts.credit(formatMoney(credited)),
  ],
  'recycling.weigh_in_reviewed.v1': ({ decision, credited }) =>
    decision === 'refuse' ? [texts.weightRefused] : [texts.weightChecked, texts.credit(formatMoney(credited))],
};

/**
 * One short line for a cancellation that moves money, because Home cuts off the rest.
 * @param {import('./feed.js').Change} change
 * @returns {string} empty for other changes
 */
export function headline({ type, data }) {
  if (type === 'order.cancelled.v1' || type === 'recycling.pickup_cancelled.v1')
    return data.fee?.amount ? texts.cancelledWithFee(formatMoney(data.fee)) : '';
  const booking = type === 'booking.cancelled.v1' && cachedGet(`/v1/bookings/${data.bookingId}`);
  const sums = booking ? paymentsToReturn(booking).map(({ amount }) => amount) : [];
  return sums[0]
    ? texts.cancelledWithRefund(formatMoney({ ...sums[0], amount: sums.reduce((all, { amount }) => all + amount, 0) }))
    : '';
}

/**
 * Chinese has no space after a full stop.
 * @param {import('./feed.js').Change} change
 */
export const explain = ({ type, data }) =>
  SENTENCES[/** @type {import('./feed.js').ChangeType} */ (type)](data)
    .filter(Boolean)
    .join(' ')
    .replaceAll('。 ', '。');
