/// The pins of maps. Each kind has its own outline, so that it differs from the others without colour.
import { html } from '../render.js';

/** @typedef {'store' | 'courier' | 'bin' | 'house' | 'door' | 'place'} Pin */

const DROP = 'M20 46C31 35 37 28 37 19a17 17 0 0 0-34 0c0 9 6 16 17 27z';

/**
 * The pin shapes, in a 40 by 48 box: the outline, the icon and its offset from the top, the colour, and the y of the
 * tip that marks the place.
 * @type {Record<Pin, {outline: string, picture: string, top: number, colour: string, tip: number}>}
 */
export const PINS = {
  store: {
    colour: 'go',
    tip: 45,
    top: 7,
    outline: 'M10 2h20a8 8 0 0 1 8 8v19a8 8 0 0 1-8 8h-4l-6 8-6-8h-4a8 8 0 0 1-8-8V10a8 8 0 0 1 8-8z',
    picture: 'M4 10l1.5-5.5h13L20 10zM5.5 10v10h13V10M9.5 20v-5.5h5V20',
  },
  courier: {
    colour: 'now',
    tip: 26,
    top: 13,
    outline: 'M20 8a18 18 0 1 0 .01 0z',
    picture:
      'M6 14.8a2.7 2.7 0 1 0 .01 0M18.5 14.8a2.7 2.7 0 1 0 .01 0M8.7 17.5h4.8c.2-3 1.2-5.2 3.5-6.5L15.5 5H12M3.5 12H9.5',
  },
  bin: {
    colour: 'soft',
    tip: 45,
    top: 17,
    outline: 'M14 6h12v5h11v7h-2l-3 27H8L5 18H3v-7h11z',
    picture: 'M5 12a7 7 0 0 1 12.3-4.6L19 9M19 4v5h-5M19 12a7 7 0 0 1-12.3 4.6L5 15M5 20v-5h5',
  },
  house: {
    colour: 'go-wash',
    tip: 45,
    top: 12,
    outline: 'M20 2l18 16h-3v20H26l-6 7-6-7H5V18H2z',
    picture:
      'M9 5a3 3 0 1 0 .01 0M3.5 20a5.5 5.5 0 0 1 11 0M15.5 5.2a3.2 3.2 0 0 1 0 5.6M17 14.8a5.5 5.5 0 0 1 3.5 5.2',
  },
  door: { colour: 'ink', tip: 45, top: 6, outline: DROP, picture: 'M4 11.5L12 4.5l8 7M6 10v10h12V10M10 20v-5.5h4V20' },
  place: { colour: 'go', tip: 45, top: 7, outline: DROP, picture: 'M12 7a5 5 0 1 0 .01 0' },
};

/**
 * The colours of a pin, as variables of look.css.
 * @param {string} fill
 */
export const coloursOf = fill =>
  fill === 'go-wash'
    ? { fill, edge: 'go-text', ink: 'go-text' }
    : { fill, edge: 'paper', ink: fill === 'go' ? 'on-go' : fill === 'now' ? 'on' : 'paper' };

/**
 * A pin for a map or its legend.
 * @param {Pin} kind
 * @param {string} [colour] instead of the kind's own
 */
export function pin(kind, colour) {
  const { outline, picture, top } = PINS[kind];
  const { fill, edge, ink } = coloursOf(colour ?? PINS[kind].colour);
  return html`<svg class="map-pin" viewBox="0 0 40 48" width="40" height="48" aria-hidden="true">
    <path d=${outline} fill="var(--${fill})" stroke="var(--${edge})" stroke-width="2.5" stroke-linejoin="round"></path>
    <path
      d=${picture}
      transform="translate(8 ${top})"
      fill="none"
      stroke="var(--${ink})"
      stroke-width="2"
      stroke-linecap="round"
      stroke-linejoin="round"
    ></path>
  </svg>`;
}
