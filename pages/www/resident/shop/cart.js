/// The lines of the cart: as a sheet on a phone, beside the goods on a wide screen, and at checkout.
import { html, icon, nothing, showToast } from '../../shared/render.js';
import './sheet-styles.js';
import { formatMoney } from '../../shared/i18n.js';
import { availableCoupons, isLoadingCoupons } from '../coupons/mine.js';
import { texts as couponTexts } from '../coupons/texts.js';
import { basket, saveBasket, chooseFulfilment, pieceCount, basketTotal, scope } from './basket.js';
import { belowMinimumBy, feeNote, totalToPay } from './cart-total.js';
import { deliveryFee } from './catalogue.js';
import { ensurePlan, orderPosition, storeGroups, unavailableLines } from './groups/plan.js';
import { texts as groupTexts } from './groups/texts.js';
import { cartLines, groupCard, groupsTotal, unavailableCard } from './groups/views.js';
import { cartSubsidy, programmeLines } from './programmes/allowances.js';
import { closeSheet, sheetWithClose } from './sheets.js';
import { checkOut } from './steps.js';
import { texts } from './texts.js';

export const emptyCart = () =>
  html`<div class="stack empty">
    ${icon('bag')}
    <p><b>${texts.empty}</b></p>
    <p class="soft">${texts.emptyWhy}</p>
  </div>`;

function clear() {
  const { lines } = basket;
  basket.lines = [];
  saveBasket();
  closeSheet();
  showToast(texts.cleared, () => {
    basket.lines = lines;
    saveBasket();
  });
}

export const fulfilmentSwitch = () =>
  scope.machineId
    ? nothing
    : html`<div class="switch" role="group" aria-label=${texts.fulfilment}>
        ${
          /** @type {const} */ (['delivery', 'pickup']).map(
            each =>
              html` <button aria-pressed=${String(basket.fulfilment === each)} @click=${() => chooseFulfilment(each)}>
                ${each === 'pickup' && scope.roundId ? texts.roundPickup : texts[each]}
              </button>`,
          )
        }
      </div>`;

const heading = () =>
  html`<div class="title">
    <h2>${texts.cart}</h2>
    <button class="plain" @click=${clear}>${texts.clear}</button>
  </div>`;

/** The button names only what checkout will charge: one order's total, and no coupon may lower it. */
function checkOutButton() {
  const total = !orderPosition() && !isLoadingCoupons() && totalToPay();
  const hasCoupon = availableCoupons().length > 0;
  const toPay = !hasCoupon && total;
  const note = hasCoupon && total ? html`<p><b>${couponTexts.beforeCoupon(formatMoney(total))}</b></p>` : nothing;
  return html`${note}<button class="go big end" @click=${checkOut}>
      <span class=${toPay ? 'grow' : ''}>${texts.checkOut} ${orderPosition()}</span
      >${toPay ? formatMoney(toPay) : nothing}
    </button>`;
}

function groupedContents() {
  const subsidised = programmeLines();
  return html`${heading()}${subsidised.length ? cartLines(subsidised) : nothing}
    <small>${groupTexts.severalStores(storeGroups().length)}</small>
    ${storeGroups().map(group => groupCard(group))}${unavailableCard()}${fulfilmentSwitch()}${groupsTotal()}
    ${checkOutButton()}`;
}

export function cartContents() {
  ensurePlan();
  if (storeGroups().length > 1) return groupedContents();
  const unavailable = unavailableLines();
  const total = basketTotal();
  if (!pieceCount())
    return html`<h2>${texts.cart}</h2>
      ${emptyCart()}`;
  const terms = basket.fulfilment === 'delivery' ? deliveryFee() : undefined;
  const lacking = totalToPay() && belowMinimumBy();
  const isFreeLater = terms?.fee.amount && terms.freeAbove && total && total.amount <= terms.freeAbove.amount;
  return html`${heading()}${cartLines(basket.lines.filter(line => !unavailable.includes(line)))}${unavailableCard()}${fulfilmentSwitch()}
  ${lacking ? html`<p class="note hot" role="status">${texts.addForDelivery(formatMoney(lacking))}</p>` : nothing}
  ${
    terms && feeNote()
      ? html`<small
          >${feeNote()}${
            isFreeLater && terms.freeAbove ? ` · ${texts.freeAbove(formatMoney(terms.freeAbove))}` : ''
          }</small
        >`
      : nothing
  }
  ${total && cartSubsidy() ? html`<small>${texts.lessSubsidy(formatMoney({ ...total, amount: cartSubsidy() }))}</small>` : nothing}
  ${orderPosition() ? groupsTotal() : nothing}${checkOutButton()}`;
}

export const cartSheet = () => sheetWithClose(texts.cart, cartContents());
