/// Changes to a delivery that the store took at its counter or by phone. The customer has no app to make them in.
import { requestJson, requestWithRetry, sendRequest } from '../../shared/api.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts, formatCode, UserError } from '../../shared/i18n.js';
import { html } from '../../shared/render.js';
import { titleOf } from '../offers.js';
import { readDeliveries } from '../store-state.js';
import { forgetOrder } from '../unlisted/summary.js';
import { texts } from './texts.js';

export { dialogView as view } from '../../shared/forms.js';

/** @typedef {import('../../types.js').Order} Order */

/**
 * @param {string} title
 * @param {{code: string}} issued
 */
const showCode = (title, { code }) =>
  openFormDialog({
    title,
    text: () =>
      html`<p class="digits mid">${formatCode(code)}</p>
        <p>${texts.tellCustomer}</p>`,
    button: commonTexts.seen,
    run: async () => {},
  });

/** @type {Record<keyof typeof texts.actions, (order: Order) => unknown>} */
const ACTIONS = {
  async details({ orderId }) {
    const response = await sendRequest('GET', `/v1/orders/${orderId}/hand-over`);
    /** @type {import('../../types.js').HandOverWishes} */
    const { address, recipient } = await response.json();
    openFormDialog({
      title: texts.actions.details,
      button: commonTexts.save,
      successText: commonTexts.saved,
      fields: [
        { name: 'name', label: texts.name, value: recipient.name, max: 80 },
        { name: 'phone', label: texts.phone, kind: 'tel', value: recipient.phone },
        { name: 'address', label: texts.address, value: address, max: 300, hint: texts.placeStays },
        { name: 'note', label: texts.note, value: recipient.note, max: 200, isOptional: true },
      ],
      run: ({ name, phone, note, ...typed }) =>
        sendRequest('PUT', `/v1/orders/${orderId}/hand-over`, {
          match: response.headers.get('ETag') ?? '',
          body: { address: typed.address, recipient: { name, phone, note: note || undefined } },
        }).then(() => forgetOrder(orderId)),
    });
  },
  pickup: ({ orderId }) =>
    openFormDialog({
      title: texts.actions.pickup,
      text: () => html`<p>${texts.pickupMeans}</p>`,
      button: texts.actions.pickup,
      run: async () => {
        await requestWithRetry('POST', `/v1/orders/${orderId}/change-to-pickup`);
        forgetOrder(orderId);
        readDeliveries().catch(() => {});
        showCode(commonTexts.codes.collection, await requestJson('GET', `/v1/orders/${orderId}/pickup-code`));
      },
    }),
  code: ({ delivery }) =>
    openFormDialog({
      title: texts.actions.code,
      text: () => html`<p>${texts.codeMeans}</p>`,
      button: texts.actions.code,
      run: async () => {
        const id = delivery?.deliveryId;
        await requestWithRetry('POST', `/v1/deliveries/${id}/recipient-code/reissue`);
        showCode(commonTexts.codes.delivery, await requestJson('GET', `/v1/deliveries/${id}/recipient-code`));
      },
    }),
};

/** @param {import('../../types.js').Offer} offer */
export const ask = offer =>
  runAction('change order', async () => {
    /** @type {Order} */
    const order = await requestJson('GET', `/v1/orders/${offer.orderId}`);
    const { delivery, endedAt, canChangeToPickup } = order;
    const isInStore = ['pending', 'assigned', 'at_pickup'].includes(delivery?.state ?? 'pending');
    /** @type {Record<string, unknown>} */
    const isPossible = { details: isInStore, pickup: canChangeToPickup, code: delivery };
    const options = Object.entries(texts.actions).filter(([name]) => !endedAt && isPossible[name]);
    if (!options.length) throw new UserError(texts.nothingLeft);
    openFormDialog({
      title: titleOf(offer),
      fields: [{ name: 'action', label: texts.action, kind: 'choice', options }],
      button: texts.next,
      run: async ({ action }) => ACTIONS[/** @type {'details'} */ (action)](order),
    });
  });
