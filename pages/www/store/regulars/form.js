/// The form that adds or changes a standing order.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { chooser, formField, formValuesOf, isRunning, runAction } from '../../shared/forms.js';
import { DAYS } from '../../shared/hours.js';
import { UserError, commonTexts, errorMessage } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { polled } from '../../shared/polling.js';
import { html, icon, nothing, redraw, repeat } from '../../shared/render.js';
import { canJoin } from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { pointList } from '../points/list.js';
import { storeState } from '../store-state.js';
import { texts as storeTexts } from '../texts.js';
import { changeRegular, placeAgain } from './change.js';
import { deliveryOf, deliveryPart, linesOf, position, setFields } from './fields.js';
import { texts } from './texts.js';

/** @typedef {import('./list.js').Regular} Regular */

/** @type {{hash: string, seen?: Regular, place: string, error: string} | null} `place` is `store`, `delivery` or a point's id */
let form = null;
function closeIfLeft() {
  if (form?.hash !== location.hash) form = null;
}
addEventListener('hashchange', closeIfLeft);

/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').Round[]>} */
const latestMeals = polled(
  async () => (await requestJson('GET', pageOf(`/v1/rounds?kind=meal&storeId=${storeState.id}`, 50))).items,
  10,
);

/**
 * Refuses an address that the store does not serve, while the clerk can still correct it.
 * @param {NonNullable<Regular['delivery']>} delivery
 * @param {Regular['lines']} lines
 * @param {import('../../types.js').Round[]} meals
 */
async function checkReach({ point }, lines, meals) {
  const meal = meals.find(
    each =>
      canJoin(each) &&
      !each.pickupPointId &&
      !each.portionsLeft?.some(left => left.quantity < (lines.find(({ sku }) => sku === left.sku)?.quantity ?? 0)) &&
      lines.every(({ sku }) => each.skus.includes(sku)),
  );
  const quote =
    meal &&
    (await requestWithRetry('POST', '/v1/quotes', {
      roundId: meal.roundId,
      entered: true,
      fulfilment: 'delivery',
      destination: point,
      lines,
    }));
  if (quote?.reason === 'out_of_reach') throw new UserError(storeTexts.counter.reasons.out_of_reach);
}

/**
 * @param {NonNullable<typeof form>} current
 * @param {import('../../types.js').Round[]} meals
 * @param {import('../../shared/forms.js').FormValues} values
 */
async function save({ seen, place }, meals, values) {
  const card = values.card?.normalize('NFKC').replace(/[\s-]/g, '') || undefined;
  if (card && !/^\d{16}$/.test(card)) throw new UserError(texts.sixteenDigits);
  const member = card && (await requestWithRetry('POST', '/v1/card-lookups', { storeId: storeState.id, card }));
  const terms = {
    name: values.name || member?.memberName.slice(0, 40),
    meal: values.meal || undefined,
    weekdays: DAYS.filter(day => values[day]),
    lines: linesOf(values),
    pickupPointId: ['store', 'delivery'].includes(place) ? undefined : place,
    delivery: place === 'delivery' ? await deliveryOf(values, seen?.delivery) : undefined,
  };
  if (!terms.name) throw new UserError(texts.needsName);
  if (!terms.weekdays.length) throw new UserError(texts.chooseDays);
  if (terms.delivery) await checkReach(terms.delivery, terms.lines, meals);
  if (seen) await changeRegular(seen, terms, card ?? (values.withoutMember ? null : undefined));
  else
    await requestWithRetry('POST', '/v1/standing-orders', { ...terms, card, storeId: storeState.id }).then(placeAgain);
  location.replace('#/regulars');
}

/**
 * @param {NonNullable<typeof form>} current
 * @param {import('../../types.js').Round[]} meals
 */
function fields(current, meals) {
  const { seen } = current;
  const byTime = [...meals].sort((one, other) => one.window.start.localeCompare(other.window.start));
  const titles = [...new Set([...byTime.map(({ title }) => title), ...(seen?.meal ? [seen.meal] : [])])];
  const skus = [...new Set([...meals.flatMap(meal => meal.skus), ...(seen?.lines ?? []).map(({ sku }) => sku)])];
  const points = (pointList().value ?? []).filter(
    ({ pickupPointId: id }) => id === seen?.pickupPointId || meals.some(meal => meal.pickupPointId === id),
  );
  const weekdays = seen?.weekdays ?? DAYS.slice(0, 5);
  return html`${formField({ name: 'card', label: texts.card, hint: seen?.memberName ? texts.keepsCard(seen.memberName) : texts.cardHint, max: 24, isOptional: true })}
    ${seen?.memberName || seen?.memberRemoved ? formField({ name: 'withoutMember', label: texts.withoutMember, kind: 'tick' }) : nothing}
    ${formField({ name: 'name', label: texts.name, hint: texts.nameHint, value: seen?.name, max: 40, isOptional: true })}
    ${formField({
      name: 'meal',
      label: texts.meal,
      kind: 'choice',
      value: seen ? (seen.meal ?? '') : titles[0],
      isOptional: true,
      options: [...titles.map(title => /** @type {const} */ ([title, title])), ['', texts.anyMeal]],
    })}
    <fieldset>
      <legend>${texts.days}</legend>
      <div class="row wrap">
        ${DAYS.map((day, at) =>
          formField({ name: day, label: commonTexts.days[at] ?? day, kind: 'tick', value: weekdays.includes(day) }),
        )}
      </div>
    </fieldset>
    <fieldset>
      <legend>${texts.sets}</legend>
      ${setFields(skus, seen?.lines ?? [])}
    </fieldset>
    ${chooser({
      label: texts.handOver,
      options: [
        ['store', texts.atStore],
        ['delivery', texts.delivery],
        ...points.map(point => /** @type {const} */ ([point.pickupPointId, nameOf(point)])),
      ],
      value: current.place,
      choose(place) {
        current.place = place;
        redraw();
      },
    })}${current.place === 'delivery' ? deliveryPart(seen?.delivery) : nothing}`;
}

/** @param {Regular} [regular] */
export function formPart(regular) {
  closeIfLeft();
  if (!form) position.reset(regular?.delivery);
  const current = (form ??= {
    hash: location.hash,
    seen: regular,
    place: regular?.delivery ? 'delivery' : (regular?.pickupPointId ?? 'store'),
    error: '',
  });
  const source = latestMeals();
  const meals = source.value;
  if (!meals) return loadingNote(source);
  if (!meals.length && !regular)
    return html`<a class="note" href="#/menu"><span>${texts.menuFirst}</span>${icon('go')}</a>`;
  const submit = (/** @type {SubmitEvent} */ event) => {
    const values = formValuesOf(event);
    runAction('regular', () =>
      save(current, meals, values).catch(failure => {
        current.error = errorMessage(failure);
      }),
    );
  };
  return repeat(
    [regular?.standingOrderId],
    String,
    () =>
      html`<form class="card" @submit=${submit}>
        <h2>${regular ? texts.edit : texts.add}</h2>
        ${fields(current, meals)}
        <p class="wrong" role="alert">${current.error ? html`${icon('warn')}${current.error}` : nothing}</p>
        <button class="go big" ?disabled=${isRunning('regular')}>
          ${isRunning('regular') ? commonTexts.sending : commonTexts.save}
        </button>
      </form>`,
  );
}
