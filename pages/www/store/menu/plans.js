/// The form for what a meal has on every day: its times, its sets, their portions and its pickup points.
import { newIdempotencyKey, requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { formField, openFormDialog } from '../../shared/forms.js';
import { commonTexts, formatClock, formatMoney } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon, live, nothing, repeat } from '../../shared/render.js';
import { titleOf } from '../../shared/rounds/round.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { itemName } from '../goods/search.js';
import { pointList } from '../points/list.js';
import { sellingPrice } from '../special/price.js';
import { itemOf, replaceItem, storeState, updatedItems } from '../store-state.js';
import { texts } from './texts.js';
import { draftOf, newPlan } from './week.js';

/** @typedef {import('./week.js').Plan} Plan */
/** @typedef {import('./week.js').Week} Week */
/** @typedef {Event & {target: HTMLInputElement}} Input */

/** The largest count. Each meal has its own portions, so the days must not share a stock. */
const SETS_IN_STOCK = 1_000_000;

/** @param {string} sku */
export function setText(sku) {
  const item = itemOf(sku);
  return item ? `${itemName(item)} ${formatMoney(sellingPrice(item))}` : sku;
}

/**
 * @param {string} sku
 * @param {string | undefined} value
 * @param {(value: string) => unknown} change
 */
export const portionsInput = (sku, value, change) =>
  html`<span class="field"
    ><input
      type="number"
      min="0"
      max="100000"
      placeholder=${texts.noLimit}
      aria-label=${texts.portionsOf(setText(sku))}
      .value=${value ?? ''}
      @change=${(/** @type {Input} */ { target }) => change(target.value)}
  /></span>`;

/**
 * @param {Week} week
 * @param {Plan[]} plans
 */
const savePlans = ({ monday }, plans) => draftOf(monday, draft => Object.assign(draft, { plans }));

/** @param {(sku: string) => unknown} added */
function askForSet(added) {
  const sku = `set-${newIdempotencyKey().slice(-6)}`;
  openFormDialog({
    title: texts.addSet,
    text: () => html`<p class="soft">${texts.addSetMeans}</p>`,
    fields: [
      { name: 'name', label: commonTexts.name, max: 80 },
      { name: 'price', label: texts.price, kind: 'money', min: 1 },
    ],
    button: commonTexts.save,
    async run({ name, price }) {
      replaceItem(
        await requestWithRetry('PUT', `/v1/stores/${storeState.id}/items/${sku}`, {
          name,
          price: { amount: Number(price), currency: city.currency },
          picture: 'goods/lunch/orange',
          onHand: SETS_IN_STOCK,
          kept: true,
        }),
      );
      added(sku);
    },
  });
}

/**
 * @param {string} label
 * @param {string} value
 * @param {string[]} chosen
 * @param {(chosen: string[]) => unknown} choose
 */
const tick = (label, value, chosen, choose) =>
  html`<label class="tick grow"
    ><input
      type="checkbox"
      .checked=${live(chosen.includes(value))}
      @change=${() => choose(chosen.includes(value) ? chosen.filter(each => each !== value) : [...chosen, value])}
    /><span>${label}</span></label
  >`;

/**
 * @param {Week} week
 * @param {Plan} plan
 */
function planForm(week, plan) {
  const edit = (/** @type {Partial<Plan>} */ change) =>
    savePlans(
      week,
      week.plans.map(each => (each === plan ? { ...plan, ...change } : each)),
    );
  const isPublished = week.cells.some(cell => cell.plan === plan && cell.meals.length);
  const kept = [...(storeState.items ?? updatedItems.values())].filter(item => item.kept && item.unit !== 'weight');
  const points = (pointList().value ?? []).filter(point => !point.retiredAt);
  const time = (/** @type {'from' | 'until' | 'cutOff'} */ name) =>
    formField({ name, label: texts[name], kind: 'time', value: plan[name] });
  const onChange = (/** @type {Input} */ { target: { name, value } }) =>
    name && (value.trim() || name === 'secondTitle') && edit({ [name]: value.trim() });
  return html`<details
    class="card"
    ?open=${!plan.skus.length || week.cells.every(cell => !cell.meals.length && !cell.lastWeek)}
  >
    <summary>
      ${titleOf(plan)} · ${formatClock(plan.from)}–${formatClock(plan.until)} · ${texts.setCount(plan.skus.length)}
    </summary>
    <div class="stack" @change=${onChange}>
      ${isPublished ? html`<p class="soft">${texts.onlyNewDays}</p>` : [{ name: 'title', label: texts.title, value: plan.title, max: 80 }, ...secondNameFields('secondTitle', 80, plan.secondTitle)].map(formField)}
      <div class="pair">${time('from')}${time('until')}${time('cutOff')}</div>
      <p class="soft">${texts.cutOffHint}</p>
      <fieldset>
        <legend>${texts.sets}</legend>
        ${[...new Set([...kept.map(({ sku }) => sku), ...plan.skus])].map(
          sku =>
            html`<div class="row portions">
              ${tick(setText(sku), sku, plan.skus, skus => edit({ skus }))}${
                plan.skus.includes(sku)
                  ? portionsInput(sku, plan.portions[sku], value =>
                      edit({ portions: { ...plan.portions, [sku]: value } }),
                    )
                  : nothing
              }
            </div>`,
        )}
      </fieldset>
      <button @click=${() => askForSet(sku => edit({ skus: [...plan.skus, sku] }))}>
        ${icon('plus')}${texts.addSet}
      </button>
      ${
        points.length
          ? html`<fieldset>
              <legend>${texts.points}</legend>
              ${points.map(point => tick(nameOf(point), point.pickupPointId, plan.pointIds, pointIds => edit({ pointIds })))}
            </fieldset>`
          : nothing
      }
      ${plan.pointIds.length ? formField({ name: 'fewestAtPoint', label: texts.fewestAtPoint, kind: 'number', min: 0, max: 1000, value: plan.fewestAtPoint }) : nothing}
      ${
        isPublished || week.plans.length < 2
          ? nothing
          : html`<button
              class="plain"
              @click=${() =>
                savePlans(
                  week,
                  week.plans.filter(each => each !== plan),
                )}
            >
              ${texts.removeMeal}
            </button>`
      }
    </div>
  </details>`;
}

/** @param {Week} week */
export function plansPart(week) {
  const isTaken = (/** @type {string} */ title) => week.plans.some(plan => plan.title === title);
  const next = isTaken(texts.meals.dinner)
    ? { ...newPlan(texts.meals.breakfast), from: '07:00', until: '08:30', cutOff: '20:00' }
    : { ...newPlan(texts.meals.dinner), from: '17:00', until: '18:30', cutOff: '15:00' };
  return html`${repeat(
    week.plans,
    plan => week.monday + plan.id,
    plan => planForm(week, plan),
  )}${
    isTaken(next.title)
      ? nothing
      : html`<button class="plain" @click=${() => savePlans(week, [...week.plans, next])}>
          ${icon('plus')}${texts.addMeal}
        </button>`
  }`;
}
