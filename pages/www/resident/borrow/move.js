// Rescheduling a booking. The price is shown before the resident confirms.
import { ApiError, requestWithRetry } from '../../shared/api.js';
import { loadDraft, saveDraft } from '../../shared/draft.js';
import { html, nothing, showToast } from '../../shared/render.js';
import { formatMoney } from '../../shared/i18n.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { goTo } from '../shared/frame.js';
import { setCached, refresh, withData } from '../shared/cache.js';
import { payingPage } from '../shared/wallet.js';
import { dayAndSpan } from '../shared/time-text.js';
import { unpaidPaymentOf } from './book.js';
import { dayPicker } from './loan/days.js';
import { selectionAfter, timePicker } from './time-picker.js';
import { canPayFor, payment as paymentFor } from './book.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../../target/types/booking-service').components['schemas']['MoveTerms']} Terms */
/** @typedef {{start: string, end: string}} Span */

/**
 * The key of the draft that stores the requested new time, so that it survives a visit to the payment page.
 * @param {Booking} booking
 */
const moveDraftKey = ({ bookingId }) => `move ${bookingId}`;

/**
 * @param {Booking} booking
 * @param {Span} time
 */
const isAt = (booking, { start, end }) =>
  Date.parse(booking.start) === Date.parse(start) && Date.parse(booking.end) === Date.parse(end);

/**
 * Returns the status text of a reschedule. One that needs a payment takes effect only once it is paid.
 * @param {Booking} booking
 * @returns {string}
 */
export function moveStatusText(booking) {
  if (unpaidPaymentOf(booking)) return '';
  if (booking.state === 'confirmed' && booking.payments?.some(each => each.until && each.state === 'pending'))
    return texts.movePaying;
  const time = loadDraft(moveDraftKey(booking));
  if (time && isAt(booking, time)) saveDraft(moveDraftKey(booking), null);
  else if (time && booking.state === 'confirmed') return texts.moveNotPaid;
  if (booking.delayed && !booking.visit) return texts.delayed;
  if (booking.visit?.bookedResourceId && booking.state === 'confirmed') return texts.substitute;
  if (booking.relocated && ['requested', 'confirmed'].includes(booking.state)) return texts.relocated;
  return booking.movedByKeeper && booking.state === 'confirmed' ? texts.movedByKeeper : '';
}

/**
 * @param {Booking} booking
 * @param {Span} time
 * @param {Terms} terms the price of the change, as shown to the resident
 */
const move = (booking, time, terms) =>
  tryAction(async () => {
    const path = `/v1/bookings/${booking.bookingId}`;
    const payment = terms.toPay.amount ? paymentFor(booking) : undefined;
    try {
      /** @type {Booking} */
      const next = await requestWithRetry('PUT', `/v1/bookings/${booking.bookingId}/time`, {
        ...time,
        payment,
        costsAtMost: terms.extra,
        keptAtMost: terms.kept,
      });
      saveDraft(moveDraftKey(booking), isAt(next, time) ? null : time);
      setCached(path, next);
      refresh('/v1/bookings?');
      // No toast if the new time needs approval: the booking's page explains that.
      if (isAt(next, time) && next.state !== 'requested') showToast(texts.changed);
      goTo(`booking/${booking.bookingId}`, true);
      if (payment && unpaidPaymentOf(next)) location.assign(payingPage('booking', booking.bookingId));
    } catch (failure) {
      if (failure instanceof ApiError) await refresh(`${path}/`);
      throw failure;
    }
  });

/**
 * @param {string} label
 * @param {import('../../types.js').Money} sum
 */
const row = (label, sum) =>
  sum.amount
    ? html`<div>
        <dt>${label}</dt>
        <dd>${formatMoney(sum)}</dd>
      </div>`
    : nothing;

/**
 * @param {Booking} booking
 * @param {Span} time
 */
const termsPart = (booking, time) =>
  withData(
    `/v1/bookings/${booking.bookingId}/move-terms?start=${time.start}&end=${time.end}`,
    (/** @type {Terms} */ terms) =>
      html` <section class="card end">
        <p><b>${dayAndSpan(time.start, time.end)}</b></p>
        ${
          terms.fee.amount
            ? html`<dl class="bill">
                ${row(texts.moveExtra, terms.extra)}${booking.dueAtCounter || booking.state === 'held' ? nothing : row(texts.comesBack, terms.refund)}${row(texts.moveKept, terms.kept)}
                <div class="sum">
                  <dt>${texts.moveFee}</dt>
                  <dd>${formatMoney(terms.fee)}</dd>
                </div>
              </dl>`
            : nothing
        }
        ${
          terms.nonRefundable.amount
            ? html`<p class="soft">${texts.moveNonRefundable(formatMoney(terms.nonRefundable))}</p>`
            : nothing
        }${actionError()}
        ${
          terms.toPay.amount && !canPayFor(booking)
            ? html`<p role="status">${texts.moveAtCounter(formatMoney(terms.toPay))}</p>`
            : html` <button
                  class="go big"
                  ?disabled=${actionState.isBusy || isAt(booking, time)}
                  @click=${() => move(booking, time, terms)}
                >
                  ${terms.toPay.amount ? texts.payAndMove(formatMoney(terms.toPay)) : texts.changeToThis}
                </button>
                <p class="soft">${texts.oldIsKept}</p>`
        }
      </section>`,
  );

/**
 * @param {Booking} booking
 * @param {string} resourceId the first line's resource
 */
export const movePart = (booking, resourceId) =>
  withData(`/v1/resources/${resourceId}`, resource =>
    withData(`/v1/facilities/${booking.facilityId}`, facility => {
      const { view, time } = (booking.byDays && resource.rules.loanDays ? dayPicker : timePicker)({
        resource,
        facility,
        selection: selectionAfter(`booking/${booking.bookingId}/time`),
        quantity: booking.lines[0]?.quantity ?? 1,
        moving: booking,
      });
      return html`<p class="soft">${texts.nowItIs(dayAndSpan(booking.start, booking.end))}</p>
        ${view}
        ${
          time?.isFree
            ? termsPart(booking, { start: new Date(time.start).toISOString(), end: new Date(time.end).toISOString() })
            : nothing
        }`;
    }),
  );
