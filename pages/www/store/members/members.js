/// A sale under a programme at the counter: scan the card, choose the goods, and hand them over with one tap.
import { Refused, ask, insist, newKey } from '../../shared/api.js';
import { answersOf } from '../../shared/deed.js';
import { draw, html, icon, nothing, tell } from '../../shared/draw.js';
import { scan } from '../../shared/scan.js';
import { lessSubsidy } from '../../shared/subsidy.js';
import { dayName, money, reason, say } from '../../shared/words.js';
import { itemName } from '../goods/search.js';
import { itemOf, readItem, seekItem, shop } from '../shop.js';
import { words as store } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Allowance} Allowance */
/** @typedef {Allowance['goods'][number]} Good */
/** @typedef {{card: string, allowance: Allowance, goods: Good[], pieces: Map<string, number>, quote: import('../../types.js').Quote | null, requests: number}} Sale */

/** @type {Sale | null} */
let sale = null;
let wrong = '';
let isSending = false;
/** Counts the cards, so that the response for an earlier one is dropped. */
let lookups = 0;

/** @param {string} text */
const digitsIn = text => text.normalize('NFKC').replace(/[\s-]/g, '');
/** @param {string} text */
const isCard = text => /^\d{16}$/.test(digitsIn(text));

/** @param {Good} good */
const isTooExpensive = ({ sku, priceAtMost }) => (itemOf(sku)?.price.amount ?? 0) > (priceAtMost?.amount ?? Infinity);

/** The goods that this store sells by the piece, at today's prices. @param {Allowance} allowance */
async function goodsOf({ goods }) {
  const items = await Promise.all(goods.map(({ sku }) => readItem(sku).catch(failure => { if (failure instanceof Refused && failure.status === 404) return null; throw failure; })));
  return goods.filter((_, index) => items[index] && items[index].unit !== 'weight');
}

/** @param {string} text */
async function open(text) {
  const number = lookups += 1;
  sale = null;
  wrong = isCard(text) ? '' : words.sixteenDigits;
  draw();
  if (wrong) return;
  const card = digitsIn(text);
  try {
    const allowance = await ask('POST', '/v1/card-lookups', { body: { storeId: shop.id, card } });
    const goods = await goodsOf(allowance);
    if (number !== lookups) return;
    sale = { card, allowance, goods, pieces: new Map(), quote: null, requests: 0 };
    const [only, other] = goods;
    if (only && !other && only.piecesLeft !== 0 && !isTooExpensive(only)) add(sale, only.sku, 1);
  } catch (failure) {
    if (number === lookups) wrong = reason(failure);
  }
  draw();
}

/** @param {Sale} of */
const wish = of => ({
  kind: 'counter', storeId: shop.id, fulfilment: 'pickup', programmeId: of.allowance.programmeId, card: of.card,
  lines: [...of.pieces].map(([sku, quantity]) => ({ sku, quantity, name: itemOf(sku)?.fullName ?? itemOf(sku)?.name })),
});

/** @param {Sale} of */
async function price(of) {
  const number = of.requests += 1;
  of.quote = null;
  draw();
  if (!of.pieces.size) return;
  try {
    const quote = await ask('POST', '/v1/quotes', { key: newKey(), body: wish(of) });
    if (number === of.requests) of.quote = quote;
  } catch (failure) {
    if (number === of.requests && of === sale) wrong = reason(failure);
  }
  draw();
}

/** @param {Sale} of @param {string} sku @param {number} more */
function add(of, sku, more) {
  const count = (of.pieces.get(sku) ?? 0) + more;
  if (count > 0) of.pieces.set(sku, count); else of.pieces.delete(sku);
  wrong = '';
  price(of);
}

/** A card starts the next sale, and an item's barcode adds a piece. @param {string} code */
export function scanned(code) {
  const of = sale;
  if (isSending) return;
  location.hash = '#/members';
  if (!of || isCard(code)) open(code);
  else seekItem(code).then(item => (item ? add(of, item.sku, 1) : tell(store.noItems)), failure => tell(reason(failure)));
}

