/// An order taken at the counter or on the phone, by keyboard and scanner: what, to whom, for how much.
import { deliveryTo } from '../shared/address-form/coverage.js';
import { AddressForm } from '../shared/address-form/form.js';
import { ask, insist, newKey, sleep } from '../shared/api.js';
import { once } from '../shared/deed.js';
import { draftOf, keepDraft } from '../shared/draft.js';
import { draw, html, icon, live, nothing, tell, thumbs } from '../shared/draw.js';
import { inTurn } from '../shared/later.js';
import { readPhone } from '../shared/phone.js';
import { pricePerWeight, priceOfWeight, weight } from '../shared/weights.js';
import { clock, inThrees, money, reason, say } from '../shared/words.js';
import { printer, tickets } from './printing.js';
import { enteredItem, itemName, searchItems } from './goods/search.js';
import { itemOf, seekItem, shop, wantItems } from './shop.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Item} Item */
/** @typedef {import('../types.js').Quote} Quote */
/** @typedef {Event & {target: HTMLInputElement}} Input */
/** @typedef {{id: string, total: string, isBrought: boolean, code: string}} Slip what the customer takes home */

const taken = words.counter;
const FOUND = 6;
const PAY = /** @type {const} */ (['cash', 'card_at_door', 'paid']);
/** A price is asked for once nobody types any more. */
const PAUSE = 400;

const empty = () => ({
  search: '',
  /** @type {Map<string, number>} pieces by sku */
  lines: new Map(),
  /** One for each weighing; 0 grams until it is typed. @type {{sku: string, grams: number}[]} */
  weights: [],
  isBrought: true,
  address: '',
  name: '',
  phone: '',
  /** @type {typeof PAY[number]} */
  method: 'cash',
  /** @type {import('../shared/map.js').Point | null} */
  point: null,
  detail: '',
});
let form = begun();
/** @type {Quote | null} */
let quote = null;
let wrong = '';
let isSending = false;
/** @type {Slip | null} */
let slip = draftOf(`slip ${shop.id}`);
let asked = 0;

/** What was filled in before the page was opened anew. @returns {ReturnType<typeof empty>} */
function begun() {
  const draft = draftOf(`counter ${shop.id}`);
  return draft ? { ...empty(), ...draft, lines: new Map(draft.lines) } : empty();
}

const knownAddress = () => (form.point && form.address ? { point: form.point, address: form.address, detail: form.detail } : undefined);
const addressForm = new AddressForm({
  known: knownAddress(), near: () => shop.profile?.point, canLocate: false, coverage: point => deliveryTo(point, shop.id),
  spots: shop.profile ? [{ at: shop.profile.point, icon: 'shop' }] : [],
  onChange: value => {
    const hasMoved = (value?.point ?? null) !== form.point;
    Object.assign(form, { point: null, address: '', detail: '' }, value);
    if (hasMoved) changed(); else keep();
  },
});

/** @param {ReturnType<typeof empty>} next */
function startWith(next) {
  form = next;
  addressForm.reset(knownAddress());
}

/** A pickup cannot be paid by card at the door. */
const method = () => (!form.isBrought && form.method === 'card_at_door' ? 'cash' : form.method);
const hasLines = () => form.lines.size + form.weights.length > 0;
const isBegun = () => Boolean(hasLines() || form.address || form.name || form.phone);

const keep = () => keepDraft(`counter ${shop.id}`, isBegun() ? { ...form, lines: [...form.lines] } : null);

/** @param {Slip | null} next */
function showSlip(next) {
  slip = next;
  keepDraft(`slip ${shop.id}`, next);
  draw();
}

/** Whoever changes their mind takes nothing. */
function putAway() {
  const before = form;
  startWith(empty());
  changed();
  tell(taken.isAway, () => { startWith(before); changed(); });
}

const wish = () => ({
  kind: 'counter', storeId: shop.id, fulfilment: form.isBrought ? 'delivery' : 'pickup',
  lines: [...[...form.lines].map(([sku, quantity]) => {
    const item = itemOf(sku);
    return { sku, quantity, ...(item && { name: item.fullName ?? item.name, unitPrice: item.price }) };
  }), ...form.weights.map(({ sku, grams }) => {
    const item = itemOf(sku);
    return { sku, quantity: 1, weightGrams: grams, ...(item && { name: item.fullName ?? item.name, unitPrice: priceOfWeight(item.price, grams) }) };
  })],
});

/** The price follows what is written. */
function changed() {
  quote = null;
  wrong = '';
  keep();
  draw();
  const number = asked += 1;
  if (!hasLines() || form.weights.some(({ grams }) => grams < 1) || (form.isBrought && !form.point)) return;
  sleep(PAUSE).then(() => (number === asked ? ask('POST', '/v1/quotes', { key: newKey(), body: { ...wish(), ...(form.isBrought && { destination: form.point }) } }) : null))
    .then(next => { if (next && number === asked) { quote = next; draw(); } }, failure => { if (number === asked) { wrong = reason(failure); draw(); } });
}

