/// What the parts of a booking's page read from the booking.
import { isStall } from '../../shared/features.js';
import { cachedGet } from '../shared/cache.js';

/** @typedef {import('../../types.js').Booking} Booking */

/**
 * @param {Booking} booking
 * @param {string} [more]
 */
export const bookingPath = (booking, more = '') => `/v1/bookings/${booking.bookingId}${more}`;

/**
 * The first line's resource, which is usually the only one.
 * @param {Booking} booking
 * @returns {string}
 */
export const resourceIdOf = booking => booking.lines[0]?.resourceId ?? '';

/** @param {Booking} booking */
export const isOfStall = booking => isStall(cachedGet(`/v1/resources/${resourceIdOf(booking)}`));

/**
 * The state of the matching payments. A payment with `until` is for more time; the others are for the booking itself.
 * @param {Booking} booking
 * @param {(payment: NonNullable<Booking['payments']>[number]) => boolean} matches
 */
export function paymentsOf(booking, matches) {
  const states = (booking.payments ?? []).filter(each => matches(each) && !each.checkout).map(each => each.state);
  const isPaying = states.includes('pending');
  return { isPaying, isRefused: !isPaying && states.includes('refused') };
}
