/// Long lists that load one page at a time.
import { redraw, html, nothing } from '../../shared/render.js';
import { cachedGet, withData } from './cache.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/render.js').Template} Template */

/**
 * The number of pages that the user has opened, by path.
 * @type {Map<string, number>}
 */
const pageCounts = new Map();

/**
 * Returns the items of the pages that the user has opened.
 * @param {string} path the list's API path, which must already have a query string
 * @returns {{items: any[], hasMore: boolean}}
 */
export function openedPages(path) {
  const first = cachedGet(path);
  const items = [...(first?.items ?? [])];
  let cursor = first?.nextCursor;
  for (let page = 1; cursor && page < (pageCounts.get(path) ?? 1); page++) {
    const next = cachedGet(`${path}&cursor=${encodeURIComponent(cursor)}`);
    if (!next) break;
    items.push(...next.items);
    cursor = next.nextCursor;
  }
  return { items, hasMore: Boolean(cursor) };
}

/** @param {string} path */
export const moreButton = path =>
  html`<button
    @click=${() => {
      pageCounts.set(path, (pageCounts.get(path) ?? 1) + 1);
      redraw();
    }}
  >
    ${texts.older}
  </button>`;

/**
 * Renders a list, with a button that loads older items.
 * @param {string} path
 * @param {(items: any[], more: Template) => Template} renderList
 */
export const withPagedList = (path, renderList) =>
  withData(path, () => {
    const { items, hasMore } = openedPages(path);
    return renderList(items, hasMore ? moreButton(path) : nothing);
  });
