/// Explains to a keeper what a resident, a colleague or an operator has changed.
import { texts as historyTexts } from '../../shared/booking-history/texts.js';
import { texts as deskTexts } from '../../shared/desk/texts.js';
import { formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { findDetails, isOwn, watchNotices } from '../../shared/notices/notices.js';
import { texts as noticeTexts } from '../../shared/notices/texts.js';
import { facilityState, resourceName } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { relativeTime } from '../times.js';
import { texts } from './texts.js';

export { noticesView } from '../../shared/notices/notices.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../shared/notices/notices.js').FeedEvent} FeedEvent */

/** @type {Record<string, string>} */
const REASONS = { ...historyTexts.kinds, ...deskTexts.reasons, ...texts.reasons };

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
    `${formatDay(localDate(start))} ${formatTime(start)}–${relativeTime(end, localDate(start))}`,
    residentName,
  ];
  return {
    what: what(name.filter(Boolean).join(' · ')),
    why,
    money: money ?? feeText(booking),
    link: `#/booking/${id}`,
  };
}

/**
 * Whether this device changed the booking: directly, through a series, or by closing its time.
 * @param {{bookingId: string, at: string, reason?: string}} data
 */
const isOwnChange = ({ bookingId, at, reason }) =>
  reason !== 'withdrawn' &&
  [bookingId, '/booking-series/', '/facilities/', '/resources/'].some(part => isOwn(part, at));

/** @type {(id: string) => Promise<import('../../types.js').BookingCorrections | undefined>} */
const historyOf = id => findDetails(`/v1/bookings/${id}/corrections`);

/**
 * Returns the entry that is nearest in time to its event, unless this keeper made it.
 * @template {{at: string, by?: string}} E
 * @param {E[] | undefined} entries
 * @param {string} time
 */
function entryOfOthers(entries, time) {
  const distance = (/** @type {E} */ { at }) => Math.abs(Date.parse(at) - Date.parse(time));
  const entry = entries?.sort((a, b) => distance(a) - distance(b))[0];
  return entry?.by === facilityState.keeperSubject ? undefined : entry;
}

/** @param {FeedEvent} event */
async function correctionNotice({ data }) {
  const entry = entryOfOthers(
    (await historyOf(data.bookingId))?.items.filter(({ kind }) => kind === data.reason),
    data.at,
  );
  return (
    entry && notice(data.bookingId, texts.corrected, [REASONS[entry.kind], entry.note].filter(Boolean).join(' · '))
  );
}

/** @param {FeedEvent} event */
async function refundNotice({ data }) {
  const refund = entryOfOthers(
    (await historyOf(data.bookingId))?.refunds.filter(({ amount }) => amount.amount === data.refunded.amount),
    data.at,
  );
  if (!refund) return undefined;
  const cost = (refund.bearer === 'city' ? texts.cityBears : texts.facilityBears)(formatMoney(refund.amount));
  return notice(
    data.bookingId,
    texts.refunded,
    REASONS[refund.reason],
    `${cost} ${refund.to === 'cash' ? texts.payCash : ''}`,
  );
}

watchNotices({
  party: `facility:${facilityState.id}`,
  account: `/v1/facility-accounts/facility:${facilityState.id}`,
  ownWrites: /\/(bookings|booking-series|facilities|resources)\//,
  postings: {
    adjustment: ({ line, money }) =>
      notice(line.reference, noticeTexts.adjusted, line.adjustmentReasons?.at(-1), money),
  },
  events: {
    // Without a reason, the booking had not been confirmed.
    'booking.cancelled.v1': ({ data }) =>
      !data.reason || isOwnChange(data) ? undefined : notice(data.bookingId, texts.cancelled, REASONS[data.reason]),
    'booking.changed.v1': ({ data }) =>
      data.reason === 'move_refused' || isOwnChange(data)
        ? undefined
        : notice(data.bookingId, texts.moved, REASONS[data.reason] ?? texts.movedByResident),
    'booking.corrected.v1': correctionNotice,
    'booking.refunded.v1': refundNotice,
  },
});
