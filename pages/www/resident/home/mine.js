/// Everything of the resident's that is under way: orders, loans, bookings and recycling pickups.
import { html, icon, nothing } from '../../shared/draw.js';
import { isStall } from '../../shared/features.js';
import { illustration, picture } from '../../shared/goods.js';
import { nameOf } from '../../shared/names.js';
import { say } from '../../shared/words.js';
import { keep, recall } from '../offline.js';
import { countdown, goods, isOver, shortNumber, stage, whenDue } from '../orders.js';
import { me } from '../shared/frame.js';
import { known } from '../shared/known.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { dayAndSpan, when } from '../shared/when.js';
import { recentOrders } from '../shop/catalogue.js';
import { programmeLinks } from '../shop/programmes/allowances.js';
import { words as orderWords } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Pickup} Pickup */
/** @typedef {import('../../shared/draw.js').Part} Part */

/** @param {Order} order */
const stateOf = order => [shortNumber(order), orderWords.states[stage(order)]].filter(Boolean).join(' · ');

/** @param {Order} order */
function orderCard(order) {
  const left = countdown(order);
  return html`<a class="card ${left ? 'now' : 'warn'}" href="/resident/order/?id=${order.orderId}">
    <span class=${left ? 'head' : ''}><span class="soft">${stateOf(order)}</span><b class="say line">${whenDue(order)}</b><small>${goods(order)}</small>${left}</span></a>`;
}

/** @param {string} path @param {Part} image @param {string} title @param {string} detail @param {string} [alert] what the resident has to act on */
const row = (path, image, title, detail, alert) => html`<li><a class="grow row" href=${path}>${image}<span class="grow"><b>${title}</b><small>${detail}</small></span>${alert ? html`<span class="chip hot">${alert}</span>` : nothing}${icon('go', 'faint')}</a></li>`;

/** @param {Order} order */
const orderRow = order => row(`/resident/order/?id=${order.orderId}`, illustration('bag', 'orange'), whenDue(order), `${stateOf(order)} · ${goods(order)}`);

/** @param {Booking} booking */
function bookingRow({ bookingId, state, start, end, lines }) {
  const things = lines.map(({ resourceId }) => known(`/v1/resources/${resourceId}`));
  const [first] = things;
  const isRoom = first?.kind === 'room';
  const detail = state === 'in_use' || state === 'overdue' ? (isRoom || isStall(first) ? words.inUseUntil : words.returnBy)(when(end)) : `${state === 'requested' ? words.requested : words.booked} · ${dayAndSpan(start, end)}`;
  const image = first?.picture ? picture({ picture: first.picture }) : illustration(isRoom ? 'room' : 'drill', 'gold');
  return row(`/resident/borrow/#/booking/${bookingId}`, image, things.map(thing => (thing ? nameOf(thing) : '…')).join(say.comma), detail, state === 'overdue' ? words.overdue : state === 'held' ? words.unconfirmed : '');
}

/** @param {Pickup} pickup */
const pickupRow = ({ pickupId, state, lines, window }) => row(`/resident/away/#/pickup/${pickupId}`, illustration('chair', 'rose'), words.pickupOf(lines.map(line => line.name).join(say.comma)),
  dayAndSpan(window.start, window.end), state === 'held' ? words.unconfirmed : state === 'missed' ? words.missed : '');

/** @returns {Order[]} the next one first; without a connection, as they were last */
function openOrders() {
  const open = recentOrders()?.filter(order => !isOver(order));
  if (open) keep('orders', open);
  /** @type {Order[]} */
  const orders = open ?? recall('orders') ?? [];
  const due = (/** @type {Order} */ order) => Date.parse(order.window?.start ?? order.placedAt);
  return orders.sort((one, other) => due(one) - due(other));
}

export function underWay() {
  const [first, ...orders] = openOrders();
  /** @type {Booking[]} */
  const bookings = (canBorrow(['rooms', 'tools', 'markets', 'care']) && known(`/v1/bookings?limit=50${me.query}`)?.items) || [];
  /** @type {Pickup[]} */
  const pickups = (canRecycle(['pickups']) && known(`/v1/pickups?limit=20${me.query}`)?.items) || [];
  const rows = [
    ...orders.map(orderRow),
    ...bookings.filter(({ state }) => ['held', 'requested', 'confirmed', 'in_use', 'overdue'].includes(state)).sort((one, other) => Date.parse(one.start) - Date.parse(other.start)).map(bookingRow),
    ...pickups.filter(({ state }) => ['held', 'booked', 'missed'].includes(state)).map(pickupRow)];
  return html`${first || rows.length ? html`<section class="mine" aria-label=${words.underWay}>${first ? orderCard(first) : nothing}${rows.length ? html`<ul class="card list">${rows}</ul>` : nothing}</section>` : nothing}${programmeLinks()}`;
}
