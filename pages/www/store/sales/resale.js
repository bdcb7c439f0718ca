/// Marking the goods of a returned bag that can be sold again.
import { requestJson, requestWithRetry, now } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, nothing } from '../../shared/render.js';
import { polled, polledByKey } from '../../shared/polling.js';
import { goodsText, lineName, packed } from '../../shared/statement/goods.js';
import { card, dayAndTime, shortId } from '../../shared/statement/parts.js';
import { commonTexts } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {() => Promise<unknown>} Reload */

/** How long a returned or cancelled order is listed here, in ms. Older ones are opened from the statement. */
const RECENT = 7 * 86_400_000;

const recent = polled(async () => {
  const since = new Date(now() - RECENT).toISOString();
  const pages = await Promise.all(
    ['returned', 'cancelled'].map(state =>
      fetchAll(`/v1/orders?storeId=${storeState.id}&state=${state}&placedFrom=${since}`),
    ),
  );
  return /** @type {Order[]} */ (pages.flat()).filter(
    order => !order.sandbox && (order.fault === 'resident' || order.fault === 'platform'),
  );
}, 30);

/**
 * @type {(orderId: string) => import('../../shared/polling.js').Polled<import('../../shared/statement/types.js').OrderMoney>}
 */
const moneyOf = polledByKey(orderId => requestJson('GET', `/v1/orders/${orderId}/money`), 120);

/** @param {Order} order */
const isWaiting = order => moneyOf(order.orderId).value?.resalePossible;

/**
 * @param {Order} order
 * @param {Reload} reload
 */
function mark(order, reload) {
  const lines = order.lines.filter(line => packed(line).length);
  openFormDialog({
    title: texts.whichResaleable,
    text: () => html`<p>${texts.resaleMeans}</p>`,
    button: texts.confirm,
    successText: commonTexts.saved,
    fields: lines.map(line => ({ name: `line${line.line}`, label: lineName(line), kind: 'tick' })),
    run: answers =>
      requestWithRetry('POST', `/v1/orders/${order.orderId}/resale`, {
        lines: lines.map(({ line }) => line).filter(line => answers[`line${line}`]),
      }).finally(() => Promise.all([moneyOf(order.orderId).reload(), reload()])),
  });
}

/**
 * @param {Order} order
 * @param {Reload} reload
 */
export const resaleButton = (order, reload) =>
  isWaiting(order) ? html`<button @click=${() => mark(order, reload)}>${texts.checkGoods}</button>` : nothing;

/** @param {Order} order */
const factsOf = ({ orderId, number, pickupPlace, endedAt, updatedAt }) =>
  [
    number ? `#${number}` : shortId(orderId),
    pickupPlace?.pickupPointId && nameOf(pickupPlace),
    dayAndTime(endedAt ?? updatedAt),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Reload} reload */
export function returnedCard(reload) {
  const waiting = (recent().value ?? []).filter(isWaiting);
  return waiting.length
    ? card(
        texts.returned,
        html`<p class="soft">${texts.returnedMeans}</p>
          <ul class="list tasks">
            ${waiting.map(
              order =>
                html` <li>
                  <span class="grow"><b>${goodsText(order)}</b><small>${factsOf(order)}</small></span
                  >${resaleButton(order, reload)}
                </li>`,
            )}
          </ul>`,
        nothing,
        'warn',
      )
    : nothing;
}
