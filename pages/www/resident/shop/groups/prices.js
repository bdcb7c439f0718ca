/// Explains why a line no longer costs what the buyer saw.
import { formatMoney } from '../../../shared/i18n.js';
import { nameOf, storeNameIn } from '../../../shared/names.js';
import { costAt, supplyOf } from '../basket.js';
import { programmeSku } from '../programmes/allowances.js';
import { texts } from './texts.js';

/** @typedef {import('../basket.js').Line} Line */
/** @typedef {import('../../../types.js').Quote | null} Quote */

/**
 * The SKU under which a line is quoted and ordered.
 * @param {Line} line
 */
export const orderSku = line => programmeSku(line) ?? supplyOf(line).sku ?? line.sku;

/**
 * The price of one piece, or of the line's whole weight, as a quote states it.
 * @param {Line} line
 */
export const unitCost = (line, price = supplyOf(line).price ?? line.price) => costAt({ ...line, quantity: 1 }, price);

/**
 * @param {Line} line
 * @param {Quote} [quote]
 */
export const quotedCost = (line, quote) => quote?.lines?.find(({ sku }) => sku === orderSku(line))?.unitPrice;

/**
 * Compares the price that the buyer saw with the quote's, or else with the plan's.
 * @param {Line} line
 * @param {Quote} [quote]
 */
export function priceChange(line, quote) {
  const [was, quoted] = [unitCost(line, line.price), quotedCost(line, quote)];
  const now = quoted ?? unitCost(line);
  if (
    !was ||
    !now ||
    was.amount === now.amount ||
    line.isOldPrice ||
    quote?.missing?.some(({ sku }) => sku === orderSku(line))
  )
    return undefined;
  const { seller } = supplyOf(line);
  const [storeId, storeName = ''] =
    quote && quoted ? [quote.storeId, storeNameIn(quote)] : [seller?.storeId, seller && nameOf(seller)];
  const isHigher = now.amount > was.amount;
  const isMoved = Boolean(line.storeId) && storeId !== line.storeId;
  // A plan that is older than the quote still has the special price.
  const isStillReduced = supplyOf(line).formerPrice && now.amount < (unitCost(line, line.formerPrice)?.amount ?? 0);
  const hasEnded = line.formerPrice && isHigher && !isStillReduced;
  const explain = isMoved ? texts.otherStore : hasEnded ? texts.specialEnded : texts.changedByStore;
  return { was, isHigher, isMoved, text: explain(nameOf(line), formatMoney(was), formatMoney(now), storeName) };
}

/**
 * The line's total to strike out, while it has its special price.
 * @param {Line} line
 * @param {Quote} [quote]
 */
export function formerCost(line, quote) {
  const quoted = quotedCost(line, quote);
  const { formerPrice } = supplyOf(line).price ? supplyOf(line) : line;
  return quoted && quoted.amount !== unitCost(line)?.amount ? undefined : costAt(line, formerPrice);
}
