/// The resident's card on Home: what needs action, then the running order, then a notice or the next booking.
import { UnavailableError } from '../../shared/api.js';
import { errorMessage, textSize } from '../../shared/i18n.js';
import { allOf } from '../../shared/lists.js';
import { html, icon, nothing, loading } from '../../shared/render.js';
import { noticeRows } from '../changes/notices.js';
import { saveStored, loadStored } from '../offline.js';
import { hasEnded } from '../orders.js';
import { cachedGet, loadErrorOf } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { openBookingsPath, openOrdersPath, openPickupsPath } from '../shared/under-way.js';
import { recentOrders, recentOrdersPath } from '../shop/catalogue.js';
import { programmeLinks } from '../shop/programmes/allowances.js';
import { byUrgency, openBookingEntries, orderEntry, pickupEntry } from './entries.js';
import { entryRow } from './rows.js';
import { texts } from './texts.js';

const MAX_ROWS = 2;

/** @typedef {import('../../types.js').Order} Order */

/** @returns {Order[]} the open orders; the stored copies when offline */
function openOrders() {
  const recent = recentOrders();
  const hasOlder = recent?.length && cachedGet(recentOrdersPath()).nextCursor;
  // An open order is rarely older than the recent ones, so the page does not wait for that list.
  const pending = loading.uses;
  /** @type {Order[] | undefined} */
  const orders = (hasOlder && cachedGet(allOf(openOrdersPath()))?.items) || recent;
  loading.uses = pending;
  const open = orders?.filter(order => !hasEnded(order));
  if (open) saveStored('orders', open);
  return open ?? loadStored('orders') ?? [];
}

/** The lists are requested before it is known whether the city has these services. */
const paths = () => ({
  orders: recentOrdersPath(),
  bookings: canBorrow(['rooms', 'tools', 'markets', 'care', 'visits']) === false ? '' : allOf(openBookingsPath()),
  pickups: canRecycle(['pickups']) === false ? '' : allOf(openPickupsPath()),
});

/**
 * Requests what decides the number of rows. Names and explanations load later, into rows of a fixed height.
 * @returns {import('./rows.js').Template}
 */
export function loadActivity() {
  for (const path of Object.values(paths())) if (path) cachedGet(path);
  noticeRows();
  return nothing;
}

/** @param {number} count */
const moreLink = count =>
  html`<a class="button plain" href="/resident/order/"
    >${textSize() ? nothing : html`<span aria-hidden="true">+${count}</span>`}<span class=${textSize() ? '' : 'sr'}
      >${texts.moreInOrders(count)}</span
    ></a
  >`;

/** @param {string} text */
const ordersRow = text =>
  html`<li>
    <a href="/resident/order/"><span class="grow soft">${text}</span>${icon('go', 'faint')}</a>
  </li>`;

/** @param {boolean} isReserved whether the card is shown even without an entry */
export function activityRows(isReserved) {
  const { orders, bookings, pickups } = paths();
  /** @type {import('./entries.js').Entry[]} */
  const entries = [
    ...openOrders().map(orderEntry),
    ...openBookingEntries((bookings && cachedGet(bookings)?.items) || []),
    ...((pickups && cachedGet(pickups)?.items) || []).map(pickupEntry),
  ]
    .filter(entry => entry.isOpen)
    .sort(byUrgency);
  /** @type {((after: import('./rows.js').Template) => unknown)[]} */
  const rows = entries.map(entry => after => entryRow(entry, after));
  rows.splice(entries.filter(entry => entry.alert || entry.isRunning).length, 0, ...noticeRows(true));
  const failure = [orders, bookings, pickups]
    .map(path => path && !cachedGet(path) && loadErrorOf(path))
    .find(each => each instanceof UnavailableError);
  if (!rows.length && !isReserved && !failure) return nothing;
  const last = failure
    ? errorMessage(failure)
    : !isReserved
      ? ''
      : rows.length
        ? texts.allOrders
        : texts.nothingUnderWay;
  return html`<ul class="rows">
    ${rows
      .slice(0, MAX_ROWS)
      .map((row, at) =>
        row(at === MAX_ROWS - 1 && rows.length > MAX_ROWS ? moreLink(rows.length - MAX_ROWS) : nothing),
      )}
    ${last && rows.length < MAX_ROWS ? ordersRow(last) : nothing}
  </ul>`;
}

/** Links to the resident's pickup points and programmes. */
export const ownLinks = () =>
  html`${
    !me.isAgent && loadStored('organises')
      ? html`<a class="card row" href="/resident/organiser/"
          >${icon('people')}<b class="grow">${texts.pickupPoints}</b>${icon('go', 'faint')}</a
        >`
      : nothing
  }${programmeLinks()}`;
