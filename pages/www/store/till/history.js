/// An item's recent changes of stock, with their reasons.
import { requestJson } from '../../shared/api.js';
import { errorMessage, formatDay, formatTime, localDate } from '../../shared/i18n.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { weight } from '../../shared/weights.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('./setting.js').Schemas['StockChange']} Change */

/** @type {{sku: string, changes?: Change[], error?: string}} */
let history = { sku: '' };

/** @param {string} sku */
async function load(sku) {
  /** @type {typeof history} */
  const loading = (history = { sku });
  try {
    loading.changes = (
      await requestJson('GET', `/v1/stores/${storeState.id}/items/${encodeURIComponent(sku)}/stock-history`)
    ).items;
  } catch (failure) {
    loading.error = errorMessage(failure);
  }
  redraw();
}

/** @param {Change} change */
function changeRow({ reason, orderNumber, at, delta, unit }) {
  /** @type {Record<string, string>} */
  const reasons = texts.reasons;
  return html`<li>
    <span class="grow"
      >${reasons[reason] ?? reason}${orderNumber ? ` #${orderNumber}` : ''}<small
        >${formatDay(localDate(at))} ${formatTime(at)}</small
      ></span
    >
    <b>${delta < 0 ? '−' : '+'}${(unit === 'weight' ? weight : String)(Math.abs(delta))}</b>
  </li>`;
}

/** @param {string} sku */
export function stockHistory(sku) {
  const shown = history.sku === sku ? history : null;
  return html`<details
    @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ event) => event.target.open && load(sku)}
  >
    <summary>${texts.recentChanges}</summary>
    ${
      shown?.changes?.length
        ? html`<ul class="list">
            ${shown.changes.map(changeRow)}
          </ul>`
        : html`<p class="soft">${shown?.changes ? texts.noChanges : (shown?.error ?? nothing)}</p>`
    }
  </details>`;
}
