/// The facility's takings, its next payout and its statement.
import { dialogView } from '../shared/forms.js';
import { nameOf } from '../shared/names.js';
import { html } from '../shared/render.js';
import { cachedResource } from '../shared/polling.js';
import { cashRefundsCard } from '../shared/statement/cash-refunds.js';
import { statementView } from '../shared/statement/statement.js';
import { residentLabel } from './holder.js';
import { facilityState, bookingLabel } from './facility.js';
import { relativeTime } from './times.js';
import { texts } from './texts.js';

/** @param {import('../shared/statement/types.js').Line} line */
function describe({ reference, amounts }) {
  /** @type {import('../types.js').Booking | undefined} */
  const booking = reference ? cachedResource(`/v1/bookings/${reference}`, 600_000) : undefined;
  return {
    title: booking && bookingLabel(booking),
    note: booking && residentLabel(booking),
    amount: (amounts.booking_fee ?? 0) + (amounts.kept_deposit ?? 0) + (amounts.refund ?? 0),
    details: () =>
      html`<a href="#/booking/${reference}"
        >${booking ? `${relativeTime(booking.start)} · ${texts.states[booking.state]}` : texts.takings.open}</a
      >`,
  };
}

const party = `facility:${facilityState.id}`;

/** @param {import('../shared/statement/types.js').CashRefund} refund */
function subject({ bookingId }) {
  /** @type {import('../types.js').Booking | undefined} */
  const booking = cachedResource(`/v1/bookings/${bookingId}`, 600_000);
  return html`<b>${booking ? residentLabel(booking) : texts.takings.count}</b
    ><small>${booking ? `${bookingLabel(booking)} · ${relativeTime(booking.start)}` : ''}</small>`;
}

/** @returns {Promise<unknown>} */
const reload = () => statement.reload();

const statement = statementView({
  account: `/v1/facility-accounts/${party}`,
  transfers: `/v1/facility-transfers?party=${party}`,
  name: () => (facilityState.profile ? nameOf(facilityState.profile) : ''),
  texts: {
    headline: texts.tabs.takings,
    count: texts.takings.count,
    lines: texts.takings.count,
    noLinesYet: texts.takings.noneYet,
  },
  describe,
  above: () => cashRefundsCard(reload, undefined, { path: `/v1/facility-accounts/${party}/cash-refunds`, subject }),
});

export const takingsPage = () => html`${statement()}${dialogView()}`;
