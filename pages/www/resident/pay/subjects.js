// The things that can be paid on the payment page: an order, a booking or a pickup.
import { html, icon, nothing } from '../../shared/render.js';
import { nameOf } from '../../shared/names.js';
import { formatMoney, commonTexts } from '../../shared/i18n.js';
import { goodsSummary } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { dayAndSpan } from '../shared/time-text.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Money} Money */
/**
 * @typedef {{
 *   what: string,
 *   isOver: boolean,
 *   isChange?: boolean,
 *   note?: import('../../shared/render.js').Template,
 * }} Summary `isChange`: the payment is for rescheduling a booking
 */

/**
 * @param {import('../../types.js').Order} order
 * @returns {Summary}
 */
const summariseOrder = order => ({ what: goodsSummary(order), isOver: order.state === 'cancelled' });

/**
 * @param {string} names
 * @param {import('../../types.js').BookingSeries} series
 * @param {Money} deposit of one date
 * @returns {Summary}
 */
function summariseSeries(names, { occurrences }, deposit) {
  const dates = occurrences.filter(({ state }) => state === 'held');
  const [first] = dates;
  const deposits = formatMoney({ ...deposit, amount: deposit.amount * dates.length });
  return {
    what: first ? `${names} · ${texts.dates(dates.length, dayAndSpan(first.start, first.end))}` : names,
    isOver: false,
    note: deposit.amount
      ? html`<p class="note">${icon('again')}<span>${texts.deposits(deposits, formatMoney(deposit))}</span></p>`
      : nothing,
  };
}

/**
 * @param {Booking} booking
 * @param {Money} [due] more than the booking's own charges if the payment is for its whole series
 * @returns {Summary | undefined}
 */
function summariseBooking({ lines, start, end, state, charges, payments, seriesId }, due) {
  const names = lines
    .map(({ resourceId }) => nameOf(cachedGet(`/v1/resources/${resourceId}`) ?? { name: '…' }))
    .join(commonTexts.comma);
  const change = payments?.find(each => each.until && each.state === 'pending');
  if (seriesId && !change && charges && due && due.amount > charges.fee.amount + charges.deposit.amount) {
    const series = cachedGet(`/v1/booking-series/${seriesId}`);
    return series && summariseSeries(names, series, charges.deposit);
  }
  const deposit = state === 'held' && charges?.deposit.amount ? charges.deposit : undefined;
  return {
    what: `${names} · ${dayAndSpan(change?.from ?? start, change?.until ?? end)}`,
    isOver: state === 'expired' || state === 'cancelled',
    isChange: state !== 'held',
    note:
      deposit || change
        ? html`<p class="note">
            ${icon(deposit ? 'again' : 'clock')}<span
              >${deposit ? texts.deposit(formatMoney(deposit)) : texts.change}</span
            >
          </p>`
        : nothing,
  };
}

/**
 * @param {import('../../types.js').Pickup} pickup
 * @returns {Summary}
 */
const summarisePickup = ({ lines, window, state }) => ({
  what: `${lines.map(nameOf).join(commonTexts.comma)} · ${dayAndSpan(window.start, window.end)}`,
  isOver: state === 'expired' || state === 'cancelled',
});

/** @type {Record<'order' | 'booking' | 'pickup', {page: string, summarise: (it: any, due?: Money) => Summary | undefined}>} */
const KINDS = {
  order: { page: '/resident/order/?id=', summarise: summariseOrder },
  booking: { page: '/resident/borrow/#/booking/', summarise: summariseBooking },
  pickup: { page: '/resident/away/#/pickup/', summarise: summarisePickup },
};

/** @typedef {NonNullable<ReturnType<typeof subjectInUrl>>} Subject */

/** Reads from the URL what is being paid. Parameters that a provider appends on the way back are ignored. */
export function subjectInUrl() {
  const query = new URLSearchParams(location.search);
  for (const kind of /** @type {const} */ (['order', 'booking', 'pickup'])) {
    const id = /^[\w-]+/.exec(query.get(kind) ?? '')?.[0];
    if (!id) continue;
    const path = `/v1/${kind}s/${id}`;
    return {
      kind,
      id,
      checkouts: `${path}/checkouts`,
      page: KINDS[kind].page + id,
      summary: (/** @type {Money | undefined} */ due = undefined) =>
        cachedGet(path) ? KINDS[kind].summarise(cachedGet(path), due) : undefined,
    };
  }
  return null;
}
