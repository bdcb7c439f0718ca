/// The price per kilogram or litre of packed goods, from their size.
import { formatMoney } from './i18n.js';
import { pricePerWeight, readsChinese, shownGrams } from './weights.js';

/** @type {Record<string, number | undefined>} */
const GRAMS = { g: 1, gr: 1, 克: 1, kg: 1000, 千克: 1000, 公斤: 1000, 斤: 500, oz: 28.349523, lb: 453.59237 };
/** @type {Record<string, number | undefined>} */
const MILLILITRES = { ml: 1, 毫升: 1, cl: 10, dl: 100, l: 1000, ltr: 1000, liter: 1000, litre: 1000, 升: 1000 };
/** Matches `250g`, `6x0,33l`, `330ml×6罐` and `500克/袋`. */
const SIZE = /^(?:(\d+)[x×*])?(\d+(?:[.,]\d+)?)(\p{L}+?)\.?(?:[x×*](\d+)[^\d]?)?(?:\/[^\d]|装)?$/u;

/**
 * Formats a pack's price by weight or volume, such as `€9.56/kg`.
 * @param {{size?: string, price?: import('./i18n.js').Money, unit?: string}} item
 * @returns {string} empty for weighed goods, unless the size is a weight or a volume, and if it repeats the price
 */
export function unitPrice({ size = '', price, unit }) {
  const [, before = 1, number = '', measure = '', after = 1] =
    SIZE.exec(size.normalize('NFKC').replace(/\s/g, '').toLowerCase()) ?? [];
  const [grams, millilitres] = [GRAMS[measure], MILLILITRES[measure]];
  // No pack is measured in thousandths of a gram, so `1.000 g` has a thousands separator.
  const digits = (grams ?? millilitres) === 1 ? number.replace(/[.,](?=\d{3}$)/, '') : number;
  const amount = Number(before) * Number(after) * Number(digits.replace(',', '.')) * (grams ?? millilitres ?? 0);
  const isOneUnit = Math.abs(amount - (grams ? shownGrams() : 1000)) < 0.01;
  if (!price || !amount || unit === 'weight' || isOneUnit) return '';
  const perThousand = (price.amount * 1000) / amount;
  return grams
    ? pricePerWeight({ ...price, amount: perThousand })
    : `${formatMoney({ ...price, amount: Math.round(perThousand) })}/${readsChinese() ? '升' : 'l'}`;
}
