/// One list of the resident's orders, bookings and recycling pickups: open ones by urgency, then the newest ended ones.
import { now } from '../../shared/api.js';
import { loading, html, icon, nothing } from '../../shared/render.js';
import { itemPicture } from '../../shared/goods.js';
import { localDate, formatMoney, commonTexts } from '../../shared/i18n.js';
import { topDown } from '../../shared/top-down.js';
import { texts as pickupTexts } from '../away/texts.js';
import { stateText } from '../borrow/my-bookings.js';
import { unreadNotices } from '../changes/notices.js';
import { bookingEntries, bookingsPath, byUrgency, orderDueAt, pickupEntry, pickupsPath } from '../home/entries.js';
import { goodsSummary, hasEnded, formatMoment, shortNumber, stageText, etaText } from '../orders.js';
import { me } from '../shared/frame.js';
import { cachedGet, errorNote, loadErrorOf, refresh } from '../shared/cache.js';
import { moreButton, openedPages } from '../shared/paged-list.js';
import { storeNameOf } from '../shared/order-store.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */

/** @param {Order} order */
const orderCard = order =>
  html`<li class="card ${hasEnded(order) ? '' : 'warn'}">
    <p class="title"><b>${stageText(order)}</b><small>${shortNumber(order)} ${storeNameOf(order)}</small></p>
    <a class="order-row" href="?id=${order.orderId}"
      >${itemPicture(order.lines[0] ?? {})}<span class="grow"
        ><b>${goodsSummary(order)}</b>
        <small class="line"
          >${
            hasEnded(order)
              ? `${localDate(order.placedAt) === localDate(now()) ? `${commonTexts.today} ` : ''}${formatMoment(order.placedAt)}`
              : etaText(order)
          }</small
        ></span
      ><b class="price">${formatMoney(order.total)}</b>${icon('go')}</a
    >
    ${
      hasEnded(order)
        ? html`<a class="button" href="/resident/shop/?again=${order.orderId}#/basket">${texts.again}</a>`
        : nothing
    }
  </li>`;

/**
 * @param {import('../home/entries.js').Entry} entry
 * @param {string} state
 * @param {string} createdAt
 */
const listed = ({ path, picture, title, detail, series, ...rank }, state, createdAt) => ({
  ...rank,
  createdAt,
  card: html`<li class="card ${rank.alert ? 'warn' : ''}">
    <p class="title"><b>${state}</b>${series ? html`<small>${series}</small>` : nothing}</p>
    <a class="order-row" href=${path}
      >${picture}<span class="grow"><b>${title}</b><small class="line">${detail}</small></span
      >${icon('go')}</a
    >
  </li>`,
});

/** @param {Order} order */
const listedOrder = order => ({
  isOpen: !hasEnded(order),
  dueAt: orderDueAt(order),
  createdAt: order.placedAt,
  card: orderCard(order),
});

/** @param {import('../../types.js').Pickup} pickup */
function listedPickup(pickup) {
  // A correction can leave a collected pickup without any collected item.
  const isUndone = pickup.state === 'collected' && pickup.lines.every(line => line.state === 'refused');
  return listed(pickupEntry(pickup), pickupTexts.states[isUndone ? 'not_collected' : pickup.state], pickup.createdAt);
}

/** @param {string} path */
function source(path) {
  const { items, hasMore } = openedPages(path);
  const last = items[items.length - 1];
  return { path, items, completeSince: hasMore && last ? Date.parse(last.placedAt ?? last.createdAt) : 0 };
}

/**
 * @param {string} title
 * @param {{card: unknown}[]} entries
 */
const group = (title, entries) =>
  entries.length
    ? html`<h2>${title}</h2>
        <ul class="stack">
          ${entries.map(entry => entry.card)}
        </ul>`
    : nothing;

const emptyCard = () =>
  html`<div class="card empty">
    ${icon('bag')}
    <p><b>${texts.none}</b></p>
    <p class="soft">${texts.noneWhy}</p>
    <a class="button go" href="/resident/shop/">${texts.browse}</a>
  </div>`;

function list() {
  const pendingBefore = loading.uses;
  const orders = source(`/v1/orders?limit=20${me.query}`);
  const bookings = source(bookingsPath());
  const pickups = source(pickupsPath());
  const sources = [orders, bookings, pickups];
  const all = [
    ...orders.items.map(listedOrder),
    ...bookingEntries(bookings.items).map(entry => listed(entry, stateText(entry.booking), entry.booking.createdAt)),
    ...pickups.items.map(listedPickup),
  ];
  const failure = sources.map(({ path }) => !cachedGet(path) && loadErrorOf(path)).find(Boolean);
  if (!all.length && !failure) return loading.uses > pendingBefore ? html`<p class="ghost"></p>` : emptyCard();
  // Older entries wait for this source's next page, which would otherwise be inserted above them.
  const { path, completeSince } = sources.reduce((one, other) =>
    other.completeSince > one.completeSince ? other : one,
  );
  const ended = all
    .filter(entry => !entry.isOpen && Date.parse(entry.createdAt) >= completeSince)
    .sort((one, other) => Date.parse(other.createdAt) - Date.parse(one.createdAt));
  return html`${failure ? errorNote(failure, () => refresh()) : nothing}${group(texts.current, all.filter(entry => entry.isOpen).sort(byUrgency))}${group(texts.past, ended)}${completeSince ? moreButton(path) : nothing}`;
}

const sections = topDown();

/** @returns {import('../shared/frame.js').View} */
export const listView = () => ({ title: texts.orders, tab: 'orders', content: html`${sections(unreadNotices, list)}` });
