/// The shop: categories, search results, and what the resident buys most.
import { redraw, html, icon, nothing, repeat } from '../../shared/render.js';
import { topDown } from '../../shared/top-down.js';
import { itemPicture } from '../../shared/goods.js';
import { lazyView } from '../../shared/lazy.js';
import { commonTexts } from '../../shared/i18n.js';
import { goTo, tabs } from '../shared/frame.js';
import { errorNote, cachedGet, refresh, loadErrorOf } from '../shared/cache.js';
import { basket, scope } from './basket.js';
import { cart, cartBar } from './cart-bar.js';
import {
  SPECIALS,
  campaigns,
  categories,
  categoryName,
  findSizes,
  itemsOf,
  noDeliveryReason,
  popularPath,
  productsPath,
  promiseText,
  recentOrders,
  sellerName,
} from './catalogue.js';
import { buyRow, isSoldOut, nameButton, sizesOf } from './controls.js';
import { savedAddresses, deliveryPlace } from './addresses.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {Event & {target: HTMLInputElement}} Input */

/** @typedef {{name: string, search: string, popular: string, card: import('../../shared/render.js').Template, promise: string}} StoreHeader */

const PAGE_SIZE = 40;
const MAX_FAVOURITES = 4;
/** A pause in typing after which the search runs, in ms. */
const DEBOUNCE_MS = 250;

const nearby = lazyView(
  () => import('./seller/nearby.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const offers = lazyView(
  () => import('../coupons/offers.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const notFound = lazyView(
  () => import('./not-found.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const noDelivery = lazyView(
  () => import('./no-delivery.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const sections = topDown();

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

/**
 * Gives each special a row of its own, because its price holds at one store.
 * @param {Product[]} products
 */
const specialRows = products =>
  products.flatMap(product =>
    product.sizes.map(size => ({
      ...product,
      id: size.storeId + size.sku,
      sizes: [size],
      storeName: sellerName(size.storeId),
    })),
  );

/** @param {(Product & {storeName?: string})[]} products */
export const productList = products =>
  html`<ul class="goods">
    ${repeat(
      products,
      product => product.id,
      product =>
        html` <li class="ware ${isSoldOut(product) ? 'out' : ''}">
          ${itemPicture(product)}
          <div class="grow">
            ${nameButton(product)}<small>${[sizesOf(product), product.storeName].filter(Boolean).join(' · ')}</small>${buyRow(product)}
          </div>
        </li>`,
    )}
  </ul>`;

/**
 * Returns the products that the resident orders most often.
 * @returns {Product[]}
 */
function favouriteProducts() {
  /** @type {Map<string, number>} */
  const orderCounts = new Map();
  for (const item of recentOrders()?.flatMap(itemsOf) ?? []) orderCounts.set(item, (orderCounts.get(item) ?? 0) + 1);
  const items = [...orderCounts]
    .sort((one, other) => other[1] - one[1])
    .slice(0, MAX_FAVOURITES)
    .map(([item]) => item);
  return [...new Set(findSizes(items).map(({ product }) => product))].filter(product => !product.ageRestricted);
}

/**
 * @param {string} title
 * @param {Product[]} products
 */
const titledList = (title, products) =>
  products.length
    ? html`<h2>${title}</h2>
        ${productList(products)}`
    : nothing;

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
    items.push(...body.items.filter((/** @type {Product} */ { id }) => !items.some(each => each.id === id)));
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
  return html`<header class="bar seek">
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
      ${tabs()}
    </header>
    ${store?.card}
    <a class="note promise" href=${savedAddresses().length ? '#/door/shop' : '#/place'}
      ><b>${(store?.promise ?? promiseText()) || commonTexts.loading}</b
      ><span class="to"
        >${
          deliveryPlace()
            ? (basket.fulfilment === 'pickup' ? texts.nearTo : texts.deliverTo)(deliveryPlace()?.address ?? '')
            : texts.chooseAddress
        }</span
      >${icon('down')}</a
    >`;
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

/**
 * @param {string} query
 * @param {string} categoryId
 * @param {StoreHeader} [store] on a store's page
 * @returns {import('../shared/frame.js').View}
 */
export function goodsView(query, categoryId, store) {
  const path = query
    ? productsPath(`&limit=${PAGE_SIZE}&q=${encodeURIComponent(query)}`)
    : categoryId
      ? productsPath(
          `&limit=${PAGE_SIZE}&${categoryId === SPECIALS ? 'special=true&everySpecial=true' : `category=${encodeURIComponent(categoryId)}`}`,
        )
      : popularPath();
  const { items, isComing, more, failure } = loadProducts(path, Boolean(query));
  const isApproximate = cachedGet(path)?.approximate;
  const favourites = query || categoryId ? [] : favouriteProducts();
  const at = categories().findIndex(({ id }) => id === categoryId);
  const [category, following] = at < 0 ? [] : categories().slice(at);
  const isWaiting = isComing && !items.length;
  // Age-restricted goods are shown only to a resident who looks for them.
  const others = items.filter(
    ({ id, ageRestricted }) => (query || categoryId || !ageRestricted) && !favourites.some(each => each.id === id),
  );
  const bestSellers = others.filter(product => product.bestSeller);
  return {
    title: store?.name ?? texts.shop,
    header: header(query, store),
    layout: 'aisles',
    footer: cartBar(),
    content: html`${rail(query ? null : categoryId)}
      <div class="wares">
        ${sections(
          () => (noDeliveryReason() ? noDelivery(module => module.noDeliveryNotice()) : nothing),
          () => (query || categoryId || scope.storeId ? nothing : nearby(module => module.sellersNearby())),
          () =>
            query || categoryId || !campaigns().length ? nothing : offers(module => module.shopOffers(campaigns())),
          () => (query || categoryId ? nothing : titledList(texts.usual, favourites)),
          () => html`
            ${
              isApproximate && items.length
                ? html`<p class="soft similar">${texts.similar(query)}</p>
                    ${notFound(module => module.otherSearchLinks(query))}`
                : nothing
            }
            ${titledList(store?.popular ?? texts.popular, bestSellers)}
            ${titledList(
              query
                ? texts.results
                : category
                  ? categoryName(category)
                  : bestSellers.length
                    ? texts.moreGoods
                    : texts.allGoods,
              categoryId === SPECIALS ? specialRows(others) : others.filter(product => !product.bestSeller),
            )}
            ${
              failure
                ? errorNote(failure, () => refresh('/v1/products'))
                : isWaiting
                  ? html`<div class="stack empty late">
                      <p class="ghost"></p>
                      <p class="ghost"></p>
                    </div>`
                  : items.length
                    ? others.length || favourites.length
                      ? nothing
                      : html`<p class="soft">${texts.chooseCategory}</p>`
                    : notFound(module => module.nothingFound(query))
            }
            <p class="sr" role="status">${isComing ? '' : texts.found(items.length, more)}</p>
            ${
              more
                ? html`<button
                    class="more"
                    @click=${() => {
                      paging.pages++;
                      redraw();
                    }}
                  >
                    ${texts.more}
                  </button>`
                : isComing
                  ? nothing
                  : following
                    ? html`<a class="button plain onward" href="#/kind/${encodeURIComponent(following.id)}"
                        >${texts.nextCategory(categoryName(following))}${icon('go')}</a
                      >`
                    : query && !(isApproximate && items.length)
                      ? notFound(module => module.otherSearchLinks(query))
                      : nothing
            }
          `,
        )}
      </div>
      ${
        wide.matches
          ? cart(module => html`<aside class="stack beside" aria-label=${texts.cart}>${module.cartContents()}</aside>`)
          : nothing
      }`,
  };
}
