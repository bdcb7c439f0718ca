/// The ticket for an order's bag, and the slip for a counter customer.
import { requestJson, now, sleep } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { html, nothing } from '../../shared/render.js';
import { weight } from '../../shared/weights.js';
import { formatTime, localDate, formatDay, formatCode, formatMoney, commonTexts } from '../../shared/i18n.js';
import { lineNameOf, nameOf } from '../../shared/names.js';
import { dueText, scheduledText, titleOf } from '../offers.js';
import { seesDeliveries, storeState } from '../store-state.js';
import { texts as storeTexts } from '../texts.js';
import { printOnPaper } from './paper.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Offer} Offer */
/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Money} Money */

/** How often to poll for the order's prices and delivery, which are set asynchronously after the store accepts. */
const TRIES = 10;
const PAUSE = 500;

/**
 * @template T
 * @param {() => Promise<T>} read
 * @param {(value: T) => unknown} isComplete
 * @returns {Promise<T>} the last value read
 */
async function poll(read, isComplete) {
  for (let tries = 1; ; tries++) {
    const value = await read();
    if (isComplete(value) || tries === TRIES) return value;
    await sleep(PAUSE);
  }
}

/**
 * @param {Offer} offer
 * @returns {Promise<string>} the courier's pickup code; empty if the order has none yet or needs none
 */
async function bagCodeOf({ orderId, fulfilment }) {
  if (fulfilment === 'pickup' || !seesDeliveries()) return '';
  const { items } = await poll(
    () => requestJson('GET', `/v1/deliveries?orderId=${orderId}`),
    page => page.items.length,
  );
  return items.length ? (await requestJson('GET', `/v1/deliveries/${items[0].deliveryId}/bag-code`)).code : '';
}

/**
 * @param {unknown} name
 * @param {unknown} value
 */
const row = (name, value) =>
  html`<div>
    <dt>${name}</dt>
    <dd>${value}</dd>
  </div>`;

/**
 * @param {Order['lines'][number]} line
 * @param {boolean} hasDiscount whether the order has a discount, which gets its own row although the line totals
 *     include it
 * @param {Offer} offer has the store's own name for goods that the buyer chose at another store
 */
function lineRows(line, hasDiscount, offer) {
  const ordered = lineNameOf(offer.lines.find(each => each.line === line.line) ?? line);
  const parts = [line.filled ?? line, ...(line.substitute ? [line.substitute] : [])].filter(part => part.quantity > 0);
  const missing = line.quantity - parts.reduce((sum, part) => sum + part.quantity, 0);
  return [
    ...parts.map(({ sku, name, secondName, quantity, weightGrams, unitPrice, total }) =>
      row(
        html`${weightGrams ? weight(weightGrams) : quantity} ×
        ${sku === line.sku && (!name || name === line.name) ? ordered : html`${lineNameOf({ sku, name, secondName })}<small>${storeTexts.insteadOf(ordered)}</small>`}`,
        formatMoney((!hasDiscount && total) || { ...unitPrice, amount: unitPrice.amount * quantity }),
      ),
    ),
    missing > 0 ? row(html`<s>${missing} × ${ordered}</s>`, texts.missing) : nothing,
  ];
}

/**
 * A store does not learn whether the courier of a routed order collects money.
 * @param {Order} order
 * @param {Offer} offer
 */
const seesPayment = (order, offer) => order.payment || offer.kind === 'counter' || offer.fulfilment === 'pickup';

/** @param {Order} order */
const payment = ({ payment: paid, total }) =>
  paid?.status === 'due'
    ? texts.collect[paid.method === 'cash' ? 'cash' : 'card_at_door'](formatMoney(total))
    : texts.paid;

/**
 * Renders the recipient with a masked name and phone, because anyone can read the bag's ticket. The store has these
 * details only for its counter orders.
 * @param {Order} order
 */
const recipientPart = ({ recipient, destination }) =>
  recipient
    ? html`<div>
        <b>${destination?.address}</b><br />${[...recipient.name][0]}** ·
        ${texts.phoneEnding(recipient.phone.slice(-4))}
      </div>`
    : nothing;

