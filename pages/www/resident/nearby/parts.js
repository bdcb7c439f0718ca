/// What the two views of Nearby share: the tabs between them, and the place that they start from.
import { city } from '../../shared/city.js';
import { isChinese } from '../../shared/i18n.js';
import { html, icon, nothing } from '../../shared/render.js';
import { cachedGet } from '../shared/cache.js';
import { locate, userPlace } from '../shared/place.js';
import { texts as residentTexts } from '../shared/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Rulebook['rules']} Rules */

/** @returns {Rules | undefined} */
export const rules = () => cachedGet('/v1/rulebook')?.rules;

/** @param {{zh: string, en: string}} name */
export const localized = name => (isChinese ? name.zh : name.en);

/** @param {string} code */
export function categoryName(code) {
  const category = rules()?.categories.find(each => each.code === code);
  return category ? localized(category.name) : '';
}

/** The resident's place, or else the city's centre. */
export const origin = () => userPlace.point ?? city.centre;

/** @param {boolean} isCircle */
export const viewTabs = isCircle =>
  html`<nav class="views" aria-label=${texts.nearby}>
    <a href="#/" aria-current=${isCircle ? nothing : 'page'}>${texts.places}</a
    ><a href="#/circle" aria-current=${isCircle ? 'page' : nothing}>${texts.yourCircle}</a>
  </nav>`;

/** Offers the device's location while the resident's place is unknown. */
export const locationNote = () =>
  userPlace.point
    ? nothing
    : html`<p class="row wrap soft">
        <span class="grow">${userPlace.isUnavailable ? texts.noLocation : residentTexts.whereAreYou}</span
        ><button @click=${locate}>${icon('pin')}${residentTexts.nearMe}</button>
      </p>`;

/**
 * The map above the list, or beside it on a wide screen.
 * @param {unknown} map
 * @param {unknown} list
 */
export const mapAndList = (map, list) =>
  html`<div class="overmap">
      ${map}${
        userPlace.point
          ? html`<button class="square" aria-label=${residentTexts.nearMe} @click=${locate}>${icon('pin')}</button>`
          : nothing
      }
    </div>
    <div class="drawer stack">${list}</div>`;
