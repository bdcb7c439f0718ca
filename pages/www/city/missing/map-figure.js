/// The map of Planning with its legend, its scale, and the button that restores its view.
import { errorMessage } from '../../shared/i18n.js';
import { map } from '../../shared/map/map.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { memoized } from '../parts.js';
import { pointsOf } from './figures.js';
import { followView } from './homes.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/map/map.js').Point} Point */

/** The scale bar shows the longest of these lengths that fits, in metres. */
const SCALES = [20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];
const MAX_SCALE_PIXELS = 110;
const EQUATOR_METRES_PER_PIXEL = 156_543;

let metresPerPixel = 0;
let timesRestored = 0;

/** Whether the map is so far out that dots and lines of the usual size would hide the homes. */
export const isFarOut = () => metresPerPixel > 8;

/** @param {import('../../shared/map/streets.js').Box} box */
export const cornersOf = ({ south, west, north, east }) => [
  { lat: south, lng: west },
  { lat: south, lng: east },
  { lat: north, lng: east },
  { lat: north, lng: west },
];

/**
 * The residential streets along which the map has no buildings.
 * @param {import('../../types.js').HomeMap | null} homes
 * @param {number} width
 * @returns {import('../../shared/map/map.js').Line[]}
 */
export const unmappedLines = (homes, width) => [
  {
    points: [],
    strokes: homes?.streetsWithoutBuildings.map(street => pointsOf(street.outline)),
    colour: 'unmapped',
    width,
  },
];

/** Returns the same array while the points are equal, so that the map stays where the operator has moved it. */
const fitOf = memoized((/** @type {string} */ json) => /** @type {Point[]} */ (JSON.parse(json).place));

/** @param {import('../../shared/map/map-view.js').MapView} view */
function onView(view) {
  metresPerPixel = (EQUATOR_METRES_PER_PIXEL * Math.cos((view.centre.lat * Math.PI) / 180)) / 2 ** view.zoom;
  followView(view);
  redraw();
}

function restoreView() {
  timesRestored += 1;
  redraw();
}

function scaleBar() {
  const metres = SCALES.filter(each => each <= MAX_SCALE_PIXELS * metresPerPixel).at(-1);
  if (!metres) return nothing;
  const width = Math.round(metres / metresPerPixel);
  return html`<span class="gap-scale" aria-hidden="true"
    >${metres < 1000 ? `${metres} m` : `${metres / 1000} km`}<svg width=${width + 2} height="6">
      <path d="M1 0v5h${width}V0"></path></svg
  ></span>`;
}

/**
 * @param {{
 *   label: string,
 *   homes: {error: unknown, isCurrent: boolean},
 *   place: Point[],
 *   content: import('../../shared/map/map.js').MapContent,
 *   legend?: unknown,
 * }} figure the map moves to `place` when that changes
 */
export const mapFigure = ({ label, homes, place, content, legend }) =>
  html`<figure class="gap-map" aria-busy=${!homes.isCurrent}>
    <div class="gap-view">
      ${map(label, { ...content, fit: fitOf(JSON.stringify({ place, timesRestored })), onView })}
      <button
        class="gap-restore square"
        aria-label=${texts.restoreView}
        title=${texts.restoreView}
        @click=${restoreView}
      >
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5"></path>
        </svg>
      </button>
      ${scaleBar()}
      ${homes.error ? html`<p class="note hot" role="alert"><span>${errorMessage(homes.error)}</span></p>` : nothing}
    </div>
    ${legend ? html`<figcaption class="gap-legend">${legend}</figcaption>` : nothing}
  </figure>`;
