/// Opens a round, from nothing or as "the same again".
import { insist, now } from '../../shared/api.js';
import { answersOf, fieldPart, isUnderWay, once } from '../../shared/deed.js';
import { draftOf, keepDraft } from '../../shared/draft.js';
import { draw, html, icon, live, nothing } from '../../shared/draw.js';
import { pricePerWeight, weight } from '../../shared/weights.js';
import { clock, date, later, midnight, money, reason, say } from '../../shared/words.js';
import { itemName, searchItems } from '../goods/search.js';
import { itemOf, shop, wantItems } from '../shop.js';
import { roundList } from './list.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {{skus: string[], point?: Round['point'], fields: Record<string, string>}} Draft */

const DAY = 86_400_000;
const WEEK = 7;
const MOST_ITEMS = 40;
const MOST_ORDERS = 1000;
const SUGGESTED = 5;

/** @returns {Draft} closes tomorrow evening, for the morning after */
const blank = () => ({ skus: [], fields: { closesOn: later(date(now()), 1), closesAt: '20:00', day: later(date(now()), 2), from: '09:00', until: '11:00', fewest: '10', most: '100' } });

/** On the same weekdays if they are within reach, and else on the next possible days. @param {Round} round @returns {Draft} */
function sameAs({ title, skus, point, place = '', closesAt, window, fewestOrders, mostOrders }) {
  const soonest = Math.max(1, Math.ceil((now() - Date.parse(closesAt)) / DAY));
  const weekly = Math.ceil(soonest / WEEK) * WEEK;
  const days = Date.parse(window.end) + weekly * DAY < now() + WEEK * DAY ? weekly : soonest;
  return {
    skus, point,
    fields: {
      title, place, closesOn: later(date(closesAt), days), closesAt: clock(closesAt), day: later(date(window.start), days), from: clock(window.start), until: clock(window.end),
      fewest: String(fewestOrders), most: String(mostOrders),
    },
  };
}

const shelf = () => `round ${shop.id}`;
/** @returns {Draft} */
const draft = () => draftOf(shelf()) ?? blank();
let search = '';
let wrong = '';

/** @param {Round} [round] to repeat */
export function begin(round) {
  keepDraft(shelf(), round ? sameAs(round) : null);
  wrong = '';
  location.hash = '#/rounds/new';
}

/** @param {string} time `09:30` */
const minutes = time => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));

/** By the store's clock, also on a day when the clocks change. @param {string} day @param {string} time */
function instant(day, time) {
  const guess = midnight(day) + minutes(time) * 60_000;
  const shown = (Date.parse(date(guess)) - Date.parse(day)) / 60_000 + minutes(clock(guess));
  return new Date(guess - (shown - minutes(time)) * 60_000).toISOString();
}

/** @param {SubmitEvent} event */
function submit(event) {
  const { title, place, closesOn = '', closesAt = '', day = '', from = '', until = '', fewest, most } = answersOf(event);
  const { skus, point } = draft();
  once('round', async () => {
    wrong = skus.length ? '' : words.chooseItems;
    if (wrong) return;
    try {
      const round = await insist('POST', '/v1/rounds', {
        storeId: shop.id, title, skus, closesAt: instant(closesOn, closesAt), window: { start: instant(day, from), end: instant(until > from ? day : later(day, 1), until) },
        fewestOrders: Number(fewest), mostOrders: Number(most), ...(place && { place, point }),
      });
      keepDraft(shelf(), null);
      roundList().reload();
      location.replace(`#/rounds/${round.roundId}`);
    } catch (failure) {
      wrong = reason(failure);
    }
  });
}

/** @param {Event & {target: HTMLInputElement}} event */
function typed({ target: { name, value } }) {
  const before = draft();
  // The location of an earlier round's place does not hold for another place.
  if (name) keepDraft(shelf(), { ...before, point: name === 'place' ? undefined : before.point, fields: { ...before.fields, [name]: value } });
}

/** @param {string[]} skus */
function choose(skus) {
  keepDraft(shelf(), { ...draft(), skus });
  search = '';
  draw();
}

/** @param {string} sku @param {boolean} isChosen */
function itemRow(sku, isChosen) {
  const item = itemOf(sku);
  const name = item ? itemName(item) : sku;
  const { skus } = draft();
  const facts = item && (item.unit === 'weight' ? `${pricePerWeight(item.price)} · ${words.inStock(weight(item.available))}` : `${money(item.price)} · ${words.inStock(String(item.available))}`);
  return html`<li><span class="grow"><b>${name}</b><small>${facts}</small></span>
    <button type="button" class="square ${isChosen ? 'plain' : 'go'}" aria-label=${(isChosen ? words.remove : words.add)(name)} @click=${() => choose(isChosen ? skus.filter(each => each !== sku) : [...skus, sku])}>${icon(isChosen ? 'close' : 'plus')}</button></li>`;
}

function itemsPart() {
  const { skus } = draft();
  const found = search.trim() ? searchItems(search).filter(item => !skus.includes(item.sku)).slice(0, SUGGESTED) : [];
  return html`<fieldset class="stack"><legend>${words.items}</legend><ul class="list">${skus.map(sku => itemRow(sku, true))}</ul>
    ${skus.length < MOST_ITEMS ? html`<div class="find">${icon('search')}<input type="search" aria-label=${words.search} placeholder=${words.search} .value=${live(search)}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { search = event.target.value; draw(); }}
      @keydown=${(/** @type {KeyboardEvent} */ event) => { if (event.key === 'Enter') event.preventDefault(); }}></div>` : nothing}
    <ul class="list">${found.map(item => itemRow(item.sku, false))}</ul><p class="soft">${words.stockNote}</p></fieldset>`;
}

export function formPage() {
  wantItems();
  const { fields } = draft();
  const field = (/** @type {import('../../shared/deed.js').Field} */ each) => fieldPart({ ...each, value: fields[each.name] ?? '' });
  const count = /** @type {const} */ ({ kind: 'number', min: 1, max: MOST_ORDERS });
  return html`<main class="narrow"><form class="card" @submit=${submit} @input=${typed}><h2>${words.open}</h2>
    ${field({ name: 'title', label: words.title, max: 80 })}${itemsPart()}
    <div class="pair">${field({ name: 'closesOn', label: words.closesOn, kind: 'date' })}${field({ name: 'closesAt', label: words.closesAt, kind: 'time' })}</div>
    <div class="pair">${field({ name: 'day', label: words.handOverOn, kind: 'date' })}${field({ name: 'from', label: words.from, kind: 'time' })}${field({ name: 'until', label: words.until, kind: 'time' })}</div>
    <p class="soft">${words.timesNote}</p>
    <div class="pair">${field({ name: 'fewest', label: words.fewest, ...count })}${field({ name: 'most', label: words.most, ...count })}</div>
    ${field({ name: 'place', label: words.place, hint: words.placeHint, max: 120, isOptional: true })}
    <p class="soft">${words.cannotEdit}</p><p class="wrong" role="alert">${wrong ? html`${icon('warn')}${wrong}` : nothing}</p>
    <button class="go big" ?disabled=${isUnderWay('round')}>${isUnderWay('round') ? say.sending : words.open}</button></form></main>`;
}
