/// A member's programmes with their goods at the price after the subsidy. The goods go into the ordinary cart.
import { redraw, html, icon, live, nothing } from '../../../shared/render.js';
import { itemPicture } from '../../../shared/goods.js';
import { inLanguage, nameOf } from '../../../shared/names.js';
import { now } from '../../../shared/api.js';
import { chooser } from '../../../shared/forms.js';
import { formatDay, formatMoney, localDate } from '../../../shared/i18n.js';
import { pageOf } from '../../../shared/lists.js';
import { comingMealsPath, weekPage } from '../../../shared/rounds/round.js';
import { loadStyles } from '../../../shared/styles.js';
import { topDown } from '../../../shared/top-down.js';
import { inFours } from '../../../shared/subsidy.js';
import { saveStored, loadStored } from '../../offline.js';
import { cachedGet, withData, cachedFullList } from '../../shared/cache.js';
import { walkText } from '../../shared/walks.js';
import { basket, chooseFulfilment, pieceCount } from '../basket.js';
import { allowancesPath, itemOf, point, allSellers } from '../catalogue.js';
import { priceTag, stepper } from '../controls.js';
import { checkOut } from '../steps.js';
import { texts as shopTexts } from '../texts.js';
import { chosenProgramme, goodsAmountOf, programmeName, storeKey } from './allowances.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Allowance} Allowance */
/** @typedef {import('../../../types.js').Money} Money */
/** @typedef {import('../../../types.js').Seller} Seller */

await Promise.all([
  loadStyles(new URL('../../../shared/neighbourhood.css', import.meta.url)),
  loadStyles(new URL('programmes.css', import.meta.url)),
]);

const sections = topDown();

/** The maximum number of SKUs in one request. */
const SKUS = 50;
/** The names of more stores are read as a list, instead of one by one. */
const MAX_SINGLE_STORES = 8;

/**
 * @param {string} storeId
 * @returns {Seller | undefined}
 */
const sellerOf = storeId => cachedGet(`/v1/sellers/${storeId}`);

/**
 * Returns the programme's stores to choose from, first those that serve the resident's address.
 * @param {Allowance} allowance
 */
const storesOf = ({ storeIds }) => [
  ...new Set([...(allSellers() ?? []).map(({ storeId }) => storeId).filter(id => storeIds.includes(id)), ...storeIds]),
];

/**
 * Returns a programme's items at a store. They are looked up at the store's location, so that members outside its
 * delivery area see them too.
 * @param {Allowance} allowance
 * @param {string} storeId
 */
function itemsAt({ goods }, storeId) {
  const at = sellerOf(storeId)?.point;
  if (!at) return undefined;
  const skus = goods.map(({ sku }) => encodeURIComponent(sku));
  /** @type {(import('../../../types.js').Product[] | undefined)[]} */
  const pages = Array.from(
    { length: Math.ceil(skus.length / SKUS) },
    (_, page) =>
      cachedGet(
        pageOf(
          `/v1/products?lat=${at.lat}&lng=${at.lng}&fulfilment=pickup&onlyStoreId=${storeId}&includeKept=true&skus=${skus.slice(page * SKUS, (page + 1) * SKUS)}`,
          SKUS,
        ),
      )?.items,
  );
  return pages.every(Boolean)
    ? pages
        .flatMap(products => products ?? [])
        .flatMap(product =>
          product.sizes.map(size => ({
            ...itemOf(product, size),
            about: inLanguage(product.details, product.secondDetails).split(/\n| \| /)[0],
          })),
        )
        .filter(item => item.unit !== 'weight')
    : undefined;
}

/** @param {Allowance} allowance */
function chosenStore(allowance) {
  const stores = storesOf(allowance);
  return stores.find(id => id === loadStored(storeKey(allowance))) ?? stores[0] ?? '';
}

/** @param {string} storeId */
const storeName = storeId => nameOf(sellerOf(storeId) ?? { name: '…' });

/**
 * @param {Money} price
 * @param {Allowance} allowance
 */
const afterSubsidy = (price, { subsidyLeft }) => ({ ...price, amount: Math.max(0, price.amount - subsidyLeft.amount) });

