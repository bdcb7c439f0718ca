/// The store's standing orders, and placing the orders that their meals lack.
import { errorMessages, requestWithRetry } from '../../shared/api.js';
import { fetchAll } from '../../shared/lists.js';
import { polled } from '../../shared/polling.js';
import { storeState } from '../store-state.js';

/** @typedef {import('../../types.js').StandingOrder} Regular */

/** @type {() => import('../../shared/polling.js').Polled<Regular[]>} */
export const regularList = polled(() => fetchAll(`/v1/standing-orders?storeId=${storeState.id}`), 60);

/** @type {Map<string, string>} the code of the last refusal, by meal and standing order */
export const refusals = new Map();

export const missingOrders = () =>
  (regularList().value ?? []).flatMap(regular =>
    regular.meals.filter(meal => meal.open && !meal.orderId).map(meal => ({ regular, meal })),
  );

/**
 * @param {string} roundId
 * @param {string} [resume] a standing order that has skipped this meal
 */
export async function placeInMeal(roundId, resume) {
  /** @type {{refusals: import('../../types.js').StandingOrderRefusal[]}} */
  const result = await requestWithRetry(
    'POST',
    `/v1/rounds/${roundId}/standing-orders` + (resume ? `?resume=${resume}` : ''),
  );
  if (result.refusals.length) await errorMessages.load();
  for (const { standingOrderId, code } of result.refusals) refusals.set(roundId + standingOrderId, code);
}

/** Goes through the days in order, so that a weekly subsidy goes to the earliest meals. */
export async function placeOrders() {
  const meals = missingOrders()
    .map(({ meal }) => meal)
    .sort((one, other) => Date.parse(one.start) - Date.parse(other.start));
  try {
    for (const roundId of new Set(meals.map(meal => meal.roundId))) await placeInMeal(roundId);
  } finally {
    await regularList().reload();
  }
}
