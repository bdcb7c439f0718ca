/// Checkout: address, time, payment, goods and total on one screen, each to be changed here.
import { html, icon, live, nothing } from '../../../shared/draw.js';
import { nameOf } from '../../../shared/names.js';
import { phone } from '../../../shared/phone.js';
import { Sentence, clock, money, say } from '../../../shared/words.js';
import { why } from '../../orders.js';
import { attempt, deed, whyRefused } from '../../shared/deed.js';
import { aloud } from '../../shared/frame.js';
import { failed } from '../../shared/known.js';
import { basket, changed, costOf, isPaidBefore, pieces } from '../basket.js';
import { cartLines, emptyCart, fulfilmentSwitch } from '../cart.js';
import { sellerName } from '../catalogue.js';
import { door, home } from '../doors.js';
import { programmeChoice, subsidyRow } from '../programmes/allowances.js';
import { sellerCard } from '../seller/seller.js';
import { openSheet, sheetOf, sheetWithClose } from '../sheets.js';
import { invoiceSheet, note, noteSheet, substitutesName, substitutesSheet } from './extras.js';
import { handOverName, handOverSheet, hasHandOverChoice } from './hand-over.js';
import { isAtMachine } from './machines.js';
import { paymentList, selected } from './payment.js';
import { isWorse, offer, order, price, priceAgain } from './quote.js';
import { isClosedNow, preselectSlot, slotName, timeSheet } from './times.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').Quote} Quote */
/** @typedef {import('../../../shared/draw.js').Part} Part */

/** @type {Record<string, (value: any) => Part>} */
const SHEETS = { time: timeSheet, handOver: handOverSheet, substitutes: substitutesSheet, note: noteSheet, invoice: invoiceSheet, seller: id => sheetWithClose(words.seller, html`<h2>${words.seller}</h2>${sellerCard(id)}`) };

/** As the last priced quote said, so that the rows stay while the next one loads. */
let isAgeRestricted = false;

/** @param {string} text */
const warning = text => html`<p class="note hot" role="alert">${icon('warn')}<span>${text}</span></p>`;

/** @param {string} picture @param {string} text @param {string} detail */
const rowContent = (picture, text, detail) => html`<span class="badge">${icon(picture)}</span><span class="grow"><b>${text}</b><small>${detail}</small></span>${icon('go')}`;

/** @param {Quote | null} quote */
function placeRow(quote) {
  const where = door();
  if (basket.fulfilment === 'delivery') return html`<li><a class="grow row" href="#/door">${rowContent('pin', where?.address ?? '', `${where?.name} ${phone(where?.phone ?? '')}`)}</a></li>`;
  const store = quote?.storeId;
  return html`<li><button class="entry" ?disabled=${!store} @click=${() => openSheet('seller', store)}>${rowContent('shop', store ? words.pickUpAt(sellerName(store) ?? quote.storeName ?? '') : words.nearestStore, isAtMachine(quote) ? words.atMachine : words.near(home()?.address ?? ''))}</button></li>`;
}

/** @param {Quote | null} quote */
function timeRow(quote) {
  const isPickup = basket.fulfilment === 'pickup';
  const at = quote?.promiseAt && clock(quote.promiseAt);
  const text = basket.window ? (isPickup ? words.pickUpIn : words.arrivesIn)(slotName(basket.window)) : at ? (isPickup ? words.readyBy : words.arrivesBy)(at) : words.asSoonAsPossible;
  const detail = !basket.window ? words.orSchedule : isClosedNow() ? words.closedNow : words.changeTime;
  return html`<li><button class="entry when" aria-haspopup="dialog" @click=${() => openSheet('time')}>${rowContent('clock', text, detail)}</button></li>`;
}

/** @param {string} sheet @param {string} label @param {string} value */
const extra = (sheet, label, value) => html`<li><button class="entry" aria-haspopup="dialog" @click=${() => openSheet(sheet)}><b>${label}</b><small class="grow n">${value}</small>${icon('go')}</button></li>`;

/** At the store that is asked first. @param {import('../basket.js').Line} line */
function quoted(line) {
  const unit = offer.quote?.lines?.find(({ sku }) => sku === line.sku)?.unitPrice;
  return unit ? { ...unit, amount: unit.amount * line.quantity } : costOf(line);
}

/** @param {Quote} quote @param {import('../../../types.js').Money} total */
const bill = (quote, total) => html`<dl class="bill">
  ${subsidyRow(quote) ?? html`<div><dt>${words.subtotal}</dt><dd>${money(quote.goodsTotal)}</dd></div>`}
  ${basket.fulfilment === 'delivery' && quote.deliveryFee ? html`<div><dt>${words.deliveryFee}</dt><dd>${quote.deliveryFee.amount ? money(quote.deliveryFee) : words.free}</dd></div>` : nothing}
  <div class="sum"><dt>${words.total}</dt><dd>${money(total)}</dd></div></dl>
  ${basket.lines.some(line => line.grams) ? html`<small>${words.weighed}</small>` : nothing}`;

