/// Stock: what is short on top, "sold out" in two taps, a scanner is a keyboard.
import { insist } from '../shared/api.js';
import { isUnderWay, once } from '../shared/deed.js';
import { draw, html, icon, live, nothing, repeat, tell, thumbs } from '../shared/draw.js';
import { inTurn } from '../shared/later.js';
import { pricePerWeight, weight } from '../shared/weights.js';
import { clock, date, money, reason } from '../shared/words.js';
import { goods } from './goods/words.js';
import { enteredItem, itemName, searchItems } from './goods/search.js';
import { count, readItem, replaceItem, seekItem, shop, wantItems } from './shop.js';
import { obstacleOf } from './terms/obstacle.js';
import { words as terms } from './terms/words.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Item} Item */

/** Pieces, or kilograms. */
const LOW = 5;
const SURE_FOR = 4000;
const SHOWN = 200;

/** @typedef {'all' | 'short' | 'low' | 'out'} Kind */
/** @type {Kind} */
let kind = 'all';
let search = '';
let sure = '';

/** @param {Item} item */
const isOffSale = item => item.shortage === 0 && item.onSale === false;
/** @param {Item} item */
const units = item => (item.unit === 'weight' ? Math.ceil(item.available / 1000) : item.available);
/** @param {Item} item @param {number} from @param {number} to */
const has = (item, from, to = from) => item.shortage === 0 && !isOffSale(item) && units(item) >= from && units(item) <= to;

/** @type {Record<Kind, (item: Item) => boolean>} */
const KINDS = {
  all: () => true,
  short: item => item.shortage > 0,
  low: item => has(item, 1, LOW),
  out: item => has(item, 0),
};

/** In this order, each by name. @type {((item: Item) => boolean)[]} */
const RANKS = [KINDS.short, item => Boolean(item.missingSince), item => obstacle(item) !== '', KINDS.low, item => has(item, LOW + 1, Infinity), KINDS.out, isOffSale];

/** What accepted orders need stays theirs. @param {Item} item */
async function soldOut(item) {
  if (sure !== item.sku) {
    sure = item.sku;
    setTimeout(() => { if (sure === item.sku) { sure = ''; draw(); } }, SURE_FOR);
    draw();
    return;
  }
  sure = '';
  try {
    const { onHand: before, reserved } = await readItem(item.sku);
    // Orders that are not accepted yet go to another store.
    const promised = (shop.offers ?? []).filter(offer => ['accepted', 'ready'].includes(offer.state)).flatMap(offer => offer.acceptedLines ?? [])
      .filter(line => line.sku === item.sku).reduce((sum, line) => sum + (line.weightGrams ?? line.quantity), 0);
    await count(item.sku, Math.min(reserved, promised));
    tell(words.isSoldOut(itemName(item)), () => count(item.sku, before).catch(failure => tell(reason(failure))));
  } catch (failure) {
    tell(reason(failure));
  }
}

/** @param {Item} item */
const sellAgain = item => once(item.sku, async () => replaceItem(await insist('PUT', `/v1/stores/${shop.id}/items/${encodeURIComponent(item.sku)}/availability`, { onSale: true })));

/** Fetched with the first item that is opened. @type {typeof import('./item.js') | null} */
let items = null;

/** @param {Partial<Item>} item */
const edit = item => inTurn(() => import('./item.js')).then(module => { items = module; module.edit(item, search.trim()); }, failure => tell(reason(failure)));

/** @type {typeof import('./goods/labels.js') | null} */
let labels = null;

const editLabels = () => inTurn(() => import('./goods/labels.js')).then(module => (labels = module).openLabels()).catch(failure => tell(reason(failure)));

/** Fetched with the first file. @type {typeof import('./file/file.js') | null} */
let files = null;

/** @param {Event & {target: HTMLInputElement}} event */
async function bring(event) {
  const file = event.target.files?.[0];
  event.target.value = '';
  if (!file) return;
  try {
    files ??= await inTurn(() => import('./file/file.js'));
    files?.bring(file);
  } catch (failure) {
    tell(reason(failure));
  }
}

/** @param {Item} item */
const obstacle = item => (item.onSale === false ? '' : obstacleOf(item, shop.profile));

/** @param {Item} item */
function restriction(item) {
  const text = item.missingSince ? goods.missingSince(`${date(item.missingSince)} ${clock(item.missingSince)}`) : obstacle(item);
  return text ? html`<small class="hot">${text}</small>` : item.kept ? html`<small>${terms.kept}</small>` : item.counterOnly ? html`<small>${terms.counterOnly}</small>` : nothing;
}

/** @param {Item} item @param {number} amount pieces or grams */
const shown = (item, amount) => (item.unit === 'weight' ? weight(amount) : amount);