/** @param {Allowance} allowance */
function purse({ period, periodStart, renewsOn, subsidy, subsidyLeft }) {
  const when =
    periodStart > localDate(now())
      ? texts.startsOn(formatDay(periodStart))
      : renewsOn && texts.moreOn(formatDay(renewsOn));
  return html`<section class="card row purse">
    <span class="grow"
      >${
        subsidy.amount
          ? html`<small>${texts.subsidyLeft[period]}</small>${priceTag(subsidyLeft)}`
          : html`<b>${texts.limited}</b>`
      }</span
    ><small>${when}</small>
  </section>`;
}

/**
 * @param {Allowance} allowance
 * @param {NonNullable<ReturnType<typeof itemsAt>>[number]} item
 * @param {number | undefined} piecesLeft
 */
const goodRow = (allowance, item, piecesLeft) =>
  html`<li class="meal">
    ${itemPicture(item)}
    <div class="grow">
      <b>${nameOf(item)}</b
      >${item.about ? html`<small>${item.about}</small>` : nothing}${piecesLeft === undefined ? nothing : html`<small>${texts.piecesLeft(piecesLeft)}</small>`}
      ${item.soldOutUntil ? html`<small>${shopTexts.soldOutToday}</small>` : nothing}
      <div class="buy">
        <span
          >${priceTag(afterSubsidy(item.price, allowance))}
          ${
            allowance.subsidyLeft.amount
              ? html`<s class="soft"><span class="sr">${texts.fullPrice} </span>${formatMoney(item.price)}</s>`
              : nothing
          }</span
        >
        ${item.availability === 'sold_out' ? html`<span class="chip off">${shopTexts.soldOut}</span>` : stepper(item, false)}
      </div>
    </div>
  </li>`;

/** @param {Allowance} allowance */
function goodsCard(allowance) {
  const [stores, storeId] = [storesOf(allowance), chosenStore(allowance)];
  const items = itemsAt(allowance, storeId);
  const hasMenu = cachedGet(pageOf(comingMealsPath(storeId), 1))?.items.length;
  const rows = allowance.goods.flatMap(({ sku, piecesLeft }) =>
    (items ?? []).filter(item => item.sku === sku).map(item => goodRow(allowance, item, piecesLeft)),
  );
  const named = stores.length > MAX_SINGLE_STORES ? cachedFullList('/v1/stores') : undefined;
  const nameFor = (/** @type {string} */ id) =>
    named ? nameOf(named.find(store => store.id === id) ?? { name: '…' }) : storeName(id);
  const choose = (/** @type {string} */ id) => {
    saveStored(storeKey(allowance), id);
    redraw();
  };
  return html`<section class="card tight">
    ${
      stores.length > 1
        ? chooser({ label: texts.store, options: stores.map(id => [id, nameFor(id)]), value: storeId, choose })
        : nothing
    }
    ${hasMenu ? html`<a class="button go big" href=${weekPage(storeId)}>${texts.toMenu}</a>` : nothing}
    <div class="title">
      <h2>${texts.goods[allowance.period]}</h2>
      ${allowance.subsidyLeft.amount ? html`<small>${texts.afterSubsidy}</small>` : nothing}
    </div>
    ${
      !items
        ? html`<p class="ghost"></p>`
        : rows.length
          ? html`<ul class="list" @click=${() => saveStored(storeKey(allowance), storeId)}>
                ${rows}
              </ul>
              ${allowance.subsidyLeft.amount ? html`<small>${texts.beyondSubsidy}</small>` : nothing}`
          : html`<p class="soft">${texts.noGoods}</p>`
    }
  </section>`;
}

/**
 * Returns how the programme's store reaches the resident: itself as a seller there, and its fee for these goods.
 * @param {Allowance} allowance
 * @param {number} goodsAmount
 * @returns {{seller?: Seller, fee?: Money}}
 */
