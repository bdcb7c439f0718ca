/// Unread changes, and the next two of the resident's orders, bookings and recycling pickups.
import { html, icon, nothing } from '../../shared/render.js';
import { illustration } from '../../shared/goods.js';
import { unreadNotices } from '../changes/notices.js';
import { saveStored, loadStored } from '../offline.js';
import { countdown, goodsSummary, hasEnded, shortNumber, stageText, etaText } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { recentOrders } from '../shop/catalogue.js';
import { programmeLinks } from '../shop/programmes/allowances.js';
import { bookingsPath, byUrgency, openBookingEntries, orderDueAt, pickupEntry, pickupsPath } from './entries.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('./entries.js').Entry & {order?: Order, booking?: import('../../types.js').Booking}} Entry */

const MAX_SHOWN = 2;

/** @param {Order} order */
const stateOf = order => [shortNumber(order), stageText(order)].filter(Boolean).join(' · ');

/** @param {Order} order */
function orderCard(order) {
  const countdownView = countdown(order);
  return html`<a class="card ${countdownView ? 'now' : 'warn'}" href="/resident/order/?id=${order.orderId}">
    <span class=${countdownView ? 'head' : ''}
      ><span class="soft">${stateOf(order)}</span><b class="say line">${etaText(order)}</b
      ><small>${goodsSummary(order)}</small>${countdownView}</span
    ></a
  >`;
}

/** @param {Entry} entry */
const row = ({ path, picture, title, detail, series, alert, booking }) =>
  html`<li>
    <a class="grow row" href=${path}
      >${picture}<span class="grow"
        ><b>${title}</b
        ><small>${[booking?.state === 'requested' && texts.requested, detail].filter(Boolean).join(' · ')}</small
        >${series ? html`<small>${series}</small>` : nothing}</span
      >${alert ? html`<span class="chip hot">${alert}</span>` : nothing}${icon('go', 'faint')}</a
    >
  </li>`;

/**
 * @param {Order} order
 * @returns {Entry}
 */
const orderEntry = order => ({
  order,
  path: `/resident/order/?id=${order.orderId}`,
  picture: illustration('bag', 'orange'),
  title: etaText(order),
  detail: `${stateOf(order)} · ${goodsSummary(order)}`,
  isOpen: true,
  dueAt: orderDueAt(order),
});

/** @returns {Order[]} the open orders; the stored copies when offline */
function openOrders() {
  const open = recentOrders()?.filter(order => !hasEnded(order));
  if (open) saveStored('orders', open);
  return open ?? loadStored('orders') ?? [];
}

function nextThings() {
  const hasBookings = canBorrow(['rooms', 'tools', 'markets', 'care', 'visits']);
  /** @type {Entry[]} */
  const open = [
    ...openOrders().map(orderEntry),
    ...openBookingEntries((hasBookings && cachedGet(bookingsPath())?.items) || []),
    ...((canRecycle(['pickups']) && cachedGet(pickupsPath())?.items) || []).map(pickupEntry),
  ]
    .filter(entry => entry.isOpen)
    .sort(byUrgency);
  if (!open.length) return nothing;
  // An order for now always has its card.
  const card = open.find(({ order }, at) => order && (!order.window || at < MAX_SHOWN));
  const rows = open.filter(entry => entry !== card).slice(0, MAX_SHOWN - (card ? 1 : 0));
  return html`<section class="mine" aria-label=${texts.underWay}>
    ${card?.order ? orderCard(card.order) : nothing}${
      rows.length
        ? html`<ul class="card list">
            ${rows.map(row)}${
              open.length > MAX_SHOWN
                ? html`<li>
                    <a class="grow row" href="/resident/order/"
                      ><span class="grow">${texts.moreInOrders(open.length - MAX_SHOWN)}</span>${icon('go', 'faint')}</a
                    >
                  </li>`
                : nothing
            }
          </ul>`
        : nothing
    }
  </section>`;
}

export const activitySection = () => html`${unreadNotices()}${nextThings()}${programmeLinks()}`;
