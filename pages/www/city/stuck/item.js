/// The shape of a stuck item, and what the sources of all services share.
import { queueImport } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { urlState } from '../../shared/url-state.js';
import { storeNameOf } from '../lists.js';

/**
 * @typedef {{name: string, icon?: string, href?: string, run?: () => unknown, done?: string}} Action `run` performs
 *   it, or opens a dialog first. Without `run` or `href`, it is disabled
 */
/** @typedef {{since?: string, more?: string, where?: string, who?: string, actions: Action[]}} Details */
/**
 * @typedef {{
 *   key: string,
 *   group: 'deliveries' | 'recycling' | 'money' | 'stores' | 'messages',
 *   urgency: number,
 *   since: string,
 *   orderId?: string,
 *   pointId?: string,
 *   title: string,
 *   details: () => Details,
 * }} StuckItem an `urgency` below 3 is urgent. `details` sends requests, so call it only for rendered items
 */
/**
 * @typedef {{
 *   name: string,
 *   source: () => import('../../shared/polling.js').Polled<any[]>,
 *   toItem: (resource: any) => StuckItem | null,
 * }} Source
 */

/** @param {{name: string, secondName?: string}} [record] */
export const nameIfLoaded = record => record && nameOf(record);

/** @param {{storeId?: string, storeName?: string, number?: number} | undefined} order */
export const storeAndNumber = order => order && `${storeNameOf(order)}${order.number ? ` #${order.number}` : ''}`;

/**
 * Loads the decision dialogs on first use.
 * @param {(module: typeof import('../decide.js')) => unknown} open
 */
export const decide = open => queueImport(() => import('../decide.js')).then(open);

/**
 * Returns the polling interval. It is longer outside the Stuck and Today views, where only the count is shown.
 * @param {number} seconds
 * @param {number} [elsewhere]
 */
export const pollSeconds =
  (seconds, elsewhere = 120) =>
  () =>
    ['stuck', 'refunds', undefined].includes(urlState().view) ? seconds : elsewhere;
