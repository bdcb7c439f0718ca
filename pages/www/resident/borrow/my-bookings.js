/// The resident's bookings and waiting list entries.
import { requestWithRetry, now } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { me } from '../shared/frame.js';
import { cachedGet, refresh, withFullList, pagedList } from '../shared/cache.js';
import { dayAndSpan } from '../shared/time-text.js';
import { openBookingsPath, waitingPath } from '../shared/under-way.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Waiting} Waiting */

const calendar = lazyView(
  () => import('../../shared/calendar-link/card.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const OPEN = ['held', 'requested', 'confirmed', 'in_use', 'overdue'];

/** @param {Booking} booking */
export const isOpen = booking => OPEN.includes(booking.state);

/**
 * A visit that runs late is not the resident's fault, so it is not called overdue.
 * @param {Booking} booking
 */
export const stateText = ({ state, visit }) =>
  visit && (state === 'in_use' || state === 'overdue') ? texts.underWay : texts.states[state];

/**
 * @param {{lines: {resourceId: string, quantity: number}[]}} booking
 * @returns {string}
 */
export const bookingSummary = ({ lines }) =>
  lines
    .map(
      ({ resourceId, quantity }) =>
        `${nameOf(cachedGet(`/v1/resources/${resourceId}`) ?? { name: '…' })}${quantity > 1 ? ` × ${quantity}` : ''}`,
    )
    .join(texts.comma);

/** @param {Booking} booking */
const row = booking =>
  html`<li>
    <a class="grow" href="#/booking/${booking.bookingId}"
      ><b>${bookingSummary(booking)}</b><small class="line">${dayAndSpan(booking.start, booking.end)}</small></a
    >
    ${
      booking.state === 'confirmed'
        ? nothing
        : html`<span
            class="chip ${booking.state === 'held' || (booking.state === 'overdue' && !booking.visit) ? 'hot' : isOpen(booking) ? '' : 'off'}"
            >${stateText(booking)}</span
          >`
    }${icon('go', 'faint')}
  </li>`;

/**
 * @param {Booking} one
 * @param {Booking} other
 */
const byStart = (one, other) => one.start.localeCompare(other.start);

/** @param {Waiting} waiting */
const leaveWaitingList = waiting =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/waiting-list/${waiting.waitingId}/leave`);
    await refresh('/v1/waiting-list');
  });

const nothingBooked = () =>
  html`<div class="card empty">
    ${icon('clock')}
    <p><b>${texts.nothingBooked}</b></p>
    <p><a class="button" href="#/">${texts.lookAround}</a></p>
  </div>`;

/** @param {import('../../shared/render.js').Template} ifEmpty */
const waitingPart = ifEmpty =>
  withFullList(waitingPath(), (/** @type {Waiting[]} */ all) => {
    // An offer that the resident has confirmed is no longer listed.
    const open = all.filter(
      each =>
        Date.parse(each.end) > now() &&
        (each.state === 'waiting' ||
          (each.state === 'offered' && cachedGet(`/v1/bookings/${each.bookingId}`)?.state === 'held')),
    );
    return open.length
      ? html`<section class="stack" aria-labelledby="waiting">
          <h2 id="waiting">${texts.waitingFor}</h2>
          <ul class="card list">
            ${open.map(
              each =>
                html` <li>
                  <span class="grow"
                    ><b>${bookingSummary({ lines: [each] })}</b
                    ><small class="line">${dayAndSpan(each.start, each.end)}</small>${
                      each.position ? html`<small>${texts.position(each.position)}</small>` : nothing
                    }</span
                  >
                  ${
                    each.state === 'offered'
                      ? html`<a class="button hot" href="#/booking/${each.bookingId}">${texts.cameFree}</a>`
                      : html`<button ?disabled=${actionState.isBusy} @click=${() => leaveWaitingList(each)}>
                          ${texts.stopWaiting}
                        </button>`
                  }
                </li>`,
            )}
          </ul>
          ${actionError()}
        </section>`
      : ifEmpty;
  });

/** @returns {import('../shared/frame.js').View} */
export const myBookingsView = () => ({
  title: texts.mine,
  back: '#/',
  content: html`${withFullList(openBookingsPath(), (/** @type {Booking[]} */ all) => {
    const open = all.filter(isOpen).sort(byStart);
    const { items, more } = pagedList(`/v1/bookings?open=false${me.query}`);
    const ended = items.filter(each => !isOpen(each));
    return html` ${
      open.length
        ? html`<ul class="card list">
            ${open.map(row)}
          </ul>`
        : nothing
    }
    ${waitingPart(open.length ? nothing : nothingBooked())}
    ${
      ended.length
        ? html`<section class="stack" aria-labelledby="over">
            <h2 id="over">${texts.before}</h2>
            <ul class="card list over">
              ${ended.map(row)}
            </ul>
          </section>`
        : nothing
    }${more}${open.length && !me.isAgent ? calendar(({ calendarCard }) => calendarCard()) : nothing}`;
  })}`,
});
