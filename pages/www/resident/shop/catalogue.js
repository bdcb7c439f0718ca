/// The products, stores and delivery fee at the resident's address. None of it needs a login.
import { now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { nameOf, storeNameIn } from '../../shared/names.js';
import { formatTime, localDate, formatDay, language, addDays, formatMoney, commonTexts } from '../../shared/i18n.js';
import { allOf, pageOf, pageQuery } from '../../shared/lists.js';
import { me } from '../shared/frame.js';
import { cachedGet } from '../shared/cache.js';
import { userPlace } from '../shared/place.js';
import { texts as residentTexts } from '../shared/texts.js';
import { basket, scope, storeOfLine, supplyOf } from './basket.js';
import { deliveryPlace } from './addresses.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {import('../../types.js').ProductSize} Size */
/** @typedef {import('../../types.js').Seller} Seller */
/** @typedef {import('../../types.js').ProductCategory} Category */

/** The number of items that always fit into one request. */
const MAX_ITEMS = 25;

/** Returns the point to shop for: the delivery address, else the resident's position, else the open store's, else the city's centre. */
export const point = () =>
  scope.machineId ? scope.point : (deliveryPlace()?.point ?? userPlace.point ?? scope.point ?? city.centre);

export const where = () => `lat=${point()?.lat}&lng=${point()?.lng}&fulfilment=${basket.fulfilment}`;

const sellersPath = () => `/v1/sellers?${where()}${scope.storeId && `&onlyStoreId=${scope.storeId}`}`;

/**
 * A store's or machine's page lists the goods that can be collected there, wherever the buyer is.
 * @param {string} query further parameters, each after `&`
 */
export function productsPath(query) {
  const id = scope.machineId || scope.storeId;
  return `/v1/products?${id ? `lat=${scope.point?.lat}&lng=${scope.point?.lng}&fulfilment=pickup&onlyStoreId=${id}` : where()}${query}`;
}

/** The first page of the best sellers, which home and the shop both begin with. */
export const popularPath = () => pageOf(productsPath('&sort=popular&everySpecial=true'), 24);

/** @param {number} limit */
export const specialsPath = limit => pageOf(productsPath(`&special=true&everySpecial=true`), limit);

/**
 * Replaces a size with another store's special price, unless that store supplies it later.
 * @param {Size} size
 * @returns {Size & {regular?: Size}} `regular` is the item that was replaced
 */
function atSpecialPrice(size) {
  const { specialElsewhere: special, ...regular } = size;
  return special && !(special.availability === 'later' && size.availability === 'now')
    ? { ...regular, ...special, regular }
    : size;
}

/**
 * Returns a page's products at their lowest prices. Every list uses it, so that an item has one price.
 * @param {{items: Product[]} | undefined} page
 * @returns {Product[]}
 */
export const productsOf = page =>
  (page?.items ?? []).map(product => ({
    ...product,
    sizes: product.sizes.map(atSpecialPrice).sort((one, other) => one.price.amount - other.price.amount),
  }));

/**
 * Makes a product of each reduced size. Of several stores' specials, it keeps the first, which is the cheapest.
 * @param {Product[]} products
 * @returns {Product[]}
 */
export const eachSpecial = products =>
  products.flatMap(product =>
    product.sizes
      .filter((size, at, all) => size.formerPrice && all.findIndex(other => other.size === size.size) === at)
      .map(size => ({ ...product, id: size.storeId + size.sku, sizes: [size] })),
  );

/** The ID of the category Specials, which the API has as a filter. No store's category can have it. */
export const SPECIALS = '_specials';

/** @returns {Category[]} the largest first */
export function categories() {
  const { categories: listed = [], hasSpecials } = cachedGet(popularPath()) ?? {};
  const all = [...listed].sort((one, other) => (other.itemCount ?? 0) - (one.itemCount ?? 0));
  return hasSpecials ? [{ id: SPECIALS, name: texts.specials, picture: 'goods/tote/red' }, ...all] : all;
}

/** @param {Category} category */
export const categoryName = ({ name, names }) =>
  /** @type {Record<string, string> | undefined} */ (names)?.[language] ?? name;

/**
 * Returns one size of a product as a cart item, with the product's category and, if the size has none, its picture.
 * @param {Product} product
 * @param {Size} size
 */
export const itemOf = (product, size) => ({
  ...size,
  category: product.category,
  picture: size.picture ?? product.picture,
  photoId: size.photoId ?? product.photoId,
});

/**
 * Names the items of an order as `storeId:sku`.
 * @param {import('../../types.js').Order} order
 */
export const itemsOf = order =>
  order.lines.flatMap(line =>
    storeOfLine(order, line) && !line.unlisted ? `${storeOfLine(order, line)}:${line.sku}` : [],
  );

/** @param {string[]} items each as `storeId:sku` */
export const sameAsQuery = items => `&${pageQuery(MAX_ITEMS)}&sameAs=${items.slice(0, MAX_ITEMS).sort()}`;

/**
 * Returns the same goods as they are sold here now, in the items' order, without those that no store sells.
 * @param {string[]} items each as `storeId:sku`
 */
export function findSizes(items, path = productsPath(sameAsQuery(items))) {
  const products = items.length ? productsOf(cachedGet(path)) : [];
  const all = products.flatMap(product => product.sizes.map(size => ({ product, size })));
  return [...new Set(items.flatMap(item => all.filter(({ size }) => size.sameAs?.includes(item))))];
}

export const recentOrdersPath = () => `${pageOf('/v1/orders', 20)}${me.query}`;

/** @returns {import('../../types.js').Order[] | undefined} the resident's latest orders, newest first */
export const recentOrders = () => (me.id ? cachedGet(recentOrdersPath())?.items : []);

/** @returns {Seller[] | undefined} the stores that serve the place, best first */
export const sellers = () => (point() ? cachedGet(sellersPath())?.items : []);

/** @returns {Seller[] | undefined} also the stores beyond the first page, to look for certain ones among them */
export const allSellers = () =>
  (point() && cachedGet(sellersPath())?.nextCursor && cachedGet(allOf(sellersPath()))?.items) || sellers();

/** Says that the place's store is closed, if it has no other; empty otherwise. */
export function closedText() {
  /** @type {Seller | undefined} */
  const store = point() && cachedGet(sellersPath())?.closed?.[0];
  return store ? texts.storeClosed(nameOf(store), Boolean(store.retired)) : '';
}

/** @param {string} storeId */
export function sellerName(storeId) {
  const seller = [...(allSellers() ?? []), ...basket.lines.map(line => supplyOf(line).seller)].find(
    each => each?.storeId === storeId,
  );
  return seller && nameOf(seller);
}

/**
 * Names a quote's store, also while the list of stores is loading.
 * @param {import('../../types.js').Quote | null | undefined} quote
 */
export const quotedStoreName = (quote, storeId = quote?.storeId ?? '') =>
  sellerName(storeId) ?? storeNameIn(quote ?? undefined);

/** The cart's first store, or else the best-ranked one. */
export const cartSeller = () =>
  basket.lines.map(line => supplyOf(line).seller).find(Boolean) ??
  sellers()?.find(({ storeId }) => storeId === basket.lines[0]?.storeId) ??
  sellers()?.[0];

/** @returns {import('../../types.js').DeliveryFee | undefined} */
export function deliveryFee(seller = cartSeller()) {
  return seller?.distanceMetres === undefined
    ? undefined
    : cachedGet(`/v1/delivery-fee?distanceMetres=${seller.distanceMetres}`);
}

/** @param {string} at */
function opening(at) {
  const today = localDate(now());
  return texts.opensAt(
    localDate(at) === today
      ? commonTexts.today
      : localDate(at) === addDays(today, 1)
        ? residentTexts.tomorrow
        : formatDay(localDate(at)),
    formatTime(at),
  );
}

export function allowancesPath() {
  const query = [me.isAgent && `residentId=${me.id}`, scope.day && `day=${scope.day}`].filter(Boolean).join('&');
  return `/v1/allowances${query && `?${query}`}`;
}

/** Why no store delivers now although one is open. */
export const noDeliveryReason = () =>
  sellers()?.some(each => each.openNow && !each.unattended)
    ? undefined
    : sellers()?.find(each => each.noDeliveryReason)?.noDeliveryReason;

/**
 * Whether an item can be ordered only for later. While only couriers are missing, it can be picked up at once.
 * @param {import('../../types.js').ProductSize} size
 */
export const isAheadOnly = size => size.availability === 'later' && !noDeliveryReason();

/**
 * Says how soon a store supplies an order, or why it cannot now.
 * @param {Seller} seller
 */
export function timeText({ noDeliveryReason: reason, promiseSeconds, opensAt, openNow }) {
  if (reason) return texts.noDelivery[reason];
  if (promiseSeconds)
    return (basket.fulfilment === 'pickup' ? texts.readyIn : texts.arrivesIn)(Math.ceil(promiseSeconds / 60));
  return openNow ? texts[basket.fulfilment] : `${opensAt ? opening(opensAt) : texts.notNow} · ${texts.orderAhead}`;
}

/** Returns a text such as `About 15 min · Delivery fee ¥4.00`; empty while loading. */
export function promiseText() {
  if (!point()) return texts.chooseAddressWhy;
  const all = sellers();
  if (!all) return '';
  const reason = noDeliveryReason();
  if (reason) return texts.noDelivery[reason];
  // A vending machine has too few goods to represent the shop.
  const best = all.find(each => !each.unattended) ?? all[0];
  if (!best) return closedText() || (deliveryPlace() ? texts.notServed : texts.chooseAddressWhy);
  const fee = best.promiseSeconds && basket.fulfilment === 'delivery' ? deliveryFee(best)?.fee : undefined;
  return `${timeText(best)}${!fee ? '' : ` · ${fee.amount ? texts.fee(formatMoney(fee)) : texts.freeDelivery}`}`;
}
