/// The resident's home: the delivery address and time, services, active orders and bookings, and goods. It opens
/// without a login.
import { logIn } from '../../shared/api.js';
import { topDown } from '../../shared/top-down.js';
import { city } from '../../shared/city.js';
import { redraw, html, icon, nothing, repeat } from '../../shared/render.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { lazyView } from '../../shared/lazy.js';
import { cityName, setTextSize, commonTexts, language, textSize } from '../../shared/i18n.js';
import { couponStrip } from '../coupons/nearby.js';
import { me, openPage, tabs } from '../shared/frame.js';
import { errorNote, refreshOnEvents, cachedGet, refreshEvery, refresh, loadErrorOf } from '../shared/cache.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { lineKey, openBasket, syncBasketAcrossTabs } from '../shop/basket.js';
import { checkPendingOrder } from '../shop/pending-order.js';
import { cartBar } from '../shop/cart-bar.js';
import {
  categories,
  categoryName,
  eachSpecial,
  findSizes,
  itemsOf,
  point,
  popularPath,
  productsOf,
  promiseText,
  recentOrders,
  SPECIALS,
  specialsPath,
} from '../shop/catalogue.js';
import { compactAddButton } from '../shop/compact.js';
import { isSoldOut, nameButton, priceOf, productPicture, shownSize, sizesOf } from '../shop/controls.js';
import { earlySections, hasLoaded } from '../shop/first-screen.js';
import { savedAddresses, importAddresses, deliveryPlace } from '../shop/addresses.js';
import { texts as shopTexts } from '../shop/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {import('../../shared/render.js').Template} Template */

const SERVICES = /** @type {const} */ ([
  ['buy', '/resident/shop/', 'greens', 'leaf'],
  ['borrow', '/resident/borrow/', 'drill', 'gold'],
  ['away', '/resident/away/', 'chair', 'rose'],
  ['visits', '/resident/borrow/#/visits', 'ladder', 'sky'],
]);
const MAX_CATEGORIES = 10;
const MAX_TILES = 6;
/** Other countries, such as those of the EU, require the price per kilogram or litre beside every price. */
const HAS_UNIT_PRICES = city.country !== 'CN';
/** A narrower screen hides the tiles that do not fit into one row. */
const wide = matchMedia('(min-width: 48em)');

/**
 * The items of the rows that this render has shown, by `lineKey`.
 * @type {Set<string>}
 */
const shown = new Set();

const sections = topDown();
const largeSections = topDown();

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

function welcome() {
  const { name, welcome: all = [] } = city.brand ?? {};
  const text = (all.find(each => each.language === language) ?? all[0])?.text;
  return text ? html`<aside class="welcome"><b>${name ?? cityName}</b> ${text}</aside>` : nothing;
}

const header = () =>
  html`<header class="hero tinted">
    ${icon('mark', 'mark')}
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
  // The row stays empty until all tiles are known, because a late tile would shift the others as the user taps.
  const isKnown = isOffered.borrow !== undefined && isOffered.away !== undefined;
  return html`<nav class="services" aria-label=${texts.services}>
    ${SERVICES.filter(([name]) => isKnown && isOffered[name]).map(
      ([name, path, shape, colour]) =>
        html` <a href=${path}
          >${illustration(shape, colour)}<span
            ><b>${texts[name].name}</b
            ><small
              >${name === 'away' && !canRecycle(['points']) ? texts.away.pickupsOnly : name === 'visits' && !canBorrow(['visits']) ? texts.visits.nearbyOnly : texts[name].what}</small
            ></span
          ></a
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
                    >${itemPicture({ picture: each.picture, category: each.name })}${categoryName(each)}</a
                  >
                </li>`,
            )}
        </ul>
      </nav>`
    : nothing;

/** @param {Product} product */
function tile(product) {
  const size = shownSize(product);
  if (!size) return nothing;
  return html`<li>
    ${productPicture(product)}${nameButton(product)}
    <p>${priceOf(size, product.sizes.length > 1)} <small>${sizesOf(product, '', HAS_UNIT_PRICES)}</small></p>
    ${isSoldOut(product) ? html`<span class="chip off">${shopTexts.soldOut}</span>` : compactAddButton(product, size)}
  </li>`;
}

/**
 * Whether no row above shows the product.
 * @param {Product} product
 */
const isNew = ({ sizes }) => !sizes.some(size => shown.has(lineKey(size)));

/**
 * @param {string} title
 * @param {string} link
 * @param {string} path
 * @param {Product[]} products
 * @param {boolean} [isShown] without products, the row has only its link
 */
function productRow(title, link, path, products, isShown = products.length > 0) {
  const tiles = products.slice(0, MAX_TILES);
  for (const { sizes } of tiles.slice(0, wide.matches ? MAX_TILES : textSize() ? 2 : 3))
    for (const size of sizes) shown.add(lineKey(size));
  return isShown
    ? html`<section class="card shelf">
        <div class="title">
          <h2>${title}</h2>
          <a href=${path}>${link}</a>
        </div>
        <ul class="tiles">
          ${repeat(tiles, product => product.id, tile)}
        </ul>
      </section>`
    : nothing;
}

/** Renders a row for repeating the last completed order, at today's prices. */
function orderAgainRow() {
  const order = recentOrders()?.find(each => each.state === 'completed' && !each.sandbox);
  if (!order) return nothing;
  const sizes = findSizes(itemsOf(order));
  // The row repeats the whole order, and age-restricted goods are never suggested.
  if (sizes.some(({ product }) => product.ageRestricted)) return nothing;
  const products = sizes.map(({ product, size }) => ({ ...product, id: size.storeId + size.sku, sizes: [size] }));
  return productRow(
    texts.orderAgain,
    texts.addAll,
    `/resident/shop/?again=${order.orderId}#/basket`,
    products.filter(isNew),
    products.length > 0,
  );
}

