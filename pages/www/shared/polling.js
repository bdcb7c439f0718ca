/// Polling for data without change events: it is reloaded at intervals while it is rendered, and after the device
/// wakes.
import { RETRY_MS, UnavailableError, now } from './api.js';
import { getJson } from './lists.js';
import { loading, redraw } from './render.js';
import { onWake } from './wake.js';

/**
 * @template T
 * @typedef {{value: T | null, at: number, error: unknown, reload: () => Promise<void>}} Polled `at` is the server's
 *   time of the last success, and `error` the failure since then
 */

const TICK_MS = 1000;
/** @type {Set<{isDue: (isForced: boolean) => boolean, reload: () => Promise<void>}>} */
const pollers = new Set();

/**
 * @template T
 * @param {() => Promise<T>} read
 * @param {number | (() => number)} seconds the polling interval
 * @returns {() => Polled<T>} a getter to call in each render; data that is not rendered is not polled
 */
export function polled(read, seconds) {
  let triedAt = -Infinity;
  let usedAt = -Infinity;
  let isReading = false;
  let needsReload = false;
  let retryMs = Infinity;
  const intervalMs = () => Math.min(retryMs, 1000 * (typeof seconds === 'number' ? seconds : seconds()));
  /** @type {Polled<T>} */
  const state = {
    value: null,
    at: 0,
    error: null,
    async reload() {
      // A reload during a request repeats it, because that response may predate the user's change.
      needsReload = isReading;
      if (isReading) return;
      isReading = true;
      do {
        needsReload = false;
        retryMs = Infinity;
        triedAt = performance.now();
        try {
          state.value = await read();
          state.at = now();
          state.error = null;
        } catch (failure) {
          state.error = failure;
          // A slow failure may be a query that timed out, so it is not repeated early.
          if (failure instanceof UnavailableError && performance.now() - triedAt < RETRY_MS)
            retryMs = Math.max(RETRY_MS, failure.retryAfter ?? 0);
        }
      } while (needsReload);
      isReading = false;
      redraw();
    },
  };
  // Every load causes a render, so data that was not used since then is no longer on the screen.
  pollers.add({
    isDue: isForced =>
      !isReading && usedAt > -Infinity && usedAt >= triedAt && (isForced || performance.now() - triedAt > intervalMs()),
    reload: state.reload,
  });
  return () => {
    usedAt = performance.now();
    if (triedAt === -Infinity) state.reload();
    if (!state.at && !state.error) loading.uses++;
    return state;
  };
}

/**
 * Like `polled`, with one source for each key, such as a list's filter.
 * @template T
 * @param {(key: string) => Promise<T>} read
 * @param {number | (() => number)} seconds
 * @returns {(key: string) => Polled<T>}
 */
export function polledByKey(read, seconds) {
  /** @type {Map<string, () => Polled<T>>} */
  const sources = new Map();
  return key => {
    let source = sources.get(key);
    if (!source) sources.set(key, (source = polled(() => read(key), seconds)));
    return source();
  };
}

/** Reloads the due sources for as long as the page is open. */
export function startPolling() {
  const reloadDue = (isForced = false) => {
    if (!document.hidden) for (const each of pollers) if (each.isDue(isForced)) each.reload();
  };
  setInterval(reloadDue, TICK_MS);
  onWake(() => reloadDue(true));
}

/** How long a resource is cached. */
const CACHE_MS = 60_000;
/** @type {Map<string, {resource: any, requestedAt: number}>} */
const resources = new Map();

/**
 * Returns a cached resource. It is fetched on first use, and again when it is older than `maxAgeMs`.
 * @param {string} path
 * @param {number} [maxAgeMs]
 * @returns {any} undefined until it has loaded, and if it does not exist
 */
export function cachedResource(path, maxAgeMs = CACHE_MS) {
  const entry = resources.get(path) ?? { resource: undefined, requestedAt: -Infinity };
  if (performance.now() - entry.requestedAt > maxAgeMs) {
    entry.requestedAt = performance.now();
    resources.set(path, entry);
    getJson(path).then(
      resource => {
        entry.resource = resource;
        redraw();
      },
      failure => {
        if (failure instanceof UnavailableError) entry.requestedAt -= maxAgeMs - RETRY_MS;
      },
    );
  }
  return entry.resource;
}