function deliveryOf(allowance, goodsAmount) {
  const at = point();
  const query = at && `lat=${at.lat}&lng=${at.lng}&fulfilment=delivery&onlyStoreId=${chosenStore(allowance)}`;
  /** @type {Seller[]} */
  const near = (query && cachedGet(`/v1/sellers?${query}`)?.items) ?? [];
  const seller = near.find(({ storeId }) => storeId === chosenStore(allowance));
  /** @type {import('../../../types.js').DeliveryFee | undefined} */
  const terms = seller && cachedGet(`/v1/delivery-fee?distanceMetres=${seller.distanceMetres ?? 0}`);
  return {
    seller,
    fee: terms && (goodsAmount > (terms.freeAbove?.amount ?? Infinity) ? { ...terms.fee, amount: 0 } : terms.fee),
  };
}

/** @param {Allowance} allowance */
function fulfilmentChoice(allowance) {
  const { seller, fee } = deliveryOf(allowance, goodsAmountOf(allowance));
  const hints = {
    delivery: [
      seller?.promiseSeconds && shopTexts.arrivesIn(Math.ceil(seller.promiseSeconds / 60)),
      fee && (fee.amount ? formatMoney(fee) : texts.noFee),
    ],
    pickup: [seller && walkText(seller.point), texts.noFee],
  };
  return html`<fieldset class="choices">
    <legend class="sr">${shopTexts.fulfilment}</legend>
    ${
      /** @type {const} */ (['delivery', 'pickup']).map(
        each =>
          html`<label class="pick"
            ><input
              type="radio"
              name="fulfilment"
              .checked=${live(basket.fulfilment === each)}
              @change=${() => chooseFulfilment(each)}
            /><span>${texts.ways[each]}<small>${hints[each].filter(Boolean).join(' · ')}</small></span></label
          >`,
      )
    }
  </fieldset>`;
}

/** The checkout button, with what the member pays for the first order. The quote at checkout is authoritative. */
function dock() {
  const allowance = chosenProgramme();
  if (!allowance)
    return pieceCount()
      ? html`<footer class="dock"><button class="go big" @click=${checkOut}>${shopTexts.checkOut}</button></footer>`
      : nothing;
  const amount = goodsAmountOf(allowance);
  const goods = afterSubsidy({ ...allowance.subsidy, amount }, allowance);
  const fee = basket.fulfilment === 'delivery' ? deliveryOf(allowance, amount).fee : undefined;
  return html`<footer class="dock">
    ${fee?.amount ? html`<p>${texts.withFee(formatMoney(goods), formatMoney(fee))}</p>` : nothing}
    <button class="go big" @click=${checkOut}>
      <span class="grow">${shopTexts.checkOut}</span
      >${fee || basket.fulfilment === 'pickup' ? formatMoney({ ...goods, amount: goods.amount + (fee?.amount ?? 0) }) : nothing}
    </button>
  </footer>`;
}

/** @param {Allowance[]} all */
function content(all) {
  const [first] = all;
  if (!first)
    return html`<div class="card empty">
      ${icon('pot')}
      <p><b>${texts.none}</b></p>
      <p class="soft">${texts.noneWhy}</p>
    </div>`;
  const heading = (/** @type {Allowance} */ each) =>
    all.length > 1 ? html`<h2>${programmeName(each)}<small>${storeName(chosenStore(each))}</small></h2>` : nothing;
  return html`${sections(
    () => all.map(each => html`${heading(each)}${purse(each)}${goodsCard(each)}`),
    () => fulfilmentChoice(chosenProgramme() ?? first),
    () =>
      all.map(each =>
        each.card
          ? html`<section class="card tight">
              <small>${all.length > 1 ? `${programmeName(each)} · ` : ''}${texts.card}</small
              ><b class="cardno">${inFours(each.card)}</b>
            </section>`
          : nothing,
      ),
  )}`;
}

/** @returns {import('../../shared/frame.js').View} */
export function programmesView() {
  /** @type {Allowance[]} */
  const all = cachedGet(allowancesPath())?.items ?? [];
  const only = all.length === 1 ? all[0] : undefined;
  return {
    title: programmeName(only) || texts.title,
    subtitle: only && storeName(chosenStore(only)),
    back: '/resident/',
    layout: 'snug meals',
    content: withData(allowancesPath(), ({ items }) => content(items)),
    footer: dock(),
  };
}
