/// The ticket for an order's bag, and the slip for a counter customer.
import { ask, now, sleep } from '../../shared/api.js';
import { html, nothing } from '../../shared/draw.js';
import { weight } from '../../shared/weights.js';
import { clock, date, dayName, inThrees, money, say } from '../../shared/words.js';
import { due, scheduled, titleOf } from '../offers.js';
import { seesDeliveries, shop } from '../shop.js';
import { words as store } from '../words.js';
import { printOnPaper } from './paper.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Offer} Offer */
/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Money} Money */

/** The order's prices and its delivery follow the acceptance by an event. */
const TRIES = 10;
const PAUSE = 500;

/** @template T @param {() => Promise<T>} read @param {(value: T) => unknown} isThere @returns {Promise<T>} the last value read */
async function poll(read, isThere) {
  for (let tries = 1; ; tries++) {
    const value = await read();
    if (isThere(value) || tries === TRIES) return value;
    await sleep(PAUSE);
  }
}

/** @param {Offer} offer @returns {Promise<string>} empty if there is none, or none yet */
async function bagCodeOf({ orderId, fulfilment }) {
  if (fulfilment === 'pickup' || !seesDeliveries()) return '';
  const { items } = await poll(() => ask('GET', `/v1/deliveries?orderId=${orderId}`), page => page.items.length);
  return items.length ? (await ask('GET', `/v1/deliveries/${items[0].deliveryId}/bag-code`)).code : '';
}

/** @param {unknown} name @param {unknown} value */
const row = (name, value) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`;

/** @param {Order['lines'][number]} line @param {boolean} hasDiscount which has its own row, but is already off each line's total */
function lineRows(line, hasDiscount) {
  const ordered = line.name ?? line.sku;
  const parts = [line.filled ?? line, ...(line.substitute ? [line.substitute] : [])].filter(part => part.quantity > 0);
  const missing = line.quantity - parts.reduce((sum, part) => sum + part.quantity, 0);
  return [...parts.map(({ sku, name, quantity, weightGrams, unitPrice, total }) => row(
    html`${weightGrams ? weight(weightGrams) : quantity} × ${sku === line.sku ? ordered : html`${name ?? sku}<small>${store.insteadOf(ordered)}</small>`}`,
    money((!hasDiscount && total) || { ...unitPrice, amount: unitPrice.amount * quantity }))),
  missing > 0 ? row(html`<s>${missing} × ${ordered}</s>`, words.missing) : nothing];
}

/** @param {Order} order */
const payment = ({ payment: paid, total }) => (paid?.status === 'due' ? words.collect[paid.method === 'cash' ? 'cash' : 'card_at_door'](money(total)) : words.paid);

/** The store knows the recipient only of its own counter orders. Everybody who sees the bag can read this. @param {Order} order */
const recipientPart = ({ recipient, destination }) => (recipient ? html`<div><b>${destination?.address}</b><br>${[...recipient.name][0]}** · ${words.phoneEnding(recipient.phone.slice(-4))}</div>` : nothing);

/** @param {string | number} at */
const heading = at => html`<p>${say.yike} · ${shop.profile?.name}<br>${words.placedAt(`${dayName(date(at))} ${clock(at)}`)}</p>`;

/** @param {Offer} offer @param {58 | 80} width */
export async function printOrder(offer, width) {
  /** @type {Order} */
  const order = await poll(() => ask('GET', `/v1/orders/${offer.orderId}`), ({ state }) => !['placed', 'offered'].includes(state));
  const [invoice, code] = await Promise.all([ask('GET', `/v1/orders/${offer.orderId}/invoice`), bagCodeOf(offer)]);
  await printOnPaper(html`<h1>${titleOf(offer)}</h1><h2>${offer.window ? scheduled(offer.window) : due(offer)}</h2>
    ${offer.window && offer.fulfilment === 'pickup' ? html`<h2>${store.forCollection}</h2>` : nothing}${heading(order.placedAt)}
    ${order.recipient?.note ? html`<div>${words.note}<h2>${order.recipient.note}</h2></div>` : nothing}
    <dl class="bill">${order.lines.map(line => lineRows(line, Boolean(order.discount?.amount)))}</dl>
    ${offer.kind !== 'counter' && offer.acceptedLines?.some(line => line.weightGrams && !line.weighed) ? html`<p>${words.byWeight}</p>` : nothing}
    <dl class="bill">${order.discount?.amount ? row(words.discount, `−${money(order.discount)}`) : nothing}${order.deliveryFee.amount ? row(words.deliveryFee, money(order.deliveryFee)) : nothing}${row(html`<b>${words.total}</b>`, html`<b>${money(order.total)}</b>`)}</dl>
    <div><h2>${payment(order)}</h2>${offer.ageRestricted ? html`<h2>${store.ageRestricted}</h2>` : nothing}</div>
    ${recipientPart(order)}
    ${invoice ? html`<div>${words.invoice}<br><b>${invoice.title}</b>${invoice.taxNumber ? html`<small>${words.taxNumber(invoice.taxNumber)}</small>` : nothing}</div>` : nothing}
    ${code ? html`<div>${say.codes.bag}<h2>${inThrees(code)}</h2></div>` : nothing}`, width);
}

/** The customer's copy, which has their code and never goes on the bag. @param {{title: string, total: string, isBrought: boolean, code: string}} slip @param {58 | 80} width */
export const printSlip = ({ title, total, isBrought, code }, width) => printOnPaper(html`<h1>${title}</h1>${heading(now())}
  <dl class="bill">${row(words.total, total)}</dl>
  <div>${isBrought ? say.codes.delivery : say.codes.collection}<h2>${inThrees(code)}</h2>${isBrought ? store.counter.codeForCourier : store.counter.codeForUs}</div>`, width);

/** @param {58 | 80} width */
export const printTest = width => printOnPaper(html`<h1>${width} mm</h1><dl class="bill">${row(shop.profile?.name, clock(now()))}</dl>`, width);
