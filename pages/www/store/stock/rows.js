/// The columns of the stock list.
import { now, requestWithRetry } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { itemPicture } from '../../shared/goods.js';
import { formatEnd, lastDay } from '../../shared/end-time.js';
import { commonTexts, errorMessage, formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { html, live, nothing, showToast } from '../../shared/render.js';
import { priceOfWeight, pricePerWeight, shownGrams, weight } from '../../shared/weights.js';
import { itemName } from '../goods/search.js';
import { goodsTexts } from '../goods/texts.js';
import { specialOf } from '../special/price.js';
import { texts as specialTexts } from '../special/texts.js';
import { replaceItem, storeState } from '../store-state.js';
import { markOf, saleBlockerOf } from '../terms/obstacle.js';
import { texts as termsTexts } from '../terms/texts.js';
import { STOCK_GRAMS } from '../weight-input.js';
import { openCount } from './count.js';
import { soldOutButtons, soldOutPeriod } from './sold-out.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Item} Item */

/** The most pieces, kilograms or pounds of the API's state `low`. */
const LOW_STOCK = 5;

/**
 * @param {Item} item
 * @param {number} amount pieces or grams
 */
const formatAmount = (item, amount) => (item.unit === 'weight' ? weight(amount) : amount);

/** @param {Item} item */
function note(item) {
  const { shortage, missingSince, onSale, kept, counterOnly } = item;
  const problems = [
    shortage > 0 && texts.ordersNeed(formatAmount(item, shortage)),
    missingSince
      ? item.uncounted
        ? texts.marked[soldOutPeriod(item)]
        : goodsTexts.missingSince(`${formatDay(localDate(missingSince))} ${formatTime(missingSince)}`)
      : onSale !== false && saleBlockerOf(item, storeState.profile),
  ].filter(Boolean);
  if (problems.length) return problems.map(problem => html`<small class="hot">${problem}</small>`);
  const text = onSale === false ? texts.offSale : kept ? termsTexts.kept : counterOnly && termsTexts.counterOnly;
  return text ? html`<small>${text}</small>` : nothing;
}

/** @param {Item} item */
const markNote = item => (item.licenceEvidence ? html`<small>${markOf(item)}</small>` : nothing);

/**
 * The item's price, which opens the dialog for its special price.
 * @param {Item} item
 * @param {(item: Item) => unknown} editSpecial
 */
function priceButton(item, editSpecial) {
  const format = item.unit === 'weight' ? pricePerWeight : formatMoney;
  const special = specialOf(item);
  const day = special && lastDay(special.until);
  return html`<button class="plain priced" aria-haspopup="dialog" @click=${() => editSpecial(item)}>
    ${
      special && day
        ? html`<span
              ><b class="hot">${format(special.price)}</b>
              <s>${formatMoney(item.unit === 'weight' ? priceOfWeight(item.price, shownGrams()) : item.price)}</s></span
            ><small
              >${specialTexts.until(day === localDate(now()) ? formatEnd(special.until, () => '') : formatDay(day))}</small
            >`
        : html`<span>${format(item.price)}</span><small>${specialTexts.setSpecial}</small>`
    }
  </button>`;
}

/** @param {Item} item */
function stockCell(item) {
  const { available, reserved, missingSince, onSale } = item;
  if (item.uncounted)
    return html`<small class="uncounted">${texts.notCounted}</small
      >${reserved ? html`<small>${texts.reserved(formatAmount(item, reserved))}</small>` : nothing}`;
  const isLow = onSale !== false && available <= Math.round(LOW_STOCK * (item.unit === 'weight' ? STOCK_GRAMS : 1));
  return html`<b class=${isLow ? 'hot' : ''}>${formatAmount(item, available)}</b>${
      reserved
        ? html`<small>${texts.reserved(formatAmount(item, reserved))}</small>`
        : isLow && !missingSince
          ? html`<small class="hot">${available ? texts.views.low : texts.views.out}</small>`
          : nothing
    }`;
}

/**
 * @param {Item} item
 * @param {boolean} onSale
 * @param {() => unknown} changed
 */
async function setOnSale({ sku }, onSale, changed) {
  replaceItem(
    await requestWithRetry('PUT', `/v1/stores/${storeState.id}/items/${encodeURIComponent(sku)}/availability`, {
      onSale,
    }),
  );
  changed();
}

/**
 * Takes an item off sale in one tap. Accepted orders keep their goods.
 * @param {Item} item
 * @param {() => unknown} changed
 */
function saleSwitch(item, changed) {
  const isOn = item.onSale !== false;
  const needsCount = Boolean(item.missingSince) && !item.uncounted;
  const toggle = () =>
    runAction(item.sku, async () => {
      await setOnSale(item, !isOn, changed);
      if (isOn)
        showToast(texts.takenOffSale(itemName(item)), () =>
          setOnSale(item, true, changed).catch(failure => showToast(errorMessage(failure))),
        );
    });
  return html`<label class="switch"
    ><input
      type="checkbox"
      role="switch"
      aria-label=${texts.isForSale(itemName(item))}
      .checked=${live(isRunning(item.sku) ? !isOn : isOn && !needsCount)}
      ?disabled=${needsCount}
      @change=${toggle}
  /></label>`;
}

/**
 * @param {(item: Item) => unknown} edit opens the item's form
 * @param {(item: Item) => unknown} editSpecial
 * @param {() => unknown} changed
 * @returns {import('../../shared/table/table.js').Column<Item>[]}
 */
export const stockColumns = (edit, editSpecial, changed) => [
  {
    label: texts.item,
    cell: item =>
      html`<button class="plain named" @click=${() => edit(item)}>
        ${itemPicture(item)}<b>${itemName(item)}${note(item)}${markNote(item)}</b>
      </button>`,
  },
  {
    label: commonTexts.price,
    isNumber: true,
    cell: item => priceButton(item, editSpecial),
  },
  { label: texts.inStock, isNumber: true, cell: stockCell },
  {
    label: goodsTexts.countIt,
    isNumber: true,
    isLabelHidden: true,
    cell: item =>
      item.uncounted
        ? soldOutButtons(item, changed)
        : html`<button class=${item.missingSince || item.shortage ? 'go' : ''} @click=${() => openCount(item)}>
            ${goodsTexts.countIt}
          </button>`,
  },
  { label: texts.forSale, isNumber: true, cell: item => saleSwitch(item, changed) },
];