/** @param {string} sku @param {number} more */
function add(sku, more) {
  const count = (form.lines.get(sku) ?? 0) + more;
  if (count > 0) form.lines.set(sku, count); else form.lines.delete(sku);
  form.search = '';
  changed();
}

/** @param {import('./shop.js').Scanned} item */
function take(item) {
  if (item.unit !== 'weight') { add(item.sku, 1); return; }
  form.weights.push({ sku: item.sku, grams: item.labelGrams ?? 0 });
  form.search = '';
  changed();
  if (!item.labelGrams) requestAnimationFrame(() => /** @type {HTMLInputElement | undefined} */ ([...document.querySelectorAll('input[name=grams]')].at(-1))?.focus());
}

const found = () => (form.search.trim() ? searchItems(form.search).slice(0, FOUND) : []);

/** @param {KeyboardEvent} event */
function entered(event) {
  if (event.key !== 'Enter') return;
  event.preventDefault();
  const { search } = form;
  if (event.isComposing || !search.trim()) return;
  enteredItem(search).then(item => {
    // A second Enter, or more typing, came before the response.
    if (form.search !== search) return;
    if (item) take(item); else tell(found().length ? words.chooseFromList : words.noItems);
  }, failure => tell(reason(failure)));
}

/** Whatever is being filled in meanwhile. @param {string} code */
export function scanned(code) {
  // The customer needs the code that is still to come.
  if (slip && !slip.code) return;
  if (slip) showSlip(null);
  const asCard = () => inTurn(() => import('./members/members.js')).then(module => module.scanned(code));
  seekItem(code).then(item => (item ? take(item) : /^\d{16}$/.test(code) ? asCard() : tell(words.noItems))).catch(failure => tell(reason(failure)));
}

/** @param {Event} event */
async function order(event) {
  event.preventDefault();
  if (!quote?.serviceable || isSending) return;
  isSending = true;
  draw();
  try {
    const placed = await insist('POST', '/v1/orders', {
      ...wish(), quoteId: quote.quoteId, payment: method() === 'paid' ? { method: 'provider', paidAlready: true } : { method: method() },
      ...(form.isBrought && { destination: { point: form.point, address: form.address.trim() }, recipient: { name: form.name.trim(), phone: await readPhone(form.phone, taken.fields.phone) } }),
    });
    const next = { id: placed.orderId, total: money(quote.total ?? quote.goodsTotal) + (method() === 'paid' ? ` · ${taken.methods.paid}` : ''), isBrought: form.isBrought, code: '' };
    startWith(empty());
    quote = null;
    keep();
    showSlip(next);
    readCode(next);
  } catch (failure) {
    wrong = reason(failure);
  } finally {
    isSending = false;
    draw();
  }
}

/** There is one as soon as the goods are put aside. @param {Slip} of */
async function readCode(of) {
  // It may take until somebody has packed it.
  for (let pause = 1000; slip === of && !of.code; pause = Math.min(pause * 1.2, 10_000)) {
    await sleep(pause);
    const delivery = shop.deliveries.get(of.id) ?? (of.isBrought ? (await ask('GET', `/v1/deliveries?storeId=${shop.id}&limit=50`).catch(() => ({ items: [] }))).items.find((/** @type {{orderId: string}} */ each) => each.orderId === of.id) : undefined);
    if (of.isBrought && !delivery) continue;
    const answer = await (of.isBrought ? ask('GET', `/v1/deliveries/${delivery.deliveryId}/recipient-code`) : ask('GET', `/v1/orders/${of.id}/pickup-code`)).catch(() => null);
    if (answer) { of.code = answer.code; showSlip(of); }
  }
}

/** @param {Slip} of */
function slipPart(of) {
  const number = shop.offers?.find(offer => offer.orderId === of.id)?.number;
  const title = number ? `#${number}` : '';
  return html`<main class="narrow"><section class="card" aria-labelledby="slip">
    <h2 id="slip">${taken.done} ${title}<small>${of.total}</small></h2>
    <p class="soft">${of.isBrought ? taken.codeForCourier : taken.codeForUs}</p>
    <p class="digits" role="status">${of.code ? inThrees(of.code) : html`<span class="faint">··· ···</span>`}</p></section>
    <div class="pair"><button ?disabled=${!of.code} @click=${() => once('print', async () => (await tickets()).printSlip({ ...of, title }, printer().width))}>${taken.print}</button><button class="go" @click=${() => showSlip(null)}>${taken.next}</button></div></main>`;
}

/** @param {[string, number]} line */
const row = ([sku, quantity]) => {
  const name = itemName(itemOf(sku) ?? { name: sku });
  const price = itemOf(sku)?.price;
  return html`<li>${thumbs(shop.items ?? [])(itemOf(sku) ?? {})}<span class="grow"><b>${name}</b>${price ? html`<small>${money(price)}</small>` : nothing}</span>
    <span class="count"><button type="button" aria-label=${words.oneLess(name)} @click=${() => add(sku, -1)}>−</button><output>${quantity}</output><button type="button" aria-label=${words.oneMore(name)} @click=${() => add(sku, 1)}>+</button></span></li>`;
};

