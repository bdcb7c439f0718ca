/// The dates of a weekly series, with one payment and one cancellation for all of them.
import { ApiError, requestJson, requestWithRetry } from '../../../shared/api.js';
import { formatMoney } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { html, icon, nothing, showToast } from '../../../shared/render.js';
import { actionError, actionState, tryAction } from '../../shared/action.js';
import { cachedGet, refresh, withData } from '../../shared/cache.js';
import { dayAndSpan } from '../../shared/time-text.js';
import {
  amountDue,
  billOf,
  confirmation,
  isPaidOnArrival,
  needsOtherBrowser,
  payLaterLabel,
  showOrPay,
} from '../book.js';
import { paymentsOf } from '../booking-facts.js';
import { termsSheet } from '../cancel.js';
import { bookingSummary } from '../my-bookings.js';
import { texts as borrowTexts } from '../texts.js';
import { texts as visitTexts } from '../visit/texts.js';
import { skippedDates } from './repeat.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Booking} Booking */
/** @typedef {import('../../../types.js').BookingSeries} Series */

const WEEK = 7 * 86_400_000;
/** A longer series of visits is paid to the worker, unless the resident chooses to pay in advance. */
const MOST_PREPAID_DATES = 5;

/** @type {import('../cancel.js').Terms | null} the refund terms, while the cancellation dialog is open */
let terms = null;
addEventListener('hashchange', () => {
  terms = null;
});

/**
 * @param {string} id
 * @param {Booking} held any held date, whose checkout pays for all
 * @param {boolean} isLater whether each date is paid on arrival
 */
const pay = (id, held, isLater) =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/booking-series/${id}/confirm`, confirmation(held, isLater));
    showOrPay(await requestJson('GET', `/v1/bookings/${held.bookingId}`));
    await refresh('/v1/booking');
  });

/** @param {string} id */
async function readTerms(id) {
  terms = await requestJson('GET', `/v1/booking-series/${id}/cancellation-terms`);
}

/** @param {string} id */
const cancel = id =>
  tryAction(async () => {
    try {
      await requestWithRetry('POST', `/v1/booking-series/${id}/cancel`, { keptAtMost: terms?.kept });
    } catch (failure) {
      if (failure instanceof ApiError && failure.code === 'terms_changed') await readTerms(id);
      throw failure;
    }
    terms = null;
    showToast(borrowTexts.cancelled);
    await refresh('/v1/booking');
  });

/**
 * The bill and the payment of all held dates.
 * @param {Series} series
 * @param {string} [heldId] the date on whose page it stands
 */
export function payPart(
  { seriesId, occurrences, due },
  heldId = occurrences.find(each => each.state === 'held')?.bookingId,
) {
  /** @type {Booking | undefined} */
  const held = heldId && cachedGet(`/v1/bookings/${heldId}`);
  if (!due || !held) return nothing;
  const { isPaying, isRefused } = paymentsOf(held, () => true);
  const dates = occurrences.filter(each => each.state === 'held').length;
  const hasChoice = Boolean(held.canPayAtCounter) && !isPaidOnArrival(held);
  const isLater = isPaidOnArrival(held) || (hasChoice && dates > MOST_PREPAID_DATES && !isPaying);
  if (!isLater && needsOtherBrowser(held))
    return html`<p class="note" role="status">${icon('card')}<span>${borrowTexts.payElsewhere}</span></p>`;
  // A date can cost more or less than the others, as when the clocks change.
  const bill =
    held.charges && amountDue(held) * dates === due.amount
      ? html`<section class="card">${billOf(borrowTexts.fee, { ...held.charges, total: due }, dates)}</section>`
      : nothing;
  return html`${bill}${isRefused ? html`<p class="wrong" role="alert">${icon('warn')}${borrowTexts.notPaid}</p>` : nothing}
    <button class="go big" ?disabled=${actionState.isBusy || isPaying} @click=${() => pay(seriesId, held, isLater)}>
      ${isPaying ? borrowTexts.paying : isLater ? payLaterLabel(held) : borrowTexts.pay(formatMoney(due))}
    </button>
    <small>${!isLater ? texts.payAll : held.visit ? visitTexts.payEachDate : borrowTexts.payOnArrival}</small>${
      hasChoice
        ? html`<button ?disabled=${actionState.isBusy || isPaying} @click=${() => pay(seriesId, held, !isLater)}>
            ${isLater ? borrowTexts.pay(formatMoney(due)) : payLaterLabel(held)}
          </button>`
        : nothing
    }`;
}

/** @param {string} serviceId */
function workerName(serviceId) {
  const service = cachedGet(`/v1/resources/${serviceId}`);
  return service ? `${nameOf(service)} · ` : '';
}

/**
 * @param {Series['occurrences'][number]} date
 * @param {boolean} namesWorker
 */
const dateRow = ({ bookingId, start, end, state, serviceId }, namesWorker) =>
  state
    ? html`<li>
        <a class="grow" href="#/booking/${bookingId}"
          ><b>${dayAndSpan(start, end)}</b
          ><small class="line"
            >${namesWorker && serviceId ? workerName(serviceId) : ''}${borrowTexts.states[state]}</small
          ></a
        >${icon('go', 'faint')}
      </li>`
    : html`<li><span class="grow">${dayAndSpan(start, end)}</span><span class="chip hot">${texts.skipped}</span></li>`;

/**
 * @param {string} id
 * @returns {import('../../shared/frame.js').View}
 */
export function seriesView(id) {
  /** @type {Series['occurrences']} */
  const booked = cachedGet(`/v1/booking-series/${id}`)?.occurrences ?? [];
  const firstId = (booked.find(({ state }) => state === 'confirmed') ?? booked[0])?.bookingId;
  const hasSubstitutes = booked.some(({ serviceId }) => serviceId !== booked[0]?.serviceId);
  const gaps = booked.slice(1).map(({ start }, at) => Date.parse(start) - Date.parse(booked[at]?.start ?? start));
  const first = firstId && cachedGet(`/v1/bookings/${firstId}`);
  return {
    title: gaps.length && gaps.every(gap => Math.round(gap / WEEK) % 2 === 0) ? texts.fortnightlyTitle : texts.title,
    subtitle: first ? bookingSummary(first) : undefined,
    back: '/resident/order/',
    content: withData(`/v1/booking-series/${id}`, (/** @type {Series} */ series) => {
      const dates = [...series.occurrences, ...(skippedDates.get(id) ?? [])].sort((one, other) =>
        one.start.localeCompare(other.start),
      );
      const isOpen = dates.some(({ state = '' }) => ['held', 'requested', 'confirmed'].includes(state));
      return html`<ul class="card list">
          ${dates.map(date => dateRow(date, hasSubstitutes))}
        </ul>
        ${terms ? nothing : actionError()}${payPart(series)}
        ${isOpen ? html`<button class="plain" ?disabled=${actionState.isBusy} @click=${() => tryAction(() => readTerms(id))}>${texts.cancel}</button>` : nothing}
        ${
          terms
            ? termsSheet(
                texts.cancel,
                terms,
                () => cancel(id),
                () => {
                  terms = null;
                },
                series.occurrences.slice(-1).map(({ bookingId }) => cachedGet(`/v1/bookings/${bookingId}`))[0],
              )
            : nothing
        }`;
    }),
  };
}
