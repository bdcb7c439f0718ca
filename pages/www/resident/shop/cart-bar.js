// The cart bar at the bottom of the home page and the shop.
import { html, nothing } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { pieceCount } from './basket.js';
import { sheetOf } from './sheets.js';

/** The bar's code loads after the goods, and usually before the first of them is added. */
const PRELOAD_MS = 2500;

const none = () => /** @type {import('../../shared/render.js').Template} */ (nothing);
const itemSheet = lazyView(() => import('./item.js'), none);
const summary = lazyView(() => import('./cart-summary.js'), none);
export const cart = lazyView(() => import('./cart.js'), none);

setTimeout(summary, PRELOAD_MS, none);

/** The cart bar, and the sheets that browsing opens. */
export function cartBar() {
  const product = sheetOf('item');
  return html`${pieceCount() ? summary(module => module.cartSummary()) : nothing}
  ${
    product
      ? itemSheet(module => module.itemSheet(product))
      : sheetOf('cart')
        ? cart(module => module.cartSheet())
        : nothing
  }`;
}
