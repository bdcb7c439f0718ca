/// The columns of every table of orders. They name no buyer, because reading a buyer's details is audit-logged.
/// A polled list with buyers would fill that log, and hide the reads that matter.
import { requestJson } from '../../shared/api.js';
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { pageQuery } from '../../shared/lists.js';
import { polledByKey } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { dataTable, noValue } from '../../shared/table/table.js';
import { timeText } from '../figures.js';
import { courierName, recordLink, storeNameOf } from '../lists.js';
import { dueAt, itemCount, minutesLate, minutesTaken, numberOf, orderChip, paymentText } from './state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../shared/polling.js').Polled<{items: Order[], nextCursor?: string}>} OrderPage */

const PICTURES = 3;
const LATEST = 5;

const goods = lazyView(
  () => import('../../shared/goods.js'),
  () => html`<span class="good"></span>`,
);

/** @type {(query: string) => OrderPage} */
export const orderPages = polledByKey(query => requestJson('GET', `/v1/orders?contacts=false&${query}`), 10);

/** @param {Order} order */
function arrival(order) {
  const due = dueAt(order);
  if (order.fulfilment === 'pickup') return texts.types.pickup;
  if (order.state === 'completed' && order.endedAt)
    return html`${timeText(order.endedAt)}<small>${order.window ? '' : texts.took(minutesTaken(order))}</small>`;
  if (order.endedAt || !due) return noValue;
  return minutesLate(order)
    ? html`<b class="hot">${texts.late(minutesLate(order))}</b
        ><small>${texts.due(timeText(order.promiseAt ?? due))}</small>`
    : texts.by(timeText(due));
}

/** @type {import('../../shared/table/table.js').Column<Order>[]} */
export const COLUMNS = [
  { label: texts.order, cell: numberOf },
  {
    label: texts.store,
    cell: ({ onlyStoreId, storeId = onlyStoreId, storeName }) =>
      storeId ? html`<span class="cut">${storeNameOf({ storeId, storeName })}</span>` : noValue,
  },
  { label: texts.status, cell: orderChip },
  {
    name: 'items',
    label: texts.items,
    cell: order =>
      html`<span class="pics"
        >${order.lines.slice(0, PICTURES).map(line => goods(m => m.itemPicture(line)))}<small
          >${commonTexts.pieces(itemCount(order))}</small
        ></span
      >`,
  },
  { name: 'placed', label: texts.placed, cell: order => timeText(order.placedAt) },
  { name: 'arrival', label: texts.arrival, cell: arrival },
  {
    name: 'courier',
    label: texts.courier,
    cell: ({ delivery }) => (delivery?.handledBy ? texts.storeStaff : courierName(delivery?.courierId) || noValue),
  },
  {
    label: texts.total,
    isNumber: true,
    cell: order => html`<b>${formatMoney(order.total)}</b><small>${paymentText(order)}</small>`,
  },
];

/**
 * The latest orders of a store, a platform or a resident.
 * @param {string} query the filter of `GET /v1/orders`
 * @param {string} allLink
 */
export function latestOrders(query, allLink) {
  const source = orderPages(`${query}&${pageQuery(LATEST)}`);
  const hidden = ['arrival', 'courier', query.startsWith('storeId') ? '' : 'items'];
  return html`<div class="latest">
    ${dataTable({
      label: texts.latest,
      title: texts.latest,
      aside: source.value?.items.length ? html`<a href=${allLink}>${texts.allOrders}</a>` : nothing,
      isPlain: true,
      source,
      rows: source.value?.items,
      key: order => order.orderId,
      href: order => recordLink('orders', order.orderId),
      empty: { icon: 'bag', text: texts.noOrders },
      columns: COLUMNS.filter(({ name, label }) =>
        name ? !hidden.includes(name) : label !== texts.store || !query.startsWith('storeId'),
      ),
    })}
  </div>`;
}
