/// Publishes a week's draft. Each meal is sent on its own, so sending it again repeats only what failed.
import { ApiError, requestWithRetry } from '../../shared/api.js';
import { errorMessage } from '../../shared/i18n.js';
import { redraw } from '../../shared/render.js';
import { placeOrders, regularList } from '../regulars/list.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';
import { draftOf, mealsAround, timesOf, weekOf } from './week.js';

/** @typedef {import('./week.js').Cell} Cell */

const MOST_ORDERS = 1000;

/** `errors` are by the key of their cell. */
export const publishing = { done: 0, count: 0, errors: /** @type {Map<string, string>} */ (new Map()) };

/**
 * A meal without dishes is not published.
 * @param {import('./week.js').Week} week
 */
export const unpublished = ({ cells }) =>
  cells.filter(cell => cell.isEditable && Object.keys(cell.edit).length && (cell.meals.length || cell.menu.trim()));

/** @param {Cell} cell */
async function send(cell) {
  const { plan, meals, edit } = cell;
  const menu = cell.menu.trim();
  const portionsIn = (/** @type {string[]} */ skus) =>
    skus.filter(sku => cell.portions[sku]).map(sku => ({ sku, quantity: Number(cell.portions[sku]) }));
  for (const { roundId, skus, state } of meals)
    if (state !== 'cancelled')
      await requestWithRetry('PUT', `/v1/rounds/${roundId}/menu`, {
        ...('menu' in edit && { menu }),
        ...(edit.portions && { portions: portionsIn(skus) }),
      });
  for (const pickupPointId of cell.obstacle ? [] : [undefined, ...plan.pointIds]) {
    if (meals.some(meal => meal.pickupPointId === pickupPointId)) continue;
    await requestWithRetry('POST', '/v1/rounds', {
      storeId: storeState.id,
      kind: 'meal',
      title: plan.title,
      secondTitle: plan.secondTitle || undefined,
      menu,
      skus: cell.skus,
      portions: portionsIn(cell.skus),
      ...timesOf(plan, cell.day),
      pickupPointId,
      fewestOrders: pickupPointId ? Number(plan.fewestAtPoint) : 0,
      mostOrders: MOST_ORDERS,
    }).catch(failure => {
      if (!(failure instanceof ApiError && failure.code === 'pickup_point_unknown')) throw failure;
    });
  }
}

/** @param {string} monday */
export async function publish(monday) {
  const source = mealsAround(monday);
  // Another clerk may have published meanwhile.
  await source.reload();
  const cells = unpublished(weekOf(monday, source.value ?? []));
  Object.assign(publishing, { done: 0, count: cells.length, errors: new Map() });
  for (const cell of cells) {
    try {
      if (cell.skus.length) await send(cell);
      else publishing.errors.set(cell.key, texts.chooseSets);
    } catch (failure) {
      publishing.errors.set(cell.key, errorMessage(failure));
    }
    publishing.done += 1;
    redraw();
  }
  await source.reload();
  draftOf(monday, ({ edits }) => {
    for (const { key, edit } of cells)
      if (!publishing.errors.has(key) && JSON.stringify(edits[key]) === JSON.stringify(edit)) delete edits[key];
  });
  if (!storeState.servesOrders) return;
  await regularList().reload();
  await placeOrders();
  await source.reload();
}
