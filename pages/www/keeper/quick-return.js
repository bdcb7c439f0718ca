/// A good return in one tap. It is sent only after a few seconds for an undo, because a deposit's refund is final.
import { TOAST_MS, redraw, showToast } from '../shared/render.js';
import { heldDepositOf, runAction, settleDeposit, takeBack } from './actions.js';
import { bookingLabel, bookingOf, facilityState, isToolBooking } from './facility.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */

/** The second tap of a double tap must not undo the first. */
const DOUBLE_TAP_MS = 400;

/** @type {Map<string, {booking: Booking, at: number, timer: ReturnType<typeof setTimeout>}>} by booking ID */
const pending = new Map();

/** @param {Booking} booking */
export const unitsOut = booking => booking.lines.flatMap(line => line.units.filter(unit => unit.out));

/** @param {Booking} booking */
const unchangedUnits = booking =>
  unitsOut(booking).map(({ unitId }) => ({ unitId, condition: facilityState.units.get(unitId)?.condition ?? 'good' }));

/** @param {Booking} booking */
export const hasDamagedUnit = booking => unchangedUnits(booking).some(unit => unit.condition === 'damaged');

/** @param {string} id */
export const isReturnPending = id => pending.has(id);

/** @param {string} id */
export function dropPendingReturn(id) {
  clearTimeout(pending.get(id)?.timer);
  pending.delete(id);
}

/** @param {Booking} booking */
function send(booking) {
  dropPendingReturn(booking.bookingId);
  runAction(booking.bookingId, async () => {
    // A colleague was faster, and may want to keep a part of the deposit.
    if (bookingOf(booking.bookingId)?.state === 'completed') return;
    await takeBack(booking, unchangedUnits(booking));
    const deposit = heldDepositOf(booking);
    if (deposit) await settleDeposit(booking, { ...deposit, amount: 0 });
    showToast((isToolBooking(booking) ? texts.isBack : texts.isFree)(bookingLabel(booking)));
  });
}

/**
 * Starts the return, or undoes one that is pending.
 * @param {Booking} booking
 */
export function toggleReturn(booking) {
  const at = performance.now();
  const started = pending.get(booking.bookingId);
  if (!started) pending.set(booking.bookingId, { booking, at, timer: setTimeout(() => send(booking), TOAST_MS) });
  else if (at - started.at > DOUBLE_TAP_MS) dropPendingReturn(booking.bookingId);
  redraw();
}

// A phone stops the timers of a hidden page.
document.addEventListener('visibilitychange', () => pending.forEach(({ booking }) => send(booking)));
addEventListener('beforeunload', event => {
  if (pending.size) event.preventDefault();
});
