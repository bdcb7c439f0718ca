/// The resident's home: the delivery address and time, services, active orders and bookings, and goods. It opens
/// without a login.
import { logIn } from '../../shared/api.js';
import { topDown } from '../../shared/top-down.js';
import { city } from '../../shared/city.js';
import { redraw, html, icon, nothing, repeat } from '../../shared/render.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { lazyView } from '../../shared/lazy.js';
import { cityName, setTextSize, commonTexts, language, textSize } from '../../shared/i18n.js';
import { me, openPage, tabs } from '../shared/frame.js';
import { errorNote, refreshOnEvents, cachedGet, refreshEvery, refresh, loadErrorOf } from '../shared/cache.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { openBasket, syncBasketAcrossTabs } from '../shop/basket.js';
import { cartBar } from '../shop/cart-bar.js';
import {
  categories,
  categoryName,
  findSizes,
  itemsOf,
  point,
  popularPath,
  promiseText,
  recentOrders,
} from '../shop/catalogue.js';
import { compactBuyRow, isSoldOut, nameButton, sizesOf } from '../shop/controls.js';
import { savedAddresses, importAddresses, deliveryPlace } from '../shop/addresses.js';
import { texts as shopTexts } from '../shop/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {import('../../shared/render.js').Template} Template */

const SERVICES = /** @type {const} */ ([
  ['borrow', '/resident/borrow/', 'drill', 'gold'],
  ['buy', '/resident/shop/', 'greens', 'leaf'],
  ['away', '/resident/away/', 'chair', 'rose'],
  ['visits', '/resident/borrow/#/visits', 'ladder', 'sky'],
]);
const MAX_CATEGORIES = 10;
const MAX_TILES = 6;

const sections = topDown();

const none = () => /** @type {Template} */ (nothing);
const activity = lazyView(() => import('./activity.js'), none);
const footer = lazyView(() => import('../../shared/legal/footer.js'), none);
const nearby = lazyView(() => import('./nearby.js'), none);

/** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
function search(event) {
  event.preventDefault();
  const text = String(new FormData(event.currentTarget).get('q')).trim();
  location.assign(`/resident/search/?q=${encodeURIComponent(text)}`);
}

/** The operator's name, logo and welcome text. */
function brandBar() {
  const { name, logoId, welcome = [] } = city.brand ?? {};
  const text = (welcome.find(each => each.language === language) ?? welcome[0])?.text;
  return name || logoId || text
    ? html`<aside class="bar">
        ${icon('mark', 'mark')}<b class="grow">${name ?? cityName}<small>${text}</small></b>
      </aside>`
    : nothing;
}

const header = () =>
  html`${brandBar()}
    <header class="hero">
      <div class="row">
        <h1 class="grow" tabindex="-1">
          <a class="quiet" href="/resident/shop/#/${savedAddresses().length ? 'door' : 'place'}/home"
            ><span>${deliveryPlace()?.address ?? shopTexts.chooseAddress}</span>${icon('down')}</a
          >
        </h1>
        ${tabs('home')}<button
          class="plain"
          @click=${() => {
            setTextSize(textSize() ? '' : 'elder');
            redraw();
          }}
        >
          ${textSize() ? commonTexts.usualSize : commonTexts.largeType}</button
        >${me.id ? nothing : html`<button class="plain" @click=${() => logIn(true)}>${commonTexts.logIn}</button>`}
      </div>
      <p class="terms">${promiseText()}</p>
      <form class="find" role="search" @submit=${search}>
        ${icon('search')}<input
          type="search"
          name="q"
          enterkeyhint="search"
          maxlength="60"
          aria-label=${texts.search}
          placeholder=${texts.searchExamples}
        />
      </form>
    </header>`;

function services() {
  const borrow = canBorrow(['rooms', 'tools', 'medicine', 'lockers', 'markets', 'care']);
  const isOffered = { borrow, away: canRecycle(), buy: true, visits: true };
  // Waits until all tiles are known, because a late tile would shift the others as the user taps.
  if (isOffered.borrow === undefined || isOffered.away === undefined) return null;
  return html`<nav class="services" aria-label=${texts.services}>
    ${SERVICES.filter(([name]) => isOffered[name]).map(
      ([name, path, shape, colour]) =>
        html` <a href=${path}
          ><span class="grow"
            ><b>${texts[name].name}</b
            ><small
              >${name === 'away' && !canRecycle(['points']) ? texts.away.pickupsOnly : name === 'visits' && !canBorrow(['visits']) ? texts.visits.nearbyOnly : texts[name].what}</small
            ></span
          >${illustration(shape, colour)}</a
        >`,
    )}
  </nav>`;
}

