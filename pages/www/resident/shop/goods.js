/// The shop: categories, search results, and what the resident buys most.
import { redraw, html, icon, nothing, repeat } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { topDown } from '../../shared/top-down.js';
import { lazyView } from '../../shared/lazy.js';
import { commonTexts, textSize } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { goTo, tabs } from '../shared/frame.js';
import { errorNote, cachedGet, refresh, loadErrorOf } from '../shared/cache.js';
import { basket, lineKey, scope } from './basket.js';
import { cart, cartBar } from './cart-bar.js';
import {
  SPECIALS,
  categories,
  categoryName,
  eachSpecial,
  findSizes,
  itemsOf,
  noDeliveryReason,
  popularPath,
  productsOf,
  productsPath,
  promiseText,
  recentOrders,
  sellerName,
  specialsPath,
} from './catalogue.js';
import { buyRow, isSoldOut, nameButton, productPicture, sizesOf } from './controls.js';
import { earlySections } from './first-screen.js';
import { savedAddresses, deliveryPlace } from './addresses.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {Event & {target: HTMLInputElement}} Input */

/** @typedef {{name: string, search: string, popular: string, card: import('../../shared/render.js').Template, promise: string}} StoreHeader */

const PAGE_SIZE = 40;
const MAX_FAVOURITES = 4;
const MAX_SPECIALS = 3;
/** This many rows fill a phone's screen. */
const FIRST_ROWS = 8;
/** A pause in typing after which the search runs, in ms. */
const DEBOUNCE_MS = 250;

const none = () => /** @type {import('../../shared/render.js').Template} */ (nothing);
const nearby = lazyView(() => import('./seller/nearby.js'), none);
const coupons = lazyView(() => import('../coupons/nearby.js'), none);
const notFound = lazyView(() => import('./not-found.js'), none);
const noDelivery = lazyView(() => import('./no-delivery.js'), none);

const sections = topDown();
const lowerSections = topDown();

/** Matches screens on which the cart is beside the goods. shop.css uses the same breakpoint. */
const wide = matchMedia('(min-width: 64em)');
wide.addEventListener('change', redraw);

/**
 * The typed text, until the URL has it.
 * @type {string | null}
 */
let typed = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
/** The current list, and how many of its pages are open. */
const paging = { path: '', pages: 1 };
/**
 * The previous search results, shown while the next ones load.
 * @type {Product[]}
 */
let lastResults = [];

addEventListener('hashchange', () => {
  typed = null;
});
addEventListener(
  'scroll',
  () => {
    const more = /** @type {HTMLElement | null} */ (document.querySelector('.wares .more'));
    if (more && more.getBoundingClientRect().top < 2 * document.documentElement.clientHeight) more.click();
  },
  { passive: true },
);

/** @param {Product[]} products */
export const productList = products =>
  html`<ul class="goods">
    ${repeat(
      products,
      product => product.id,
      product =>
        html` <li class="ware ${isSoldOut(product) ? 'out' : ''}">
          ${productPicture(product)}
          <div class="grow">${nameButton(product)}<small>${sizesOf(product)}</small>${buyRow(product)}</div>
        </li>`,
    )}
  </ul>`;

/**
 * Returns the products that the resident orders most often.
 * @returns {Product[]}
 */
function favourites() {
  /** @type {Map<string, number>} */
  const orderCounts = new Map();
  for (const item of recentOrders()?.flatMap(itemsOf) ?? []) orderCounts.set(item, (orderCounts.get(item) ?? 0) + 1);
  const items = [...orderCounts]
    .sort((one, other) => other[1] - one[1])
    .slice(0, MAX_FAVOURITES)
    .map(([item]) => item);
  return [...new Set(findSizes(items).map(({ product }) => product))];
}

/**
 * @param {string} title
 * @param {Product[]} products
 * @param {string} [storeName]
 */
const titledList = (title, products, storeName) =>
  products.length
    ? html`<h2>${title}${storeName ? html` <small>${texts.atStore(storeName)}</small>` : nothing}</h2>
        ${productList(products)}`
    : nothing;

/**
 * Lists specials under the name of their store.
 * @param {Product[]} specials each with one size
 */
const specialLists = specials =>
  [...new Set(specials.map(({ sizes }) => sizes[0]?.storeId ?? ''))].map(storeId =>
    titledList(
      texts.specials,
      specials.filter(({ sizes }) => sizes[0]?.storeId === storeId),
      scope.storeId ? '' : sellerName(storeId),
    ),
  );

/**
 * Keeps the search in the URL, without a history entry for each letter.
 * @param {string} text
 * @param {number} delay
 */
