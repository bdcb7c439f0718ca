/// "Sold through Yike": a day's goods with their barcodes, to ring up in the store's own till or to export.
import { toMajor } from '../../shared/amounts.js';
import { now, requestJson } from '../../shared/api.js';
import { barcode } from '../../shared/barcode.js';
import { download, toCsv } from '../../shared/csv.js';
import { addDays, commonTexts, errorMessage, formatMoney, localDate } from '../../shared/i18n.js';
import { polledByKey, startPolling } from '../../shared/polling.js';
import { html, nothing, redraw, showToast } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { usesPounds, weight } from '../../shared/weights.js';
import { storeState } from '../store-state.js';
import { STOCK_GRAMS, fromGrams } from '../weight-input.js';
import { tillQuestion } from './question.js';
import { texts } from './texts.js';

await loadStyles(new URL('sold.css', import.meta.url));

/** @typedef {import('./setting.js').Schemas['GoodsSoldItem']} Goods */

const AMOUNTS = /** @type {const} */ (['sold', 'soldAtCounter', 'returned', 'missing']);

/** @type {(day: string) => import('../../shared/polling.js').Polled<{items: Goods[]}>} */
const goodsOf = polledByKey(day => requestJson('GET', `/v1/stores/${storeState.id}/goods-sold?date=${day}`), 15);

/** The chosen day; empty for today. */
let chosen = '';

/** @param {string} day */
function choose(day) {
  chosen = day;
  redraw();
}

/** @param {Goods} goods */
function fileRow(goods) {
  const isWeighed = goods.unit === 'weight';
  const amounts = [goods.sold - goods.returned, ...AMOUNTS.map(name => goods[name])];
  return [
    goods.sku,
    goods.barcode,
    goods.name,
    isWeighed ? (usesPounds() ? 'lb' : 'kg') : '',
    ...amounts.map(amount => (isWeighed ? fromGrams(amount, STOCK_GRAMS) : amount)),
    goods.total && toMajor(goods.total.amount, goods.total.currency),
  ];
}

/** @param {Goods} goods */
function goodsRow(goods) {
  const format = (/** @type {number} */ amount) =>
    (amount < 0 ? '−' : '') + (goods.unit === 'weight' ? weight : String)(Math.abs(amount));
  const parts = AMOUNTS.filter(name => goods[name]).map(name => `${texts.columns[name]} ${format(goods[name])}`);
  return html`<li>
    <span class="grow"><b>${goods.name}</b><small>${parts.join(' · ')}</small></span>
    <span class="amounts"
      ><b class="say">${format(goods.sold - goods.returned)}</b
      ><small class="line">${goods.total && formatMoney(goods.total)}</small></span
    >
    <span class="scannable"
      >${goods.barcode ? barcode(goods.barcode) : nothing}<small
        >${goods.barcode ?? `${texts.columns.sku} ${goods.sku}`}</small
      ></span
    >
  </li>`;
}

startPolling();

export function soldPage() {
  const today = localDate(now());
  const day = chosen || today;
  const { value, error } = goodsOf(day);
  const items = value?.items ?? [];
  const save = () =>
    download(`${texts.soldThroughYike} ${day}.csv`, toCsv([Object.values(texts.columns), ...items.map(fileRow)]));
  return html`<main class="sold">
    <section class="card" aria-label=${texts.soldThroughYike}>
      <h2>${texts.soldThroughYike}</h2>
      <div class="row wrap">
        <button @click=${() => choose(addDays(day, -1))}>${texts.dayBefore}</button>
        <input
          type="date"
          aria-label=${texts.day}
          max=${today}
          .value=${day}
          @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) => choose(event.target.value)}
        />
        <button ?disabled=${!items.length} @click=${save}>${texts.exportDay}</button>
      </div>
      <p class="soft">${texts.soldMeans}</p>
      ${error ? html`<p class="wrong" role="alert">${errorMessage(error)}</p>` : nothing}
      ${
        items.length
          ? html`<ul class="list">
              ${items.map(goodsRow)}
            </ul>`
          : value && html`<p><b>${texts.nothingSold}</b></p>`
      }
    </section>
    ${value && html`<section class="card">${tillQuestion(() => showToast(commonTexts.saved))}</section>`}
  </main>`;
}
