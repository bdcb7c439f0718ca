/// The cache of GET responses: each path is requested once, rendered when it arrives, and refreshed after events.
import { RETRY_MS, UnavailableError, ApiError, hasServerTime, now, sendRequest, sleep } from '../../shared/api.js';
import { loading, redraw, html, icon } from '../../shared/render.js';
import { longPoll } from '../../shared/connection.js';
import { onWake } from '../../shared/wake.js';
import { errorMessage, commonTexts } from '../../shared/i18n.js';
import { allOf, getJson, paged } from '../../shared/lists.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/render.js').Template} Template */
/**
 * @typedef {{body?: any, failure?: unknown, requestCount: number, lastView: number, at: number, isStale?: boolean}} Entry `requestCount` keeps a
 *   late response from overwriting a newer one
 */

/** Switching views reuses responses that are younger than this. */
const MAX_AGE_MS = 5000;

/** @type {Map<string, Entry>} by path */
const entries = new Map();
/** These exist only in some states of their record. They reload after it, and only if the view still uses them. */
const DEPENDENT = /-(code|terms)$/;
/** The number of refreshes under way. */
let refreshes = 0;
/** Counts view changes. Entries that the current view does not use are not refreshed. */
let viewCounter = 0;
addEventListener('hashchange', () => {
  viewCounter++;
});

/**
 * @param {string} path
 * @param {Entry} entry
 */
async function load(path, entry) {
  const requestNumber = ++entry.requestCount;
  entry.at = performance.now();
  entry.isStale = false;
  try {
    const body = await getJson(path);
    if (requestNumber !== entry.requestCount) return;
    entry.body = body;
    entry.failure = undefined;
  } catch (failure) {
    if (requestNumber !== entry.requestCount) return;
    entry.failure = failure;
    // Drops the body of a resource that is gone or no longer accessible.
    if (failure instanceof ApiError) entry.body = undefined;
  }
  redraw();
}

/** @param {string} path */
function entryOf(path) {
  let entry = entries.get(path);
  if (!entry) {
    entry = { requestCount: 0, lastView: viewCounter, at: 0 };
    entries.set(path, entry);
    load(path, entry);
  } else if (entry.isStale ? !refreshes : entry.lastView < viewCounter && performance.now() - entry.at > MAX_AGE_MS) {
    load(path, entry);
  }
  entry.lastView = viewCounter;
  if (entry.body === undefined && !entry.failure) loading.uses++;
  return entry;
}

/**
 * @param {string} path
 * @returns {any} the response body, or undefined until it has loaded
 */
export const cachedGet = path => entryOf(path).body;

/**
 * @param {string} path
 * @returns {unknown} the failure of the last request
 */
export const loadErrorOf = path => entryOf(path).failure;

/**
 * Reloads the entries that the current view uses.
 * @param {string} [pathPart] only paths that contain this
 */
export async function refresh(pathPart = '') {
  const due = [...entries].filter(
    ([path, entry]) => path.includes(pathPart) && (entry.lastView >= viewCounter || !entries.delete(path)),
  );
  refreshes++;
  for (const [path, entry] of due) entry.isStale = DEPENDENT.test(path);
  await Promise.all(due.map(([path, entry]) => entry.isStale || load(path, entry)));
  refreshes--;
  redraw();
}

/**
 * Stops refreshing a path that the current view no longer needs.
 * @param {string} path
 */
export const forget = path => entries.delete(path);

/** From now on, retries the reads that got no answer or a temporary error. */
export function retryReads() {
  setInterval(() => {
    if (document.hidden) return;
    for (const [path, entry] of entries) {
      if (
        !(entry.failure instanceof UnavailableError) ||
        entry.lastView < viewCounter ||
        performance.now() - entry.at < Math.max(RETRY_MS, entry.failure.retryAfter ?? 0)
      )
        continue;
      // No further retry until this one has ended.
      entry.failure.retryAfter = Infinity;
      load(path, entry);
    }
  }, RETRY_MS / 3);
}

/**
 * Puts a response into the cache at once, without another GET.
 * @param {string} path
 * @param {any} body
 */
export function setCached(path, body) {
  entries.set(path, {
    body,
    requestCount: (entries.get(path)?.requestCount ?? 0) + 1,
    lastView: viewCounter,
    at: performance.now(),
  });
  redraw();
}

/**
 * @param {unknown} failure
 * @param {() => void} [retry]
 */
export const errorNote = (failure, retry = () => location.reload()) =>
  html`<p class="note hot" role="alert">
    ${icon('warn')}<span>${errorMessage(failure)}</span><button @click=${retry}>${commonTexts.again}</button>
  </p>`;

/**
 * Renders the response at a path, or a placeholder or error until there is one.
 * @param {string} path
 * @param {(body: any) => Template} renderBody
 * @returns {Template}
 */
export function withData(path, renderBody) {
  const { body, failure } = entryOf(path);
  if (body !== undefined) return renderBody(body);
  return failure
    ? errorNote(failure, () => refresh(path))
    : html`<div class="card late">
        <p class="ghost"></p>
        <p class="ghost"></p>
      </div>`;
}

/**
 * Like `withData`, with all pages of a list, as needed to sort it by distance.
 * @param {string} path
 * @param {(items: any[]) => Template} renderBody
 */
export const withFullList = (path, renderBody) => withData(allOf(path), ({ items }) => renderBody(items));

/**
 * Returns all pages of a list; empty until they have loaded.
 * @param {string} path
 * @returns {any[]}
 */
export const cachedFullList = path => cachedGet(allOf(path))?.items ?? [];

/** @param {string} path must have a query string */
export const pagedList = path => paged(path, cachedGet, texts.older);

/**
 * Renders a list, with a button that loads older items.
 * @param {string} path
 * @param {(items: any[], more: Template) => Template} renderList
 */
export const withPagedList = (path, renderList) =>
  withData(path, () => {
    const { items, more } = pagedList(path);
    return renderList(items, more);
  });

const WAIT_SECONDS = 25;
/** The event feed starts this much earlier, because the page may have missed events while it loaded. */
const EVENT_OVERLAP_MS = 5000;

onWake(() => {
  if (!document.hidden) refresh();
});

/**
 * Refreshes the cache whenever the party has a new event.
 * @param {string} party
 */
export async function refreshOnEvents(party) {
  let from = '';
  for (;;) {
    try {
      // The device's clock may be minutes off, so get the server's time first.
      if (!from && !hasServerTime()) await sendRequest('HEAD', '/icon.svg');
      from ||= `from=${new Date(now() - EVENT_OVERLAP_MS).toISOString()}`;
      const { items, nextCursor } = await longPoll(
        `/v1/events?party=${party}&waitSeconds=${WAIT_SECONDS}&${from}`,
        (WAIT_SECONDS + 10) * 1000,
      );
      from = `cursor=${encodeURIComponent(nextCursor)}`;
      if (items.length) refresh();
    } catch (failure) {
      if (failure instanceof ApiError) from = '';
      await sleep(failure instanceof ApiError ? 10_000 : 1500);
    }
  }
}

/**
 * Polls while the page is visible, for data that has no events.
 * @param {number} intervalMs
 */
export function refreshEvery(intervalMs) {
  setInterval(() => {
    if (!document.hidden) refresh();
  }, intervalMs);
}
