/// Test orders with a chosen outcome. No real store, courier or payment provider is involved.
import { requestJson, requestWithRetry } from '../shared/api.js';
import { navigate, viewLink } from '../shared/url-state.js';
import { city } from '../shared/city.js';
import { isRunning, runAction } from '../shared/forms.js';
import { pageOf } from '../shared/lists.js';
import { html, icon, nothing } from '../shared/render.js';
import { readPhone } from '../shared/phone.js';
import { polled } from '../shared/polling.js';
import { organisationId } from './platform.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Order} Order */

/**
 * The outcomes that a test card causes, rather than the sandbox.
 * @type {Record<string, string>}
 */
const CARD_TOKENS = { declined: 'tok_declined', slow: 'tok_slow' };

/** The destination of test orders in a city without a configured centre. No real courier goes there. */
const FALLBACK_POINT = { lat: 31.2304, lng: 121.4737 };

/**
 * Places a test order with a basket that works in every city.
 * @param {string} outcome
 */
async function placeTestOrder(outcome) {
  /** @type {{items: Order[]}} */
  const {
    items: [before],
  } = await requestJson('GET', pageOf('/v1/orders', 1));
  const card = CARD_TOKENS[outcome];
  const placed = await requestWithRetry('POST', '/v1/orders', {
    fulfilment: 'delivery',
    payment: { method: 'provider', token: card ?? 'tok_ok' },
    sandbox: card ? {} : { outcome },
    recipient: { name: 'Test', phone: await readPhone(city.phoneExample) },
    destination: { point: city.centre ?? FALLBACK_POINT, address: '1 Test Street' },
    lines: [
      {
        sku: '6901234567892',
        name: 'Oolong tea',
        quantity: 2,
        unitPrice: { amount: 650, currency: before?.total.currency ?? city.currency },
      },
    ],
  });
  navigate(viewLink({ view: 'orders', id: placed.orderId }, {}));
}

/** @type {() => import('../shared/polling.js').Polled<{testOrders?: boolean}>} */
const terms = polled(() => requestJson('GET', `/v1/payment-methods/platforms/${organisationId()}`), 30);

export const testOrdersPart = () =>
  terms().value?.testOrders === false
    ? html`<p class="note">${texts.testsOff}</p>`
    : html`<div class="card">
        <p class="soft">${texts.tryMeans}</p>
        <ul class="list">
          ${Object.entries(texts.testOutcomes).map(
            ([outcome, [what, how]]) =>
              html`<li>
                <span class="grow"
                  ><b>${what}</b><small><code>${how}</code></small></span
                >
                <button
                  ?disabled=${isRunning('trial')}
                  @click=${() => runAction('trial', () => placeTestOrder(outcome))}
                >
                  ${texts.orderWithIt}
                </button>
              </li>`,
          )}
        </ul>
      </div>`;

/**
 * A button that advances a test order without waiting.
 * @param {Order} order
 * @param {() => unknown} reload
 */
export const advancePart = (order, reload) =>
  order.sandbox && !order.endedAt
    ? html`<button
        ?disabled=${isRunning('advance')}
        @click=${() =>
          runAction('advance', async () => {
            await requestWithRetry('POST', `/v1/orders/${order.orderId}/advance`, { to: 'next' });
            await reload();
          })}
      >
        ${icon('go')}${texts.nextStep}
      </button>`
    : nothing;
