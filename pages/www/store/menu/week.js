/// A week of a canteen: the meals that it has published, and the draft of what it will publish.
import { newIdempotencyKey, now, requestJson } from '../../shared/api.js';
import { loadDraft, saveDraft } from '../../shared/draft.js';
import { openingsOn } from '../../shared/hours.js';
import { addDays, localDate, localTime, startOfDay } from '../../shared/i18n.js';
import { fetchAll, pageOf } from '../../shared/lists.js';
import { polledByKey } from '../../shared/polling.js';
import { redraw } from '../../shared/render.js';
import { instant, windowOf } from '../rounds/times.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {Record<string, string>} Portions the limit by SKU; empty for none */
/**
 * @typedef {{
 *   id: string, title: string, secondTitle?: string, from: string, until: string, cutOff: string, skus: string[], portions: Portions,
 *   pointIds: string[], fewestAtPoint: string,
 * }} Plan what a meal, such as lunch, has on every day
 * @typedef {{menu?: string, portions?: Portions}} Edit
 * @typedef {{plans?: Plan[], edits: Record<string, Edit>}} Draft
 * @typedef {ReturnType<typeof weekOf>} Week
 * @typedef {Week['cells'][number]} Cell one meal of one day
 */

const DAYS_AHEAD = 14;

/** @param {string} day */
export const mondayOf = day => addDays(day, -((new Date(day).getUTCDay() + 6) % 7));

/** @param {string} day */
const startOf = day => new Date(startOfDay(day)).toISOString();

/** Loads the meals of a week and of the week before. After a break, it loads the latest ones. */
export const mealsAround = polledByKey(async monday => {
  const path = `/v1/rounds?kind=meal&storeId=${storeState.id}`;
  /** @type {Round[]} */
  const meals = await fetchAll(`${path}&from=${startOf(addDays(monday, -7))}&until=${startOf(addDays(monday, 7))}`);
  return meals.length ? meals : /** @type {Round[]} */ ((await requestJson('GET', pageOf(path, 50))).items);
}, 20);

/** @param {Round} meal */
export const portionsOf = ({ portions = [] }) =>
  Object.fromEntries(portions.map(({ sku, quantity }) => [sku, String(quantity)]));

/** @returns {Plan} */
export const newPlan = (title = texts.meals.lunch) => ({
  id: newIdempotencyKey(),
  title,
  from: '11:00',
  until: '13:00',
  cutOff: '09:00',
  skus: [],
  portions: {},
  pointIds: [],
  fewestAtPoint: '0',
});

/**
 * @param {Round[]} meals newest first
 * @returns {Plan[]}
 */
const plansOf = meals =>
  meals
    .filter((meal, at) => meals.findIndex(({ title }) => title === meal.title) === at)
    .map(meal => {
      const atPoints = meals.filter(
        each => each.pickupPointId && each.title === meal.title && each.window.start === meal.window.start,
      );
      return {
        id: meal.title,
        title: meal.title,
        secondTitle: meal.secondTitle,
        from: localTime(meal.window.start),
        until: localTime(meal.window.end),
        cutOff: localTime(meal.closesAt),
        skus: meal.skus,
        portions: portionsOf(meal),
        pointIds: atPoints.flatMap(each => each.pickupPointId ?? []),
        fewestAtPoint: String(atPoints[0]?.fewestOrders ?? 0),
      };
    })
    .sort((one, other) => one.from.localeCompare(other.from));

/**
 * @param {string} monday
 * @param {(draft: Draft) => unknown} [change]
 * @returns {Draft}
 */
export function draftOf(monday, change) {
  const name = `menu ${storeState.id} ${monday}`;
  const draft = loadDraft(name) ?? { edits: {} };
  if (change) {
    change(draft);
    saveDraft(name, draft);
    redraw();
  }
  return draft;
}

/**
 * A cut-off that is not before the meal's start is on the day before.
 * @param {Plan} plan
 * @param {string} day
 */
export const timesOf = ({ from, until, cutOff }, day) => ({
  closesAt: instant(cutOff < from ? day : addDays(day, -1), cutOff),
  window: windowOf(day, from, until),
});

/**
 * Says why a meal cannot be published on a day.
 * @param {Plan} plan
 * @param {string} day
 * @returns {keyof typeof texts.obstacles | undefined}
 */
function obstacleOf(plan, day) {
  const { closesAt, window } = timesOf(plan, day);
  const hours = storeState.profile?.hours;
  if (hours && !openingsOn(hours, day).length) return 'closed';
  if (Date.parse(closesAt) <= now()) return 'late';
  return Date.parse(window.end) > now() + DAYS_AHEAD * 86_400_000 ? 'early' : undefined;
}

/**
 * @param {string} monday
 * @param {Round[]} loaded
 */
export function weekOf(monday, loaded) {
  const days = Array.from({ length: 7 }, (_, at) => addDays(monday, at));
  const served = loaded.filter(meal => meal.state !== 'cancelled' || meal.reason === 'round_too_small');
  const own = served.filter(meal => days.includes(localDate(meal.window.start)));
  const draft = draftOf(monday);
  const chosen = draft.plans ?? (served.length ? plansOf(served) : [{ ...newPlan(), id: 'first' }]);
  const plans = [...chosen, ...plansOf(own).filter(({ title }) => !chosen.some(plan => plan.title === title))];
  const on = (/** @type {Round[]} */ meals, /** @type {string} */ day, /** @type {Plan} */ { title }) =>
    meals
      .filter(meal => meal.title === title && localDate(meal.window.start) === day)
      .sort((one, other) => Number(Boolean(one.pickupPointId)) - Number(Boolean(other.pickupPointId)));
  const cells = days.flatMap(day =>
    plans.map(plan => {
      const key = `${day} ${plan.id}`;
      const meals = on(own, day, plan);
      const [meal] = meals;
      const edit = draft.edits[key] ?? {};
      const obstacle = obstacleOf(plan, day);
      return {
        key,
        day,
        plan,
        meals,
        edit,
        obstacle,
        isEditable: meal ? Date.parse(meal.window.end) > now() : !obstacle,
        wasCancelled: !meal && on(loaded, day, plan).length > 0,
        lastWeek: on(served, addDays(day, -7), plan)[0],
        menu: edit.menu ?? meal?.menu ?? '',
        skus: meal?.skus ?? plan.skus,
        portions: { ...(meal ? portionsOf(meal) : plan.portions), ...edit.portions },
      };
    }),
  );
  return { monday, days, plans, cells };
}

/**
 * @param {Week} week
 * @param {[Cell, Edit][]} edits
 */
export const editCells = ({ monday }, edits) =>
  draftOf(monday, draft => {
    for (const [{ key }, edit] of edits) draft.edits[key] = { ...draft.edits[key], ...edit };
  });
