/// A group-buying round, as its shared link opens it. A visitor chooses goods without an account and logs in at
/// checkout. The round has a cart of its own, and the shop's checkout.
import { logIn } from '../../shared/api.js';
import { redraw, html, icon, nothing } from '../../shared/render.js';
import { itemPicture } from '../../shared/goods.js';
import { lazyView } from '../../shared/lazy.js';
import { inLanguage, nameOf } from '../../shared/names.js';
import {
  canJoin,
  closingChip,
  dishesOf,
  itemsOf,
  itemsPath,
  placeText,
  progress,
  shareButton,
  weekPage,
  windowText,
  titleOf,
} from '../../shared/rounds/round.js';
import { texts as roundsTexts } from '../../shared/rounds/texts.js';
import { formatMoney, localDate } from '../../shared/i18n.js';
import { goTo, routeParts, lazyPage, me, openPage } from '../shared/frame.js';
import { cachedGet, refreshEvery, withData, cachedFullList } from '../shared/cache.js';
import { openOrdersPath } from '../shared/under-way.js';
import { basket, openBasket, pieceCount, scope, syncBasketAcrossTabs, basketTotal } from '../shop/basket.js';
import { recentOrders } from '../shop/catalogue.js';
import { priceOf, stepper } from '../shop/controls.js';
import { importAddresses } from '../shop/addresses.js';

import { texts as shopTexts } from '../shop/texts.js';
import { rulesOf, texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */

const subsidies = lazyView(
  () => import('../shop/programmes/allowances.js'),
  () => 0,
);
const checkout = lazyPage(() => import('./checkout.js'));

const id = encodeURIComponent(new URLSearchParams(location.search).get('id') || '-');
const path = `/v1/rounds/${id}`;
const pointId = new URLSearchParams(location.search).get('point');
const pointLink = lazyPage(() => import('./point.js'));
const canteenId = new URLSearchParams(location.search).get('store');
const week = lazyPage(() => import('./week.js'));

/**
 * The resident's orders that hold a place in the round.
 * @param {Round} round
 * @returns {import('../../types.js').Order[]}
 */
const ownOrders = ({ roundId }) =>
  (me.id ? cachedFullList(openOrdersPath()) : []).filter(order => order.roundId === roundId);

/** @param {Round} round */
const mayOrder = round => canJoin(round) && ownOrders(round).length < (round.ordersPerResident ?? Infinity);

/**
 * @param {Round} round
 * @param {ReturnType<typeof itemsOf>[number]} item
 */
function itemRow(round, item) {
  const left = round.portionsLeft?.find(({ sku }) => sku === item.sku)?.quantity;
  const isSoldOut =
    left === 0 ||
    item.availability === 'sold_out' ||
    Date.parse(item.soldOutUntil ?? '') > Date.parse(round.window.start);
  const isChosen = basket.lines.some(line => line.sku === item.sku);
  const control =
    isSoldOut && !isChosen
      ? html`<span class="chip off">${shopTexts.soldOut}</span>`
      : stepper(item, item.unit === 'weight');
  return html`<li>
    ${itemPicture(item)}<span class="grow"
      ><b>${nameOf(item)}</b>${priceOf(item)}${left ? html`<small>${texts.portionsLeft(left)}</small>` : nothing}</span
    >${mayOrder(round) ? control : nothing}
  </li>`;
}

/** @param {Round} round */
function action(round) {
  if (!canJoin(round) && round.kind) return html`<a class="button" href=${weekPage(round.storeId)}>${texts.toWeek}</a>`;
  if (!canJoin(round)) return html`<a class="button" href="/resident/shop/">${texts.goShopping}</a>`;
  if (!mayOrder(round))
    return html`<p class="note"><span>${round.kind ? texts.alreadyOrdered : texts.alreadyJoined}</span></p>`;
  // Only checkout knows a delivery's fee.
  const goods = basket.fulfilment === 'pickup' && basketTotal();
  const total = goods && {
    ...goods,
    amount: goods.amount - (me.id ? Number(subsidies(module => module.cartSubsidy())) : 0),
  };
  const checkOut = () => (me.id ? goTo('basket') : logIn(true, `${location.pathname}${location.search}#/basket`));
  return html`<button class="go big end" ?disabled=${!pieceCount()} @click=${checkOut}>
    <span class="grow">${shopTexts.checkOut}</span>${total ? formatMoney(total) : nothing}
  </button>`;
}

/** @param {Round} round */
function roundPart(round) {
  const orders = me.id ? [...ownOrders(round), ...(recentOrders() ?? [])] : [];
  /** @type {import('../../types.js').Order | undefined} */
  const own = orders.find(order => order.roundId === round.roundId);
  return html`<section class="card">
      <div class="title">
        <h2>${titleOf(round)}</h2>
        ${closingChip(round)}
      </div>
      ${dishesOf(round)}${progress(round)}
      <ul class="list">
        <li>${icon('clock')}<b class="grow">${windowText(round)}</b></li>
        <li>
          ${icon('pin')}<span class="grow"><b>${placeText(round)}</b><small>${texts.orDelivery}</small></span>
        </li>
      </ul>
      ${own ? html`<a class="button" href="/resident/order/?id=${own.orderId}">${texts.yours}</a>` : nothing}${
        canJoin(round) && round.fewestOrders ? shareButton(round) : nothing
      }
    </section>
    ${withData(
      itemsPath(round),
      page =>
        html`<ul class="card list">
          ${itemsOf(round, page).map(item => itemRow(round, item))}
        </ul>`,
    )}
    ${canJoin(round) ? html`<p class="soft">${rulesOf(round)}</p>` : nothing}${action(round)}`;
}

/** @returns {import('../shared/frame.js').View} */
function view() {
  if (pointId) return pointLink(module => module.pointView(pointId));
  if (canteenId) return week(module => module.weekView(canteenId));
  /** @type {Round | undefined} */
  const round = cachedGet(path);
  const [step = ''] = routeParts();
  scope.point = round?.point;
  scope.day = round && localDate(round.window.start);
  scope.hasProgramme = Boolean(round?.programmeId);
  scope.hasBagNames = Boolean(round?.pickupPointId);
  if (round && step && me.id && mayOrder(round)) return checkout(module => module.checkoutView(round, step));
  return {
    title: round?.kind ? roundsTexts.canteen : roundsTexts.groupBuy,
    subtitle: inLanguage(round?.storeName, round?.storeSecondName),
    back: round?.kind ? weekPage(round.storeId) : '/resident/',
    layout: 'snug',
    content: withData(path, roundPart),
  };
}

openPage(
  view,
  () => {
    scope.roundId = id;
    basket.fulfilment = 'pickup';
    openBasket();
    syncBasketAcrossTabs();
    refreshEvery(15_000);
    importAddresses().catch(() => {});
    // Rerenders regularly, because the quote may expire or the round may close.
    setInterval(redraw, 5000);
  },
  { guests: true },
);
