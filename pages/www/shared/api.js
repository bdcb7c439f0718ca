/// The API client. The session cookie identifies the user, and the gateway exchanges it for a token.

/** How far this device's clock is ahead of the server's, in ms. Cheap tablets are minutes off. */
let clockOffset = 0;
/** @type {number[]} */
const offsetSamples = [];
/** A larger change of the offset means that the device's clock was set, not that a response was slow. */
const CLOCK_JUMP_MS = 5000;

/** The server's time, in ms. */
export const now = () => Date.now() - clockOffset;
/** False until the first response; until then `now` is the device's time. */
export const hasServerTime = () => offsetSamples.length > 0;

/**
 * Estimates the clock offset from the `Date` header. The header is up to a second old and never ahead, so the smallest
 * recent difference is used.
 * @param {Response} response
 */
function updateClockOffset(response) {
  const date = Date.parse(response.headers.get('Date') ?? '');
  if (!date) return;
  const difference = Date.now() - date;
  if (Math.abs(difference - clockOffset) > CLOCK_JUMP_MS) offsetSamples.length = 0;
  offsetSamples.push(difference);
  if (offsetSamples.length > 20) offsetSamples.shift();
  clockOffset = Math.min(...offsetSamples);
}

/** The API rejected the request. It carries the problem's code and fields. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {{code?: string, detail?: string, fields?: {field: string, code: string, message?: string}[]}} problem
   */
  constructor(status, problem) {
    super(problem.code ?? String(status));
    this.status = status;
    this.code = problem.code ?? '';
    this.detail = problem.detail ?? '';
    this.fields = problem.fields ?? [];
  }
}

/** A network failure, timeout or temporary error. The request may be retried. */
export class UnavailableError extends Error {
  /** @param {number} [retryAfter] the delay before a retry, in ms; absent if the server did not respond */
  constructor(retryAfter) {
    super('away');
    this.retryAfter = retryAfter;
    this.isBusy = retryAfter !== undefined;
  }
}

/** The minimum delay before a failed read is retried. */
export const RETRY_MS = 3000;

/**
 * Calls `retry` after a pause if the failure is temporary.
 * @param {unknown} failure
 * @param {() => unknown} retry checks that the response is still needed
 */
export function retryLater(failure, retry) {
  if (failure instanceof UnavailableError) setTimeout(retry, Math.max(RETRY_MS, failure.retryAfter ?? 0));
}

/** Create one key for each user action, so that retries take effect only once. */
export const newIdempotencyKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

/** @param {number} ms */
export const sleep = ms => new Promise(done => setTimeout(done, ms));

/** i18n.js sets `load`, which adds the messages of all problem codes to `commonTexts.problems`. */
export const errorMessages = { load: async () => {} };

/** connection.js sets `onEnd`, which gets the status of each GET that its caller did not abort; 0 if it has none. */
export const reads = { onEnd: /** @type {(path: string, status: number) => void} */ (() => {}) };

const RETRYABLE_STATUSES = new Set([429, 502, 503, 504]);

/** The requests that `early-requests.js` has sent. That script sends none if this module was first. */
const early = (globalThis.earlyRequests ??= new Map());

/**
 * An edit keeps the fields that it omits, and JSON omits what is undefined. So a field that a `PUT` names without a
 * value is sent as null, which removes it.
 * @param {string} method
 * @param {any} body
 * @returns {unknown}
 */
const withRemovals = (method, body) =>
  method === 'PUT' && body?.constructor === Object
    ? Object.fromEntries(Object.entries(body).map(([name, value]) => [name, withRemovals(method, value) ?? null]))
    : body;

/**
 * Sends one request, and throws an ApiError or an UnavailableError if it fails.
 * @param {string} method
 * @param {string} path
 * @param {{body?: unknown, key?: string, tag?: string | null, match?: string, signal?: AbortSignal, type?: string, accept?: string, timeoutMs?: number}} [options]
 *   `tag` is sent as `If-None-Match`, and `match` as `If-Match`
 * @returns {Promise<Response>}
 */
