/// The units in which a store types weights: pounds, or else grams on the scale and kilograms in the stock.
import { DECIMAL_MARK } from '../shared/i18n.js';
import { shownGrams, usesPounds } from '../shared/weights.js';
import { texts } from './texts.js';

/** The grams in one unit of stock. */
export const STOCK_GRAMS = usesPounds() ? shownGrams() : 1000;
const SCALE_GRAMS = usesPounds() ? shownGrams() : 1;

/** The label and attributes of a field for a scale's weight. */
export const scaleField = usesPounds()
  ? { label: texts.realPounds, labelOf: texts.poundsOf, mode: 'decimal', step: 'any', min: 0.01, max: 220 }
  : { label: texts.realWeight, labelOf: texts.gramsOf, mode: 'numeric', step: 1, min: 1, max: 100_000 };

/**
 * @param {unknown} typed
 * @returns {number} grams; 0 if the text is not a number
 */
export const toGrams = (typed, unit = SCALE_GRAMS) =>
  Math.round(Number(String(typed).normalize('NFKC').replace(',', '.')) * unit) || 0;

/**
 * Returns the number to show in a field. It has a third decimal only if `toGrams` needs it to return the same weight.
 * @param {number} grams
 */
export function fromGrams(grams, unit = SCALE_GRAMS) {
  const short = (grams / unit).toFixed(2);
  return Number(toGrams(short, unit) === grams ? short : (grams / unit).toFixed(3));
}

/**
 * Returns the text of a field for a scale's weight; empty for 0.
 * @param {number} grams
 */
export const scaleText = grams => String(fromGrams(grams) || '').replace('.', DECIMAL_MARK);
