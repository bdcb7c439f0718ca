// The store of an order. Orders of earlier releases have its name in one language; the store list has the other.
import { city } from '../../shared/city.js';
import { nameOf, storeNameIn } from '../../shared/names.js';
import { language } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { cachedGet } from './cache.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {{id: string, name: string, secondName?: string, address: string, phone?: string}} Store */

/**
 * @param {Order} order
 * @returns {Store | undefined} undefined while it loads, and while no store has the order
 */
export function storeOf(order) {
  const { storeId, point } = order.pickupPlace?.storeId ? order.pickupPlace : { ...order, point: order.storePoint };
  /** @type {Store[] | undefined} */
  const stores = point && cachedGet(pageOf(`/v1/stores?lat=${point.lat}&lng=${point.lng}&radiusMetres=100`))?.items;
  return stores?.find(({ id }) => id === storeId);
}

/**
 * Returns the store's name in the reader's language.
 * @param {Order} order
 * @param {string} [name] the name in an earlier timeline step, which may be another store's
 */
export function storeNameOf(order, name = order.storeName ?? '') {
  if (order.storeSecondName && name === order.storeName) return storeNameIn(order);
  const store = language === city.languages[0] ? undefined : storeOf(order);
  return store?.name === name ? nameOf(store) : name;
}
