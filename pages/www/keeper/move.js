// The form for rescheduling a booking. Added time is free unless the resident pays for it at the counter.
import { WallClock } from '../resident/borrow/times.js';
import { ApiError, requestJson, requestWithRetry } from '../shared/api.js';
import { redraw, html, icon, nothing, modal, showToast } from '../shared/render.js';
import { polledByKey } from '../shared/polling.js';
import { addDays, formatMoney, errorMessage } from '../shared/i18n.js';
import { isRunning, runAction } from './actions.js';
import { bookingOf, facilityState, refresh, replaceBooking, goToDayList, bookingLabel } from './facility.js';
import { relativeEnd, relativeTime } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {import('../../target/types/booking-service').components['schemas']['MoveTerms']} Terms */
/** @typedef {{start: string, end: string}} Span */

const read = polledByKey(path => requestJson('GET', path), 15);

/** The times as typed, in the facility's time zone. */
const draft = { id: '', start: '', end: '', error: '' };
addEventListener('hashchange', () => {
  draft.id = '';
});

/** @param {number} at */
const iso = at => new Date(at).toISOString();

/**
 * @param {Booking} booking
 * @param {object} change
 * @param {string} [terms] the path of the terms that were shown
 */
const move = (booking, change, terms) =>
  runAction(
    booking.bookingId,
    async () => {
      /** @type {Booking} */
      const next = await requestWithRetry('PUT', `/v1/bookings/${booking.bookingId}/time`, change);
      replaceBooking(next);
      showToast(next.version === booking.version ? texts.moveUnderWay : texts.moved);
      goToDayList();
      refresh().catch(() => {});
    },
    failure => {
      draft.error = errorMessage(failure);
      if (terms && failure instanceof ApiError) read(terms).reload();
    },
  );

/**
 * @param {Booking} booking
 * @param {Span} to
 */
function termsPart(booking, to) {
  const path = `/v1/bookings/${booking.bookingId}/move-terms?start=${to.start}&end=${to.end}`;
  const source = read(path);
  /** @type {Terms | null} */
  const terms = source.value;
  if (!terms)
    return source.error
      ? html`<p class="wrong" role="alert">${errorMessage(source.error)}</p>`
      : html`<p class="ghost"></p>`;
  const isBusy = isRunning(booking.bookingId);
  const fee = { ...terms.fee, amount: terms.fee.amount - terms.extra.amount };
  return html`${
      fee.amount || terms.refund.amount
        ? html`<dl class="bill">
            ${
              terms.refund.amount && !booking.dueAtCounter
                ? html`<div>
                    <dt>${texts.moveRefund}</dt>
                    <dd>${formatMoney(terms.refund)}</dd>
                  </div>`
                : nothing
            }
            <div class="sum">
              <dt>${texts.moveFee}</dt>
              <dd>${formatMoney(fee)}</dd>
            </div>
          </dl>`
        : nothing
    }
    <p class="soft">${texts.moveIsFree}</p>
    <button class="go big" ?disabled=${isBusy} @click=${() => move(booking, to, path)}>
      ${terms.extra.amount ? texts.moveForFree : texts.move}
    </button>
    ${
      terms.extra.amount
        ? html`<button
            ?disabled=${isBusy}
            @click=${() => move(booking, { ...to, payment: { method: 'cash' }, costsAtMost: terms.extra }, path)}
          >
            ${icon('till')}${
              terms.toPay.amount
                ? texts.moveForCash(formatMoney(terms.toPay), formatMoney(terms.fee))
                : texts.moveFromHeld(formatMoney(terms.fee))
            }
          </button>`
        : nothing
    }`;
}

/**
 * @param {Booking} booking
 * @param {WallClock} wallClock
 * @param {string} day
 */
function freePart(booking, wallClock, day) {
  /** @type {Span[] | undefined} */
  const free = read(
    `/v1/bookings/${booking.bookingId}/free-times?from=${iso(wallClock.at(day))}&until=${iso(wallClock.at(addDays(day, 1)))}`,
  ).value?.free;
  return html`<p class="soft">
    ${
      !free
        ? ''
        : free.length
          ? texts.freeThatDay(
              free.map(each => `${relativeTime(each.start, day)} – ${relativeEnd(each.end, day)}`).join(' · '),
            )
          : texts.nothingFree
    }
  </p>`;
}

/** @param {string} id */
export function moveSheet(id) {
  const booking = bookingOf(id);
  if (!booking || !facilityState.profile) return nothing;
  const wallClock = new WallClock(facilityState.profile.zone);
  const typed = (/** @type {number} */ wallTime) => iso(wallTime).slice(0, 16);
  const wallTime = (/** @type {string} */ text) => Date.parse(`${text}Z`);
  if (draft.id !== id)
    Object.assign(draft, {
      id,
      start: typed(wallClock.wallTime(Date.parse(booking.start))),
      end: typed(wallClock.wallTime(Date.parse(booking.end))),
      error: '',
    });

  /**
   * Renders the start or end field. Changing the start moves the end too, keeping the duration.
   * @param {'start' | 'end'} name
   */
  const field = name =>
    html`<label class="field"
      >${name === 'start' ? texts.moveStart : texts.moveEnd}<input
        type="datetime-local"
        name=${name}
        .value=${draft[name]}
        @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
          const end = wallTime(draft.end) + wallTime(target.value) - wallTime(draft.start);
          if (name === 'start' && end) draft.end = typed(end);
          draft[name] = target.value;
          draft.error = '';
          redraw();
        }}
    /></label>`;

  const to =
    wallTime(draft.start) < wallTime(draft.end)
      ? { start: iso(wallClock.instant(wallTime(draft.start))), end: iso(wallClock.instant(wallTime(draft.end))) }
      : null;
  const isSame =
    to && Date.parse(to.start) === Date.parse(booking.start) && Date.parse(to.end) === Date.parse(booking.end);
  return modal(
    bookingLabel(booking),
    html`${field('start')}${field('end')}
      ${wallTime(draft.start) ? freePart(booking, wallClock, draft.start.slice(0, 10)) : nothing}
      <p class="wrong" role="alert">${to ? draft.error : texts.endAfterStart}</p>
      ${to && !isSame ? termsPart(booking, to) : nothing}`,
    () => location.replace(`#/booking/${id}`),
  );
}
