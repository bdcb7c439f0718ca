/// Bookings and recycling pickups as entries of Home and Orders. A weekly series is one entry.
import { isStall } from '../../shared/features.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { cachedGet } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { dayAndSpan, dayAndTime } from '../shared/time-text.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Pickup} Pickup */
/**
 * @typedef {object} Entry
 * @property {string} path
 * @property {import('../../shared/render.js').Template} picture
 * @property {string} title
 * @property {string} detail
 * @property {string} [series] how many dates a series has
 * @property {string} [alert] asks the resident to act
 * @property {boolean} isOpen
 * @property {number} dueAt the time of the resident's next step
 */

/** One page holds a whole series, whose next date is its oldest booking. */
export const bookingsPath = () => `/v1/bookings?limit=100${me.query}`;

export const pickupsPath = () => `/v1/pickups?limit=20${me.query}`;

/** @param {Booking} booking */
const isOpen = ({ state }) => ['held', 'requested', 'confirmed', 'in_use', 'overdue'].includes(state);

/** @param {Booking} booking */
const resourcesOf = ({ lines }) => lines.map(({ resourceId }) => cachedGet(`/v1/resources/${resourceId}`));

/** @param {Booking} booking */
export const bookingTitle = booking =>
  resourcesOf(booking)
    .map(resource => (resource ? nameOf(resource) : '…'))
    .join(commonTexts.comma);

/** @param {Pickup} pickup */
export const pickupTitle = ({ lines }) => texts.pickupOf(lines.map(nameOf).join(commonTexts.comma));

/**
 * @param {Booking} booking
 * @param {number} dates the open dates of its series
 * @returns {Entry & {booking: Booking}}
 */
function bookingEntry(booking, dates) {
  const { bookingId, seriesId, state, start, end, visit } = booking;
  const [resource] = resourcesOf(booking);
  const isOut = !visit && (state === 'in_use' || state === 'overdue');
  return {
    booking,
    // A series is paid as a whole. After that, its next date has the code.
    path: `/resident/borrow/#/${seriesId && (state === 'held' || !dates) ? `series/${seriesId}` : `booking/${bookingId}`}`,
    picture: resource ? resourceIllustration(resource) : illustration('room', 'gold'),
    title: bookingTitle(booking),
    detail: isOut
      ? (resource?.kind === 'room' || isStall(resource) ? texts.inUseUntil : texts.returnBy)(dayAndTime(end))
      : dayAndSpan(start, end),
    series: seriesId && (dates > 1 ? texts.datesLeft(dates) : texts.weekly),
    alert: state === 'overdue' && !visit ? texts.overdue : state === 'held' ? texts.unconfirmed : '',
    isOpen: isOpen(booking),
    dueAt: Date.parse(isOut ? end : start),
  };
}

/**
 * A series shows its next date, or its last once all have ended.
 * @param {Booking[]} bookings
 */
function bySeries(bookings) {
  /** @type {Map<string, {shown: Booking, dates: number}>} */
  const groups = new Map();
  for (const booking of [...bookings].sort((one, other) => Date.parse(one.start) - Date.parse(other.start))) {
    const key = booking.seriesId ?? booking.bookingId;
    const { shown = booking, dates = 0 } = groups.get(key) ?? {};
    groups.set(key, { shown: dates ? shown : booking, dates: dates + Number(isOpen(booking)) });
  }
  return [...groups.values()];
}

/** @param {Booking[]} bookings */
export const bookingEntries = bookings => bySeries(bookings).map(({ shown, dates }) => bookingEntry(shown, dates));

/** @param {Booking[]} bookings */
export const openBookingEntries = bookings => bookingEntries(bookings.filter(isOpen));

/**
 * @param {Pickup} pickup
 * @returns {Entry}
 */
export function pickupEntry(pickup) {
  const { pickupId, state, lines, window } = pickup;
  return {
    path: `/resident/away/#/pickup/${pickupId}`,
    picture: itemPicture({ picture: lines[0]?.picture }),
    title: pickupTitle(pickup),
    detail: dayAndSpan(window.start, window.end),
    alert: state === 'held' ? texts.unconfirmed : state === 'missed' ? texts.missed : '',
    isOpen: ['held', 'booked', 'missed'].includes(state),
    dueAt: Date.parse(window.start),
  };
}

/** @param {import('../../types.js').Order} order */
export const orderDueAt = ({ window, placedAt }) => Date.parse(window?.start ?? placedAt);

/**
 * Sorts what needs an action first, and then by time.
 * @param {Pick<Entry, 'alert' | 'dueAt'>} one
 * @param {Pick<Entry, 'alert' | 'dueAt'>} other
 */
export const byUrgency = (one, other) => Number(!one.alert) - Number(!other.alert) || one.dueAt - other.dueAt;
