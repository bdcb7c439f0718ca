/// Which coupon the order gets: the buyer's choice if it applies, or else the best one that does.
import { lessCoupon, obstacleText } from '../../../shared/coupons/terms.js';
import { redraw } from '../../../shared/render.js';
import { availableCoupons } from '../../coupons/mine.js';
import { fixedStoreId } from '../groups/plan.js';
import { chosenProgramme } from '../programmes/allowances.js';

/** @typedef {import('../../../types.js').Coupon} Coupon */
/** @typedef {import('../../../types.js').Quote} Quote */

export const choice = {
  isDeclined: false,
  couponId: '',
  /** The store to which the order goes for the chosen coupon's sake, although another would get it otherwise. */
  storeId: '',
};

/**
 * @param {Coupon} [coupon] omitted to use none
 * @param {string} [storeId]
 */
export function chooseCoupon(coupon, storeId = '') {
  Object.assign(choice, { isDeclined: !coupon, couponId: coupon?.couponId ?? '', storeId });
  redraw();
}

/**
 * The field that restricts a quote to the chosen coupon's store.
 * @returns {{onlyStoreId?: string}}
 */
export const couponStoreField = () =>
  !chosenProgramme() &&
  !fixedStoreId() &&
  availableCoupons().some(({ couponId, storeIds }) => couponId === choice.couponId && storeIds.includes(choice.storeId))
    ? { onlyStoreId: choice.storeId }
    : {};

/** @param {Quote | null} quote */
export function appliedCoupon(quote) {
  if (!quote?.total || quote.subsidy || chosenProgramme() || choice.isDeclined) return undefined;
  const fitting = availableCoupons().filter(
    coupon => coupon.storeIds.includes(quote.storeId ?? '') && !obstacleText(coupon, quote),
  );
  return fitting.find(({ couponId }) => couponId === choice.couponId) ?? fitting[0];
}

/**
 * What the buyer pays. A quote's own total is without the coupon.
 * @param {Quote | null} quote
 */
export const totalOf = quote => quote?.total && lessCoupon(quote.total, appliedCoupon(quote));
