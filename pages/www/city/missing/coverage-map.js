/// The coverage map: walking times, unmet demand, and suggested sites.
import { navigate, viewLink } from '../../shared/url-state.js';
import { nameOf } from '../../shared/names.js';
import { html } from '../../shared/render.js';
import { pin } from '../../shared/map/map-pins.js';
import { map } from '../../shared/map/map.js';
import { withoutOutliers } from '../../shared/place/outliers.js';
import { memoized } from '../parts.js';
import { pointParameter, casesOf, CELL_DEGREES, cellOf, chosenPoint } from './data.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapMap} GapMap */
/** @typedef {import('./data.js').GapCell} GapCell */
/** @typedef {import('../../shared/map/map.js').Point} Point */
/** @typedef {import('../../shared/map/map.js').Spot} Spot */

/**
 * Returns a third, two thirds and all of the walking limit.
 * @param {number} minutes
 */
const minuteBands = minutes => [Math.ceil(minutes / 3), Math.ceil((2 * minutes) / 3), minutes];

/**
 * @param {GapCell} cell
 * @param {number} minutes
 * @returns {'near' | 'walk' | 'far' | 'gap' | ''} '' if the cell's coverage is unknown
 */
function toneOf(cell, minutes) {
  if (cell.state !== 'served') return cell.state === 'far' ? 'gap' : '';
  const [short = 0, longer = 0] = minuteBands(minutes);
  return (cell.minutes ?? 0) <= short ? 'near' : (cell.minutes ?? 0) <= longer ? 'walk' : 'far';
}

/**
 * @param {number} row
 * @param {number} from
 * @param {number} to the last column of the box; `from` is the first
 * @returns {Point[]}
 */
function cellBox(row, from, to) {
  const [south, north, west, east] = [
    row * CELL_DEGREES,
    (row + 1) * CELL_DEGREES,
    from * CELL_DEGREES,
    (to + 1) * CELL_DEGREES,
  ];
  return [
    { lat: south, lng: west },
    { lat: south, lng: east },
    { lat: north, lng: east },
    { lat: north, lng: west },
  ];
}

/** The side of one map image, in cells. Splitting the grid keeps images small and undistorted by the projection. */
const CELLS_PER_IMAGE = 64;

/**
 * Draws cells as the pixels of an image that the map stretches, because there may be tens of thousands.
 * @param {number} top the row above the image
 * @param {number} left its first column
 * @param {string[]} tones row by row from the north
 * @returns {import('../../shared/map/map.js').CustomLayer}
 */
function mosaic(top, left, tones) {
  const image = Object.assign(document.createElement('canvas'), { width: CELLS_PER_IMAGE, height: CELLS_PER_IMAGE });
  const cells = /** @type {CanvasRenderingContext2D} */ (image.getContext('2d'));
  let palette = '';
  return (context, view, colour) => {
    const used = [...new Set(tones)].filter(Boolean);
    if (palette !== used.map(colour).join()) {
      palette = used.map(colour).join();
      for (const tone of used) {
        cells.fillStyle = colour(tone);
        tones.forEach((own, at) => {
          if (own === tone) cells.fillRect(at % CELLS_PER_IMAGE, Math.floor(at / CELLS_PER_IMAGE), 1, 1);
        });
      }
    }
    const corner = (/** @type {number} */ steps) =>
      view.toPixel({ lat: (top - steps) * CELL_DEGREES, lng: (left + steps) * CELL_DEGREES });
    const [[x, y], [right, bottom]] = [corner(0), corner(CELLS_PER_IMAGE)];
    context.save();
    Object.assign(context, { globalAlpha: 0.62, imageSmoothingEnabled: false });
    context.drawImage(image, x, y, right - x, bottom - y);
    context.restore();
  };
}

const groundOf = memoized((/** @type {GapMap | null} */ gaps) => {
  /** @type {Map<string, {top: number, left: number, tones: string[]}>} */
  const parts = new Map();
  for (const cell of gaps?.cells ?? []) {
    const { row, column } = cellOf(cell.point);
    const [top, left] = [
      (Math.floor(row / CELLS_PER_IMAGE) + 1) * CELLS_PER_IMAGE,
      Math.floor(column / CELLS_PER_IMAGE) * CELLS_PER_IMAGE,
    ];
    const key = `${top} ${left}`;
    const part = parts.get(key) ?? { top, left, tones: Array(CELLS_PER_IMAGE * CELLS_PER_IMAGE).fill('') };
    part.tones[(top - 1 - row) * CELLS_PER_IMAGE + column - left] = toneOf(cell, gaps?.minutes ?? 0);
    parts.set(key, part);
  }
  return [...parts.values()].map(({ top, left, tones }) => mosaic(top, left, tones));
});

/** A stroke through each unknown cell, and a frame around the chosen one. */
const linesOf = memoized((/** @type {GapMap | null} */ gaps, /** @type {string} */ at) => {
  const strokes = (gaps?.cells ?? [])
    .filter(cell => cell.state === 'unknown')
    .map(({ point: { lat, lng } }) => [
      { lat: lat - CELL_DEGREES / 3, lng: lng - CELL_DEGREES / 3 },
      { lat: lat + CELL_DEGREES / 3, lng: lng + CELL_DEGREES / 3 },
    ]);
  const unknown = strokes.length ? [{ points: [], strokes, colour: /** @type {const} */ ('edge'), width: 2 }] : [];
  const chosen = at ? chosenPoint() : undefined;
  if (!chosen) return unknown;
  const { row, column } = cellOf(chosen);
  const frame = cellBox(row, column, column);
  return [...unknown, { points: [...frame, ...frame.slice(0, 1)], colour: /** @type {const} */ ('ink'), width: 3 }];
});

