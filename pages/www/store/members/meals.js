/// A member's meals on the card's page: handing over today's, and ordering the coming ones.
import { now, requestJson, requestWithRetry } from '../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts, formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { allOf } from '../../shared/lists.js';
import { cachedResource } from '../../shared/polling.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { canJoin, comingMealsPath } from '../../shared/rounds/round.js';
import { itemName } from '../goods/search.js';
import { itemOf, storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('./ahead.js').Member} Member */
/** @typedef {NonNullable<Member['allowance']['orders']>[number]} Order */

const ahead = lazyView(
  () => import('./ahead.js'),
  () => /** @type {unknown} */ (html`<p class="ghost"></p>`),
);

/** @param {Order} order */
const isToday = ({ start }) => localDate(start) <= localDate(now());

/** @param {Member} member */
export const todaysOrders = ({ allowance }) => (allowance.orders ?? []).filter(isToday);

/** @param {Member} member */
async function reload(member) {
  member.allowance = await requestJson('POST', '/v1/card-lookups', {
    body: { storeId: storeState.id, card: member.card },
  });
  redraw();
}

/** @param {Order} order */
const facts = ({ start, lines, fulfilment, place }) =>
  html`<span class="grow"
    ><b
      >${lines.map(line => `${itemName(itemOf(line.sku) ?? { name: line.sku })} ×\u00a0${line.quantity}`).join(commonTexts.comma)}</b
    ><small
      >${[`${formatDay(localDate(start))} ${formatTime(start)}`, fulfilment === 'delivery' ? texts.delivered : place]
        .filter(Boolean)
        .join(' · ')}</small
    ></span
  >`;

/** @param {Order} order */
const pathOf = ({ roundId, orderId }) => `/v1/rounds/${roundId}/bags/${orderId}`;

/**
 * @param {Member} member
 * @param {() => void} close
 */
export const todaysPart = (member, close) =>
  todaysOrders(member).map(order => {
    const canHandOver = order.fulfilment === 'pickup' && ['accepted', 'ready'].includes(order.state);
    const done = order.due
      ? texts.done(member.allowance.memberName, formatMoney(order.due))
      : texts.handedOver(member.allowance.memberName);
    const handOver = () =>
      runAction('meal', () => requestWithRetry('POST', `${pathOf(order)}/hand-over`).then(close), done);
    return html`<section class="card">
      <h3>${texts.orderedForToday}</h3>
      <p>${facts(order)}</p>
      ${
        canHandOver
          ? html`<button class="go big" ?disabled=${isRunning('meal')} @click=${handOver}>
              ${order.due ? texts.take(formatMoney(order.due)) : texts.handOver}
            </button>`
          : order.fulfilment === 'pickup'
            ? html`<p class="soft">${texts.afterCutOff}</p>`
            : nothing
      }
    </section>`;
  });

/**
 * @param {Member} member
 * @param {Order} order
 */
const askToCancel = (member, order) =>
  openFormDialog({
    title: texts.cancel,
    text: () => html`<p>${facts(order)}</p>`,
    button: texts.cancel,
    isDestructive: true,
    run: () => requestWithRetry('POST', `${pathOf(order)}/cancel`).then(() => reload(member)),
  });

/** @type {Member | undefined} */
let unfoldedFor;

/** @param {Member} member */
export const isOrderingAhead = member => member === unfoldedFor;

/** @param {Member} member */
export function comingPart(member) {
  /** @type {import('../../types.js').Round[]} */
  const all = cachedResource(allOf(comingMealsPath(storeState.id)))?.items ?? [];
  const meals = all.filter(canJoin).sort((one, other) => Date.parse(one.window.start) - Date.parse(other.window.start));
  const coming = (member.allowance.orders ?? []).filter(order => !isToday(order));
  const unfold = () => {
    unfoldedFor = member;
    redraw();
  };
  return meals.length || coming.length
    ? html`<section class="card">
        <h3>${texts.comingMeals}</h3>
        <ul class="list">
          ${coming.map(order => html`<li>${facts(order)}<button class="plain" @click=${() => askToCancel(member, order)}>${texts.cancel}</button></li>`)}
        </ul>
        ${
          isOrderingAhead(member)
            ? ahead(module => module.aheadForm(member, meals, () => reload(member)))
            : meals.length
              ? html`<button @click=${unfold}>${texts.orderAhead}</button>`
              : nothing
        }
      </section>`
    : nothing;
}
