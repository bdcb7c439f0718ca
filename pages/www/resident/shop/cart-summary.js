/// The cart bar's content: the total, what it includes, and the checkout button.
import { formatMoney, textSize } from '../../shared/i18n.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { basketTotal, pieceCount } from './basket.js';
import { belowMinimumBy, feeNote, totalToPay } from './cart-total.js';
import { priceTag } from './controls.js';
import { orderPosition, planSummary } from './groups/plan.js';
import { openSheet } from './sheets.js';
import { checkOut } from './steps.js';
import { texts } from './texts.js';

await loadStyles(new URL('cart-summary.css', import.meta.url));

export function cartSummary() {
  const warning = planSummary();
  const [total, lacking, fee] = [totalToPay(), belowMinimumBy(), feeNote()];
  const contents =
    total && lacking && !warning
      ? texts.addForDelivery(formatMoney(lacking))
      : warning
        ? // Large text has no room for both.
          html`<span class=${textSize() ? 'sr' : ''}>${texts.cartOf(pieceCount())} · </span>${warning}`
        : texts.cartOf(pieceCount());
  const pending = basketTotal() ? html`<span class="awaited-total" aria-hidden="true">…</span>` : nothing;
  return html`<footer class="cart">
    <button class="contents" aria-haspopup="dialog" @click=${() => openSheet('cart')}>
      ${icon('bag')}<span
        >${total ? priceTag(total) : pending}${fee ? html`<small class="fee"> ${fee}</small>` : nothing}<small
          class="line"
          >${contents}</small
        ></span
      ></button
    ><button class="go" @click=${checkOut}>
      ${texts.checkOut}${orderPosition() ? html` <small>${orderPosition()}</small>` : nothing}
    </button>
  </footer>`;
}