function popularRow() {
  const popular = productsOf(cachedGet(popularPath()));
  // Specials have their own row.
  const onSale = popular.filter(
    product => !isSoldOut(product) && !product.ageRestricted && isNew(product) && !eachSpecial([product]).length,
  );
  const failure = !popular.length && loadErrorOf(popularPath());
  return failure
    ? errorNote(failure, () => refresh())
    : productRow(
        onSale.slice(0, MAX_TILES).every(product => product.bestSeller) ? shopTexts.popular : shopTexts.nearbyGoods,
        texts.seeAll,
        '/resident/shop/',
        onSale,
      );
}

const specialsRow = () =>
  cachedGet(popularPath())?.hasSpecials
    ? productRow(
        shopTexts.specials,
        texts.seeAll,
        `/resident/shop/#/kind/${SPECIALS}`,
        eachSpecial(cachedGet(specialsPath(MAX_TILES))?.items ?? []).filter(isNew),
      )
    : nothing;

/** Starts the requests for the resident's card. */
const loadActivity = () => me.id && activity(module => module.loadActivity());

/** Whether the goods were shown before the resident's card was known. Its place then keeps its full height. */
let isCardReserved = false;

function card() {
  if (!me.id) return nothing;
  const rows = hasLoaded(loadActivity) ? activity(module => module.activityRows(isCardReserved)) : undefined;
  return isCardReserved || (rows && rows !== nothing)
    ? html`<section class="card mine ${isCardReserved ? 'reserved' : ''}" aria-label=${texts.underWay}>
        ${rows ?? html`<p class="ghost"></p>`}
      </section>`
    : nothing;
}

const programmes = () => (me.id ? activity(module => module.ownLinks()) : nothing);

/** The goods, and the sections below them. The first row is the last order, unless that loads late. */
function goods() {
  const early = point() ? earlySections(popularPath(), [loadActivity, orderAgainRow]) : [hasLoaded(loadActivity)];
  if (!early || !(point() || early[0])) return html`<div class="awaited" aria-busy="true"></div>`;
  isCardReserved ||= !early[0] && !textSize();
  shown.clear();
  const again = early[1] ? orderAgainRow() : nothing;
  const ifPlaced = (/** @type {() => unknown} */ section) => () => (point() ? section() : nothing);
  return html`${again !== nothing ? again : ifPlaced(popularRow)()}${sections(
    ifPlaced(couponStrip),
    ifPlaced(() => (early[1] ? nothing : orderAgainRow())),
    ifPlaced(specialsRow),
    () => (textSize() ? nothing : programmes()),
    () => nearby(module => module.festivalBanner(point())),
    () => (again !== nothing ? popularRow() : nothing),
    ifPlaced(categoryGrid),
    () => nearby(module => module.nearbyCard(point())),
    () => footer(module => module.siteFooter()),
  )}`;
}

/** @returns {import('../shared/frame.js').View} */
function view() {
  const [tiles, lower] = [services(), goods()];
  return {
    title: '',
    header: header(),
    layout: 'snug home',
    footer: cartBar(),
    // In large text, the tiles follow the resident's card, whose height is known only once it has loaded.
    content: textSize()
      ? html`${welcome()}${largeSections(card, programmes, () => html`${tiles}${lower}`)}`
      : html`${tiles}${welcome()}${card()}${lower}`,
  };
}

openPage(
  view,
  () => {
    openBasket();
    syncBasketAcrossTabs();
    import('../../shared/announcements/watch.js').catch(() => {});
    if (!me.id) return;
    checkPendingOrder();
    importAddresses().catch(() => {});
    if (me.isAgent) refreshEvery(10_000);
    else refreshOnEvents(`resident:${me.id}`);
    setInterval(redraw, 10_000);
  },
  { guests: true },
);
