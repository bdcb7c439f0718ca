/// The parts of a visit's page: where the worker is, the arrival code, the address, and why it did not take place.
import { now } from '../../../shared/api.js';
import { commonTexts, formatCode, formatMoney, formatTime } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { sign } from '../../../shared/signs.js';
import { cachedGet } from '../../shared/cache.js';
import { dayAndTime } from '../../shared/time-text.js';
import { accessOf, card } from '../booked.js';
import { bookingPath, resourceIdOf } from '../booking-facts.js';
import { saveCalendarFile } from '../calendar-file.js';
import { bookingSummary } from '../my-bookings.js';
import { texts as borrowTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Booking} Booking */

/** @param {Booking} booking */
function workerText({ state, visit }) {
  const name = visit?.workerName ?? '';
  if (state !== 'confirmed') return texts.arrived(name);
  return visit?.departedAt ? texts.onTheWay(name, formatTime(visit.departedAt)) : texts.notLeft;
}

/** @param {Booking} booking a visit that is confirmed or has begun */
export function visitProgress(booking) {
  const access = accessOf(booking);
  const waits = cachedGet(`/v1/resources/${resourceIdOf(booking)}`)?.rules.noShowMinutes ?? 0;
  const due = booking.dueAtCounter;
  // A substitute who is sent after the start has longer, and the page does not know how long.
  const isDeadlineKnown = !booking.visit?.bookedResourceId || now() < Date.parse(booking.start);
  return html`<p class="note" role="status">${icon('user')}<span>${workerText(booking)}</span></p>
    ${access ? card(commonTexts.codes.arrival, formatCode(access.code), texts.codeMeans) : nothing}${
      due ? html`<p class="note">${icon('till')}<span>${texts.payWorker(formatMoney(due))}</span></p>` : nothing
    }${
      booking.state === 'confirmed'
        ? html`${isDeadlineKnown ? html`<small>${texts.ifNobodyComes(dayAndTime(Date.parse(booking.start) + waits * 60_000))}</small>` : nothing}
            <button data-needs-browser @click=${() => saveCalendarFile(booking, bookingSummary(booking), '')}>
              ${sign('calendar')}${borrowTexts.addToCalendar}
            </button>`
        : nothing
    }`;
}

/**
 * @param {Booking} booking
 * @returns {(string | undefined)[][]} each row's label and value
 */
export function visitFacts(booking) {
  const facility = cachedGet(`/v1/facilities/${booking.facilityId}`);
  return [
    [texts.address, cachedGet(bookingPath(booking, '/visit/address'))?.address ?? '…'],
    [texts.note, booking.visit?.note],
    [texts.provider, facility && nameOf(facility)],
  ];
}

/** @param {Booking} booking a visit that has ended */
export function visitOutcome({ state, visit }) {
  const text = visit?.workerAbsent ? texts.workerAbsent : state === 'no_show' && texts.nobodyHome;
  return text ? html`<p>${text}</p>` : nothing;
}