/** @param {Item} item @param {ReturnType<typeof thumbs>} thumb */
const row = (item, thumb) => html`<li class=${(KINDS.out(item) && !item.missingSince) || isOffSale(item) ? 'over' : ''}>${thumb(item)}
  <button class="plain grow named" @click=${() => edit(item)}><b>${itemName(item)}${item.shortage ? html`<small class="hot">${words.ordersNeed(shown(item, item.shortage))}</small>` : html`<small>${item.unit === 'weight' ? pricePerWeight(item.price) : money(item.price)}</small>`}${restriction(item)}</b><span>${isOffSale(item) ? words.offSale : words.left(shown(item, item.available))}</span></button>
  ${isOffSale(item) ? html`<button ?disabled=${isUnderWay(item.sku)} @click=${() => sellAgain(item)}>${words.sellAgain}</button>` : item.available === 0 ? html`<button @click=${() => edit(item)}>${item.shortage ? words.sortOut : item.missingSince ? goods.countIt : words.backAgain}</button>`
    : html`<button class=${sure === item.sku ? 'hot' : ''} @click=${() => soldOut(item)}>${sure === item.sku ? words.surelySoldOut : words.soldOut}</button>`}
</li>`;

/** @param {KeyboardEvent} event */
function entered(event) {
  if (event.key !== 'Enter') return;
  // Else the same key would send the form that opens.
  event.preventDefault();
  const typed = search;
  if (event.isComposing || !typed.trim()) return;
  enteredItem(typed).then(item => (item && search === typed ? edit(item) : undefined)).catch(failure => tell(reason(failure)));
}

/** Whoever scans the next one has finished with the one that is open. @param {string} code */
export function scanned(code) {
  // A file is looked at, or something new is written down.
  if (items?.isOpen() ? items.isNew() : document.querySelector('dialog')) return;
  openScanned(code).catch(failure => tell(reason(failure)));
}

/** @param {string} code */
async function openScanned(code) {
  if (items && !await items.finish()) return;
  const item = await seekItem(code);
  search = item ? '' : code;
  draw();
  if (item) await edit(item);
}

export function stock() {
  wantItems();
  const all = shop.items ?? [];
  const found = all.filter(KINDS[kind]);
  const listed = search.trim() ? searchItems(search) : [...new Set(RANKS.flatMap(isOfRank => found.filter(isOfRank)))];
  const thumb = thumbs(all);
  const blocked = all.filter(obstacle);
  return html`<main>
    ${blocked.length ? html`<p class="note hot">${icon('warn')}<span>${terms.blocked(blocked.length)}</span><a href="#/store">${terms.toLicences}</a></p>` : nothing}
    <div class="row wrap">
      <button @click=${() => edit({})}>${icon('plus')}${words.newItem}</button>
      <label class="button"><input class="sr" type="file" accept=".csv,.txt,.tsv,.xls,.xlsx,text/csv" @change=${bring}>${words.bringFile}</label>
      <a class="button" href="/v1/stores/${shop.id}/items-export" download="${shop.profile?.name}.csv">${icon('down')}${words.takeFile}</a>
      ${all.some(item => item.unit === 'weight') ? html`<button @click=${editLabels}>${goods.scaleLabels}</button>` : nothing}
    </div>
    <label class="find">${icon('search')}<input type="search" aria-label=${words.findItem} placeholder=${words.nameOrScan} .value=${live(search)} @keydown=${entered}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { search = event.target.value; draw(); }}>${icon('scan')}</label>
    <fieldset class="row wrap"><legend class="sr">${words.filter}</legend>
      ${/** @type {Kind[]} */ (Object.keys(KINDS)).map(each => html`<label class="pick"><input type="radio" name="kind" .checked=${live(kind === each)} @change=${() => { kind = each; search = ''; draw(); }}><span>${words.kinds[each]}${each === 'all' ? '' : ` ${all.filter(KINDS[each]).length}`}</span></label>`)}
    </fieldset>
    ${shop.items === null ? html`<div class="card"><p class="ghost"></p><p class="ghost"></p></div>`
      : listed.length ? html`<ul class="card list stock">${repeat(listed.slice(0, SHOWN), item => item.sku, item => row(item, thumb))}</ul>`
      : html`<div class="card empty">${icon('shelf')}<p><b>${words.noItems}</b></p></div>`}
    ${listed.length > SHOWN ? html`<p class="soft">${words.moreItems(listed.length - SHOWN)}</p>` : nothing}
  </main>
  ${items?.itemSheet() ?? labels?.labelsSheet() ?? files?.fileSheet() ?? nothing}`;
}
