/// The shop: categories, search results, and what the resident buys most.
import { draw, html, icon, nothing, repeat } from '../../shared/draw.js';
import { picture } from '../../shared/goods.js';
import { later } from '../../shared/later.js';
import { say } from '../../shared/words.js';
import { go, me, tabs } from '../shared/frame.js';
import { failed, known, renew, whyNot } from '../shared/known.js';
import { canBorrow } from '../shared/offered.js';
import { basket } from './basket.js';
import { cart, cartBar } from './cart-bar.js';
import { categories, categoryName, findSizes, popularPath, productsPath, promise, recentOrders } from './catalogue.js';
import { buyRow, isSoldOut, nameButton, sizesOf } from './controls.js';
import { door, home } from './doors.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {Event & {target: HTMLInputElement}} Input */

const PAGE = 40;
const USUAL = 4;
/** A pause in typing after which the search runs, in ms. */
const TYPING = 250;

const machines = later(() => import('./seller/machines.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** Where the cart stands beside the goods; the same width as in shop.css. */
const wide = matchMedia('(min-width: 64em)');
wide.addEventListener('change', draw);

/** What was typed, until the address has it. @type {string | null} */
let typed = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
/** How many pages are wanted of which list. */
const seen = { path: '', pages: 1 };
/** Stays while the next search result comes. @type {Product[]} */
let last = [];

addEventListener('hashchange', () => { typed = null; });
addEventListener('scroll', () => {
  const more = /** @type {HTMLElement | null} */ (document.querySelector('.wares .more'));
  if (more && more.getBoundingClientRect().top < 2 * document.documentElement.clientHeight) more.click();
}, { passive: true });

/** @param {Product[]} products */
const list = products => html`<ul class="goods">${repeat(products, product => product.id, product => html`
  <li class="ware ${isSoldOut(product) ? 'out' : ''}">${picture(product)}<div class="grow">${nameButton(product)}<small>${sizesOf(product)}</small>${buyRow(product)}</div></li>`)}</ul>`;

/** What was ordered most often. @returns {Product[]} */
function usual() {
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const { sku } of recentOrders()?.flatMap(order => order.lines) ?? []) times.set(sku, (times.get(sku) ?? 0) + 1);
  const skus = [...times].sort((one, other) => other[1] - one[1]).slice(0, USUAL).map(([sku]) => sku);
  return [...new Set(findSizes(skus).map(({ product }) => product))];
}

/** The address keeps what was looked for, without a step back for each letter. @param {string} text @param {number} delay */
function search(text, delay) {
  typed = text;
  clearTimeout(timer);
  const from = location.hash;
  timer = setTimeout(() => {
    // Whoever is quick has opened an item or checkout by now.
    if (location.hash !== from || history.state) return;
    history.replaceState(null, '', text.trim() ? `#/find/${encodeURIComponent(text.trim())}` : '#/');
    scrollTo(0, 0);
    draw();
  }, delay);
}

/** @param {string} path of its first page @param {boolean} isSearch */
function found(path, isSearch) {
  if (seen.path !== path) Object.assign(seen, { path, pages: 1 });
  /** @type {Product[]} */
  const items = [];
  let next = path;
  for (let page = 0; page < seen.pages && next; page++) {
    const body = known(next);
    if (!body) return { items: page || !isSearch ? items : last, isComing: true, more: false, failure: whyNot(next) };
    items.push(...body.items.filter((/** @type {Product} */ { id }) => !items.some(each => each.id === id)));
    next = body.nextCursor ? `${path}&cursor=${encodeURIComponent(body.nextCursor)}` : '';
  }
  last = isSearch ? items : [];
  return { items, isComing: false, more: Boolean(next), failure: undefined };
}

/** @param {string} query */
function header(query) {
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    search(typed ?? query, 0);
    // Closes a phone's keyboard.
    /** @type {HTMLElement | null} */ (document.querySelector('h1'))?.focus();
  };
  return html`<header class="bar seek"><a class="button plain square" href="/resident/" aria-label=${say.back}>${icon('back')}</a><h1 class="sr" tabindex="-1">${words.shop}</h1>
      <form class="find" role="search" @submit=${submit}>${icon('search')}<input type="search" enterkeyhint="search" placeholder=${words.search} aria-label=${words.search} .value=${typed ?? query} maxlength="100" @input=${(/** @type {Input} */ event) => search(event.target.value, TYPING)}></form>${tabs()}</header>
    <a class="note promise" href=${door() ? '#/door/shop' : '#/place'}><b>${promise() || say.loading}</b><span class="to">${home() ? (basket.fulfilment === 'pickup' ? words.nearTo : words.deliverTo)(home()?.address ?? '') : words.chooseAddress}</span>${icon('down')}</a>`;
}

