/// The dialogs for a running loan: renewing it, and calling its borrower.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { formatEnd } from '../../shared/end-time.js';
import { errorMessage, formatMoney } from '../../shared/i18n.js';
import { formatPhone } from '../../shared/phone.js';
import { polledByKey } from '../../shared/polling.js';
import { refusalText } from '../../shared/refusal.js';
import { html, icon, modal, nothing, showToast } from '../../shared/render.js';
import { isRunning, runAction } from '../actions.js';
import { bookingDetails } from '../booking.js';
import { bookingLabel, bookingOf, goToDayList, refresh, replaceBooking } from '../facility.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

/** Counts the dialogs that were opened, so that none shows an earlier response. */
let visit = 0;
let error = '';
addEventListener('hashchange', () => {
  visit++;
  error = '';
});

const responses = polledByKey(key => requestJson('GET', key.split(' ')[0] ?? ''), 300);
const read = (/** @type {string} */ path) => responses(`${path} ${visit}`);

/** @param {unknown} failure */
const waiting = failure =>
  failure ? html`<p class="wrong" role="alert">${errorMessage(failure)}</p>` : html`<p class="ghost"></p>`;

/**
 * @param {Booking} booking
 * @param {{end: string}} renewal
 */
const renew = ({ bookingId }, renewal) =>
  runAction(
    bookingId,
    async () => {
      replaceBooking(await requestWithRetry('POST', `/v1/bookings/${bookingId}/renew`, renewal));
      showToast(texts.renewed(formatEnd(renewal.end)));
      goToDayList();
      refresh().catch(() => {});
    },
    failure => {
      error = errorMessage(failure);
      read(`/v1/bookings/${bookingId}/renewal-terms`).reload();
    },
  );

/**
 * @param {Booking} booking
 * @param {import('../../types.js').RenewalTerms} terms
 */
function renewalPart(booking, { end, fee, renewalsLeft, refusal }) {
  if (refusal || !end) return html`<p class="note hot">${icon('warn')}<span>${refusalText(refusal ?? '')}</span></p>`;
  const isBusy = isRunning(booking.bookingId);
  const paid = { end, ...(fee.amount > 0 && { payment: { method: 'cash' }, costsAtMost: fee }) };
  const waived = { end, free: true };
  return html`${renewalsLeft ? nothing : html`<p class="soft">${texts.noneLeft}</p>`}
    <p class="wrong" role="alert">${error}</p>
    <button class="go big" ?disabled=${isBusy} @click=${() => renew(booking, paid)}>
      ${texts.renewUntil(formatEnd(end))}${fee.amount ? ` · ${texts.cash(formatMoney(fee))}` : ''}
    </button>
    ${fee.amount ? html`<button ?disabled=${isBusy} @click=${() => renew(booking, waived)}>${texts.renewFree}</button>` : nothing}`;
}

/** @param {string} id */
export function renewSheet(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const terms = read(`/v1/bookings/${id}/renewal-terms`);
  return modal(
    bookingLabel(booking),
    html`${bookingDetails(booking)}${terms.value ? renewalPart(booking, terms.value) : waiting(terms.error)}`,
    goToDayList,
  );
}

/** @param {{phone?: string, typedPhone?: string}} contact */
function phoneLinks({ phone, typedPhone }) {
  const numbers = [...new Set([phone, typedPhone])].flatMap(each => each ?? []);
  return numbers.length
    ? html`${numbers.map(each => html`<a class="button go" href="tel:${each}">${icon('call')}${formatPhone(each)}</a>`)}`
    : html`<p>${texts.noContact}</p>`;
}

/** @param {string} id */
export function callSheet(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const contact = read(`/v1/bookings/${id}/contact`);
  return modal(
    booking.residentName ?? bookingLabel(booking),
    contact.value ? phoneLinks(contact.value) : waiting(contact.error),
    goToDayList,
  );
}
