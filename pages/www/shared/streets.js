/// The city's streets, loaded from the gateway tile by tile. The format is in docs/operate/maps.md.

/**
 * @typedef {{lat: number, lng: number}} Point
 * @typedef {{south: number, west: number, north: number, east: number}} Box
 * @typedef {{kind: string, name: string, points: [number, number][]}} Street its points as latitude and longitude
 * @typedef {{credit: string, creditUrl?: string, bounds: Box, centre: Point, version: string}} About
 */

/** Tile levels: every path, and streets without service roads and paths. */
export const [PATHS, STREETS] = [15, 13];
const KEPT_TILES = 120;

/** @type {Promise<About | null> | undefined} */
let described;
/** Null if the city has no streets. A failed request is repeated at the next call. */
export const about = () => (described ??= fetch('/map/about.json')
  .then(answer => (answer.ok ? answer.json() : answer.status === 404 ? null : Promise.reject(answer)))
  .catch(() => { described = undefined; return null; }));

/** The tiles that cover a box, as `zoom/x/y`. @param {Box} box @param {number} level */
export function tilesOf({ south, west, north, east }, level) {
  const index = (/** @type {number} */ share) => Math.max(0, Math.min(2 ** level - 1, Math.floor(share * 2 ** level)));
  const column = (/** @type {number} */ lng) => index(lng / 360 + 0.5);
  const row = (/** @type {number} */ lat) => index(0.5 - Math.asinh(Math.tan(Math.max(-85, Math.min(85, lat)) * Math.PI / 180)) / Math.PI / 2);
  const tiles = [];
  for (let x = column(west); x <= column(east); x += 1) for (let y = row(north); y <= row(south); y += 1) tiles.push(`${level}/${x}/${y}`);
  return tiles;
}

/** @param {{scale: number, streets: {kind: string, name?: string, line: number[]}[]}} tile @returns {Street[]} */
const decode = ({ scale, streets: lines }) => lines.map(({ kind, name = '', line }) => {
  /** @type {[number, number][]} */
  const points = [];
  for (let at = 0, lat = 0, lng = 0; at < line.length; at += 2) points.push([(lat += line[at] ?? 0) / scale, (lng += line[at + 1] ?? 0) / scale]);
  return { kind, name, points };
});

/** The least recently used comes first. @type {Map<string, Promise<Street[] | null>>} */
const kept = new Map();

/** @param {string} tile @param {string} version */
function load(tile, version) {
  const loading = kept.get(tile) ?? fetch(`/map/tiles/${tile}.json?v=${version}`).then(answer => answer.json()).then(decode).catch(() => { kept.delete(tile); return null; });
  kept.delete(tile);
  kept.set(tile, loading);
  for (const old of [...kept.keys()].slice(0, -KEPT_TILES)) kept.delete(old);
  return loading;
}

/** @param {string[]} tiles @returns {Promise<{streets: Street[], isComplete: boolean}>} incomplete without a connection */
export async function streetsOf(tiles) {
  const known = await about();
  const loaded = known ? await Promise.all(tiles.map(tile => load(tile, known.version))) : [null];
  return { streets: loaded.flatMap(each => each ?? []), isComplete: loaded.every(Boolean) };
}

/** The streets of all tiles in memory, for a map without a connection. */
export const keptStreets = async () => (await Promise.all(kept.values())).flatMap(each => each ?? []);

/** Where the street that an address names meets others. @param {string} address @returns {Promise<{name: string, point: Point}[]>} */
export const cornersOf = async address => (address.trim() && await about()
  ? fetch('/map/corners', { method: 'POST', body: address }).then(answer => answer.json()).then(({ corners = [] }) => corners, () => []) : []);