function search(text, delay) {
  typed = text;
  clearTimeout(timer);
  const from = location.hash;
  timer = setTimeout(() => {
    // The user may have opened an item or checkout meanwhile.
    if (location.hash !== from || history.state) return;
    history.replaceState(null, '', text.trim() ? `#/find/${encodeURIComponent(text.trim())}` : '#/');
    scrollTo(0, 0);
    redraw();
  }, delay);
}

/**
 * @param {string} path the API path of the list's first page
 * @param {boolean} isSearch
 */
function loadProducts(path, isSearch) {
  if (paging.path !== path) Object.assign(paging, { path, pages: 1 });
  /** @type {Product[]} */
  const items = [];
  let next = path;
  for (let page = 0; page < paging.pages && next; page++) {
    const body = cachedGet(next);
    if (!body)
      return {
        items: page || !isSearch ? items : lastResults,
        isComing: true,
        more: false,
        failure: loadErrorOf(next),
      };
    items.push(...productsOf(body).filter(({ id }) => !items.some(each => each.id === id)));
    next = body.nextCursor ? `${path}&cursor=${encodeURIComponent(body.nextCursor)}` : '';
  }
  lastResults = isSearch ? items : [];
  return { items, isComing: false, more: Boolean(next), failure: undefined };
}

/**
 * @param {string} query
 * @param {StoreHeader} [store]
 */
function header(query, store) {
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    search(typed ?? query, 0);
    // Closes a phone's keyboard.
    /** @type {HTMLElement | null} */ (document.querySelector('h1'))?.focus();
  };
  return html`<header class="bar seek tinted">
      <a class="button plain square" href="/resident/${store ? 'shop/' : ''}" aria-label=${commonTexts.back}
        >${icon('back')}</a
      >
      <h1 class="sr" tabindex="-1">${store?.name ?? texts.shop}</h1>
      <form class="find" role="search" @submit=${submit}>
        ${icon('search')}<input
          type="search"
          enterkeyhint="search"
          placeholder=${store?.search ?? texts.search}
          aria-label=${texts.search}
          .value=${typed ?? query}
          maxlength="100"
          @input=${(/** @type {Input} */ event) => search(event.target.value, DEBOUNCE_MS)}
        />
      </form>
      ${tabs()}${helpLink()}
    </header>
    <nav class="destination" aria-label=${texts.chooseAddress}>
      <a
        class="promise tinted ${deliveryPlace() ? '' : 'no-address'}"
        href=${savedAddresses().length ? '#/door/shop' : '#/place'}
        ><b>${(store?.promise ?? promiseText()) || commonTexts.loading}</b
        ><span class="to"
          >${
            deliveryPlace()
              ? (basket.fulfilment === 'pickup' ? texts.nearTo : texts.deliverTo)(deliveryPlace()?.address ?? '')
              : texts.chooseAddress
          }</span
        >${icon('down')}</a
      >
    </nav>
    ${store?.card}`;
}

/**
 * Renders the categories as a side bar, and as a menu for large-text mode.
 * @param {string | null} current null during a search
 */
function rail(current) {
  const all = [
    { id: '', name: texts.forYou },
    ...categories().map(each => ({ id: each.id, name: categoryName(each) })),
  ];
  const address = (/** @type {string} */ id) => id && `kind/${encodeURIComponent(id)}`;
  return html`<select
      class="sortmenu"
      aria-label=${texts.categories}
      @change=${(/** @type {Input} */ event) => goTo(address(event.target.value))}
    >
      ${current === null ? html`<option disabled selected>${texts.categories}</option>` : nothing}${all.map(
        ({ id, name }) => html`<option value=${id} .selected=${id === current}>${name}</option>`,
      )}
    </select>
    <nav class="rail" aria-label=${texts.categories}>
      <ul>
        ${all.map(
          ({ id, name }) =>
            html`<li><a href="#/${address(id)}" aria-current=${id === current ? 'true' : nothing}>${name}</a></li>`,
        )}
      </ul>
    </nav>`;
}

const loadingRows = () =>
  html`<div class="stack empty late">
    <p class="ghost"></p>
    <p class="ghost"></p>
  </div>`;

/**
 * The shop's first view. A section that loads later than the best sellers follows them instead of pushing them down.
 * @param {Product[]} products
 * @param {import('../../shared/render.js').Template} end
 * @param {StoreHeader} [store]
 */
