/// Prices, and the buttons that fill the cart. Home, the shop and checkout share them.
import { html, icon, nothing } from '../../shared/render.js';
import { itemPicture } from '../../shared/goods.js';
import { nameOf, localizeSize } from '../../shared/names.js';
import { priceOfWeight, shownGrams, shownUnit, weight, usesPounds } from '../../shared/weights.js';
import { unitPrice } from '../../shared/unit-price.js';
import { formatMoney } from '../../shared/i18n.js';
import { countOf, gramsOf, setQuantity, setWeight } from './basket.js';
import { isAheadOnly, itemOf } from './catalogue.js';
import { openSheet } from './sheets.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ProductSize} Item */
/** @typedef {import('../../types.js').Product} Product */

const FIRST_GRAMS = usesPounds() ? shownGrams() : 500;
const STEP_GRAMS = usesPounds() ? shownGrams() / 4 : 250;

/**
 * Sets a weight to the nearest step, so that rounding to grams does not add up.
 * @param {import('./basket.js').Article} item
 * @param {number} grams
 */
const stepWeight = (item, grams) => setWeight(item, Math.round(Math.round(grams / STEP_GRAMS) * STEP_GRAMS));

/**
 * Renders a price, with a leading currency sign in smaller type.
 * @param {import('../../types.js').Money} price
 * @param {string} [suffix]
 * @param {string} [prefix]
 * @param {import('../../types.js').Money} [former] the price to strike out
 */
export function priceTag(price, suffix = '', prefix = '', former) {
  const [, sign, digits] = /^(\D*)(.*)$/.exec(formatMoney(price)) ?? [];
  return html`<span class="cost"
    >${prefix ? html`<small>${prefix}</small>` : nothing}<i>${sign}</i>${digits}${
      suffix ? html`<small>${suffix}</small>` : nothing
    }${former ? struckOut(former) : nothing}</span
  >`;
}

/** @param {import('../../types.js').Money} price */
export const struckOut = price =>
  html`<s class="former"><span class="sr"> ${texts.was} </span>${formatMoney(price)}</s>`;

/**
 * @param {Item} item
 * @param {boolean} [isCheapest] whether the price stands for several sizes
 */
export function priceOf({ price, formerPrice, unit }, isCheapest = false) {
  if (unit === 'weight')
    return priceTag(
      priceOfWeight(price, shownGrams()),
      `/${texts.unit(shownUnit())}`,
      '',
      formerPrice && priceOfWeight(formerPrice, shownGrams()),
    );
  return isCheapest
    ? priceTag(price, texts.fromAfter, texts.fromBefore, formerPrice)
    : priceTag(price, '', '', formerPrice);
}

/** @param {Item} item */
export const addOne = item =>
  item.unit === 'weight'
    ? stepWeight(item, gramsOf(item) + (gramsOf(item) ? STEP_GRAMS : FIRST_GRAMS))
    : setQuantity(item, countOf(item) + 1);

/**
 * @param {import('./basket.js').Article} item
 * @param {boolean} isWeighed
 */
export function stepper(item, isWeighed) {
  const [count, set, step, first] = isWeighed
    ? [gramsOf(item), stepWeight, STEP_GRAMS, FIRST_GRAMS]
    : [countOf(item), setQuantity, 1, 1];
  const name = nameOf(item);
  const less = (/** @type {Event & {currentTarget: HTMLElement}} */ event) => {
    // Keeps the keyboard focus in the row when this button disappears.
    if (count <= step)
      /** @type {HTMLElement | null} */ (
        event.currentTarget.parentElement?.querySelector('button:last-child')
      )?.focus();
    set(item, count - step);
  };
  return html`<span class="stepper ${isWeighed ? 'weighed' : ''}"
    >${
      count
        ? html`<button class="add" aria-label=${isWeighed ? texts.lighter(name) : texts.oneLess(name)} @click=${less}>
              ${icon('minus')}</button
            ><output aria-label=${isWeighed ? texts.weight : texts.quantity}
              >${isWeighed ? weight(count) : count}</output
            >`
        : nothing
    }<button
      class="add go"
      aria-label=${!count ? texts.add(name) : isWeighed ? texts.heavier(name) : texts.oneMore(name)}
      @click=${() => set(item, count ? count + step : first)}
    >
      ${icon('plus')}
    </button></span
  >`;
}

