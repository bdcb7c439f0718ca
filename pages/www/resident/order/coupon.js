/// The coupon in an order's bill.
import { kindOf, titleOf } from '../../shared/coupons/terms.js';
import { discountOf } from '../../shared/discount.js';
import { formatMoney } from '../../shared/i18n.js';
import { html, nothing } from '../../shared/render.js';
import { availableCoupons } from '../coupons/mine.js';
import { texts } from '../coupons/texts.js';
import { hasEnded } from '../orders.js';

/**
 * Shows the part of the coupon that falls on the packed goods.
 * @param {import('../../types.js').Order} order
 */
export function couponRow(order) {
  const { coupon, total } = order;
  if (!coupon) return nothing;
  const amount = 0 - discountOf(order);
  const hasReturned = hasEnded(order) && availableCoupons().some(({ couponId }) => couponId === coupon.couponId);
  return html`<div>
    <dt>
      ${kindOf(coupon)}<small class="line">${titleOf(coupon)}</small>${
        hasReturned ? html`<small class="line">${texts.returned}</small>` : nothing
      }
    </dt>
    <dd>${formatMoney({ ...total, amount })}</dd>
  </div>`;
}
