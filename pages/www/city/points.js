/// The recycling points, which the service searches and pages. A city can have tens of thousands.
import { requestJson } from '../shared/api.js';
import { pageOf } from '../shared/lists.js';
import { polled, polledByKey } from '../shared/polling.js';
import { redraw } from '../shared/render.js';
import { urlState } from '../shared/url-state.js';
import { settledText } from './settled.js';

/** @typedef {import('../types.js').RecyclingPoint} Point */
/** @typedef {import('../shared/polling.js').Polled<{items: Point[], nextCursor?: string}>} PointPage */

const PATH = '/v1/recycling-points';
const FOUND_CHOICES = 20;

/**
 * The service's order for each sortable column, and the direction that needs no reversing.
 * @type {Record<string, [order: string, isDescending: boolean]>}
 */
const ORDERS = { name: ['name', false], visit: ['next_visit', false], fill: ['fullest', true] };

const settled = settledText();

/** Counts the edits, so that no page from before one is shown again. */
let edits = 0;

/** @type {(key: string) => PointPage} */
const pages = polledByKey(key => requestJson('GET', `${PATH}?${key.split(' ')[1]}`), 60);

/** @param {string} query */
export const pointPage = query => pages(`${edits} ${query}`);

/**
 * The page that a table of points shows, by its search, view and order in the URL.
 * @param {string} pageQuery
 */
export function listedPoints(pageQuery) {
  const { search = '', show = '', sort = 'name' } = urlState();
  const [order, isDescending] = ORDERS[sort.replace(/^-/, '')] ?? ORDERS.name;
  const query = new URLSearchParams({
    q: settled(search.trim()),
    order,
    reversed: String(sort.startsWith('-') !== isDescending),
    ...(['full', 'unknown'].includes(show) && { level: show === 'full' ? 'nearly_full' : 'no_reading' }),
  });
  return pointPage(`${query}&${pageQuery}`);
}

/**
 * The names and places of all points, for the day's map and tables.
 * @type {import('./lists.js').List<import('../types.js').DayPoint>}
 */
export const dayPoints = polled(async () => (await requestJson('GET', '/v1/collection-day/points')).items, 60);

/** Stands for all lists of points after an edit. */
export const editedPoints = {
  async reload() {
    edits++;
    redraw();
  },
};

/**
 * Returns the parts of a form's choice among points or their bins. Its search adds the service's matches.
 * @param {(point: Point) => (readonly [string, string])[]} optionsOf
 */
export async function pointChoice(optionsOf) {
  /** @type {Map<string, Point>} */
  const points = new Map();
  /** @type {(readonly [string, string])[]} */
  const options = [];
  /**
   * @param {string} text
   * @returns {Promise<{nextCursor?: string}>}
   */
  async function find(text) {
    // The first or the last word may name a bin, and the service searches only the names of points.
    const words = text.trim().split(/\s+/);
    let page;
    for (const query of words.length > 1 ? [words, words.slice(0, -1), words.slice(1)] : [words]) {
      page = await requestJson(
        'GET',
        pageOf(`${PATH}?order=name&q=${encodeURIComponent(query.join(' '))}`, FOUND_CHOICES),
      );
      if (page.items.length) break;
    }
    for (const point of page.items) {
      if (!points.has(point.pointId)) options.push(...optionsOf(point));
      points.set(point.pointId, point);
    }
    redraw();
    return page;
  }
  const { nextCursor } = await find('');
  return { points, options, find: nextCursor ? find : undefined };
}
