/// A group-buying round, as its shared link opens it. A visitor chooses goods without an account and logs in at
/// checkout. The round has a cart of its own, and the shop's checkout.
import { logIn } from '../../shared/api.js';
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { picture } from '../../shared/goods.js';
import { nameOf } from '../../shared/names.js';
import { canJoin, closingChip, itemsOf, itemsPath, placeText, progress, shareButton, windowText } from '../../shared/rounds/round.js';
import { words as rounds } from '../../shared/rounds/words.js';
import { money } from '../../shared/words.js';
import { go, here, later, me, open } from '../shared/frame.js';
import { known, lookAgain, retryReads, shown } from '../shared/known.js';
import { basket, openBasket, pieces, scope, shareBasket, sum } from '../shop/basket.js';
import { recentOrders } from '../shop/catalogue.js';
import { priceOf, stepper } from '../shop/controls.js';
import { findDoors } from '../shop/doors.js';
import { words as shop } from '../shop/words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Round} Round */

const checkout = later(() => import('./checkout.js'));

const id = encodeURIComponent(new URLSearchParams(location.search).get('id') || '-');
const path = `/v1/rounds/${id}`;

/** @param {Round} round @param {ReturnType<typeof itemsOf>[number]} item */
function itemRow(round, item) {
  const isChosen = basket.lines.some(line => line.sku === item.sku);
  const control = item.availability === 'sold_out' && !isChosen ? html`<span class="chip off">${shop.soldOut}</span>` : stepper(item, item.unit === 'weight');
  return html`<li>${picture(item)}<span class="grow"><b>${nameOf(item)}</b>${priceOf(item)}</span>${canJoin(round) ? control : nothing}</li>`;
}

/** @param {Round} round */
function action(round) {
  if (!canJoin(round)) return html`<a class="button" href="/resident/shop/">${words.goShopping}</a>`;
  const total = sum();
  const checkOut = () => (me.id ? go('basket') : logIn(true, `${location.pathname}${location.search}#/basket`));
  return html`<button class="go big end" ?disabled=${!pieces()} @click=${checkOut}><span class="grow">${shop.checkOut}</span>${total ? money(total) : nothing}</button>`;
}

/** @param {Round} round */
function roundPart(round) {
  const own = recentOrders()?.find(order => order.roundId === round.roundId);
  return html`<section class="card"><div class="title"><h2>${round.title}</h2>${closingChip(round)}</div>${progress(round)}
      <ul class="list"><li>${icon('clock')}<b class="grow">${windowText(round)}</b></li>
        <li>${icon('pin')}<span class="grow"><b>${placeText(round)}</b><small>${words.orDelivery}</small></span></li></ul>
      ${own ? html`<a class="button" href="/resident/order/?id=${own.orderId}">${words.yours}</a>` : nothing}${canJoin(round) ? shareButton(round) : nothing}</section>
    ${shown(itemsPath(round), page => html`<ul class="card list lines">${itemsOf(round, page).map(item => itemRow(round, item))}</ul>`)}
    ${canJoin(round) ? html`<p class="soft">${words.rules}</p>` : nothing}${action(round)}`;
}

/** @returns {import('../shared/frame.js').View} */
function view() {
  /** @type {Round | undefined} */
  const round = known(path);
  const [step = ''] = here();
  scope.point = round?.point;
  if (round && step && me.id && canJoin(round)) return checkout(module => module.checkoutView(round, step));
  return { title: rounds.groupBuy, small: round?.storeName, back: '/resident/', layout: 'snug', content: shown(path, roundPart) };
}

open(view, () => {
  scope.roundId = id;
  basket.fulfilment = 'pickup';
  openBasket();
  shareBasket();
  retryReads();
  lookAgain(15_000);
  findDoors().catch(() => {});
  // A quote expires, and the round closes.
  setInterval(draw, 5000);
}, { guests: true });
