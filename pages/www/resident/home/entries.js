/// Orders, bookings and recycling pickups as entries of Home and Orders. A weekly series is one entry.
import { now } from '../../shared/api.js';
import { isStall } from '../../shared/features.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import {
  etaText,
  goodsSummary,
  isUnpaid,
  minutesLeft,
  pickupPlaceName,
  shortNumber,
  stageOf,
  stageText,
} from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { dayAndSpan, dayAndEnd } from '../shared/time-text.js';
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
 * @property {string} [status] shown on Home, where a confirmed entry has none
 * @property {{text: string, action: string}} [alert] why the resident must act now, and the button's label
 * @property {number} [minutes] until an order arrives
 * @property {boolean} [isRunning] an order that is for now
 * @property {boolean} isOpen
 * @property {number} dueAt the time of the resident's next step
 */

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

/** @param {{heldUntil?: string}} held */
function heldAlert({ heldUntil = '' }) {
  const minutes = Math.ceil((Date.parse(heldUntil) - now()) / 60_000);
  const left = minutes > 0 && minutes < 100 ? ` · ${texts.minutesLeft(minutes)}` : '';
  return { text: `${texts.unconfirmed}${left}`, action: texts.confirm };
}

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
      ? (resource?.kind === 'room' || isStall(resource) ? texts.inUseUntil : texts.returnBy)(dayAndEnd(end))
      : dayAndSpan(start, end),
    series: seriesId && (dates > 1 ? texts.datesLeft(dates) : texts.series),
    status: state === 'requested' ? texts.requested : '',
    alert:
      state === 'overdue' && !visit
        ? { text: texts.overdue, action: texts.giveBack }
        : state === 'held'
          ? heldAlert(booking)
          : undefined,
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
    status: state === 'missed' ? texts.missed : '',
    alert: state === 'held' ? heldAlert(pickup) : undefined,
    isOpen: ['held', 'booked', 'missed'].includes(state),
    dueAt: Date.parse(window.start),
  };
}

/**
 * @param {import('../../types.js').Order} order an open one
 * @returns {Entry}
 */
export function orderEntry(order) {
  const action = isUnpaid(order) ? texts.pay : stageOf(order) === 'atDoor' ? texts.showCode : '';
  return {
    path: `/resident/order/?id=${order.orderId}`,
    picture: itemPicture(order.lines[0] ?? {}),
    title: [stageText(order), pickupPlaceName(order)].filter(Boolean).join(' · '),
    detail: [etaText(order), `${shortNumber(order)} ${goodsSummary(order)}`.trim()].filter(Boolean).join(' · '),
    alert: action ? { text: etaText(order), action } : undefined,
    minutes: minutesLeft(order),
    isRunning: !order.window || minutesLeft(order) !== undefined,
    isOpen: true,
    dueAt: Date.parse(order.window?.start ?? order.placedAt),
  };
}

/** @param {Entry} entry */
const rankOf = ({ alert, isRunning }) => (alert ? 0 : isRunning ? 1 : 2);

/**
 * Sorts what needs an action first, then the running orders, and the rest by time.
 * @param {Entry} one
 * @param {Entry} other
 */
export const byUrgency = (one, other) => rankOf(one) - rankOf(other) || one.dueAt - other.dueAt;