export async function sendRequest(method, path, options = {}) {
  // A write may make the early responses out of date.
  if (method !== 'GET' && method !== 'HEAD') early.clear();
  const sent = early.get(path);
  early.delete(path);
  const controller = sent?.controller ?? new AbortController();
  const timer = setTimeout(() => controller.abort(), options.timeoutMs ?? 15_000);
  options.signal?.addEventListener('abort', () => controller.abort());
  /** @type {Record<string, string>} */
  const headers = {
    Accept: options.accept ?? 'application/json',
    'Accept-Language': document.documentElement.lang,
    'X-Yike-Page': '1',
  };
  if (options.key) headers['Idempotency-Key'] = options.key;
  if (options.tag) headers['If-None-Match'] = options.tag;
  if (options.match) headers['If-Match'] = options.match;
  const isText = typeof options.body === 'string' || options.body instanceof Blob;
  if (options.body !== undefined) headers['Content-Type'] = options.type ?? 'application/json';
  /** @type {Response} */
  let response;
  try {
    response = await (sent?.response ??
      fetch(path, {
        method,
        headers,
        signal: controller.signal,
        cache: 'no-store',
        body:
          options.body === undefined
            ? undefined
            : isText
              ? /** @type {BodyInit} */ (options.body)
              : JSON.stringify(withRemovals(method, options.body)),
      }));
  } catch {
    if (method === 'GET' && !options.signal?.aborted) reads.onEnd(path, 0);
    throw new UnavailableError();
  } finally {
    clearTimeout(timer);
  }
  updateClockOffset(response);
  if (method === 'GET') reads.onEnd(path, response.status);
  if (response.ok || response.status === 304) return response;
  // A reverse proxy may send `Retry-After` as a date, which counts as one second; callers add their own backoff.
  if (RETRYABLE_STATUSES.has(response.status))
    throw new UnavailableError(1000 * (Number(response.headers.get('Retry-After')) || 1));
  const problem = await response.json().catch(() => ({}));
  if (problem.code === 'idempotency_key_in_progress') throw new UnavailableError(500);
  if (response.status === 401 && path !== '/session') logIn();
  if (response.status !== 401) await errorMessages.load();
  throw new ApiError(response.status, problem);
}

/**
 * @param {string} method
 * @param {string} path
 * @param {Parameters<typeof sendRequest>[2]} [options]
 * @returns {Promise<any>}
 */
export async function requestJson(method, path, options) {
  const response = await sendRequest(method, path, options);
  if (response.status === 204 || response.status === 304) return null;
  // A truncated body counts as a network failure, so the request may be retried.
  return response.json().catch(failure => {
    throw failure instanceof SyntaxError ? failure : new UnavailableError();
  });
}

/**
 * Retries with one idempotency key until the server responds, so that a tap made offline counts once. A request that a
 * login or reload interrupts is sent again afterwards.
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @param {{match?: string, type?: string, key?: string}} [options]
 */
export async function requestWithRetry(method, path, body, options = {}) {
  const key = options.key ?? newIdempotencyKey();
  trackPending(key, { method, path, body: withRemovals(method, body), wish: options });
  for (let pause = 500; ; pause = Math.min(pause * 2, 4000)) {
    try {
      const response = await requestJson(method, path, { body, ...options, key });
      trackPending(key);
      return response;
    } catch (failure) {
      if (failure instanceof UnavailableError) {
        await sleep(Math.max(pause, failure.retryAfter ?? 0));
        continue;
      }
      if (!(failure instanceof ApiError && failure.status === 401)) trackPending(key);
      throw failure;
    }
  }
}

const PENDING_STORAGE_KEY = 'begun';
/** The maximum age of an interrupted request that is resent. The user no longer expects an older one. */
const MAX_PENDING_AGE_MS = 300_000;
/** How long the page's start waits for the interrupted requests. */
const RESEND_WAIT_MS = 10_000;
/** Requests to these paths send or return secrets, and are never stored. */
const SECRET_PATHS = /^\/v1\/(users|clients|webhook-endpoints|sensor-networks)/;

/** @typedef {{method: string, path: string, body: unknown, wish: {match?: string, type?: string}}} PendingRequest */

/**
 * Returns the requests in flight by idempotency key. The field names are stored in sessionStorage.
 * @returns {Record<string, PendingRequest & {by: string, at: number}>}
 */
const pendingRequests = () => JSON.parse(sessionStorage.getItem(PENDING_STORAGE_KEY) ?? '{}');

/**
 * @param {string} key
 * @param {PendingRequest} [request] omitted when the request has ended
 */
function trackPending(key, request) {
  const { [key]: existing, ...others } = pendingRequests();
  const isStorable =
    request &&
    person &&
    request.path.startsWith('/v1/') &&
    !SECRET_PATHS.test(request.path) &&
    !(request.body instanceof Blob);
  if (isStorable) Object.assign(others, { [key]: { ...request, by: person?.subject, at: existing?.at ?? Date.now() } });
  if (isStorable || existing) sessionStorage.setItem(PENDING_STORAGE_KEY, JSON.stringify(others));
}

