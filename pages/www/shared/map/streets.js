/// The city's streets and other map data, loaded from the gateway tile by tile.
/// The format is in docs/integrate/maps.md.
import { mapInfo } from './map-info.js';

/**
 * @typedef {{south: number, west: number, north: number, east: number}} Box
 * @typedef {{kind: string, name: string, style?: string, points: [number, number][]}} Street a street or another shape,
 *     with its points as latitude and longitude
 * @typedef {{kind: string, name: string, at: [number, number], metres: number}} Label
 * @typedef {{box: Box, streets: Street[], shapes: Street[], labels: Label[]}} Tile
 * @typedef {{
 *   scale: number,
 *   streets: {kind: string, name?: string, style?: string, line: number[]}[],
 *   shapeScale?: number,
 *   shapes?: {kind: string, name?: string, parts: number[][]}[],
 *   labels?: Label[],
 *   names?: Record<string, Record<string, string>>,
 * }} Encoded
 */

/** The zoom levels of the tiles that have every path, and of those without service roads and paths. */
export const [PATHS, STREETS] = [15, 13];
const MAX_CACHED_TILES = 160;

/**
 * The tiles that cover a box, as `zoom/x/y`.
 * @param {Box} box
 * @param {number} level
 */
export function tilesOf({ south, west, north, east }, level) {
  const index = (/** @type {number} */ share) => Math.max(0, Math.min(2 ** level - 1, Math.floor(share * 2 ** level)));
  const column = (/** @type {number} */ lng) => index(lng / 360 + 0.5);
  const row = (/** @type {number} */ lat) =>
    index(0.5 - Math.asinh(Math.tan((Math.max(-85, Math.min(85, lat)) * Math.PI) / 180)) / Math.PI / 2);
  const tiles = [];
  for (let x = column(west); x <= column(east); x += 1)
    for (let y = row(north); y <= row(south); y += 1) tiles.push(`${level}/${x}/${y}`);
  return tiles;
}

/**
 * The area of a tile.
 * @param {string} tile
 * @returns {Box}
 */
function boxOf(tile) {
  const [level = 0, x = 0, y = 0] = tile.split('/').map(Number);
  const latitude = (/** @type {number} */ row) =>
    (Math.atan(Math.sinh(Math.PI * (1 - (2 * row) / 2 ** level))) * 180) / Math.PI;
  return {
    south: latitude(y + 1),
    west: (360 * x) / 2 ** level - 180,
    north: latitude(y),
    east: (360 * (x + 1)) / 2 ** level - 180,
  };
}

/**
 * @param {number[]} line
 * @param {number} scale
 */
function pointsOf(line, scale) {
  /** @type {[number, number][]} */
  const points = [];
  for (let at = 0, lat = 0, lng = 0; at < line.length; at += 2)
    points.push([(lat += line[at] ?? 0) / scale, (lng += line[at + 1] ?? 0) / scale]);
  return points;
}

/**
 * Decodes a map tile. Names are in the page's language if the tile has a translation.
 * @param {Encoded} tile
 * @param {Box} box
 * @returns {Tile}
 */
function decode({ scale, streets, shapeScale = 1, shapes = [], labels = [], names = {} }, box) {
  const translations = new Map(Object.entries(names[document.documentElement.lang.slice(0, 2)] ?? {}));
  const translated = (name = '') => translations.get(name) ?? name;
  return {
    box,
    streets: streets.map(({ kind, name, style, line }) => ({
      kind,
      name: translated(name),
      style,
      points: pointsOf(line, scale),
    })),
    shapes: shapes.flatMap(({ kind, name, parts }) => {
      let [lat, lng] = [0, 0];
      return parts.map(([north = 0, east = 0, ...rest]) => ({
        kind,
        name: translated(name),
        points: pointsOf([(lat += north), (lng += east), ...rest], shapeScale),
      }));
    }),
    labels: labels.map(({ kind, name, at: [lat, lng], metres }) => ({
      kind,
      name: translated(name),
      at: [lat / shapeScale, lng / shapeScale],
      metres,
    })),
  };
}

/**
 * The loaded tiles, least recently used first.
 * @type {Map<string, Promise<Tile | null>>}
 */
const tileCache = new Map();

/**
 * Loads a tile. Returns null when offline, or if the city has no map.
 * @param {string} tile as `zoom/x/y`
 */
export async function loadTile(tile) {
  const info = await mapInfo();
  if (!info || info.unpublished) return null;
  const loading =
    tileCache.get(tile) ??
    fetch(`/map/tiles/${tile}.json?v=${info.version}`)
      .then(response => response.json())
      .then(json => decode(json, boxOf(tile)))
      .catch(() => {
        tileCache.delete(tile);
        return null;
      });
  tileCache.delete(tile);
  tileCache.set(tile, loading);
  for (const old of [...tileCache.keys()].slice(0, -MAX_CACHED_TILES)) tileCache.delete(old);
  return loading;
}

/**
 * @param {string[]} tiles
 * @returns {Promise<{streets: Street[], isComplete: boolean}>} the tiles' streets; `isComplete` is false if a tile did
 *     not load
 */
export async function streetsOf(tiles) {
  const loaded = await Promise.all(tiles.map(loadTile));
  return { streets: loaded.flatMap(each => each?.streets ?? []), isComplete: loaded.every(Boolean) };
}

/**
 * The tiles in memory that touch a box, for a map without a connection.
 * @param {Box} view
 */
export const cachedTiles = async view =>
  (await Promise.all(tileCache.values()))
    .flatMap(tile => tile ?? [])
    .filter(
      ({ box }) => box.south < view.north && box.north > view.south && box.west < view.east && box.east > view.west,
    );
