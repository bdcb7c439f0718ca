/// The terms of a coupon or campaign as text, and whether a quote meets them. order-service checks them again.
import { formatMoney } from '../i18n.js';
import { inLanguage } from '../names.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Money} Money */
/** @typedef {import('../../types.js').Quote} Quote */
/** @typedef {Omit<import('../../types.js').CouponTerms, 'couponId'>} Terms */

/** @param {Terms} terms */
export const titleOf = ({ title, secondTitle }) => inLanguage(title, secondTitle);

/** @param {Terms} terms */
export const kindOf = ({ voucher }) => (voucher ? texts.voucher : texts.coupon);

/**
 * Such as `¥10.00 off ¥50.00`.
 * @param {Terms} terms
 */
export const offerText = ({ amount, minimum }) => texts.offer(formatMoney(amount), formatMoney(minimum));

/**
 * The price of the pieces that the store does not have, in minor units. The quote's totals include them.
 * @param {Quote} quote
 */
const missingAmount = ({ lines = [], missing = [] }) =>
  missing.reduce((sum, { sku, quantity }) => {
    const line = lines.find(each => each.sku === sku);
    return sum + (line ? line.unitPrice.amount * Math.min(quantity, line.quantity) : 0);
  }, 0);

/**
 * What the goods lack for the minimum, in minor units. Pieces that the store does not have do not count.
 * @param {Terms} terms
 * @param {Quote} quote
 */
export const lackingAmount = ({ minimum }, quote) =>
  Math.max(0, minimum.amount - quote.goodsTotal.amount + missingAmount(quote));

/**
 * Says what is left of the discount if the missing pieces are not replaced, because each piece has its share of it.
 * @param {Terms | undefined} terms
 * @param {Quote} quote
 * @returns {string} empty if the whole discount applies
 */
export function reducedText(terms, quote) {
  const lost = terms && Math.round((terms.amount.amount * missingAmount(quote)) / quote.goodsTotal.amount);
  return lost ? texts.reduced(formatMoney({ ...terms.amount, amount: terms.amount.amount - lost })) : '';
}

/**
 * Says why the coupon does not apply to the quoted goods.
 * @param {Terms} terms
 * @param {Quote} quote
 * @returns {string} empty if it applies
 */
export function obstacleText(terms, quote) {
  if (terms.voucher && quote.ageRestricted) return texts.ageRestricted;
  const amount = lackingAmount(terms, quote);
  return amount ? texts.add(formatMoney({ ...terms.amount, amount }), formatMoney(terms.amount)) : '';
}

/**
 * @param {Money} total
 * @param {Terms} [terms]
 * @returns {Money}
 */
export const lessCoupon = (total, terms) => ({ ...total, amount: total.amount - (terms?.amount.amount ?? 0) });

/**
 * The amount off as a row of a bill shows it, such as `-¥10.00`.
 * @param {Terms} terms
 */
export const amountOffText = ({ amount }) => formatMoney({ ...amount, amount: -amount.amount });