function close() {
  sale = null;
  wrong = '';
  draw();
  requestAnimationFrame(() => /** @type {HTMLInputElement | null} */ (document.querySelector('input[name=card]'))?.focus());
}

/** @param {Sale} of */
async function handOver(of) {
  const { quote } = of;
  if (!quote?.total || isSending) return;
  isSending = true;
  draw();
  try {
    const order = await insist('POST', '/v1/orders', { ...wish(of), quoteId: quote.quoteId, totalAtMost: quote.total, payment: { method: 'cash' }, handedOver: true });
    tell(words.done(of.allowance.memberName, money(order.total)));
    close();
  } catch (failure) {
    const code = failure instanceof Refused ? failure.code : '';
    wrong = code === 'terms_changed' || code === 'quote_expired' ? words.changed : reason(failure);
    price(of);
  }
  isSending = false;
  draw();
}

/** @param {Sale} of @param {Good} good */
function goodRow(of, good) {
  const item = itemOf(good.sku);
  const name = itemName(item ?? { name: good.sku });
  const count = of.pieces.get(good.sku) ?? 0;
  return html`<li><span class="grow"><b>${name}</b><small>${[item && money(item.price), good.piecesLeft !== undefined && words.piecesLeft(good.piecesLeft)].filter(Boolean).join(' · ')}</small>
    ${good.priceAtMost && isTooExpensive(good) ? html`<small class="hot">${words.ceiling(money(good.priceAtMost))}</small>` : nothing}</span>
    <span class="count"><button aria-label=${store.oneLess(name)} ?disabled=${!count || isSending} @click=${() => add(of, good.sku, -1)}>−</button><output>${count}</output><button aria-label=${store.oneMore(name)}
      ?disabled=${count >= (good.piecesLeft ?? Infinity) || isTooExpensive(good) || isSending} @click=${() => add(of, good.sku, 1)}>+</button></span></li>`;
}

/** @param {string} text */
const warning = text => html`<p class="wrong" role="alert">${text ? html`${icon('warn')}${text}` : nothing}</p>`;

/** @param {Sale} of */
function salePart(of) {
  const { allowance, quote } = of;
  const total = quote?.total;
  const refusal = quote && !quote.serviceable ? /** @type {Record<string, string>} */ (store.counter.reasons)[quote.reason ?? ''] ?? store.counter.cannot : '';
  return html`<h2>${allowance.memberName}<small>${[allowance.subsidy.amount && words.subsidyLeft(money(allowance.subsidyLeft)), allowance.renewsOn && words.moreOn(dayName(allowance.renewsOn))].filter(Boolean).join(' · ')}</small></h2>
    ${of.goods.length ? html`<ul class="card list">${of.goods.map(good => goodRow(of, good))}</ul>` : html`<p class="note">${words.noGoods}</p>`}
    <p class="say" role="status">${!total ? html`&nbsp;` : quote.subsidy?.amount ? lessSubsidy(total, quote.subsidy) : money(total)}</p>${warning(wrong || refusal)}
    <button class="go big" ?disabled=${!total || isSending} @click=${() => handOver(of)}>${isSending ? say.sending : total?.amount ? words.take(money(total)) : of.pieces.size ? words.handOver : words.choose}</button>
    <button class="plain" ?disabled=${isSending} @click=${close}>${words.next}</button>`;
}

const cardForm = () => html`<h2>${words.title}<small>${words.begin}</small></h2>
  <form class="row" @submit=${(/** @type {SubmitEvent} */ event) => open(answersOf(event).card ?? '')}>
    <div class="find grow"><input name="card" inputmode="numeric" autocomplete="off" maxlength="24" required autofocus aria-label=${words.card} placeholder=${words.card}>${scan(open)}</div>
    <button class="go">${words.find}</button></form>${warning(wrong)}`;

export const membersPage = () => html`<main class="narrow">${sale ? salePart(sale) : cardForm()}</main>`;
