/// The goods of an order taken at the counter: the search, and the lines with their quantities and weights.
import { formatMoney, errorMessage } from '../shared/i18n.js';
import { redraw, html, icon, live, nothing, showToast, thumbnailsFor } from '../shared/render.js';
import { pricePerWeight, priceOfWeight, weight, usesPounds } from '../shared/weights.js';
import { form, hasLines, refreshQuote } from './counter-form.js';
import { enteredItem, itemName, searchItems } from './goods/search.js';
import { sellingPrice } from './special/price.js';
import { itemOf, readItem, storeState } from './store-state.js';
import { texts } from './texts.js';
import { scaleField, scaleText, toGrams } from './weight-input.js';

/** @typedef {Event & {target: HTMLInputElement}} Input */

const MAX_RESULTS = 6;

/**
 * @param {string} sku
 * @param {number} delta
 */
function add(sku, delta) {
  const count = (form.lines.get(sku) ?? 0) + delta;
  if (count > 0) form.lines.set(sku, count);
  else form.lines.delete(sku);
  form.search = '';
  refreshQuote();
}

/**
 * Reloads an item, because the counter stays open while other devices set and end special prices. If that fails, the
 * loaded price stays.
 * @param {import('../types.js').Item} item
 */
const checkPrice = item =>
  readItem(item.sku).then(
    fresh => {
      if (sellingPrice(fresh).amount !== sellingPrice(item).amount) refreshQuote();
    },
    () => {},
  );

/** @param {import('./item-search.js').Scanned} item */
export function addItem(item) {
  void checkPrice(item);
  if (item.unit !== 'weight') {
    add(item.sku, 1);
    return;
  }
  form.weights.push({ sku: item.sku, grams: item.labelGrams ?? 0 });
  form.search = '';
  refreshQuote();
  if (!item.labelGrams)
    requestAnimationFrame(() =>
      /** @type {HTMLInputElement | undefined} */ ([...document.querySelectorAll('input[name=grams]')].at(-1))?.focus(),
    );
}

const searchResults = () => (form.search.trim() ? searchItems(form.search).slice(0, MAX_RESULTS) : []);

/** @param {KeyboardEvent} event */
function onSearchKey(event) {
  if (event.key !== 'Enter') return;
  event.preventDefault();
  const { search } = form;
  if (event.isComposing || !search.trim()) return;
  enteredItem(search).then(
    item => {
      // A second Enter, or more typing, came before the response.
      if (form.search !== search) return;
      if (item) addItem(item);
      else showToast(searchResults().length ? texts.chooseFromList : texts.noItems);
    },
    failure => showToast(errorMessage(failure)),
  );
}

/** @param {[string, number]} line */
const row = ([sku, quantity]) => {
  const name = itemName(itemOf(sku) ?? { name: sku });
  const item = itemOf(sku);
  const price = item && sellingPrice(item);
  return html`<li>
    ${thumbnailsFor(storeState.items ?? [])(itemOf(sku) ?? {})}<span class="grow"
      ><b>${name}</b>${price ? html`<small>${formatMoney(price)}</small>` : nothing}</span
    >
    <span class="count"
      ><button type="button" aria-label=${texts.oneLess(name)} @click=${() => add(sku, -1)}>−</button
      ><output>${quantity}</output
      ><button type="button" aria-label=${texts.oneMore(name)} @click=${() => add(sku, 1)}>+</button></span
    >
  </li>`;
};

/** @param {{sku: string, grams: number, typed?: string}} line */
function weighedRow(line) {
  const item = itemOf(line.sku);
  const name = itemName(item ?? { name: line.sku });
  return html`<li>
    ${thumbnailsFor(storeState.items ?? [])(item ?? {})}<span class="grow"
      ><b>${name}</b>${
        item
          ? html`<small
              >${pricePerWeight(sellingPrice(item))}${
                line.grams ? ` · ${formatMoney(priceOfWeight(sellingPrice(item), line.grams))}` : ''
              }</small
            >`
          : nothing
      }</span
    >
    <label class="field"
      >${scaleField.label}<input
        name="grams"
        size="6"
        inputmode=${scaleField.mode}
        maxlength=${usesPounds() ? 6 : 5}
        required
        autocomplete="off"
        aria-label=${scaleField.labelOf(name)}
        .value=${live(line.typed ?? scaleText(line.grams))}
        @input=${(/** @type {Input} */ event) => {
          line.typed = event.target.value.normalize('NFKC').replace(usesPounds() ? /[^\d.,]/g : /\D/g, '');
          line.grams = toGrams(line.typed);
          refreshQuote();
        }}
    /></label>
    <button
      type="button"
      class="plain square"
      aria-label=${texts.remove(name)}
      @click=${() => {
        form.weights = form.weights.filter(each => each !== line);
        refreshQuote();
      }}
    >
      ${icon('minus')}
    </button>
  </li>`;
}

/** @param {import('../types.js').Item} item */
function priceAndStock(item) {
  const isWeighed = item.unit === 'weight';
  const price = (isWeighed ? pricePerWeight : formatMoney)(sellingPrice(item));
  return item.uncounted && item.available
    ? price
    : `${price} · ${texts.left(isWeighed ? weight(item.available) : item.available)}`;
}

export const goodsView = () =>
  html`<label class="find"
      >${icon('search')}<input
        type="search"
        aria-label=${texts.findItem}
        placeholder=${texts.nameOrScan}
        autofocus
        .value=${live(form.search)}
        @keydown=${onSearchKey}
        @input=${(/** @type {Input} */ event) => {
          form.search = event.target.value;
          redraw();
        }}
      />${icon('scan')}</label
    >
    ${
      form.search
        ? html`<ul class="card list">
            ${searchResults().map(
              item =>
                html`<li>
                  <button type="button" class="plain grow named" @click=${() => addItem(item)}>
                    ${icon('plus')}${thumbnailsFor(storeState.items ?? [])(item)}<span class="grow"
                      ><b>${itemName(item)}</b><small>${priceAndStock(item)}</small></span
                    >
                  </button>
                </li>`,
            )}
          </ul>`
        : nothing
    }
    ${
      hasLines()
        ? html`<ul class="card list">
            ${[...form.lines].map(row)}${form.weights.map(weighedRow)}
          </ul>`
        : html`<p class="soft">${texts.counter.begin}</p>`
    }`;