function forYou(products, end, store) {
  const specials = () => eachSpecial(cachedGet(specialsPath(MAX_FAVOURITES + MAX_SPECIALS))?.items ?? []);
  const strip = () => (store || textSize() ? coupons(module => module.couponStrip()) : nothing);
  const early = earlySections(popularPath(), [strip, favourites, specials]);
  // The place of the stores and coupons has a fixed height.
  const stores = store
    ? nothing
    : html`<div class="sellers">${early && nearby(module => module.sellersNearby())}</div>`;
  if (!early) return html`${stores}${loadingRows()}`;
  const shown = new Set();
  /** Leaves out the rows that stand further up, and age-restricted goods, which a resident must look for. */
  const unseen = (/** @type {Product[]} */ list, most = Infinity) => {
    const keyOf = (/** @type {Product} */ { sizes }) => sizes.map(lineKey).join();
    const kept = list.filter(product => !product.ageRestricted && !shown.has(keyOf(product))).slice(0, most);
    for (const product of kept) shown.add(keyOf(product));
    return kept;
  };
  const optional = [
    strip,
    () => titledList(texts.usual, unseen(favourites())),
    () => specialLists(unseen(specials(), MAX_SPECIALS)),
  ];
  const bestSellers = products.filter(product => product.bestSeller);
  const most = early.includes(false) ? FIRST_ROWS : Infinity;
  return html`${products.length ? stores : nothing}${optional.map((section, at) => (early[at] ? section() : nothing))}
  ${bestSellers.length ? titledList(store?.popular ?? texts.popular, unseen(bestSellers, most)) : titledList(texts.allGoods, unseen(products, most))}
  ${lowerSections(...optional.map((section, at) => () => (early[at] ? nothing : section())), () =>
    titledList(texts.moreGoods, unseen(products)),
  )}
  ${products.length && !shown.size ? html`<p class="soft">${texts.chooseCategory}</p>` : nothing}${end}`;
}

function showMore() {
  paging.pages++;
  redraw();
}

/**
 * @param {string} query
 * @param {string} categoryId
 * @param {StoreHeader} [store] on a store's page
 * @returns {import('../shared/frame.js').View}
 */
export function goodsView(query, categoryId, store) {
  const path = query
    ? pageOf(productsPath(`&q=${encodeURIComponent(query)}`), PAGE_SIZE)
    : categoryId === SPECIALS
      ? specialsPath(PAGE_SIZE)
      : categoryId
        ? pageOf(productsPath(`&category=${encodeURIComponent(categoryId)}`), PAGE_SIZE)
        : popularPath();
  const { items, isComing, more, failure } = loadProducts(path, Boolean(query));
  const isSimilar = cachedGet(path)?.approximate && items.length;
  const at = categories().findIndex(({ id }) => id === categoryId);
  const [category, following] = at < 0 ? [] : categories().slice(at);
  const end = html`${
      failure
        ? errorNote(failure, () => refresh('/v1/products'))
        : items.length
          ? nothing
          : isComing
            ? loadingRows()
            : notFound(module => module.nothingFound(query))
    }
    <p class="sr" role="status">${isComing ? '' : texts.found(items.length, more)}</p>
    ${
      more
        ? html`<button class="more" @click=${showMore}>${texts.more}</button>`
        : isComing
          ? nothing
          : following
            ? html`<a class="button plain onward" href="#/kind/${encodeURIComponent(following.id)}"
                >${texts.nextCategory(categoryName(following))}${icon('go')}</a
              >`
            : query && !isSimilar
              ? notFound(module => module.otherSearchLinks(query))
              : nothing
    }`;
  const list = () =>
    html`${
      isSimilar
        ? html`<p class="soft similar">${texts.similar(query)}</p>
            ${notFound(module => module.otherSearchLinks(query))}`
        : nothing
    }
    ${
      categoryId === SPECIALS
        ? // Each page has its own headings, so that the next page adds rows only at the end.
          Array.from({ length: paging.pages }, (_, page) =>
            specialLists(eachSpecial(items.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE))),
          )
        : titledList(query ? texts.results : category ? categoryName(category) : texts.allGoods, items)
    }${end}`;
  const goods = query || categoryId ? list() : forYou(items, end, store);
  const notice = () => (noDeliveryReason() ? noDelivery(module => module.noDeliveryNotice()) : nothing);
  // The goods wait for the notice only if none of them can be delivered now.
  const mayLackDelivery = items.length && items.every(({ sizes }) => sizes.every(size => size.availability !== 'now'));
  return {
    title: store?.name ?? texts.shop,
    // The cart precedes the goods, so that the keyboard reaches it without passing all of them.
    header: html`${header(query, store)}${cartBar()}`,
    layout: 'aisles',
    content: html`${
        wide.matches
          ? cart(module => html`<aside class="stack beside" aria-label=${texts.cart}>${module.cartContents()}</aside>`)
          : nothing
      }${rail(query ? null : categoryId)}
      <div class="wares">${mayLackDelivery ? sections(notice, () => goods) : [notice(), goods]}</div>`,
  };
}
