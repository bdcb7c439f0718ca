/// Saves a change to a standing order.
import { requestWithRetry } from '../../shared/api.js';
import { runAction } from '../../shared/forms.js';
import { saveChange } from '../../shared/save-change.js';
import { placeOrders, regularList } from './list.js';

/** @typedef {import('./list.js').Regular} Regular */

export const placeAgain = () =>
  regularList()
    .reload()
    .then(() => runAction('regulars', placeOrders));

/**
 * Changes a standing order, and places the orders that it then needs.
 * @param {Regular} seen
 * @param {Partial<Regular>} change
 * @param {string | null} [card] null removes the member
 */
export async function changeRegular(seen, change, card) {
  const path = `/v1/standing-orders/${seen.standingOrderId}`;
  await saveChange(path, seen, change, (latest, merged, match) => {
    const { name, meal, weekdays, lines, pickupPointId, delivery, pause } = { ...latest, ...merged };
    return requestWithRetry(
      'PUT',
      path,
      { name, meal, weekdays, lines, pickupPointId, delivery, pause, ...(card !== undefined && { card }) },
      { match },
    );
  });
  await placeAgain();
}