/** @param {{sku: string, grams: number}} line */
function weighedRow(line) {
  const item = itemOf(line.sku);
  const name = itemName(item ?? { name: line.sku });
  return html`<li>${thumbs(shop.items ?? [])(item ?? {})}<span class="grow"><b>${name}</b>${item ? html`<small>${pricePerWeight(item.price)}${line.grams ? ` · ${money(priceOfWeight(item.price, line.grams))}` : ''}</small>` : nothing}</span>
    <label class="field">${words.realWeight}<input name="grams" size="6" inputmode="numeric" maxlength="5" required autocomplete="off" aria-label=${words.gramsOf(name)} .value=${live(String(line.grams || ''))}
      @input=${(/** @type {Input} */ event) => { line.grams = Number(event.target.value.normalize('NFKC').replace(/\D/g, '')); changed(); }}></label>
    <button type="button" class="plain square" aria-label=${words.remove(name)} @click=${() => { form.weights = form.weights.filter(each => each !== line); changed(); }}>${icon('minus')}</button></li>`;
}

/** @param {'name' | 'phone'} name @param {string} type */
const field = (name, type) => html`<label class="field">${taken.fields[name]}<input type=${type} name=${name} required autocomplete="off" .value=${live(form[name])}
  @input=${(/** @type {Input} */ event) => { form[name] = event.target.value; keep(); }}></label>`;

const bringing = () => html`${addressForm.view()}<div class="pair">${field('name', 'text')}${field('phone', 'tel')}</div>`;

const paying = () => html`<fieldset class="row wrap"><legend class="sr">${taken.pays}</legend>${PAY.filter(each => form.isBrought || each !== 'card_at_door').map(each => html`<label class="pick"><input type="radio" name="method" .checked=${live(method() === each)} @change=${() => { form.method = each; keep(); draw(); }}><span>${!form.isBrought && each === 'cash' ? taken.payLater : taken.methods[each]}</span></label>`)}</fieldset>
  ${method() === 'paid' ? html`<p class="soft">${taken.paidMeans}</p>` : nothing}`;

/** @param {string | undefined} why @returns {string} */
const whyNot = why => /** @type {Record<string, string>} */ (taken.reasons)[why ?? ''] ?? taken.cannot;

const sum = () => html`<p role="status" class="row"><span class="grow">${quote?.serviceable && quote.promiseAt ? (form.isBrought ? say.deliverBy : words.fetchedAt)(clock(quote.promiseAt)) : ''}</span>
  ${quote?.serviceable && quote.deliveryFee?.amount ? html`<small class="soft">${taken.withDelivery(money(quote.deliveryFee))}</small>` : nothing}</p>
  ${quote && !quote.serviceable ? html`<p class="wrong" role="alert">${icon('warn')}${whyNot(quote.reason)}</p>` : nothing}
  ${wrong ? html`<p class="wrong" role="alert">${icon('warn')}${wrong}</p>` : nothing}`;

export function counterPage() {
  if (slip) return slipPart(slip);
  wantItems();
  const total = quote?.serviceable ? money(quote.total ?? quote.goodsTotal) : '';
  return html`<main><form class="stack split" @submit=${order}><section class="stack">
    <label class="find">${icon('search')}<input type="search" aria-label=${words.findItem} placeholder=${words.nameOrScan} autofocus .value=${live(form.search)} @keydown=${entered}
      @input=${(/** @type {Input} */ event) => { form.search = event.target.value; draw(); }}>${icon('scan')}</label>
    ${form.search ? html`<ul class="card list">${found().map(item => html`<li><button type="button" class="plain grow named" @click=${() => take(item)}>${icon('plus')}${thumbs(shop.items ?? [])(item)}<span class="grow"><b>${itemName(item)}</b><small>${item.unit === 'weight' ? `${pricePerWeight(item.price)} · ${words.left(weight(item.available))}` : `${money(item.price)} · ${words.left(item.available)}`}</small></span></button></li>`)}</ul>` : nothing}
    ${hasLines() ? html`<ul class="card list">${[...form.lines].map(row)}${form.weights.map(weighedRow)}</ul>` : html`<p class="soft">${taken.begin}</p><a class="button" href="#/members">${icon('card')}${taken.card}</a>`}</section><section class="stack">
    <fieldset class="row wrap"><legend class="sr">${taken.how}</legend>${[true, false].map(isBrought => html`<label class="pick"><input type="radio" name="how" .checked=${live(form.isBrought === isBrought)} @change=${() => { form.isBrought = isBrought; changed(); }}><span>${isBrought ? taken.bring : taken.fetch}</span></label>`)}</fieldset>
    ${form.isBrought ? bringing() : nothing}
    ${paying()}
    ${sum()}
    <button class="go big" ?disabled=${!total || isSending}>${isSending ? say.sending : total ? taken.orderFor(total) : taken.order}</button>
    ${isBegun() && !isSending ? html`<button type="button" class="plain" @click=${putAway}>${taken.putAway}</button>` : nothing}</section>
  </form></main>`;
}

if (slip) readCode(slip);
if (hasLines()) changed();
