/// The walk to the nearest outlet of each category, at the chosen pace.
import { commonTexts } from '../../../shared/i18n.js';
import { categoryPicture } from '../../../shared/reach/pictures.js';
import { html } from '../../../shared/render.js';
import { cachedGet } from '../../shared/cache.js';
import { categoryName, rules } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').PlaceReach} PlaceReach */
/** @typedef {PlaceReach['categories'][number]} CategoryReach */
/** @typedef {import('../../../shared/map/map.js').Point} Point */

export const chosen = { pace: /** @type {PlaceReach['pace']} */ ('usual') };

/** @param {Point} from */
export const reachPath = ({ lat, lng }) => `/v1/reach?lat=${lat}&lng=${lng}&pace=${chosen.pace}`;

/** @param {string} code */
export const ruleOf = code => rules()?.categories.find(each => each.code === code);

/**
 * @param {Point} from
 * @param {string} tier
 * @returns {CategoryReach[]} nearest first
 */
export function reachesOf(from, tier) {
  /** @type {CategoryReach[]} */
  const all = cachedGet(reachPath(from))?.categories ?? [];
  return all
    .filter(({ category }) => ruleOf(category)?.tier === tier)
    .sort(
      (one, other) => Number(isServed(other)) - Number(isServed(one)) || (one.minutes ?? 999) - (other.minutes ?? 999),
    );
}

/** @param {CategoryReach} reach */
export const isServed = ({ state }) => state === 'served';

/**
 * @param {string} label
 * @param {CategoryReach[]} reaches
 */
export const walks = (label, reaches) =>
  html`<nav class="walks" aria-label=${label}>
    ${reaches.map(
      reach =>
        html`<a class="quiet ${isServed(reach) ? '' : 'lacking'}" href="?category=${reach.servedBy ?? reach.category}"
          >${categoryPicture(reach.category)}<span
            >${categoryName(reach.category)}<b
              >${
                reach.minutes === undefined
                  ? reach.state === 'unknown'
                    ? texts.unknown
                    : texts.none
                  : `${reach.minutes} ${commonTexts.minutes}`
              }</b
            ></span
          ></a
        >`,
    )}
  </nav>`;
