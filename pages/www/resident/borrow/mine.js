/// What the resident has booked, and what they wait for.
import { insist, now } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { nameOf } from '../../shared/names.js';
import { attempt, deed, whyRefused } from '../shared/deed.js';
import { me } from '../shared/frame.js';
import { known, renew } from '../shared/known.js';
import { listed } from '../shared/listed.js';
import { dayAndSpan } from '../shared/when.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Waiting} Waiting */

const OPEN = ['held', 'requested', 'confirmed', 'in_use', 'overdue'];

/** @param {Booking} booking */
export const isOpen = booking => OPEN.includes(booking.state);

/** @param {{lines: {resourceId: string, quantity: number}[]}} booking @returns {string} */
export const whatOf = ({ lines }) => lines.map(({ resourceId, quantity }) => `${nameOf(known(`/v1/resources/${resourceId}`) ?? { name: '…' })}${quantity > 1 ? ` × ${quantity}` : ''}`).join(words.comma);

/** @param {(bookings: Booking[], more: import('../../shared/draw.js').Part) => import('../../shared/draw.js').Part} then */
const bookings = then => listed(`/v1/bookings?limit=50${me.query}`, then);

/** @param {Booking} booking */
const row = booking => html`<li><a class="grow" href="#/booking/${booking.bookingId}"><b>${whatOf(booking)}</b><small class="line">${dayAndSpan(booking.start, booking.end)}</small></a>
  ${booking.state === 'confirmed' ? nothing : html`<span class="chip ${['held', 'overdue'].includes(booking.state) ? 'hot' : isOpen(booking) ? '' : 'off'}">${words.states[booking.state]}</span>`}${icon('go', 'faint')}</li>`;

/** @param {Booking} one @param {Booking} other */
const soonest = (one, other) => one.start.localeCompare(other.start);

/** What comes next, above everything else. */
export const underWay = () => bookings(all => {
  const next = all.filter(isOpen).sort(soonest).slice(0, 2);
  return next.length ? html`<section aria-label=${words.mine}><ul class="card list">${next.map(row)}</ul></section>` : nothing;
});

/** @param {Waiting} waiting */
const leave = waiting => attempt(async () => {
  await insist('POST', `/v1/waiting-list/${waiting.waitingId}/leave`);
  await renew('/v1/waiting-list');
});

const waitingPart = () => listed(`/v1/waiting-list?limit=50${me.query}`, (/** @type {Waiting[]} */ all) => {
  // What was offered and is booked by now waits no more.
  const open = all.filter(each => Date.parse(each.end) > now() && (each.state === 'waiting' || (each.state === 'offered' && known(`/v1/bookings/${each.bookingId}`)?.state === 'held')));
  return open.length ? html`<section class="stack" aria-labelledby="waiting"><h2 id="waiting">${words.waitingFor}</h2><ul class="card list">${open.map(each => html`
    <li><span class="grow"><b>${whatOf({ lines: [each] })}</b><small class="line">${dayAndSpan(each.start, each.end)}</small>${each.position ? html`<small>${words.position(each.position)}</small>` : nothing}</span>
      ${each.state === 'offered' ? html`<a class="button hot" href="#/booking/${each.bookingId}">${words.cameFree}</a>` : html`<button ?disabled=${deed.isBusy} @click=${() => leave(each)}>${words.stopWaiting}</button>`}</li>`)}</ul>${whyRefused()}</section>` : nothing;
});

/** @returns {import('../shared/frame.js').View} */
export const mineView = () => ({
  title: words.mine,
  back: '#/',
  content: html`${bookings((all, more) => {
    const open = all.filter(isOpen).sort(soonest);
    const over = all.filter(each => !isOpen(each));
    return html`
      ${open.length ? html`<ul class="card list">${open.map(row)}</ul>` : html`<div class="card empty">${icon('clock')}<p><b>${words.nothingBooked}</b></p><p><a class="button" href="#/">${words.lookAround}</a></p></div>`}
      ${waitingPart()}
      ${over.length ? html`<section class="stack" aria-labelledby="over"><h2 id="over">${words.before}</h2><ul class="card list over">${over.map(row)}</ul></section>` : nothing}${more}`;
  })}`,
});
