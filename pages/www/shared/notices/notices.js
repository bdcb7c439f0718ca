/// Tells staff what someone else has changed: what happened, why, and what it means for their money. The sources are
/// the party's event feed and statement. A notice stays on this device until it is read, or the user logs out.
import { ApiError, now, requestJson, writes } from '../api.js';
import { commonTexts } from '../i18n.js';
import { html, nothing, redraw, repeat } from '../render.js';
import { loadStyles } from '../styles.js';
import { onWake } from '../wake.js';
import { readPostings } from './ledger.js';
import { texts } from './texts.js';

/** @typedef {{what: string, why?: string, money: string, link?: string}} Notice */
/** @typedef {Notice | undefined | Promise<Notice | undefined>} Explanation undefined if the change needs no notice */
/** @typedef {{id: string, type: string, sequence: number, time: string, data: any}} FeedEvent */
/**
 * @typedef {object} Sources
 * @property {string} party
 * @property {Record<string, (event: FeedEvent) => Explanation>} events by type
 * @property {string} account the API path of the party's account
 * @property {Record<string, (posting: import('./ledger.js').Posting) => Explanation>} postings by the statement's code
 * @property {RegExp} ownWrites the requests that `isOwn` must remember
 */
/**
 * @typedef {object} Stored
 * @property {(Notice & {id: string})[]} unread newest first
 * @property {string} position the query at which the feed continues
 * @property {import('./ledger.js').Position} [ledger]
 * @property {string} [state] the last value of `noticeState`
 * @property {{path: string, at: number}[]} writes
 */

const EVENTS_POLL_MS = 10_000;
const LEDGER_POLL_MS = 60_000;
/** How far the time of a change can be from that of the response to the request that caused it. */
const OWN_WITHIN_MS = 10_000;
const MAX_STORED = 100;

await loadStyles(new URL('notices.css', import.meta.url));

let storageKey = '';
const fromNow = () => `from=${new Date(now()).toISOString()}`;

/**
 * Reads the storage each time, because other tabs share it.
 * @returns {Stored | null} null after a logout
 */
const stored = () => JSON.parse(localStorage.getItem(storageKey) ?? 'null');

/** @param {(before: Stored) => Partial<Stored>} change */
function update(change) {
  const before = stored();
  if (before) localStorage.setItem(storageKey, JSON.stringify({ ...before, ...change(before) }));
}

/**
 * Whether this device sent a request at about that time.
 * @param {string} pathPart
 * @param {string} time
 */
export const isOwn = (pathPart, time) =>
  Boolean(
    stored()?.writes.some(({ path, at }) => path.includes(pathPart) && Math.abs(at - Date.parse(time)) < OWN_WITHIN_MS),
  );

/**
 * Loads a notice's details. A record that is gone must not hold up later notices.
 * @param {string} path
 */
export const findDetails = path =>
  requestJson('GET', path).catch(failure => {
    if (!(failure instanceof ApiError && failure.status === 404)) throw failure;
  });

/**
 * Stores the notices together with the new position, so that a failure in between loses none.
 * @template {{id: string}} C
 * @param {C[]} changes
 * @param {(change: C) => Explanation} explain
 * @param {Partial<Stored>} position
 */
async function addNotices(changes, explain, position) {
  /** @type {Stored['unread']} */
  const added = [];
  for (const change of changes) {
    const notice = await explain(change);
    if (notice) added.unshift({ ...notice, id: change.id });
  }
  update(({ unread }) => ({
    ...position,
    unread: [...added.filter(({ id }) => !unread.some(each => each.id === id)), ...unread].slice(0, MAX_STORED),
  }));
  if (added.length) redraw();
}

/**
 * Adds a notice if a state that has no events differs from the last one on this device. It replaces the previous one.
 * @param {string} state
 * @param {Notice} [notice] omitted if this device caused the change
 */
