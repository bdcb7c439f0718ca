/// The dialog that records one item's stock count.
import { formValuesOf, isRunning, runAction } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { html, modal, redraw } from '../../shared/render.js';
import { usesPounds, weight } from '../../shared/weights.js';
import { itemName } from '../goods/search.js';
import { goodsTexts } from '../goods/texts.js';
import { readItem, saveStockCount } from '../store-state.js';
import { texts as storeTexts } from '../texts.js';
import { STOCK_GRAMS } from '../weight-input.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Item} Item */

/** Stops a barcode that was scanned into the field. */
const MAX_COUNT = 1_000_000;

/** @type {Item | null} */
let counted = null;

/** @param {Item | null} item */
function show(item) {
  counted = item;
  redraw();
}

/** @param {Item} item */
export function openCount(item) {
  show(item);
  // Sales change the stock. If the request fails, the listed figure stays.
  readItem(item.sku).then(
    fresh => counted === item && show(fresh),
    () => {},
  );
}

/**
 * @param {Item} item
 * @param {SubmitEvent} event
 */
function save({ sku, unit }, event) {
  const quantity = Math.round(Number(formValuesOf(event).count) * (unit === 'weight' ? STOCK_GRAMS : 1));
  const send = async () => {
    await saveStockCount(sku, quantity);
    if (counted?.sku === sku) show(null);
  };
  runAction(`count ${sku}`, send, commonTexts.saved);
}

/** The dialog; null while it is closed. */
export function countSheet() {
  const item = counted;
  if (!item) return null;
  const isWeighed = item.unit === 'weight';
  const isSending = isRunning(`count ${item.sku}`);
  return modal(
    itemName(item),
    html`<form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => save(item, event)}>
      <label class="field"
        >${isWeighed ? (usesPounds() ? goodsTexts.pounds : goodsTexts.kilograms) : storeTexts.onTheShelf}<input
          class="mid"
          name="count"
          type="number"
          inputmode=${isWeighed ? 'decimal' : 'numeric'}
          step=${isWeighed ? 0.001 : 1}
          min="0"
          max=${MAX_COUNT}
          required
          autofocus
          autocomplete="off"
      /></label>
      <p class="soft">${texts.countMeans(isWeighed ? weight(item.onHand) : String(item.onHand))}</p>
      <button class="go big" ?disabled=${isSending}>${isSending ? commonTexts.sending : commonTexts.save}</button>
    </form>`,
    () => show(null),
  );
}
