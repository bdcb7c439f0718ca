/// Says who has a booking or a unit.
import { lastDay } from '../shared/end-time.js';
import { formatDate } from '../shared/i18n.js';
import { html, nothing } from '../shared/render.js';
import { facilityState } from './facility.js';
import { texts } from './texts.js';

/**
 * The resident's name and booking code.
 * @param {import('../types.js').Booking} booking
 */
export const residentLabel = booking =>
  [booking.residentName ?? texts.resident, booking.deskCode].filter(Boolean).join(' · ');

/** @param {import('../types.js').Unit} unit */
export function holderLink({ holder, status }) {
  if (!holder) return nothing;
  const due = status === 'overdue' ? texts.states.overdue : texts.due(formatDate(lastDay(holder.due)));
  const text = `${holder.residentName ?? texts.resident} · ${due}`;
  return facilityState.isOperator
    ? html`<small>${text}</small>`
    : html`<a href="#/booking/${holder.bookingId}">${text}</a>`;
}
