/// Finds an item in a long catalogue: a search, tiles for common searches, and a form for what is not listed.
import { itemPicture } from '../../../shared/goods.js';
import { formatMoney } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { html, icon, live, nothing, redraw, repeat } from '../../../shared/render.js';
import { withData } from '../../shared/cache.js';
import { typedSearch } from '../../shared/search.js';
import { OTHER_CODES, listedItems, offeredItems } from '../services.js';
import { stepper } from './controls.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').PickupItem} Item */
/**
 * The items of the pickup that is being booked or changed.
 * @typedef {object} Basket
 * @property {(code: string) => number} count
 * @property {(item: Item, step: number, description?: string) => void} add a negative step removes
 * @property {boolean} hasRoom
 */

/** A catalogue with more items than this is searched. */
const MOST_WITHOUT_SEARCH = 12;
const TILES = 9;
const MAX_LENGTH = 80;
/** An import gives cabinets the wardrobe's shape, in another colour. */
const CABINET = 'goods/wardrobe/gold';

const search = typedSearch((new URLSearchParams(location.search).get('q') ?? '').slice(0, MAX_LENGTH), () => {
  other = undefined;
  showsAll = false;
});
let showsAll = false;
/** @type {{code?: string, description?: string} | undefined} the form for something else */
let other;

export const isLongCatalogue = () => listedItems().length > MOST_WITHOUT_SEARCH;

/** Whether the finder shows results or a form, which then come before the chosen items. */
export const isFinding = () => Boolean(search.query || showsAll || other);

/** @param {string} [text] */
export function searchFor(text = '') {
  search.clear();
  Object.assign(search, { typed: text, query: text });
  other = undefined;
  showsAll = false;
  redraw();
}

/** @param {KeyboardEvent & {target: HTMLInputElement}} event */
function keepFormOpen(event) {
  if (event.key !== 'Enter' || event.isComposing) return;
  event.preventDefault();
  event.target.blur();
}

export const searchField = () =>
  html`<label class="find item-search"
    >${icon('search')}<input
      type="search"
      enterkeyhint="search"
      maxlength=${MAX_LENGTH}
      aria-label=${texts.findItem}
      placeholder=${texts.findItemExamples}
      .value=${live(search.typed)}
      @input=${search.onInput}
      @keydown=${keepFormOpen}
    />${search.typed ? html`<button type="button" class="plain square" aria-label=${texts.clearSearch} @click=${() => searchFor()}>${icon('close')}</button>` : nothing}</label
  >`;

/**
 * What one item earns or costs; of several, the highest credit or else the lowest price.
 * @param {Item[]} items
 */
function priceTag(items) {
  const terms = items.flatMap(item => item.terms.slice(0, 1));
  const [credit] = terms.map(each => each.credit).sort((one, next) => next.amount - one.amount);
  const [price] = terms.map(each => each.price).sort((one, next) => one.amount - next.amount);
  const differ = new Set(terms.map(each => each.credit.amount - each.price.amount)).size > 1;
  if (credit?.amount)
    return html`<small class="gain">${(differ ? texts.getUpTo : texts.get)(formatMoney(credit))}</small>`;
  return html`<small
    >${price && (price.amount || differ) ? (differ ? texts.payFrom : texts.pay)(formatMoney(price)) : texts.free}</small
  >`;
}

/**
 * Marks the longest part of the search text that a name has.
 * @param {string} name
 */
function marked(name) {
  const parts = search.query
    .toLowerCase()
    .split(/\s+/)
    .flatMap(word =>
      /\p{Script=Han}/u.test(word) ? [...word].map((_, from) => word.slice(from)) : word.length > 2 ? [word] : [],
    );
  const [part] = parts.filter(each => name.toLowerCase().includes(each)).sort((one, next) => next.length - one.length);
  if (!part) return name;
  const at = name.toLowerCase().indexOf(part);
  return html`${name.slice(0, at)}<mark>${name.slice(at, at + part.length)}</mark>${name.slice(at + part.length)}`;
}

/**
 * @param {Item[]} items
 * @param {Basket} basket
 */
const itemList = (items, basket) =>
  html`<ul class="card list found">
    ${repeat(
      items,
      item => item.code,
      item => {
        const count = basket.count(item.code);
        const more = basket.hasRoom && (() => basket.add(item, 1));
        return html`<li>
          ${itemPicture({ picture: item.picture })}<span class="grow">${marked(nameOf(item))}${priceTag([item])}</span
          >${stepper(nameOf(item), count ? html`<output>${count}</output>` : null, () => basket.add(item, -1), more)}
        </li>`;
      },
    )}
  </ul>`;

const sizes = () => OTHER_CODES.flatMap(code => offeredItems().filter(item => item.code === code));

