/// The keeper's actions on a booking. An action tapped offline is retried, and counts from the time of the tap.
import { ApiError, requestJson, requestWithRetry, now } from '../shared/api.js';
import { redraw, showToast } from '../shared/render.js';
import { connection } from '../shared/connection.js';
import { errorMessage } from '../shared/i18n.js';
import { refresh, refreshUnits, replaceBooking } from './facility.js';

/** @typedef {import('../types.js').Booking} Booking */

/** @type {Set<string>} the targets of running actions; a second tap does nothing */
const runningActions = new Set();

/** @param {string} id */
export const isRunning = id => runningActions.has(id);

/**
 * @param {string} id identifies the action's target
 * @param {() => Promise<unknown>} work
 * @param {(failure: unknown) => void} [fail]
 */
export async function runAction(id, work, fail = failure => showToast(errorMessage(failure))) {
  if (runningActions.has(id)) return;
  runningActions.add(id);
  redraw();
  try {
    await work();
  } catch (failure) {
    fail(failure);
  } finally {
    runningActions.delete(id);
    redraw();
  }
}

/** Adds the time of the action while offline, because the request will arrive later. */
const offlineTime = () => (connection.isUp ? {} : { happenedAt: new Date(now()).toISOString() });

/**
 * @param {Booking} booking
 * @param {string[]} units the IDs of the units that are handed out
 * @param {{onlyNamed?: true, cashReceived?: true, code?: string}} [more]
 */
export async function handOut(booking, units, more) {
  replaceBooking(
    await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/hand-out`, { units, ...more, ...offlineTime() }),
  );
  await refreshUnits();
}

/**
 * @param {Booking} booking
 * @param {import('../types.js').ReturnedUnit[]} units
 */
export async function takeBack(booking, units) {
  try {
    replaceBooking(
      await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/take-back`, { units, ...offlineTime() }),
    );
  } catch (failure) {
    // An earlier attempt may have succeeded although its response was lost.
    /** @type {Booking} */
    const after = await requestJson('GET', `/v1/bookings/${booking.bookingId}`);
    const isBack = after.lines.every(bookingLine =>
      bookingLine.units.every(unit => !unit.out || !units.some(each => each.unitId === unit.unitId)),
    );
    if (!(failure instanceof ApiError) || !isBack || after.state === booking.state) throw failure;
    replaceBooking(after);
  }
  await refreshUnits();
}

/**
 * Whether the keeper's answer to a request is for all dates of its series. A move concerns one date.
 * @param {Booking} booking
 */
export const isSeriesRequest = booking => Boolean(booking.seriesId) && !booking.presentTime;

/** @param {Booking} booking */
export const approve = async booking =>
  isSeriesRequest(booking)
    ? requestWithRetry('POST', `/v1/booking-series/${booking.seriesId}/approve`).then(() => reread(booking))
    : replaceBooking(await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/approve`));

/**
 * @param {Booking} booking
 * @param {string} why
 * @param {string} note
 */
export async function refuse(booking, why, note) {
  const refusal = { reason: why, ...(note && { note }) };
  if (isSeriesRequest(booking))
    await requestWithRetry('POST', `/v1/booking-series/${booking.seriesId}/refuse`, refusal).then(() =>
      reread(booking),
    );
  else replaceBooking(await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/refuse`, refusal));
}

/** @param {Booking} booking */
async function reread(booking) {
  replaceBooking(await requestJson('GET', `/v1/bookings/${booking.bookingId}`));
  await refresh();
}

/**
 * Confirms a booking that is paid in cash at the counter.
 * @param {Booking} booking
 */
export const confirmForCash = async booking =>
  replaceBooking(
    await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/confirm`, { payment: { method: 'cash' } }),
  );

/**
 * Opens the booking's door. It is never retried, because a door must not open after the resident has left.
 * @param {Booking} booking
 */
export const openDoor = booking => requestJson('POST', `/v1/bookings/${booking.bookingId}/open`);

/**
 * Reports damage or missing parts.
 * @param {Booking} booking
 * @param {import('../types.js').NewDamage} damage
 * @returns {Promise<string>} the report's ID
 */
export const reportDamage = async (booking, damage) =>
  (await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/damages`, damage)).damageId;

/**
 * @param {Booking} booking
 * @param {import('../types.js').Money} keep
 * @param {string} [damageId]
 */
export const settleDeposit = async (booking, keep, damageId) =>
  replaceBooking(
    await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/deposit`, {
      keep,
      ...(damageId && { damageId }),
    }),
  );

/**
 * Returns the deposit that is still held.
 * @param {Booking} booking
 */
export const heldDepositOf = booking =>
  booking.payments?.find(
    payment => payment.purpose === 'deposit' && payment.state === 'authorised' && payment.amount.amount > 0,
  )?.amount;

/**
 * Whether the held deposit is cash. No refund is recorded for that: the keeper hands it back at once.
 * @param {Booking} booking
 */
export const isCashDeposit = ({ payments = [] }) =>
  payments.some(({ purpose, method, state }) => purpose === 'deposit' && method === 'cash' && state === 'authorised');
