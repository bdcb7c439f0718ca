/// Goods that are sold by weight. The API has prices per kilogram and weights in grams.
import { city } from './city.js';
import { formatMoney, commonTexts } from './i18n.js';

/** @typedef {{amount: number, currency: string}} Money */

const POUND = 453.59237;

/** Goods that are priced in US dollars are sold by the pound. */
export const usesPounds = () => city.currency === 'USD';

/** The weight for which prices are shown and typed, in grams. */
export const shownGrams = () => (usesPounds() ? POUND : city.country === 'CN' ? 500 : 1000);

/**
 * Returns the price of a weight from the price per kilogram. It rounds half up, and prices pounds exactly, as
 * store-service does in `Pounds`.
 * @param {Money} pricePerKg
 * @param {number} grams
 * @returns {Money}
 */
export function priceOfWeight({ amount, currency }, grams) {
  const perPound = Math.round((amount * POUND) / 1000);
  const isPoundPrice = usesPounds() && Math.round((perPound * 1000) / POUND) === amount;
  return {
    amount: Math.round(isPoundPrice ? (perPound * Math.round((grams / POUND) * 400)) / 400 : (amount * grams) / 1000),
    currency,
  };
}

/**
 * Formats a weight, such as `480 g`, `1.25 kg` or `0.75 lb`.
 * @param {number} grams
 */
export const weight = grams =>
  usesPounds()
    ? `${(grams / POUND).toLocaleString(commonTexts.language, { maximumFractionDigits: 2 })}\u00a0lb`
    : grams < 1000
      ? `${grams}\u00a0g`
      : `${(grams / 1000).toLocaleString(commonTexts.language, { maximumFractionDigits: 3 })}\u00a0kg`;

export const readsChinese = () => commonTexts.language.startsWith('zh');

/** Returns the unit in which prices by weight are shown: `500 g`, `斤`, `kg` or `lb`. */
export const shownUnit = () =>
  usesPounds() ? 'lb' : shownGrams() === 1000 ? 'kg' : readsChinese() ? '斤' : weight(shownGrams());

/**
 * Formats a price by weight, such as `¥14.90/500 g` or `2,99 €/kg`.
 * @param {Money} pricePerKg
 */
export const pricePerWeight = pricePerKg => `${formatMoney(priceOfWeight(pricePerKg, shownGrams()))}/${shownUnit()}`;