/** @param {Quote | null} quote */
function goodsCard(quote) {
  const store = quote?.storeId;
  const missing = basket.lines.filter(line => quote?.missing?.some(({ sku }) => sku === line.sku));
  return html`<section class="card">
    <div class="title"><h2>${(store && sellerName(store)) ?? quote?.storeName ?? words.goods}<small>${say.pieces(pieces())}</small></h2>${store ? html`<button class="plain" aria-haspopup="dialog" @click=${() => openSheet('seller', store)}>${words.seller}</button>` : nothing}</div>
    ${cartLines(quoted)}${missing.length ? warning(words.lacks(missing.map(nameOf))) : nothing}${programmeChoice()}
    <div class="stack" aria-live="polite">${quote?.total ? bill(quote, quote.total) : quote || offer.failure ? nothing : html`<p class="ghost"></p><p class="ghost"></p><p class="sr">${words.pricing}</p>`}</div></section>`;
}

async function submit() {
  if (isAgeRestricted && !basket.isAgeConfirmed) throw new Sentence(words.confirmAge);
  await order();
}

const ageCheck = () => html`<label class="tick"><input type="checkbox" .checked=${live(basket.isAgeConfirmed)} @change=${() => { basket.isAgeConfirmed = !basket.isAgeConfirmed; deed.refusal = null; changed(); }}><span class="grow"><b>${words.ofAge}</b><small>${words.ofAgeWhy}</small></span></label>`;

/** The button, and whatever stands in its way. @param {Quote | null} quote */
function placing(quote) {
  const before = offer.before;
  if (offer.failure) return failed(offer.failure, priceAgain);
  if (quote && !quote.serviceable) return warning(why(quote.reason));
  if (quote && !selected()) return warning(words.choosePayment);
  if (isAtMachine(quote) && !isPaidBefore()) return warning(words.machineNeedsPayment);
  return html`${isWorse() && before?.total ? warning(words.hasChanged(money(before.total), clock(before.promiseAt ?? ''))) : nothing}${isAgeRestricted ? ageCheck() : nothing}${whyRefused()}
    <button class="go big" ?disabled=${deed.isBusy || !quote?.total} @click=${() => attempt(submit)}><span class="grow">${deed.isBusy ? words.placing : words.placeOrder}</span>${quote?.total ? html`<b>${money(quote.total)}</b>` : nothing}</button>`;
}

/** @param {Quote} quote @param {import('../../../types.js').Money} total */
const readOut = (quote, total) => aloud(voice => voice.ofBasket(basket.lines.map(line => ({ ...line, name: nameOf(line) })), total, basket.window?.end ?? quote.promiseAt ?? quote.createdAt, basket.fulfilment === 'pickup' ? '' : basket.locker?.name ?? door()?.address));

/** @param {{place: Part, time: Part}} [fixed] the rows of a round, whose pickup place and time are given @returns {import('../../shared/frame.js').View} */
export function checkView(fixed) {
  if (!basket.lines.length) return { title: words.checkout, back: '#/', content: html`<div class="card">${emptyCart()}<a class="button go" href="#/">${words.keepShopping}</a></div>` };
  price();
  if (!fixed) preselectSlot();
  const { quote } = offer;
  if (quote?.serviceable) isAgeRestricted = Boolean(quote.ageRestricted);
  // The courier must see the recipient of age-restricted goods.
  if (quote?.ageRestricted && (basket.locker || basket.isLeft)) {
    Object.assign(basket, { locker: null, isLeft: false });
    changed();
  }
  const isDelivered = basket.fulfilment === 'delivery';
  const sheet = Object.keys(SHEETS).find(sheetOf);
  return {
    title: words.checkout, back: '#/', layout: 'snug checkout',
    content: html`${fulfilmentSwitch()}<ul class="card list">${fixed && !isDelivered ? fixed.place : placeRow(quote)}${fixed?.time ?? timeRow(quote)}</ul>${paymentList()}`,
    aside: html`${goodsCard(quote)}
      <ul class="card list">
        ${extra('substitutes', words.ifSoldOut, substitutesName())}
        ${isDelivered && !isAgeRestricted && hasHandOverChoice() ? extra('handOver', words.handOver, handOverName()) : nothing}
        ${isDelivered ? extra('note', words.note, note() || words.none) : nothing}
        ${extra('invoice', words.invoice, basket.invoice?.title ?? words.noInvoice)}</ul>
      ${quote?.total ? readOut(quote, quote.total) : nothing}
      <div class="end stack">${placing(quote)}</div>`,
    footer: sheet ? SHEETS[sheet]?.(sheetOf(sheet)) : nothing,
  };
}
