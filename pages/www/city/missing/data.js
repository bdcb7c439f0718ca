/// The data of the coverage view, and the query that the URL describes.
import { requestJson, sendRequest } from '../../shared/api.js';
import { pageOf } from '../../shared/lists.js';
import { navigate, urlState, viewLink } from '../../shared/url-state.js';
import { polled, polledByKey } from '../../shared/polling.js';
import { pointParameter } from '../projects.js';
import { withDistinctNames } from './figures.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').GapMap} GapMap */
/** @typedef {import('../../types.js').GapSummary} GapSummary */
/** @typedef {import('../../types.js').NamedGap} NamedGap */
/** @typedef {import('../../types.js').GapCell} GapCell */
/** @typedef {import('../../types.js').Unmet} Unmet */
/** @typedef {import('../../shared/map/map.js').Point} Point */

/**
 * @typedef {{summary: GapSummary, query: string, isStale: boolean}} Shown the summary on the page, and the query for the
 *   homes. A stale summary belongs to earlier filters, and stays until the next one has loaded
 */

export const DAYS = ['7', '30', '90', '365'];
export const DEFAULT_DAYS = '90';
export const MINUTES = ['', '5', '8', '10', '15', '20'];

/** The polling interval of the coverage map. A large city is polled less often. */
const POLL_SECONDS = 10;
const LARGE_CITY_POLL_SECONDS = 60;
const LARGE_RESPONSE_CHARS = 500_000;

/** @type {Map<string, {text: string, body: any}>} */
const lastResponses = new Map();
let isLarge = false;

/**
 * Returns the previous object if the response is unchanged, so that the map is not redrawn.
 * @param {Response} response
 * @param {(body: any) => any} [prepare] changes a new response
 */
async function parseUnlessUnchanged(response, prepare = body => body) {
  const text = await response.text();
  // Two URLs can have the same response, as when one leaves the category to the service.
  const body = [...lastResponses.values()].find(previous => previous.text === text)?.body ?? prepare(JSON.parse(text));
  lastResponses.set(response.url, { text, body });
  isLarge ||= text.length > LARGE_RESPONSE_CHARS;
  return body;
}

const pollSeconds = () => (isLarge ? LARGE_CITY_POLL_SECONDS : POLL_SECONDS);

/** @type {(coverageQuery: string) => import('../../shared/polling.js').Polled<import('../../types.js').Coverage>} */
export const coverage = polledByKey(
  async query => parseUnlessUnchanged(await sendRequest('GET', `/v1/coverage?${query}`)),
  pollSeconds,
);
/** @type {(coverageQuery: string) => import('../../shared/polling.js').Polled<GapMap>} */
export const gaps = polledByKey(
  async query => parseUnlessUnchanged(await sendRequest('GET', `/v1/gaps?${query}`)),
  pollSeconds,
);
/** @type {(walkQuery: string) => import('../../shared/polling.js').Polled<GapSummary>} */
export const summaries = polledByKey(
  async query =>
    parseUnlessUnchanged(await sendRequest('GET', `/v1/gap-summary?${query}`), summary => ({
      ...summary,
      gaps: withDistinctNames(summary.gaps, texts.withSide),
    })),
  POLL_SECONDS,
);
/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').PopulationStatus>} */
export const population = polled(
  async () => parseUnlessUnchanged(await sendRequest('GET', '/v1/population')),
  POLL_SECONDS,
);
/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').Space[]>} */
export const spaces = polled(
  async () => (await parseUnlessUnchanged(await sendRequest('GET', '/v1/spaces'))).items,
  30,
);

/** @type {() => import('../../shared/polling.js').Polled<import('../../types.js').OutletImport[]>} */
export const imports = polled(async () => (await requestJson('GET', pageOf('/v1/outlet-imports', 1))).items, 600);

/** The walk that the URL asks about. Its limit is the rulebook's unless the URL has one. */
export function chosenWalk() {
  const { minutes = '', pace } = urlState();
  return { ...(minutes && MINUTES.includes(minutes) ? { minutes } : {}), ...(pace === 'elder' ? { pace } : {}) };
}

/** The district in the URL, if the population has it. */
export const chosenDistrict = () => population().value?.districts.find(name => name === urlState().district);

/**
 * Builds the query of the summary and the homes from the URL.
 * @param {string} [category] without it, the service chooses one
 */
export const walkQuery = category => viewLink({ category, district: chosenDistrict() }, chosenWalk()).slice(1);

/** How many days of orders count. */
export const chosenDays = () => DAYS.find(days => days === urlState().days) ?? DEFAULT_DAYS;

/** Builds the query of the cells and the unmet demand from the URL. */
export const coverageQuery = () => viewLink({ days: chosenDays() }, chosenWalk()).slice(1);

/**
 * A category's cells with their people and unmet demand.
 * @param {string} category
 */
export const cellsOf = category => gaps(`category=${category}&${coverageQuery()}`);

/** @typedef {'unmet' | 'spaces' | 'unmapped'} Layer */

/** The layers in the URL. Streets without buildings are shown until the operator hides them. */
export const chosenLayers = () => (urlState().layers ?? 'unmapped').split(' ');

/** @param {Layer} layer */
export const hasLayer = layer => chosenLayers().includes(layer);

/**
 * Changes the URL's parameters without a new history entry.
 * @param {Record<string, string | number>} change
 */
export const setView = change => navigate(viewLink(change), true);

/**
 * The gap in the URL, if it still exists.
 * @param {GapSummary} summary
 */
export const chosenGap = summary => summary.gaps.find(gap => pointParameter(gap.point) === urlState().gap);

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

/**
 * @param {Unmet[]} unmet
 * @param {string} [remedy] counts only the cases that this remedy would have solved
 */
export const casesOf = (unmet, remedy) =>
  unmet.reduce((sum, each) => sum + (!remedy || each.remedy === remedy ? each.cases : 0), 0);