/** @param {{code?: string, description?: string}} change */
function updateOther(change) {
  other = { ...other, ...change };
  redraw();
}

/** @param {Basket} basket */
function otherForm(basket) {
  const chosen = sizes().find(item => item.code === other?.code);
  const description = other?.description ?? search.query;
  const priceOf = (/** @type {Item} */ { terms }) => {
    const price = terms.at(-1)?.price;
    return price?.amount ? formatMoney(price) : texts.free;
  };
  const add = () => {
    if (!chosen) return;
    basket.add(chosen, 1, description.trim());
    searchFor();
  };
  return html`<fieldset class="card sizes">
      <legend class="sr">${texts.chooseSize}</legend>
      ${sizes().map(item => {
        const [size, example] = texts.sizes[/** @type {keyof typeof texts.sizes} */ (item.code)];
        return html`<label class="tick row"
          ><input
            type="radio"
            name="size"
            .checked=${live(item === chosen)}
            @change=${() => updateOther({ code: item.code })}
          /><span class="grow">${size}<small>${example}</small></span
          ><b>${priceOf(item)}</b></label
        >`;
      })}
    </fieldset>
    <label class="field"
      >${texts.whatIsIt}<input
        maxlength=${MAX_LENGTH}
        autocomplete="off"
        .value=${live(description)}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => updateOther({ description: target.value })}
        @keydown=${keepFormOpen}
    /></label>
    <button
      type="button"
      class="add-other"
      ?disabled=${!chosen || !description.trim() || !basket.hasRoom}
      @click=${add}
    >
      ${icon('plus')}${chosen ? texts.addFor(priceOf(chosen)) : texts.chooseSize}
    </button>
    <small>${texts.aboutOther}</small>`;
}

/**
 * The way to book what is not listed; nothing if the city does not offer that.
 * @param {Basket} basket
 */
export function somethingElse(basket) {
  if (!sizes().length) return nothing;
  return other
    ? html`<h2 class="finding">${texts.somethingElse}<small>${texts.chooseSize}</small></h2>
        ${otherForm(basket)}`
    : html`<button type="button" class="card row other" @click=${() => updateOther({})}>
        <span class="badge">${icon('question')}</span
        ><span class="grow">${texts.somethingElse}<small>${texts.somethingElseHow}</small></span
        >${icon('go')}
      </button>`;
}

/** @param {Basket} basket */
const results = basket =>
  withData(`/v1/pickup-items?q=${encodeURIComponent(search.query)}`, ({ items }) => {
    const offered = new Set(listedItems().map(item => item.code));
    const found = items.filter((/** @type {Item} */ item) => offered.has(item.code));
    if (!found.length)
      return html`<h2 class="finding" aria-live="polite">
          ${texts.notFound(search.query)}<small>${sizes().length ? texts.bookAsOther : texts.tryAnotherWord}</small>
        </h2>
        ${sizes().length ? otherForm(basket) : nothing}`;
    return other
      ? html`${somethingElse(basket)}`
      : html`<h2 class="finding" aria-live="polite">${texts.found(found.length)}</h2>
          ${itemList(found, basket)}${somethingElse(basket)}`;
  });

/** A common search is offered if the catalogue has items with its illustration. */
const commonSearches = () =>
  Object.entries(texts.common)
    .map(([shape, word]) => ({
      word,
      items: listedItems().filter(item => item.picture?.startsWith(`goods/${shape}/`) && item.picture !== CABINET),
    }))
    .filter(({ items }) => items.length)
    .slice(0, TILES);

/**
 * What belongs below the search field.
 * @param {Basket} basket
 */
export function findings(basket) {
  if (search.query) return results(basket);
  if (other)
    return html`${somethingElse(basket)}<button type="button" class="plain" @click=${() => searchFor()}>
        ${texts.commonItems}
      </button>`;
  const all = listedItems().sort((one, next) => nameOf(one).localeCompare(nameOf(next)));
  const tiles = commonSearches();
  const isList = showsAll || !tiles.length;
  const toggle = () => {
    showsAll = !showsAll;
    redraw();
  };
  return html`<div class="row wrap">
      <h2 class="finding grow">${isList ? texts.allItems(all.length) : texts.commonItems}</h2>
      ${tiles.length ? html`<button type="button" class="plain" @click=${toggle}>${isList ? texts.commonItems : texts.allItems(all.length)}</button>` : nothing}
    </div>
    ${
      isList
        ? itemList(all, basket)
        : html`<div class="bulky common">
            ${tiles.map(
              ({ word, items }) =>
                html`<button type="button" @click=${() => searchFor(word)}>
                  ${itemPicture({ picture: items[0]?.picture })}<span>${word}</span>${priceTag(items)}
                </button>`,
            )}
          </div>`
    }${somethingElse(basket)}`;
}
