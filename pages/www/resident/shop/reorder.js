/// Fills the cart from an earlier order.
import { requestJson } from '../../shared/api.js';
import { MAX_GRAMS, articleOf, basket, saveBasket, storeOfLine } from './basket.js';
import { itemOf, itemsOf, point, productsOf, productsPath, sameAsQuery } from './catalogue.js';

/** @typedef {import('../../types.js').Order} Order */

/**
 * Replaces the cart with an earlier order's lines.
 * @param {Order} order
 */
export function fillFromOrder(order) {
  basket.lines = [];
  for (const ordered of order.lines) {
    const { sku, name = sku, quantity, unitPrice, substitution, weightGrams: grams } = ordered;
    // A counter order has one line for each scale label.
    const existing = grams && basket.lines.find(line => line.sku === sku);
    if (existing) existing.grams = Math.min(MAX_GRAMS, (existing.grams ?? 0) + grams);
    else
      basket.lines.push({
        ...articleOf({ ...ordered, name, storeId: storeOfLine(order, ordered) }),
        isOldPrice: true,
        quantity,
        grams,
        price: grams ? { ...unitPrice, amount: Math.round((unitPrice.amount * 1000) / grams) } : unitPrice,
        isExact: substitution === 'refused',
      });
  }
  Object.assign(basket, { fulfilment: order.fulfilment, window: null, locker: null });
  saveBasket();
}

/**
 * Repeats an order. Goods that the shop now shows at a special price are bought at that price.
 * @param {string} orderId
 * @param {Promise<unknown>} addresses settles when the delivery address is known
 */
export async function orderAgain(orderId, addresses) {
  /** @type {Order} */
  const order = await requestJson('GET', `/v1/orders/${encodeURIComponent(orderId)}`);
  fillFromOrder(order);
  await addresses;
  const items = itemsOf(order);
  const page =
    items.length && point() && (await requestJson('GET', productsPath(sameAsQuery(items))).catch(() => undefined));
  const specials = productsOf(page || undefined).flatMap(product =>
    product.sizes
      .filter(size => size.formerPrice && size.availability !== 'sold_out')
      .map(size => itemOf(product, size)),
  );
  for (const line of basket.lines) {
    const special = specials.find(({ sameAs }) => sameAs?.includes(`${line.storeId}:${line.sku}`));
    if (special) Object.assign(line, articleOf(special), { isPinned: true, isOldPrice: false });
  }
  saveBasket();
}
