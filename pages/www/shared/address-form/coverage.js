/// Whether orders are delivered to a point, how soon and for what fee. It needs no login.
import { requestJson } from '../api.js';
import { formatMoney } from '../i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {{isServed: boolean, text: string}} Coverage */

/**
 * The stores that deliver there, the quickest open one first, and then those that are closed for now.
 * @param {Point} point
 * @returns {Promise<(import('../../types.js').Seller & {isClosed?: boolean})[]>}
 */
export async function sellersAt({ lat, lng }) {
  /** @type {Record<'items' | 'closed', import('../../types.js').Seller[]>} */
  const { items, closed = [] } = await requestJson('GET', `/v1/sellers?lat=${lat.toFixed(5)}&lng=${lng.toFixed(5)}`);
  return [...items, ...closed.filter(store => !store.retired).map(store => ({ ...store, isClosed: true }))];
}

/**
 * @param {Point} point
 * @param {string} [storeId] considers only this store
 * @returns {Promise<Coverage>}
 */
export async function deliveryTo(point, storeId) {
  const seller = (await sellersAt(point)).find(each => !storeId || each.storeId === storeId);
  if (!seller) return { isServed: false, text: texts.notServed };
  if (seller.isClosed) return { isServed: true, text: texts.storeClosed };
  const time =
    seller.openNow && seller.promiseSeconds
      ? texts.arrives(Math.ceil(seller.promiseSeconds / 60))
      : seller.noDeliveryReason
        ? texts.noDelivery[seller.noDeliveryReason]
        : texts.closedNow;
  const { fee } = await requestJson('GET', `/v1/delivery-fee?distanceMetres=${seller.distanceMetres ?? 0}`);
  return { isServed: true, text: `${time} · ${fee.amount ? texts.fee(formatMoney(fee)) : texts.free}` };
}
