/// A member's programmes with their goods, which go into the ordinary cart.
import { draw, html, icon, live, nothing } from '../../../shared/draw.js';
import { picture } from '../../../shared/goods.js';
import { nameOf } from '../../../shared/names.js';
import { inFours } from '../../../shared/subsidy.js';
import { keep, recall } from '../../offline.js';
import { known, shown } from '../../shared/known.js';
import { pieces } from '../basket.js';
import { itemOf, sellers } from '../catalogue.js';
import { cost, stepper } from '../controls.js';
import { checkOut } from '../steps.js';
import { words as shop } from '../words.js';
import { allowancesPath, storeKey, summary } from './allowances.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').Allowance} Allowance */
/** @typedef {import('../../../types.js').Seller} Seller */

/** The most SKUs that one request names. */
const SKUS = 50;
/** Stores to choose from, beside those that serve the resident's address. */
const OTHER_STORES = 8;

/** @param {string} storeId @returns {Seller | undefined} */
const sellerOf = storeId => known(`/v1/sellers/${storeId}`);

/** Those that serve the address come first. @param {Allowance} allowance */
const storesOf = ({ storeIds }) => [...new Set([...(sellers() ?? []).map(({ storeId }) => storeId).filter(id => storeIds.includes(id)), ...storeIds.slice(0, OTHER_STORES)])];

/** Looked up from the store's own place, so that a member who lives out of its reach sees them too. @param {Allowance} allowance @param {string} storeId */
function itemsAt({ goods }, storeId) {
  const point = sellerOf(storeId)?.point;
  if (!point) return undefined;
  const skus = goods.map(({ sku }) => encodeURIComponent(sku));
  /** @type {(import('../../../types.js').Product[] | undefined)[]} */
  const pages = Array.from({ length: Math.ceil(skus.length / SKUS) }, (_, page) => known(`/v1/products?lat=${point.lat}&lng=${point.lng}&fulfilment=pickup&onlyStoreId=${storeId}&includeKept=true&limit=${SKUS}&skus=${skus.slice(page * SKUS, (page + 1) * SKUS)}`)?.items);
  return pages.every(Boolean) ? pages.flatMap(products => products ?? []).flatMap(product => product.sizes.map(size => itemOf(product, size))).filter(item => item.unit !== 'weight') : undefined;
}

/** @param {Allowance} allowance @param {string} storeId */
function goodsList(allowance, storeId) {
  const items = itemsAt(allowance, storeId);
  if (!items) return html`<p class="ghost"></p>`;
  const rows = allowance.goods.flatMap(({ sku, piecesLeft }) => items.filter(item => item.sku === sku).map(item => html`<li>${picture(item)}
    <span class="grow"><b>${nameOf(item)}</b>${piecesLeft === undefined ? nothing : html`<small>${words.piecesLeft(piecesLeft)}</small>`}${cost(item.price)}</span>
    ${item.availability === 'sold_out' ? html`<span class="chip off">${shop.soldOut}</span>` : stepper(item, false)}</li>`));
  return rows.length ? html`<ul class="list lines" @click=${() => keep(storeKey(allowance), storeId)}>${rows}</ul>` : html`<p class="soft">${words.noGoods}</p>`;
}

/** @param {Allowance} allowance */
function programmeCard(allowance) {
  const stores = storesOf(allowance);
  const storeId = stores.find(id => id === recall(storeKey(allowance))) ?? stores[0] ?? '';
  const nameAt = (/** @type {string} */ id) => nameOf(sellerOf(id) ?? { name: '…' });
  const choose = (/** @type {Event & {target: HTMLSelectElement}} */ event) => { keep(storeKey(allowance), event.target.value); draw(); };
  return html`<section class="card"><h2>${allowance.name}<small>${summary(allowance)}</small></h2>
    ${stores.length > 1 ? html`<label class="field">${words.store}<select @change=${choose}>${stores.map(id => html`<option value=${id} .selected=${live(id === storeId)}>${nameAt(id)}</option>`)}</select></label>` : html`<p class="row">${icon('shop')}${nameAt(storeId)}</p>`}
    ${goodsList(allowance, storeId)}
    ${allowance.card ? html`<p><small>${words.card}</small><b>${inFours(allowance.card)}</b></p>` : nothing}</section>`;
}

/** @returns {import('../../shared/frame.js').View} */
export const programmesView = () => ({
  title: words.title, back: '/resident/', layout: 'narrow',
  content: html`${shown(allowancesPath(), ({ items }) => (items.length ? html`${items.map(programmeCard)}` : html`<div class="card empty">${icon('pot')}<p><b>${words.none}</b></p><p class="soft">${words.noneWhy}</p></div>`))}
    ${pieces() ? html`<button class="go big end" @click=${checkOut}>${shop.checkOut}</button>` : nothing}`,
});