/** @param {string | number} at */
const heading = at =>
  html`<p>
    ${city.brand?.logoId ? html`<img src="/logo.png" alt="" />` : nothing} ${commonTexts.yike} ·
    ${storeState.profile && nameOf(storeState.profile)}<br />${texts.placedAt(`${formatDay(localDate(at))} ${formatTime(at)}`)}
  </p>`;

/**
 * @param {Offer} offer
 * @param {58 | 80} width
 */
export async function printOrder(offer, width) {
  /** @type {Order} */
  const order = await poll(
    () => requestJson('GET', `/v1/orders/${offer.orderId}`),
    ({ state }) => !['placed', 'offered'].includes(state),
  );
  const [invoice, code] = await Promise.all([
    requestJson('GET', `/v1/orders/${offer.orderId}/invoice`),
    bagCodeOf(offer),
  ]);
  await printOnPaper(
    html`<h1>${titleOf(offer)}</h1>
      <h2>${offer.window ? scheduledText(offer.window) : dueText(offer)}</h2>
      ${
        offer.window && offer.fulfilment === 'pickup' ? html`<h2>${storeTexts.forCollection}</h2>` : nothing
      }${order.pickupPlace && !order.pickupPlace.storeId ? html`<h2>${nameOf(order.pickupPlace)}</h2>` : nothing}${heading(order.placedAt)}
      ${
        order.recipient?.note
          ? html`<div>
              ${texts.note}
              <h2>${order.recipient.note}</h2>
            </div>`
          : nothing
      }
      <dl class="bill">${order.lines.map(line => lineRows(line, Boolean(order.discount?.amount), offer))}</dl>
      ${
        offer.kind !== 'counter' && offer.acceptedLines?.some(line => line.weightGrams && !line.weighed)
          ? html`<p>${texts.byWeight}</p>`
          : nothing
      }
      <dl class="bill">
        ${order.discount?.amount ? row(texts.discount, `−${formatMoney(order.discount)}`) : nothing}${
          order.deliveryFee.amount ? row(texts.deliveryFee, formatMoney(order.deliveryFee)) : nothing
        }${row(html`<b>${texts.total}</b>`, html`<b>${formatMoney(order.total)}</b>`)}
      </dl>
      <div>
        ${seesPayment(order, offer) ? html`<h2>${payment(order)}</h2>` : nothing}
        ${offer.ageRestricted ? html`<h2>${storeTexts.ageRestricted}</h2>` : nothing}
      </div>
      ${recipientPart(order)}
      ${
        invoice
          ? html`<div>
              ${texts.invoice}<br /><b>${invoice.title}</b>${
                invoice.taxNumber ? html`<small>${texts.taxNumber(invoice.taxNumber)}</small>` : nothing
              }
            </div>`
          : nothing
      }
      ${
        code
          ? html`<div>
              ${commonTexts.codes.bag}
              <h2>${formatCode(code)}</h2>
            </div>`
          : nothing
      }`,
    width,
  );
}

/**
 * The customer's copy, which has their code and never goes on the bag.
 * @param {{title: string, total: string, isBrought: boolean, code: string}} slip
 * @param {58 | 80} width
 */
export const printSlip = ({ title, total, isBrought, code }, width) =>
  printOnPaper(
    html`<h1>${title}</h1>
      ${heading(now())}
      <dl class="bill">${row(texts.total, total)}</dl>
      <div>
        ${isBrought ? commonTexts.codes.delivery : commonTexts.codes.collection}
        <h2>${formatCode(code)}</h2>
        ${isBrought ? storeTexts.counter.codeForCourier : storeTexts.counter.codeForUs}
      </div>`,
    width,
  );

/** @param {58 | 80} width */
export const printTest = width =>
  printOnPaper(
    html`<h1>${width} mm</h1>
      <dl class="bill">${row(storeState.profile && nameOf(storeState.profile), formatTime(now()))}</dl>`,
    width,
  );
