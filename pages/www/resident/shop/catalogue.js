/// What is sold where the resident is, by which stores, and at what delivery fee. None of it needs a login.
import { now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { nameOf } from '../../shared/names.js';
import { clock, date, dayName, language, later, money, say } from '../../shared/words.js';
import { me } from '../shared/frame.js';
import { known } from '../shared/known.js';
import { place } from '../shared/place.js';
import { words as common } from '../shared/words.js';
import { basket } from './basket.js';
import { home } from './doors.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Product} Product */
/** @typedef {import('../../types.js').ProductSize} Size */
/** @typedef {import('../../types.js').Seller} Seller */
/** @typedef {import('../../types.js').ProductCategory} Category */

/** The most SKUs that one request names. */
const SKUS = 50;

/** Until an address is chosen, the city's centre stands in for it. */
export const point = () => home()?.point ?? place.point ?? city.centre;

const where = () => `lat=${point()?.lat}&lng=${point()?.lng}&fulfilment=${basket.fulfilment}`;

/** @param {string} query further parameters, each after `&` */
export const productsPath = query => `/v1/products?${where()}${query}`;

/** The first page of the best sellers, which home and the shop both begin with. */
export const popularPath = () => productsPath('&sort=popular&limit=24');

/** @returns {Category[]} */
export const categories = () => known(popularPath())?.categories ?? [];

/** @param {Category} category */
export const categoryName = ({ name, names }) => /** @type {Record<string, string> | undefined} */ (names)?.[language] ?? name;

/** A size with its product's picture. @param {Product} product @param {Size} size */
export const itemOf = (product, size) => ({ ...size, category: product.category, picture: size.picture ?? product.picture, photoId: size.photoId ?? product.photoId });

/** Today's data of these SKUs, in their order, without those that nobody sells here. @param {string[]} skus */
export function findSizes(skus) {
  /** @type {Product[]} */
  const products = (skus.length && known(productsPath(`&limit=${SKUS}&skus=${[...skus].slice(0, SKUS).sort().map(encodeURIComponent)}`))?.items) || [];
  return skus.flatMap(sku => products.flatMap(product => product.sizes.filter(size => size.sku === sku).map(size => ({ product, size }))));
}

/** @returns {import('../../types.js').Order[] | undefined} newest first */
export const recentOrders = () => (me.id ? known(`/v1/orders?limit=20${me.query}`)?.items : []);

/** @returns {Seller[] | undefined} the stores that serve the place, best first */
export const sellers = () => (point() ? known(`/v1/sellers?${where()}`)?.items : []);

/** @param {string} storeId */
export function sellerName(storeId) {
  const seller = sellers()?.find(each => each.storeId === storeId);
  return seller && nameOf(seller);
}

/** From the store of the cart, or else the best one. @returns {import('../../types.js').DeliveryFee | undefined} */
export function deliveryFee() {
  const seller = sellers()?.find(({ storeId }) => storeId === basket.lines[0]?.storeId) ?? sellers()?.[0];
  return seller?.distanceMetres === undefined ? undefined : known(`/v1/delivery-fee?distanceMetres=${seller.distanceMetres}`);
}

/** @param {string} at */
function opening(at) {
  const today = date(now());
  return words.opensAt(date(at) === today ? say.today : date(at) === later(today, 1) ? common.tomorrow : dayName(date(at)), clock(at));
}

/** `About 15 min · Delivery fee ¥4.00`; empty until it is known. */
export function promise() {
  if (!point()) return words.chooseAddressWhy;
  const all = sellers();
  if (!all) return '';
  // A machine has too few goods to speak for the shop.
  const best = all.find(each => !each.unattended) ?? all[0];
  if (!best) return home() ? words.notServed : words.chooseAddressWhy;
  if (!best.promiseSeconds) return `${best.opensAt ? opening(best.opensAt) : words.notNow} · ${words.orderAhead}`;
  const minutes = Math.ceil(best.promiseSeconds / 60);
  if (basket.fulfilment === 'pickup') return words.readyIn(minutes);
  const fee = deliveryFee()?.fee;
  return `${words.arrivesIn(minutes)}${!fee ? '' : ` · ${fee.amount ? words.fee(money(fee)) : words.freeDelivery}`}`;
}
