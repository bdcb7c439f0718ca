/// What a platform can do with one of its orders: open the tracking link, and refund at its own cost.
import { queueImport } from '../shared/lazy.js';
import { html, icon, nothing } from '../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Order} Order */

/**
 * @param {Order} order
 * @param {() => Promise<void>} reload
 */
const openRefund = async (order, reload) =>
  (await queueImport(() => import('../shared/refund/order.js'))).refundOrder(order, reload);

/**
 * A programme's office gets neither the link nor the payment, and so sees no button.
 * @param {Order} order
 * @param {() => Promise<void>} reload
 */
export const orderActions = (order, reload) =>
  html`${
    order.trackingUrl
      ? html`<a class="button" href=${order.trackingUrl} target="_blank" rel="noopener"
          >${icon('pin')}${texts.trackingLink}</a
        >`
      : nothing
  }${
    order.endedAt && (order.payment?.captured?.amount || order.payment?.collected?.amount)
      ? html`<button @click=${() => openRefund(order, reload)}>${texts.refund}</button>`
      : nothing
  }`;
