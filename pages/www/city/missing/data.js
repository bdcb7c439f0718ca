/// The data of the coverage view, and the query that the URL describes.
import { fetchAll, requestJson, sendRequest } from '../../shared/api.js';
import { urlState } from '../../shared/url-state.js';
import { polled, polledByKey } from '../../shared/polling.js';

/** @typedef {import('../../types.js').GapMap} GapMap */
/** @typedef {import('../../types.js').GapCell} GapCell */
/** @typedef {import('../../types.js').Unmet} Unmet */
/** @typedef {import('../../shared/map/map.js').Point} Point */

export const DAYS = ['7', '30', '90', '365'];
export const DEFAULT_DAYS = '90';
export const MINUTES = ['', '5', '10', '15'];

/** The polling interval of the coverage map. A large city is polled less often. */
const POLL_SECONDS = 4;
const LARGE_CITY_POLL_SECONDS = 60;
const LARGE_RESPONSE_CHARS = 500_000;

/** @type {Map<string, {text: string, body: any}>} */
const lastResponses = new Map();
let isLarge = false;

/**
 * Returns the previous object if the response is unchanged, so that the map is not redrawn.
 * @param {string} key
 * @param {Response} response
 */
async function parseUnlessUnchanged(key, response) {
  const text = await response.text();
  const previous = lastResponses.get(key);
  if (previous?.text === text) return previous.body;
  const body = JSON.parse(text);
  lastResponses.set(key, { text, body });
  isLarge = text.length > LARGE_RESPONSE_CHARS;
  return body;
}

const pollSeconds = () => (isLarge ? LARGE_CITY_POLL_SECONDS : POLL_SECONDS);

/** @type {(coverageQuery: string) => import('../../shared/polling.js').Polled<import('../../types.js').Coverage>} */
export const coverage = polledByKey(
  async query => parseUnlessUnchanged(query, await sendRequest('GET', `/v1/coverage?${query}`)),
  pollSeconds,
);
/** @type {(coverageQuery: string) => import('../../shared/polling.js').Polled<GapMap>} */
export const gaps = polledByKey(
  async query => parseUnlessUnchanged(query, await sendRequest('GET', `/v1/gaps?${query}`)),
  pollSeconds,
);
/** @type {(kind: string) => import('../../shared/polling.js').Polled<import('../../types.js').Outlet[]>} */
export const outlets = polledByKey(kind => fetchAll(`/v1/outlets?category=${kind}`, 25), 120);
/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').CityProject[]>} */
export const projects = polled(() => fetchAll('/v1/projects', 25), 10);

/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').OutletImport[]>} */
export const imports = polled(async () => (await requestJson('GET', '/v1/outlet-imports?limit=1')).items, 600);

/** Builds the query from the URL: the walking time, the pace, and how many days of orders count. */
export function coverageQuery() {
  const { minutes = '', days = '', pace } = urlState();
  const query = new URLSearchParams({ days: DAYS.includes(days) ? days : DEFAULT_DAYS });
  if (minutes && MINUTES.includes(minutes)) query.set('minutes', minutes);
  if (pace === 'elder') query.set('pace', pace);
  return String(query);
}

/** The side of a map cell. */
export const CELL_DEGREES = 0.0025;
/** @param {Point} point */
export const cellOf = ({ lat, lng }) => ({
  row: Math.floor(lat / CELL_DEGREES),
  column: Math.floor(lng / CELL_DEGREES),
});
/**
 * @param {GapMap | null} map
 * @param {Point} point
 */
export function cellAt(map, point) {
  const { row, column } = cellOf(point);
  return map?.cells.find(cell => {
    const position = cellOf(cell.point);
    return position.row === row && position.column === column;
  });
}

/**
 * Returns the point in the URL.
 * @returns {Point | undefined}
 */
export function chosenPoint() {
  const [lat = NaN, lng = NaN] = (urlState().at ?? '').split(',').map(Number);
  return Number.isFinite(lat) && Number.isFinite(lng) ? { lat, lng } : undefined;
}
/** @param {Point} point */
export const pointParameter = ({ lat, lng }) => `${lat.toFixed(6)},${lng.toFixed(6)}`;

/**
 * @param {Unmet[]} unmet
 * @param {string} [remedy] counts only the cases that this remedy would have solved
 */
export const casesOf = (unmet, remedy) =>
  unmet.reduce((sum, each) => sum + (!remedy || each.remedy === remedy ? each.cases : 0), 0);

const MAX_WORST_CELLS = 10;
/**
 * Returns the cells in which the most people have no outlet nearby.
 * @param {GapMap | null} map
 */
export const worstCells = map =>
  (map?.cells ?? [])
    .filter(cell => cell.state === 'far' && cell.people)
    .sort((a, b) => b.people - a.people || (b.minutes ?? 0) - (a.minutes ?? 0))
    .slice(0, MAX_WORST_CELLS);