/**
 * A badge on a button's corner with the quantity in the cart.
 * @param {number} count
 */
export const cartBadge = count =>
  count ? html`<b class="held"><span class="sr">${texts.inCart} </span>${count}</b>` : nothing;

/** @param {Product} product */
export const isSoldOut = product => product.sizes.every(size => size.availability === 'sold_out');

/** @param {Product} product */
export const countIn = ({ sizes }) => sizes.reduce((count, size) => count + countOf(size), 0);

/**
 * The size whose price stands for the product.
 * @param {Product} product
 */
export const shownSize = ({ sizes }) =>
  sizes.find(each => each.availability !== 'sold_out' && !each.soldOutUntil) ??
  sizes.find(each => each.availability !== 'sold_out') ??
  sizes[0];

/**
 * Renders a product's size, or the number of its sizes, with the unit price of the size whose price is shown.
 * @param {Product} product
 * @param {string} [more] a further fact
 * @param {boolean} [hasUnitPrice]
 */
export function sizesOf(product, more, hasUnitPrice = true) {
  const { sizes } = product;
  const [label, ...others] = new Set(sizes.flatMap(({ size }) => size ?? []));
  const shown = shownSize(product);
  return [
    others.length ? texts.sizeCount(others.length + 1) : label && localizeSize(label),
    hasUnitPrice && shown && unitPrice(shown),
    sizes[0]?.unit === 'weight' && texts.byWeight,
    sizes.every(size => size.soldOutUntil) ? texts.soldOutToday : sizes.every(isAheadOnly) && texts.aheadOnly,
    more,
  ]
    .filter(Boolean)
    .map((fact, at) => html`${at ? ' · ' : ''}<span class="fact">${fact}</span>`);
}

/**
 * A product's picture, with the discount of the size whose price is shown.
 * @param {Product} product
 */
export function productPicture(product) {
  const { price, formerPrice } = shownSize(product) ?? {};
  const percent = price && formerPrice && Math.floor((100 * (formerPrice.amount - price.amount)) / formerPrice.amount);
  return html`${itemPicture(product)}${percent ? html`<span class="discount">${texts.discount(percent)}</span>` : nothing}`;
}

/**
 * The product's name as a button that opens its details. Its tap area covers the whole row or tile.
 * @param {Product} product
 */
export const nameButton = product =>
  html`<button class="opener" aria-haspopup="dialog" @click=${() => openSheet('item', product)}>
    ${nameOf(product)}
  </button>`;

/**
 * Stores can give one name to goods of their own, such as bread.
 * @param {Item[]} sizes
 */
export const chooseText = (sizes, forSizes = texts.chooseSize) =>
  sizes.every(({ size }) => size === sizes[0]?.size) && sizes[0]?.storeId !== sizes[1]?.storeId
    ? texts.chooseStore
    : forSizes;

/** @param {Product} product */
export function buyRow(product) {
  const { sizes } = product;
  const size = shownSize(product);
  if (!size) return nothing;
  if (isSoldOut(product))
    return html`<div class="buy">${priceOf(size)}<span class="chip off">${texts.soldOut}</span></div>`;
  if (sizes.length === 1)
    return html`<div class="buy">${priceOf(size)}${stepper(itemOf(product, size), size.unit === 'weight')}</div>`;
  return html`<div class="buy">
    ${priceOf(size, true)}<button
      class="add go worded"
      aria-haspopup="dialog"
      @click=${() => openSheet('item', product)}
    >
      ${chooseText(sizes, texts.sizes)}<span class="sr"> ${nameOf(product)}</span>${cartBadge(countIn(product))}
    </button>
  </div>`;
}
