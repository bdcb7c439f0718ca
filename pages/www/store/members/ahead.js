/// The form with which the clerk orders a coming meal for a member. The amount is confirmed before the order is placed.
import { newIdempotencyKey, requestJson, requestWithRetry } from '../../shared/api.js';
import { chooser, formValuesOf, isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { UserError, errorMessage, formatMoney, localDate } from '../../shared/i18n.js';
import { inLanguage } from '../../shared/names.js';
import { html, icon, nothing, redraw, repeat } from '../../shared/render.js';
import { titleOf, windowText } from '../../shared/rounds/round.js';
import { appliesOn } from '../../shared/subsidy.js';
import { deliveryOf, deliveryPart, linesOf, position, setFields } from '../regulars/fields.js';
import { texts as regularTexts } from '../regulars/texts.js';

import { texts as storeTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {{card: string, allowance: import('../../types.js').Allowance}} Member */

let form = { card: '', roundId: '', isDelivery: false, error: '' };

/** @param {Partial<typeof form>} change */
function edit(change) {
  form = { ...form, error: '', ...change };
  redraw();
}

/**
 * @param {Member['allowance']} allowance
 * @param {Round} meal
 */
const isSubsidised = (allowance, { window }) => appliesOn(allowance, localDate(window.start));

/** @param {Round} meal */
const mealText = meal =>
  [windowText(meal), titleOf(meal), inLanguage(meal.place, meal.secondPlace)].filter(Boolean).join(' · ');

/**
 * @param {Member} member
 * @param {Round} meal
 * @param {import('../../shared/forms.js').FormValues} values
 * @param {() => Promise<unknown>} reload
 */
async function confirm({ card, allowance }, meal, values, reload) {
  const name = allowance.memberName.slice(0, 40);
  const door = form.isDelivery ? await deliveryOf(values) : undefined;
  const request = {
    roundId: meal.roundId,
    entered: true,
    card: isSubsidised(allowance, meal) ? card : undefined,
    fulfilment: door ? 'delivery' : 'pickup',
    lines: linesOf(values),
  };
  /** @type {import('../../types.js').Quote} */
  const quote = await requestJson('POST', '/v1/quotes', {
    key: newIdempotencyKey(),
    body: { ...request, destination: door?.point },
  });
  /** @type {Record<string, string>} */
  const reasons = storeTexts.counter.reasons;
  if (!quote.serviceable || !quote.total) throw new UserError(reasons[quote.reason ?? ''] ?? storeTexts.counter.cannot);
  const waived = Math.max(0, (quote.deliveryFee?.amount ?? 0) - (door?.fee?.amount ?? Infinity));
  const total = { ...quote.total, amount: quote.total.amount - waived };
  const key = newIdempotencyKey();
  const order = {
    ...request,
    bagName: name,
    payment: { method: 'cash' },
    totalAtMost: total,
    ...(door && {
      destination: { point: door.point, address: door.address },
      recipient: { name, phone: door.phone, note: door.note },
      deliveryFee: door.fee,
    }),
  };
  openFormDialog({
    title: name,
    text: () =>
      html`<p>${mealText(meal)}</p>
        <p class=${quote.subsidy?.amount ? '' : 'hot'}>
          ${quote.subsidy?.amount ? texts.subsidised(formatMoney(quote.subsidy)) : texts.fullPrice}
        </p>
        <p><b>${texts.paysThen(formatMoney(total))}</b></p>`,
    button: texts.placeOrder,
    successText: texts.ordered,
    run: () => requestWithRetry('POST', '/v1/orders', order, { key }).then(reload),
  });
}

/**
 * @param {Member} member
 * @param {Round[]} meals the open ones, earliest first
 * @param {() => Promise<unknown>} reload
 */
export function aheadForm(member, meals, reload) {
  const { card, allowance } = member;
  if (form.card !== card) {
    form = { card, roundId: '', isDelivery: false, error: '' };
    position.reset();
  }
  const meal =
    meals.find(({ roundId }) => roundId === form.roundId) ??
    meals.find(
      each => isSubsidised(allowance, each) && !allowance.orders?.some(order => order.roundId === each.roundId),
    ) ??
    meals[0];
  if (!meal) return nothing;
  const skus = meal.skus.filter(sku => allowance.goods.some(good => good.sku === sku));
  const submit = (/** @type {SubmitEvent} */ event) => {
    const values = formValuesOf(event);
    runAction('ahead', () =>
      confirm(member, meal, values, () => reload().then(() => edit({ roundId: '' }))).catch(failure =>
        edit({ error: errorMessage(failure) }),
      ),
    );
  };
  return repeat(
    [card],
    String,
    () =>
      html`<form class="stack" @submit=${submit}>
        ${chooser({ label: regularTexts.meal, options: meals.map(each => [each.roundId, mealText(each)]), value: meal.roundId, choose: roundId => edit({ roundId }) })}
        <p class="soft">${meal.menu}</p>
        ${skus.length ? setFields(skus, skus.length === 1 ? skus.map(sku => ({ sku, quantity: 1 })) : []) : html`<p class="note">${texts.noSets}</p>`}
        <label class="tick"
          ><input
            type="checkbox"
            @change=${() => edit({ isDelivery: !form.isDelivery })}
            .checked=${form.isDelivery}
          /><span>${regularTexts.delivery}</span></label
        >
        ${form.isDelivery ? deliveryPart() : nothing}
        <p class="wrong" role="alert">${form.error ? html`${icon('warn')}${form.error}` : nothing}</p>
        <button class="go" ?disabled=${isRunning('ahead')}>${texts.showAmount}</button>
      </form>`,
  );
}
