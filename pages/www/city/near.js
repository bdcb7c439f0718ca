/// Cells of a map have no names: the nearest street says where they are, else the nearest store.
import { draw } from '../shared/draw.js';
import { STREETS, streetsOf, tilesOf } from '../shared/streets.js';
import { stores } from './known.js';
import { remembered } from './parts.js';
import { words } from './words.js';

/** @typedef {import('../shared/map.js').Point} Point */

/** Within so many km a place is called by it. */
const BY_STREET = 0.3;
const BY_STORE = 1.5;

/** @param {Point} one @param {Point} other */
const kilometres = (one, other) => 111 * Math.hypot(one.lat - other.lat, (one.lng - other.lng) * Math.cos(one.lat / 57.3));

/** @template T @param {T[]} all @param {(each: T) => number} far @returns {{best: T | undefined, km: number}} */
function nearest(all, far) {
  let found = { best: /** @type {T | undefined} */ (undefined), km: Infinity };
  for (const each of all) {
    const km = far(each);
    if (km < found.km) found = { best: each, km };
  }
  return found;
}

/** @typedef {{name: string, at: Point}} Corner */

/** In degrees: whoever is nearer than `BY_STREET` stands in the same square or beside it. */
const SQUARE = 0.006;
/** @param {number} row @param {number} column */
const squareOf = (row, column) => `${row} ${column}`;

/** Each named street at its crossings and between them, by square. A new map after each loaded tile. @type {Map<string, Corner[]>} */
let corners = new Map();
/** The tiles that were requested. */
const requested = new Set();

/** Starts loading the streets around a point, and returns all that are loaded. @param {Point} point */
function known(point) {
  for (const tile of tilesOf({ south: point.lat - SQUARE, north: point.lat + SQUARE, west: point.lng - SQUARE, east: point.lng + SQUARE }, STREETS)) {
    if (requested.has(tile)) continue;
    requested.add(tile);
    streetsOf([tile]).then(({ streets }) => {
      const found = new Map(corners);
      for (const { name, points } of streets) {
        for (const [number, [lat, lng]] of name ? points.entries() : []) {
          const [nextLat, nextLng] = points[number + 1] ?? [lat, lng];
          for (const at of [{ lat, lng }, { lat: (lat + nextLat) / 2, lng: (lng + nextLng) / 2 }]) {
            const square = squareOf(Math.floor(at.lat / SQUARE), Math.floor(at.lng / SQUARE));
            const there = found.get(square);
            if (there) there.push({ name, at }); else found.set(square, [{ name, at }]);
          }
        }
      }
      corners = found;
      draw();
    });
  }
  return corners;
}

/** @param {Map<string, Corner[]>} all @param {Point} point */
function beside(all, { lat, lng }) {
  const [row, column] = [Math.floor(lat / SQUARE), Math.floor(lng / SQUARE)];
  return [-1, 0, 1].flatMap(north => [-1, 0, 1].flatMap(east => all.get(squareOf(row + north, column + east)) ?? []));
}

/** By the nearest store: for what is told to a kilometre only. */
export const byStore = remembered((/** @type {import('../types.js').StoreSummary[] | null} */ all) => (/** @type {Point} */ point) => {
  const { best, km } = nearest(all ?? [], store => kilometres(store.point, point));
  return !best ? '' : km > BY_STORE ? words.away(best.address, Math.round(km)) : words.around(best.address);
});

const namer = remembered((/** @type {Map<string, Corner[]>} */ all, /** @type {(point: Point) => string} */ otherwise) => {
  /** @type {Map<string, string>} */
  const names = new Map();
  return (/** @type {Point} */ point) => {
    const key = `${point.lat} ${point.lng}`;
    let name = names.get(key);
    if (name === undefined) {
      const { best, km } = nearest(beside(all, point), corner => kilometres(corner.at, point));
      names.set(key, name = best && km < BY_STREET ? words.around(best.name) : otherwise(point));
    }
    return name;
  };
});

/** @param {Point} point @returns {string} */
export const whereIs = point => namer(known(point), byStore(stores().value))(point) || `${point.lat.toFixed(4)}, ${point.lng.toFixed(4)}`;
