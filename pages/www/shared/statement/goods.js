/// An order's goods as they were packed, for statements and decisions about money.
import { html } from '../render.js';
import { cachedResource } from '../polling.js';
import { weight } from '../weights.js';
import { formatMoney, commonTexts } from '../i18n.js';
import { lineNameOf } from '../names.js';
import { billRow, LONG_CACHE_MS } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {Order['lines'][number]} OrderLine */
/** @typedef {Pick<OrderLine, 'name' | 'secondName' | 'sku' | 'quantity' | 'unitPrice' | 'total'> & {weightGrams?: number}} Packed */

/**
 * @param {string} id
 * @returns {Order | undefined}
 */
export const endedOrder = id => cachedResource(`/v1/orders/${id}`, LONG_CACHE_MS);

/**
 * @param {OrderLine} line
 * @returns {Packed[]}
 */
export const packed = line =>
  [line.filled ?? line, ...(line.substitute ? [line.substitute] : [])].filter(part => part.quantity > 0);

/**
 * @param {OrderLine} line
 * @returns {string} such as `Milk × 2`
 */
export const lineName = line =>
  packed(line)
    .map(
      part =>
        `${lineNameOf(part.name ? part : line)} ${part.weightGrams ? weight(part.weightGrams) : `× ${part.quantity}`}`,
    )
    .join(commonTexts.comma);

/**
 * What the buyer pays for the line.
 * @param {OrderLine} line
 */
const linePrice = line => ({
  ...line.unitPrice,
  amount: packed(line).reduce((sum, part) => sum + (part.total?.amount ?? part.unitPrice.amount * part.quantity), 0),
});

/** @param {Order | undefined} order */
export const goodsText = order => order?.lines.map(lineName).filter(Boolean).join(commonTexts.comma) ?? '';

/**
 * @param {Order} order
 * @param {boolean} [hasPrices] the buyer's prices, which differ from the store's if a platform sold the goods
 */
export const goodsList = (order, hasPrices = true) =>
  html`<dl class="bill">
    ${order.lines.map(line =>
      packed(line).length
        ? billRow(lineName(line), hasPrices ? formatMoney(linePrice(line)) : '')
        : billRow(lineNameOf(line), texts.notPacked, 'over'),
    )}
  </dl>`;
