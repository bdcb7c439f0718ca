/// Names a map cell after the nearest street, or else the nearest store.
import { addressOf } from '../shared/names.js';
import { redraw } from '../shared/render.js';
import { STREETS, streetsOf, tilesOf } from '../shared/map/streets.js';
import { stores } from './lists.js';
import { memoized } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../shared/map/map.js').Point} Point */

/** A place is named after a street or store within this distance. */
const MAX_STREET_KM = 0.3;
const MAX_STORE_KM = 1.5;

/**
 * @param {Point} one
 * @param {Point} other
 */
const kilometres = (one, other) =>
  111 * Math.hypot(one.lat - other.lat, (one.lng - other.lng) * Math.cos(one.lat / 57.3));

/**
 * @template T
 * @param {T[]} all
 * @param {(each: T) => number} distanceOf
 * @returns {{best: T | undefined, km: number}}
 */
function nearest(all, distanceOf) {
  let found = { best: /** @type {T | undefined} */ (undefined), km: Infinity };
  for (const each of all) {
    const km = distanceOf(each);
    if (km < found.km) found = { best: each, km };
  }
  return found;
}

/** @typedef {{name: string, at: Point}} Corner */

/** The side of a grid square. A street within `MAX_STREET_KM` lies in the same square or an adjacent one. */
const SQUARE_DEGREES = 0.006;
/**
 * @param {number} row
 * @param {number} column
 */
const squareOf = (row, column) => `${row} ${column}`;

/**
 * Points along each named street, by grid square. The Map object is replaced after each loaded tile.
 * @type {Map<string, Corner[]>}
 */
let corners = new Map();
/** The tiles that were requested. */
const requested = new Set();

/**
 * Starts loading the streets around a point, and returns all that are loaded.
 * @param {Point} point
 */
function loadStreetsAround(point) {
  for (const tile of tilesOf(
    {
      south: point.lat - SQUARE_DEGREES,
      north: point.lat + SQUARE_DEGREES,
      west: point.lng - SQUARE_DEGREES,
      east: point.lng + SQUARE_DEGREES,
    },
    STREETS,
  )) {
    if (requested.has(tile)) continue;
    requested.add(tile);
    streetsOf([tile]).then(({ streets }) => {
      const found = new Map(corners);
      for (const { name, points } of streets) {
        for (const [index, [lat, lng]] of name ? points.entries() : []) {
          const [nextLat, nextLng] = points[index + 1] ?? [lat, lng];
          for (const at of [
            { lat, lng },
            { lat: (lat + nextLat) / 2, lng: (lng + nextLng) / 2 },
          ]) {
            const square = squareOf(Math.floor(at.lat / SQUARE_DEGREES), Math.floor(at.lng / SQUARE_DEGREES));
            const existing = found.get(square);
            if (existing) existing.push({ name, at });
            else found.set(square, [{ name, at }]);
          }
        }
      }
      corners = found;
      redraw();
    });
  }
  return corners;
}

/**
 * @param {Map<string, Corner[]>} all
 * @param {Point} point
 */
function cornersAround(all, { lat, lng }) {
  const [row, column] = [Math.floor(lat / SQUARE_DEGREES), Math.floor(lng / SQUARE_DEGREES)];
  return [-1, 0, 1].flatMap(north => [-1, 0, 1].flatMap(east => all.get(squareOf(row + north, column + east)) ?? []));
}

/** Names a point after the nearest store. Used for points that are rounded to a kilometre. */
export const nameByStore = memoized(
  (/** @type {import('../types.js').StoreSummary[] | null} */ all) => (/** @type {Point} */ point) => {
    const { best, km } = nearest(all ?? [], store => kilometres(store.point, point));
    return !best ? '' : km > MAX_STORE_KM ? texts.away(addressOf(best), Math.round(km)) : texts.around(addressOf(best));
  },
);

const namer = memoized(
  (/** @type {Map<string, Corner[]>} */ all, /** @type {(point: Point) => string} */ otherwise) => {
    /** @type {Map<string, string>} */
    const names = new Map();
    return (/** @type {Point} */ point) => {
      const key = `${point.lat} ${point.lng}`;
      let name = names.get(key);
      if (name === undefined) {
        const { best, km } = nearest(cornersAround(all, point), corner => kilometres(corner.at, point));
        names.set(key, (name = best && km < MAX_STREET_KM ? texts.around(best.name) : otherwise(point)));
      }
      return name;
    };
  },
);

/**
 * @param {Point} point
 * @returns {string}
 */
export const placeName = point =>
  namer(loadStreetsAround(point), nameByStore(stores().value))(point) ||
  `${point.lat.toFixed(4)}, ${point.lng.toFixed(4)}`;
