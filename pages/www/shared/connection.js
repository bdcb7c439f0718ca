/// Tracks whether the gateway and the API are reachable, and restarts long polls after an outage.
import { reads, requestJson, sendRequest } from './api.js';
import { onWake } from './wake.js';

const PING_INTERVAL_MS = 2500;
/** The default ping timeout, long enough for a slow connection. */
const TIMEOUT_MS = 5000;
/** A read that has failed for this long means an outage. One failure does not. */
const MIN_OUTAGE_MS = 1000;
/** A failed read that is not retried within this time is a background check, or belongs to a closed view. */
const RETRIED_WITHIN_MS = 8000;

/** The connection status that views render. `isBusy`: the network works, and the server causes the outage. */
export const connection = { isUp: true, isBusy: false };

/** @type {Set<() => void>} */
const listeners = new Set();
/**
 * The long polls in flight, each with its start time.
 * @type {Map<AbortController, number>}
 */
export const longPolls = new Map();
/** Paths whose long poll fails although the gateway may be reachable. */
export const failingPaths = new Set();
/**
 * The times of each path's first and last failure. The gateway answers pings while the services still start.
 * @type {Map<string, {first: number, last: number}>}
 */
const failedReads = new Map();
let isReachable = true;
let unreachableSince = 0;
let isPinging = false;
let lastFailedStatus = 0;
let answeredAt = -Infinity;

/** Whether the server has answered a read lately. During an outage, only a part of it is then unavailable. */
export const hasRecentAnswer = () => performance.now() - answeredAt < RETRIED_WITHIN_MS;

/** @param {() => void} listener */
export const onConnectionChange = listener => listeners.add(listener);

export function updateConnection() {
  for (const [path, { last }] of failedReads)
    if (performance.now() - last > RETRIED_WITHIN_MS) failedReads.delete(path);
  const hasOutage = [...failedReads.values()].some(({ first, last }) => last - first >= MIN_OUTAGE_MS);
  const isUp = isReachable && failingPaths.size === 0 && !hasOutage;
  const isBusy = !isUp && isReachable && lastFailedStatus > 0;
  if (isUp === connection.isUp && isBusy === connection.isBusy) return;
  Object.assign(connection, { isUp, isBusy });
  for (const listener of listeners) listener();
}

reads.onEnd = (url, status) => {
  const [path = ''] = url.split('?');
  if (!path.startsWith('/v1/')) return;
  const last = performance.now();
  if (!status || status > 501) {
    failedReads.set(path, { first: failedReads.get(path)?.first ?? last, last });
    lastFailedStatus = status;
  } else {
    failedReads.delete(path);
    answeredAt = last;
  }
  updateConnection();
};
setInterval(updateConnection, 1000);

/** Aborts the long polls that started before `before`, so that they restart. Sleep can kill a connection silently. */
function restartLongPolls(before = Infinity) {
  for (const [controller, since] of longPolls) if (since < before) controller.abort();
}
onWake(restartLongPolls);

/**
 * Sends a long-polling GET. When the device wakes, the request is aborted and fails like a network error.
 * @param {string} path
 * @param {number} timeoutMs the request timeout
 */
export async function longPoll(path, timeoutMs) {
  const controller = new AbortController();
  longPolls.set(controller, performance.now());
  try {
    return await requestJson('GET', path, { signal: controller.signal, timeoutMs });
  } finally {
    longPolls.delete(controller);
  }
}

let timeoutMs = TIMEOUT_MS;

async function ping() {
  // On a slow connection the previous ping may still be in flight.
  if (isPinging) return;
  isPinging = true;
  const wasReachable = isReachable;
  try {
    await sendRequest('HEAD', '/icon.svg', { timeoutMs });
    isReachable = true;
  } catch {
    isReachable = false;
    if (wasReachable) unreachableSince = performance.now();
  }
  isPinging = false;
  if (!wasReachable && isReachable) {
    failedReads.clear();
    restartLongPolls(unreachableSince);
  }
  updateConnection();
}

/**
 * Pings the gateway every few seconds.
 * @param {number} [pingTimeoutMs] shorter for apps that must notice an outage quickly
 */
export function watchConnection(pingTimeoutMs = TIMEOUT_MS) {
  timeoutMs = pingTimeoutMs;
  // A hidden page pings only while it has a long poll open.
  setInterval(() => {
    if (!document.hidden || longPolls.size) ping();
  }, PING_INTERVAL_MS);
  addEventListener('offline', ping);
  onWake(ping);
}