/**
 * Sends the user's interrupted requests again. Errors are ignored, because the page then loads the current state.
 * @param {string} subject
 */
function resendPending(subject) {
  const requests = Object.entries(pendingRequests()).filter(
    ([, { by, at }]) => by === subject && Date.now() - at < MAX_PENDING_AGE_MS,
  );
  sessionStorage.removeItem(PENDING_STORAGE_KEY);
  return Promise.race([
    sleep(requests.length && RESEND_WAIT_MS),
    Promise.allSettled(
      requests.map(([key, { method, path, body, wish: options }]) =>
        requestWithRetry(method, path, body, { ...options, key }),
      ),
    ),
  ]);
}

/**
 * Goes to the login page and returns here afterwards. Automatic logins are 5 s apart, to avoid a redirect loop.
 * @param {boolean} [isByUser] the user tapped a login button
 * @param {string} [to] another path to return to, with its hash
 */
export function logIn(isByUser = false, to = currentPath() + location.hash) {
  if (isLeaving && !isByUser) return;
  const before = Number(sessionStorage.getItem('login') ?? 0);
  if (!isByUser && Date.now() - before < 5000) return;
  const [path = ''] = to.split('#');
  sessionStorage.setItem('login', String(Date.now()));
  sessionStorage.setItem(RETURN_STORAGE_KEY, JSON.stringify([path, to.slice(path.length)]));
  location.assign(`/session/start?to=${encodeURIComponent(path)}`);
}

const RETURN_STORAGE_KEY = 'place';
const currentPath = () => location.pathname + location.search;

// Restores the URL's fragment, which the login pages do not pass on.
const [returnPath, hash] = JSON.parse(sessionStorage.getItem(RETURN_STORAGE_KEY) ?? '[]');
if (hash && returnPath === currentPath() && !location.hash) history.replaceState(null, '', hash);
sessionStorage.removeItem(RETURN_STORAGE_KEY);

/**
 * @typedef {{
 *   subject: string,
 *   name?: string,
 *   roles: string[],
 *   parties: string[],
 *   cardToken?: string,
 *   ways?: string[],
 *   ownWays?: string[],
 *   helpPhone?: string,
 *   timeZone?: string,
 * }} Person
 */

/**
 * The user of the last session response.
 * @type {Person | null}
 */
let person = null;
/** Whether the server has reported that there is no session. */
export let isGuest = false;

/**
 * Whether the server has confirmed that the user belongs to this party.
 * @param {string} id the party's ID, without its kind
 */
export const isLoggedInAs = id => person?.parties.some(party => party.endsWith(`:${id}`)) ?? false;

/** @param {string} role */
export const hasRole = role => person?.roles.includes(role) ?? false;

const push = () => import('./notifications/push.js');

/** @returns {Promise<Person | null>} the logged-in user */
export async function loadSession() {
  try {
    person = await requestJson('GET', '/session');
  } catch (failure) {
    if (!(failure instanceof ApiError && failure.status === 401)) throw failure;
    person = null;
  }
  isGuest = !person;
  if (!person) return null;
  const { subject } = person;
  if (localStorage.push)
    push()
      .then(module => module.renew(requestJson, subject, returnPath))
      .catch(() => {});
  await resendPending(subject);
  return person;
}

let isLeaving = false;

/**
 * Ends the session, also at the login page, and clears the user's and their customers' data from this device.
 * @param {string} path
 */
async function endSession(path) {
  const isEverywhere = path.includes('?');
  if (localStorage.push || (isEverywhere && ['resident', 'store', 'courier', 'keeper'].some(hasRole)))
    await push().then(
      module => module.beforeLogout(requestJson, isEverywhere),
      () => {},
    );
  const { next } = await requestWithRetry('POST', path);
  isLeaving = true;
  for (const page of ['courier', 'crew']) localStorage.removeItem(page);
  clearStoredTrips();
  for (const name of Object.keys(localStorage)) if (name.startsWith('kept ')) localStorage.removeItem(name);
  sessionStorage.clear();
  location.assign(next === '/' && !hasRole('resident') ? '/?staff' : next);
}

export const logOut = () => endSession('/session/end');

/** Logs out on all devices. */
export const logOutEverywhere = () => endSession('/session/end?everywhere=1');

/**
 * Deletes stored trips, which hold customers' addresses, except those of the given courier.
 * @param {string} [courierId]
 */
export function clearStoredTrips(courierId) {
  for (const name of Object.keys(localStorage)) {
    if (name.startsWith('trip ') && name !== `trip ${courierId}`) localStorage.removeItem(name);
  }
}
