/// The buttons that mark an item without a count as sold out, and put it back on sale.
import { requestWithRetry } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { errorMessage } from '../../shared/i18n.js';
import { html, showToast } from '../../shared/render.js';
import { itemName } from '../goods/search.js';
import { replaceItem, storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Item} Item */
/** @typedef {keyof typeof texts.mark} Period */

/**
 * @param {Item} item
 * @returns {Period}
 */
export const soldOutPeriod = item =>
  item.soldOutUntil ? 'today' : item.missingSince ? 'until_further_notice' : 'none';

/**
 * @param {Item} item
 * @param {() => unknown} changed
 */
export function soldOutButtons(item, changed) {
  const current = soldOutPeriod(item);
  const save = async (/** @type {Period} */ period) => {
    replaceItem(
      await requestWithRetry('PUT', `/v1/stores/${storeState.id}/items/${encodeURIComponent(item.sku)}/sold-out`, {
        period,
      }),
    );
    changed();
  };
  const mark = (/** @type {Period} */ period) =>
    runAction(`sold-out ${item.sku}`, async () => {
      await save(period);
      showToast(`${itemName(item)} · ${texts.marked[period]}`, () =>
        save(current).catch(failure => showToast(errorMessage(failure))),
      );
    });
  /** @type {(period: Period, look: string) => unknown} */
  const button = (period, look) =>
    html`<button class=${look} ?disabled=${isRunning(`sold-out ${item.sku}`)} @click=${() => mark(period)}>
      ${texts.mark[period]}
    </button>`;
  // Each state has its own template, so that its buttons are new elements and ignore the second tap of a double tap.
  if (current === 'none') return html`<div class="sold-out">${button('today', '')}</div>`;
  return current === 'today'
    ? html`<div class="sold-out">${button('none', 'go')}${button('until_further_notice', 'plain')}</div>`
    : html`<div class="sold-out">${button('none', 'go')}</div>`;
}
