/// The everyday services around a place: their pins, and the bar that counts them.
import { html } from '../render.js';
import { inLanguage } from '../names.js';
import { categoryPicture } from './pictures.js';

/** @typedef {import('../../types.js').PlaceReach['categories'][number]} CategoryReach */

/**
 * Returns one pin for each outlet, with the picture of its first category.
 * @param {CategoryReach[]} reaches
 * @returns {import('../map/map.js').Spot[]}
 */
export const picturePins = reaches =>
  reaches.flatMap(({ outletId, point, category, name, secondName }, at) =>
    point && reaches.findIndex(other => other.outletId === outletId) === at
      ? [{ at: point, colour: 'walk', text: categoryPicture(category), name: inLanguage(name, secondName) }]
      : [],
  );

/**
 * A bar with one segment for each category. The heading above it must give the count.
 * @param {number} present
 * @param {number} all
 */
export const tally = (present, all) =>
  html`<p class="tally" aria-hidden="true">
    ${Array.from({ length: all }, (_, at) => html`<i class=${at < present ? '' : 'lacking'}></i>`)}
  </p>`;
