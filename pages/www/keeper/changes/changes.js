/// Explains to a keeper what a resident, an operator or a deadline has changed.
import { texts as historyTexts } from '../../shared/booking-history/texts.js';
import { texts as deskTexts } from '../../shared/desk/texts.js';
import { formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { decidedBy, earningsChange, findDetails, findLine, watchNotices } from '../../shared/notices/notices.js';
import { texts as noticeTexts } from '../../shared/notices/texts.js';
import { facilityState, resourceName } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { relativeEnd } from '../times.js';
import { texts } from './texts.js';

export { noticesView } from '../../shared/notices/notices.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../shared/notices/notices.js').FeedEvent} FeedEvent */
/** @typedef {import('../../shared/notices/notices.js').Explainers[string]} Explainer */

/** @type {Record<string, string>} */
const REASONS = { ...historyTexts.kinds, ...deskTexts.reasons, ...texts.reasons };

/** @param {(string | undefined)[]} parts */
const joined = parts => parts.filter(Boolean).join(' · ');

/** @param {Booking} booking */
function feeText({ state, kept, charges, dueAtCounter }) {
  if (kept?.amount) return texts.keeps(formatMoney(kept));
  if (kept || state === 'cancelled') return texts.noFee;
  if (dueAtCounter) return keeperTexts.cashFirst(formatMoney(dueAtCounter));
  return charges?.fee.amount ? texts.fee(formatMoney(charges.fee)) : texts.noFee;
}

/**
 * @param {string | undefined} id the booking's
 * @param {(booking: string) => string} what
 * @param {string | undefined} why
 * @param {string} [money] default: the booking's fee
 */
async function notice(id, what, why, money) {
  /** @type {Booking | undefined} */
  const booking = await findDetails(`/v1/bookings/${id}`);
  if (!booking) return undefined;
  const { lines, start, end, residentName } = booking;
  const name = [
    lines.map(line => resourceName(line.resourceId)).join(' + '),
    `${formatDay(localDate(start))} ${formatTime(start)}–${relativeEnd(end, localDate(start))}`,
    residentName,
  ];
  return {
    what: what(joined(name)),
    why: joined([
      why,
      what === texts.cancelled
        ? booking.cancellationReason && historyTexts.cancellationReasons[booking.cancellationReason]
        : '',
    ]),
    money: money ?? feeText(booking),
    link: `#/booking/${id}`,
  };
}

/** @type {(id: string) => Promise<import('../../types.js').BookingCorrections | undefined>} */
const historyOf = id => findDetails(`/v1/bookings/${id}/corrections`);

/** @param {FeedEvent} event */
async function correctionNotice(event) {
  const { bookingId, correctionId, reason } = event.data;
  if (reason === 'available_again') return undefined;
  const note = (await historyOf(bookingId))?.items.find(each => each.correctionId === correctionId)?.note;
  return notice(bookingId, texts.corrected, joined([REASONS[reason], note, decidedBy(event)]));
}

/** @param {FeedEvent} event */
async function refundNotice(event) {
  const { bookingId, refundId, refunded, to } = event.data;
  const refund = (await historyOf(bookingId))?.refunds.find(each => each.refundId === refundId);
  const sum = formatMoney(refunded);
  const cost = refund ? (refund.bearer === 'city' ? texts.cityBears : texts.facilityBears)(sum) : sum;
  const why = joined([refund && REASONS[refund.reason], decidedBy(event)]);
  return notice(bookingId, texts.refunded, why, `${cost} ${to === 'cash' ? texts.payCash : ''}`);
}

/** @type {(explain: Explainer) => Explainer} */
const ifByOthers = explain => event => (['keeper', 'worker'].includes(event.actor ?? '') ? undefined : explain(event));

/** @type {(what: (booking: string) => string, event: FeedEvent) => ReturnType<Explainer>} */
const changeNotice = (what, event) =>
  notice(
    event.data.bookingId,
    what,
    joined([REASONS[event.data.reason] ?? texts.movedByResident, event.actor === 'operator' ? decidedBy(event) : '']),
  );

/**
 * A resident's renewal is routine, and needs nothing from the keeper.
 * @param {FeedEvent} event
 */
async function isRenewal({ actor, data }) {
  /** @type {Booking | undefined} */
  const booking = actor === 'operator' ? undefined : await findDetails(`/v1/bookings/${data.bookingId}`);
  return Boolean(booking?.byDays) && ['in_use', 'overdue', 'completed'].includes(booking?.state ?? '');
}

watchNotices(`facility:${facilityState.id}`, {
  async 'account.booking_adjusted.v1'({ data }) {
    const line = await findLine(`/v1/facility-accounts/${data.party}`, data);
    return notice(data.bookingId, noticeTexts.adjusted, line?.adjustmentReasons?.at(-1), earningsChange(data));
  },
  // Without a reason, the booking had not been confirmed.
  'booking.cancelled.v1': ifByOthers(event => event.data.reason && changeNotice(texts.cancelled, event)),
  'booking.changed.v1': ifByOthers(async event =>
    event.data.reason === 'move_refused' || (await isRenewal(event)) ? undefined : changeNotice(texts.moved, event),
  ),
  'booking.delayed.v1': ({ data }) =>
    data.visit ? undefined : notice(data.bookingId, texts.delayed, texts.delayedWhy, ''),
  'booking.corrected.v1': ifByOthers(correctionNotice),
  'booking.refunded.v1': ifByOthers(refundNotice),
});
