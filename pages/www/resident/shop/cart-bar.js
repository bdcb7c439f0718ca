// The cart bar at the bottom of the home page and the shop.
import { html, icon, nothing } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { formatMoney } from '../../shared/i18n.js';
import { pieceCount } from './basket.js';
import { totalToPay } from './cart-total.js';
import { belowMinimumBy } from './catalogue.js';
import { priceTag, feeNote } from './controls.js';
import { openSheet, sheetOf } from './sheets.js';
import { checkOut } from './steps.js';
import { texts } from './texts.js';

const none = () => /** @type {import('../../shared/render.js').Template} */ (nothing);
const itemSheet = lazyView(() => import('./item.js'), none);
const groups = lazyView(
  () => import('./groups/plan.js'),
  () => /** @type {string} */ (''),
);
export const cart = lazyView(() => import('./cart.js'), none);

/** The cart bar, and the sheets that browsing opens. */
export function cartBar() {
  const total = totalToPay();
  const product = sheetOf('item');
  const warning = pieceCount() ? groups(module => module.planSummary()) : '';
  const lacking = belowMinimumBy();
  const fee = pieceCount() ? feeNote() : '';
  return html`${
    pieceCount()
      ? html`<footer class="cart">
          <button class="contents" aria-haspopup="dialog" @click=${() => openSheet('cart')}>
            ${icon('bag')}<span
              >${total ? priceTag(total) : nothing}<small class="line"
                >${
                  warning
                    ? `${texts.cartOf(pieceCount())} · ${warning}`
                    : lacking
                      ? texts.addForDelivery(formatMoney(lacking))
                      : html`${texts.cartOf(pieceCount())}${fee ? html`<span class="fee"> · ${fee}</span>` : nothing}`
                }</small
              ></span
            ></button
          ><button class="go" @click=${checkOut}>${texts.checkOut}</button>
        </footer>`
      : nothing
  }
  ${
    product
      ? itemSheet(module => module.itemSheet(product))
      : sheetOf('cart')
        ? cart(module => module.cartSheet())
        : nothing
  }`;
}