/** The same categories as a rail, and as a menu for large type. @param {string | null} current null during a search */
function rail(current) {
  const all = [{ id: '', name: words.forYou }, ...categories().map(each => ({ id: each.id, name: categoryName(each) }))];
  const address = (/** @type {string} */ id) => id && `kind/${encodeURIComponent(id)}`;
  return html`<select class="sortmenu" aria-label=${words.categories} @change=${(/** @type {Input} */ event) => go(address(event.target.value))}>
      ${current === null ? html`<option disabled selected>${words.categories}</option>` : nothing}${all.map(({ id, name }) => html`<option value=${id} .selected=${id === current}>${name}</option>`)}</select>
    <nav class="rail" aria-label=${words.categories}><ul>${all.map(({ id, name }) => html`<li><a href="#/${address(id)}" aria-current=${id === current ? 'true' : nothing}>${name}</a></li>`)}</ul></nav>`;
}

/** A drill or a cobbler is not in the shop. @param {string} query */
const elsewhere = query => html`<p class="stack elsewhere"><a class="button" href="/resident/nearby/?q=${encodeURIComponent(query)}">${words.searchNearby(query)}</a>
  ${!me.id || canBorrow(['tools']) ? html`<a class="button" href="/resident/borrow/?q=${encodeURIComponent(query)}#/tools">${words.searchTools(query)}</a>` : nothing}</p>`;

/** @param {string} query */
const nothingFound = query => html`<div class="stack empty">${icon('search')}<p><b>${query ? words.notFound(query) : words.nothingHere}</b></p><p class="soft">${query ? words.otherWord : words.nothingHereWhy}</p>
  ${query ? nothing : html`<a class="button go" href="#/place">${words.chooseAddress}</a>`}</div>`;

/** @param {string} query @param {string} categoryId @returns {import('../shared/frame.js').View} */
export function goodsView(query, categoryId) {
  const path = query ? productsPath(`&limit=${PAGE}&q=${encodeURIComponent(query)}`) : categoryId ? productsPath(`&limit=${PAGE}&category=${encodeURIComponent(categoryId)}`) : popularPath();
  const { items, isComing, more, failure } = found(path, Boolean(query));
  const isApproximate = known(path)?.approximate;
  const favourites = query || categoryId ? [] : usual();
  const at = categories().findIndex(({ id }) => id === categoryId);
  const [category, following] = at < 0 ? [] : categories().slice(at);
  const isWaiting = isComing && !items.length;
  const others = items.filter(({ id }) => !favourites.some(each => each.id === id));
  return {
    title: words.shop, header: header(query), layout: 'aisles', footer: cartBar(),
    content: html`${rail(query ? null : categoryId)}
      <div class="wares">
        ${query || categoryId ? nothing : machines(module => module.machinesNearby(list))}
        ${favourites.length ? html`<h2>${words.usual}</h2>${list(favourites)}` : nothing}
        ${isApproximate && items.length ? html`<p class="soft similar">${words.similar(query)}</p>${elsewhere(query)}` : nothing}
        ${others.length ? html`<h2>${query ? words.results : category ? categoryName(category) : words.popular}</h2>${list(others)}` : nothing}
        ${failure ? failed(failure, () => renew('/v1/products')) : isWaiting ? html`<div class="stack empty late"><p class="ghost"></p><p class="ghost"></p></div>` : items.length ? nothing : nothingFound(query)}
        <p class="sr" role="status">${isComing ? '' : words.found(items.length, more)}</p>
        ${more ? html`<button class="more" @click=${() => { seen.pages++; draw(); }}>${words.more}</button>` : isComing ? nothing
          : following ? html`<a class="button plain onward" href="#/kind/${encodeURIComponent(following.id)}">${words.nextCategory(categoryName(following))}${icon('go')}</a>` : query && !(isApproximate && items.length) ? elsewhere(query) : nothing}
      </div>
      ${wide.matches ? html`<aside class="stack beside" aria-label=${words.cart}>${cart(module => module.cartContents())}</aside>` : nothing}`,
  };
}
