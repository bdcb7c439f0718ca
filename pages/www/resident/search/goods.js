/// The search's results for goods, and the cart that they fill.
import { html } from '../../shared/render.js';
import { itemPicture } from '../../shared/goods.js';
import { pageOf } from '../../shared/lists.js';
import { cachedGet, loadErrorOf } from '../shared/cache.js';
import { openBasket, syncBasketAcrossTabs } from '../shop/basket.js';
import { cartBar } from '../shop/cart-bar.js';
import { point, productsOf, productsPath, promiseText } from '../shop/catalogue.js';
import { compactAddButton } from '../shop/compact.js';
import { buyRow, isSoldOut, nameButton, priceOf, shownSize, sizesOf } from '../shop/controls.js';
import { texts as shopTexts } from '../shop/texts.js';
import { MAX_ROWS } from './groups.js';

openBasket();
syncBasketAcrossTabs();

/** @param {import('../../types.js').Product} product */
function compactBuyRow(product) {
  const size = shownSize(product);
  return size && !isSoldOut(product)
    ? html`<div class="buy">${priceOf(size, product.sizes.length > 1)}${compactAddButton(product, size)}</div>`
    : buyRow(product);
}

/** @param {import('../../types.js').Product} product */
const row = product =>
  html`<li>
    ${itemPicture(product, 'medium')}<span class="grow">${nameButton(product)}<small>${sizesOf(product)}</small></span
    >${compactBuyRow(product)}
  </li>`;

/**
 * @param {string} query
 * @returns {import('./groups.js').Group}
 */
function goodsGroup(query) {
  if (!query || !point()) return { rows: [] };
  const path = pageOf(productsPath(`&q=${encodeURIComponent(query)}`), MAX_ROWS);
  const page = cachedGet(path);
  return {
    rows: page && productsOf(page).map(row),
    found: page?.items,
    failure: loadErrorOf(path),
    // A space keeps the line's height while the delivery time loads.
    note: page?.approximate ? shopTexts.similar(query) : promiseText() || '\u00a0',
    isApproximate: page?.approximate,
    hasMore: Boolean(page?.nextCursor),
    morePath: `/resident/shop/#/find/${encodeURIComponent(query)}`,
  };
}

/** @param {string} query */
export const shopPart = query => ({ group: goodsGroup(query), cart: cartBar() });