/** Such a word does not fit under a picture in a row of five. */
const LONG_WORD = /[\p{Lu}\p{Ll}]{12}/u;

const categoryGrid = () =>
  categories().length
    ? html`<nav class="card" aria-label=${shopTexts.categories}>
        <ul class="sortgrid ${categories().some(each => LONG_WORD.test(categoryName(each))) ? 'long-words' : ''}">
          ${categories()
            .slice(0, MAX_CATEGORIES)
            .map(
              each =>
                html` <li>
                  <a class="quiet" href="/resident/shop/#/kind/${encodeURIComponent(each.id)}"
                    >${itemPicture({ ...each, category: each.name })}${categoryName(each)}</a
                  >
                </li>`,
            )}
        </ul>
      </nav>`
    : nothing;

/**
 * @param {string} title
 * @param {string} link
 * @param {string} path
 * @param {Product[]} products
 */
const productRow = (title, link, path, products) =>
  products.length
    ? html`<section class="card">
        <div class="title">
          <h2>${title}</h2>
          <a href=${path}>${link}</a>
        </div>
        <ul class="tiles">
          ${repeat(
            products.slice(0, MAX_TILES),
            product => product.id,
            product =>
              html`<li>
                ${itemPicture(product)}${nameButton(product)}<small>${sizesOf(product)}</small>${compactBuyRow(product)}
              </li>`,
          )}
        </ul>
      </section>`
    : nothing;

/** Renders a row for repeating the last completed order, at today's prices. */
function orderAgainRow() {
  const order = recentOrders()?.find(each => each.state === 'completed' && !each.sandbox);
  if (!order) return nothing;
  const sizes = findSizes(itemsOf(order));
  // The row repeats the whole order, and age-restricted goods are never suggested.
  if (sizes.some(({ product }) => product.ageRestricted)) return nothing;
  return productRow(
    texts.orderAgain,
    texts.addAll,
    `/resident/shop/?again=${order.orderId}#/basket`,
    sizes.map(({ product, size: bought }) => ({ ...product, id: bought.storeId + bought.sku, sizes: [bought] })),
  );
}

function goods() {
  /** @type {Product[]} */
  const popular = cachedGet(popularPath())?.items ?? [];
  const onSale = popular.filter(product => !isSoldOut(product) && !product.ageRestricted);
  const failure = !popular.length && loadErrorOf(popularPath());
  return html`${failure ? errorNote(failure, () => refresh()) : nothing}${orderAgainRow()}${categoryGrid()}${productRow(
    onSale.slice(0, MAX_TILES).every(product => product.bestSeller) ? shopTexts.popular : shopTexts.nearbyGoods,
    texts.seeAll,
    '/resident/shop/',
    onSale,
  )}`;
}

/** @returns {import('../shared/frame.js').View} */
function view() {
  const tiles = services();
  // In large text, the tiles follow the resident's activity.
  const parts = sections(
    () => (me.id ? activity(module => module.activitySection()) : nothing),
    () => (textSize() ? tiles : nothing),
    () => nearby(module => module.festivalBanner(point())),
    () => (point() ? goods() : nothing),
    () => nearby(module => module.nearbyCard(point())),
    () => footer(module => module.siteFooter()),
  );
  return {
    title: '',
    header: header(),
    layout: 'snug home',
    footer: cartBar(),
    content: tiles ? html`${textSize() ? nothing : tiles}${parts}` : nothing,
  };
}

openPage(
  view,
  () => {
    openBasket();
    syncBasketAcrossTabs();
    import('../../shared/announcements/watch.js').catch(() => {});
    if (!me.id) return;
    importAddresses().catch(() => {});
    if (me.isAgent) refreshEvery(10_000);
    else refreshOnEvents(`resident:${me.id}`);
    setInterval(redraw, 10_000);
  },
  { guests: true },
);
