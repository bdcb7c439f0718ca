/// Tells the board's courier-only orders apart, by what the clerk typed: the recipient, the amount and the address.
import { requestJson } from '../../shared/api.js';
import { formatMoney } from '../../shared/i18n.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { texts } from './texts.js';

const RETRY_MS = 10_000;

/**
 * Each order is read once, because every reading of a recipient is logged.
 * @type {Map<string, import('../../types.js').Order | undefined>}
 */
const orders = new Map();

/** @param {string} orderId an order that has changed */
export const forgetOrder = orderId => orders.delete(orderId);

/** @param {string} orderId */
function orderOf(orderId) {
  if (!orders.has(orderId)) {
    orders.set(orderId, undefined);
    requestJson('GET', `/v1/orders/${orderId}`).then(
      order => {
        orders.set(orderId, order);
        redraw();
      },
      () => setTimeout(() => forgetOrder(orderId), RETRY_MS),
    );
  }
  return orders.get(orderId);
}

/** @param {import('../../types.js').Offer} offer */
export function summary({ orderId, lines }) {
  const order = orderOf(orderId);
  const name = lines[0]?.name;
  const title = [order?.recipient?.name, order && formatMoney(order.total)].filter(Boolean).join(' · ');
  return html`<p>
    <b class="line">${title}</b>${order?.destination?.address}${
      name && (name !== texts.goods || !order) ? html`<small class="line">${name}</small>` : nothing
    }
  </p>`;
}