let isTapped = false;
/** @param {Point} at */
function choose(at) {
  isTapped = true;
  navigate(viewLink({ at: pointParameter(at) }));
}

const spotsOf = memoized(
  (
    /** @type {GapMap | null} */ gaps,
    /** @type {string} */ remedyFilter,
    /** @type {import('../../types.js').Outlet[] | null} */ outlets,
    /** @type {import('../../types.js').SiteStudy | null} */ study,
  ) => {
    /**
     * @type {(resource: {point: Point, unmet: import('./data.js').Unmet[]}, colour: 'ink' | 'edge', name: (cases: number) => string) => Spot[]}
     */
    const cases = ({ point, unmet }, colour, name) => {
      const count = casesOf(unmet, remedyFilter);
      return count
        ? [
            {
              at: point,
              colour,
              radius: Math.min(13, 3 + 1.2 * Math.sqrt(count)),
              name: name(count),
              onTap: () => choose(point),
            },
          ]
        : [];
    };
    return [
      ...(outlets ?? []).map(outlet => ({
        at: outlet.point,
        pin: /** @type {const} */ ('store'),
        name: nameOf(outlet),
        radius: 10,
        onTap: () => choose(outlet.point),
      })),
      ...(gaps?.squares ?? []).flatMap(square => cases(square, 'edge', texts.casesAround)),
      ...(gaps?.cells ?? []).flatMap(cell => cases(cell, 'ink', texts.casesHere)),
      ...(study?.sites ?? []).map(site => ({
        at: site.point,
        colour: /** @type {const} */ ('now'),
        text: String(site.rank),
        name: `${site.rank}: ${site.name}`,
        onTap: () => choose(site.point),
      })),
    ];
  },
);

/**
 * The points that the map was last fitted to, and the grid extent and selected cell at that time.
 * @type {{whole: string, at: string, points: Point[]}}
 */
let fitted = { whole: '', at: '', points: [] };

/**
 * Returns the points that the map must show. It moves to a place chosen from a list, but not to one tapped on the map.
 * @param {GapMap | null} gaps
 * @param {string} at
 */
function fit(gaps, at) {
  const cells = withoutOutliers((gaps?.cells ?? []).map(cell => cell.point)).map(cellOf);
  let [south, north, west, east] = [Infinity, -Infinity, Infinity, -Infinity];
  for (const { row, column } of cells)
    [south, north, west, east] = [
      Math.min(south, row),
      Math.max(north, row),
      Math.min(west, column),
      Math.max(east, column),
    ];
  const extent = cells.length ? [south, north, west, east].join(' ') : '';
  const chosen = chosenPoint();
  if (extent && extent !== fitted.whole)
    fitted = {
      whole: extent,
      at,
      points: [...cellBox(south, west, west).slice(0, 1), ...cellBox(north, east, east).slice(2, 3)],
    };
  else if (at !== fitted.at)
    fitted = {
      ...fitted,
      at,
      points:
        chosen && !isTapped
          ? [
              { lat: chosen.lat - 3 * CELL_DEGREES, lng: chosen.lng - 3 * CELL_DEGREES },
              { lat: chosen.lat + 3 * CELL_DEGREES, lng: chosen.lng + 3 * CELL_DEGREES },
            ]
          : fitted.points,
    };
  isTapped = false;
  return fitted.points;
}
const bounds = memoized(fit);
/** Without a population there are no cells, and the map shows the outlets. */
const outletPoints = memoized((/** @type {import('../../types.js').Outlet[] | null} */ outlets) =>
  withoutOutliers((outlets ?? []).map(outlet => outlet.point)),
);

/**
 * @param {string} tone
 * @param {string} text
 */
const legendSquare = (tone, text) =>
  html`<span
    ><svg viewBox="0 0 10 10" aria-hidden="true"><path class=${tone} d="M0 0h10v10H0z"></path></svg>${text}</span
  >`;
/**
 * @param {string} tone
 * @param {string} text
 */
const legendDot = (tone, text) =>
  html`<span
    ><svg viewBox="0 0 10 10" aria-hidden="true"><circle class="of-${tone}" cx="5" cy="5" r="4"></circle></svg
    >${text}</span
  >`;

/**
 * @param {GapMap | null} gaps
 * @param {number} minutes
 * @param {string} remedyFilter
 * @param {import('../../types.js').Outlet[] | null} outlets
 * @param {import('../../types.js').SiteStudy | null} study
 * @param {string} at
 */
export function coverageMap(gaps, minutes, remedyFilter, outlets, study, at) {
  const [short = 0, longer = 0, most = 0] = minuteBands(minutes);
  return html`<figure>
    ${map(
      texts.mapOf,
      {
        ground: groundOf(gaps),
        lines: linesOf(gaps, at),
        spots: spotsOf(gaps, remedyFilter, outlets, study),
        fit: gaps && !gaps.cells.length ? outletPoints(outlets) : bounds(gaps, at),
        onTap: choose,
      },
      'city',
    )}
    <figcaption class="legend">
      ${legendSquare('near', `≤ ${short}`)}${legendSquare('walk', `≤ ${longer}`)}${legendSquare('far', texts.upTo(most))}${legendSquare('gap', texts.farther)}
      <span
        ><svg viewBox="0 0 10 10" aria-hidden="true"><path d="M1 9l8-8"></path></svg>${texts.notKnown}</span
      ><span>${pin('store')}${texts.isThere}</span
      >${legendDot('ink', texts.foundNone)}${legendDot('edge', texts.foundNoneAround)}
    </figcaption>
  </figure>`;
}
