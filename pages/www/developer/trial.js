/// Test orders: each ends as it is told here, and no shop, courier or bank hears of it.
import { ask, insist } from '../shared/api.js';
import { go, link } from '../shared/address.js';
import { city } from '../shared/city.js';
import { isUnderWay, once } from '../shared/deed.js';
import { html, icon, nothing } from '../shared/draw.js';
import { readPhone } from '../shared/phone.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Order} Order */

/** What ends so by the card, and not by what happens to the order. @type {Record<string, string>} */
const CARDS = { declined: 'tok_declined', slow: 'tok_slow' };

/** For a city without a centre. No courier rides to a test order. */
const ANYWHERE = { lat: 31.2304, lng: 121.4737 };

/** A basket that every city knows. @param {string} outcome */
async function place(outcome) {
  /** @type {{items: Order[]}} */
  const { items: [before] } = await ask('GET', '/v1/orders?limit=1');
  const card = CARDS[outcome];
  const placed = await insist('POST', '/v1/orders', {
    fulfilment: 'delivery', payment: { method: 'provider', token: card ?? 'tok_ok' }, sandbox: card ? {} : { outcome },
    recipient: { name: 'Test', phone: await readPhone(city.phoneExample) }, destination: { point: city.centre ?? ANYWHERE, address: '1 Test Street' },
    lines: [{ sku: '6901234567892', name: 'Oolong tea', quantity: 2, unitPrice: { amount: 650, currency: before?.total.currency ?? city.currency } }],
  });
  go(link({ view: 'orders', id: placed.orderId }, {}));
}

export const trialPart = () => html`<div class="card"><p class="soft">${words.tryMeans}</p>
  <ul class="list">${Object.entries(words.testOutcomes).map(([outcome, [what, how]]) => html`<li><span class="grow"><b>${what}</b><small><code>${how}</code></small></span>
    <button ?disabled=${isUnderWay('trial')} @click=${() => once('trial', () => place(outcome))}>${words.orderWithIt}</button></li>`)}</ul></div>`;

/** A test order need not be waited for. @param {Order} order @param {() => unknown} look */
export const advancePart = (order, look) => (order.sandbox && !order.endedAt
  ? html`<button ?disabled=${isUnderWay('advance')} @click=${() => once('advance', async () => {
    await insist('POST', `/v1/orders/${order.orderId}/advance`, { to: 'next' });
    await look();
  })}>${icon('go')}${words.nextStep}</button>` : nothing);