export function noticeState(state, notice) {
  const before = stored()?.state;
  if (state === before) return;
  update(({ unread }) => ({
    state,
    unread: [...(before && notice ? [{ ...notice, id: 'state' }] : []), ...unread.filter(({ id }) => id !== 'state')],
  }));
}

/** @param {Sources} sources */
async function readEvents({ party, events }) {
  const types = Object.keys(events)
    .map(type => `types=${type}`)
    .join('&');
  try {
    for (let hasMore = true; hasMore;) {
      /** @type {{items: FeedEvent[], nextCursor: string, more: boolean}} */
      const page = await requestJson('GET', `/v1/events?party=${party}&${types}&${stored()?.position}`);
      await addNotices(page.items, event => events[event.type]?.(event), {
        position: `cursor=${encodeURIComponent(page.nextCursor)}`,
      });
      hasMore = page.more;
    }
  } catch (failure) {
    if (!(failure instanceof ApiError && failure.status === 410)) throw failure;
    update(() => ({ position: fromNow() }));
  }
}

/** @param {Sources} sources */
async function readLedger({ account, postings }) {
  const { found, position } = await readPostings(account, Object.keys(postings), stored()?.ledger);
  await addNotices(found, posting => postings[posting.code]?.(posting), { ledger: position });
}

/**
 * @param {() => Promise<void>} read
 * @param {number} intervalMs
 */
function poll(read, intervalMs) {
  let isReading = false;
  async function readOnce() {
    if (isReading || document.hidden || !stored()) return;
    isReading = true;
    // The next poll repeats a failed one, and the app shows a lost connection itself.
    await read().catch(() => {});
    isReading = false;
  }
  setInterval(readOnce, intervalMs);
  onWake(readOnce);
  readOnce();
  return readOnce;
}

/**
 * Starts to watch. A device gets the changes since the login, also those made while its page was closed.
 * @param {Sources} sources
 * @returns {() => unknown} reads the event feed at once
 */
export function watchNotices(sources) {
  // The demo's tour acts for the people in its frames, and explains each step itself.
  if (globalThis.parent !== globalThis.self) return () => {};
  storageKey = `kept notices ${sources.party}`;
  if (!stored()) localStorage.setItem(storageKey, JSON.stringify({ unread: [], position: fromNow(), writes: [] }));
  writes.onSuccess = path => {
    if (sources.ownWrites.test(path))
      update(before => ({ writes: [{ path, at: now() }, ...before.writes].slice(0, MAX_STORED) }));
  };
  poll(() => readLedger(sources), LEDGER_POLL_MS);
  return poll(() => readEvents(sources), EVENTS_POLL_MS);
}

/** @param {{id: string}[]} read */
function dismiss(read) {
  update(({ unread }) => ({ unread: unread.filter(({ id }) => !read.some(each => each.id === id)) }));
  redraw();
}

/** @param {Stored['unread']} notices */
const cards = notices =>
  repeat(
    notices,
    notice => notice.id,
    ({ id, what, why, money, link }) =>
      html`<div class="card warn row wrap">
        <p class="grow" role="alert">
          <b>${link ? html`<a href=${link}>${what}</a>` : what}</b><span class="line">${why}</span
          ><span class="line">${money}</span>
        </p>
        <button class="push" @click=${() => dismiss([{ id }])}>${commonTexts.seen}</button>
      </div>`,
  );

/** Renders the newest notice, and folds the others away so that the next step stays in view. */
export function noticesView() {
  const unread = stored()?.unread ?? [];
  return unread.length
    ? html`<aside class="notices" aria-label=${texts.title}>
        ${cards(unread.slice(0, 1))}
        ${
          unread.length > 1
            ? html`<details>
                <summary>${texts.earlier(String(unread.length - 1))}</summary>
                <div class="stack">
                  ${cards(unread.slice(1))}<button @click=${() => dismiss(unread)}>${texts.readAll}</button>
                </div>
              </details>`
            : nothing
        }
      </aside>`
    : nothing;
}
