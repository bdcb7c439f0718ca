/// The platform's API from a page. The browser's cookie says who asks; the gateway makes a token of it.

/** How far this device's clock is ahead of the server's, in ms: cheap tablets are minutes off. */
let ahead = 0;
/** @type {number[]} */
const seen = [];
/** Beyond this, it is not the answer that was late: somebody has set the clock. */
const JUMP = 5000;

/** The server's time, in ms. */
export const now = () => Date.now() - ahead;
/** Whether anybody has answered yet: until then it is this device's. */
export const knowsTime = () => seen.length > 0;

/**
 * A `Date` header is up to a second old, and never ahead: the smallest difference of late is the nearest to the truth.
 * @param {Response} answer
 */
function learnTime(answer) {
  const date = Date.parse(answer.headers.get('Date') ?? '');
  if (!date) return;
  const difference = Date.now() - date;
  if (Math.abs(difference - ahead) > JUMP) seen.length = 0;
  seen.push(difference);
  if (seen.length > 20) seen.shift();
  ahead = Math.min(...seen);
}

/** The platform says no, and why. */
export class Refused extends Error {
  /** @param {number} status @param {{code?: string, detail?: string, fields?: {field: string, code: string}[]}} problem */
  constructor(status, problem) {
    super(problem.code ?? String(status));
    this.status = status;
    this.code = problem.code ?? '';
    this.detail = problem.detail ?? '';
    this.fields = problem.fields ?? [];
  }
}

/** Nobody answered, or not now: the same may be asked again. */
export class Away extends Error {
  /** @param {number} [retryAfter] ms */
  constructor(retryAfter) {
    super('away');
    this.retryAfter = retryAfter;
  }
}

/** One for each thing that is meant: however often it is sent, it happens once. */
export const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

/** @param {number} ms */
export const sleep = ms => new Promise(done => setTimeout(done, ms));

const FOR_NOW = new Set([429, 502, 503, 504]);

/**
 * @param {string} method
 * @param {string} path
 * @param {{body?: unknown, key?: string, tag?: string | null, match?: string, signal?: AbortSignal, type?: string, accept?: string, patience?: number}} [wish]
 *   `tag` of what is known already, `match` of what was edited, `patience` in ms
 * @returns {Promise<Response>}
 */
export async function send(method, path, wish = {}) {
  const giveUp = new AbortController();
  const timer = setTimeout(() => giveUp.abort(), wish.patience ?? 15_000);
  wish.signal?.addEventListener('abort', () => giveUp.abort());
  /** @type {Record<string, string>} */
  const headers = { Accept: wish.accept ?? 'application/json', 'Accept-Language': document.documentElement.lang, 'X-Yike-Page': '1' };
  if (wish.key) headers['Idempotency-Key'] = wish.key;
  if (wish.tag) headers['If-None-Match'] = wish.tag;
  if (wish.match) headers['If-Match'] = wish.match;
  const isText = typeof wish.body === 'string' || wish.body instanceof Blob;
  if (wish.body !== undefined) headers['Content-Type'] = wish.type ?? 'application/json';
  /** @type {Response} */
  let answer;
  try {
    answer = await fetch(path, {
      method, headers, signal: giveUp.signal, cache: 'no-store',
      body: wish.body === undefined ? undefined : isText ? /** @type {BodyInit} */ (wish.body) : JSON.stringify(wish.body),
    });
  } catch {
    throw new Away();
  } finally {
    clearTimeout(timer);
  }
  learnTime(answer);
  if (answer.ok || answer.status === 304) return answer;
  // Whoever stands before the gateway may write a date: then a second, and longer each time.
  if (FOR_NOW.has(answer.status)) throw new Away(1000 * (Number(answer.headers.get('Retry-After')) || 1));
  const problem = await answer.json().catch(() => ({}));
  if (problem.code === 'idempotency_key_in_progress') throw new Away(500);
  if (answer.status === 401 && path !== '/session') logIn();
  throw new Refused(answer.status, problem);
}

/**
 * @param {string} method
 * @param {string} path
 * @param {Parameters<typeof send>[2]} [wish]
 * @returns {Promise<any>}
 */
export async function ask(method, path, wish) {
  const answer = await send(method, path, wish);
  if (answer.status === 204 || answer.status === 304) return null;
  // Half an answer is none: it may be asked again.
  return answer.json().catch(failure => { throw failure instanceof SyntaxError ? failure : new Away(); });
}

/**
 * Sends until somebody answers, under one key: a tap made without a connection counts once. What a login or a reload
 * interrupts is sent after it.
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @param {{match?: string, type?: string, key?: string}} [wish]
 */
export async function insist(method, path, body, wish = {}) {
  const key = wish.key ?? newKey();
  note(key, { method, path, body, wish });
  for (let pause = 500; ; pause = Math.min(pause * 2, 4000)) {
    try {
      const answer = await ask(method, path, { body, ...wish, key });
      note(key);
      return answer;
    } catch (failure) {
      if (failure instanceof Away) {
        await sleep(Math.max(pause, failure.retryAfter ?? 0));
        continue;
      }
      if (!(failure instanceof Refused && failure.status === 401)) note(key);
      throw failure;
    }
  }
}

const BEGUN = 'begun';
/** After so long nobody means it any more, in ms. */
const MEANT = 300_000;
/** The page waits for them so long, in ms. */
const WAITED = 10_000;
/** What has passwords in it, or brings some, is not kept. */
const SECRET = /^\/v1\/(users|clients|webhook-endpoints|sensor-networks)/;

/** @typedef {{method: string, path: string, body: unknown, wish: {match?: string, type?: string}}} Begun */

/** What somebody does now, by its key. @returns {Record<string, Begun & {by: string, at: number}>} */
const begun = () => JSON.parse(sessionStorage.getItem(BEGUN) ?? '{}');

/** @param {string} key @param {Begun} [deed] without one it has ended */
function note(key, deed) {
  const { [key]: known, ...others } = begun();
  const isKept = deed && person && deed.path.startsWith('/v1/') && !SECRET.test(deed.path) && !(deed.body instanceof Blob);
  if (isKept) Object.assign(others, { [key]: { ...deed, by: person?.subject, at: known?.at ?? Date.now() } });
  if (isKept || known) sessionStorage.setItem(BEGUN, JSON.stringify(others));
}

/** If it is refused now, the page shows what is so. @param {string} subject */
function sendBegun(subject) {
  const deeds = Object.entries(begun()).filter(([, { by, at }]) => by === subject && Date.now() - at < MEANT);
  sessionStorage.removeItem(BEGUN);
  return Promise.race([sleep(deeds.length && WAITED), Promise.allSettled(deeds.map(([key, { method, path, body, wish }]) => insist(method, path, body, { ...wish, key })))]);
}

/**
 * All pages of a list.
 * @param {string} path
 * @param {number} [most] pages of 200
 * @returns {Promise<any[]>}
 */
export async function all(path, most = Infinity) {
  const items = [];
  const more = path.includes('?') ? '&' : '?';
  let cursor = '';
  do {
    const page = await ask('GET', `${path}${more}limit=200${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    items.push(...page.items);
    cursor = page.nextCursor ?? '';
  } while (cursor && items.length < most * 200);
  return items;
}

/**
 * Back to where we are once somebody has logged in. Who has just come from there is not sent in circles.
 * @param {boolean} [isWanted] by a tap
 * @param {string} [to] another path to return to, with its hash
 */
export function logIn(isWanted = false, to = here() + location.hash) {
  if (isLeaving && !isWanted) return;
  const before = Number(sessionStorage.getItem('login') ?? 0);
  if (!isWanted && Date.now() - before < 5000) return;
  const [path = ''] = to.split('#');
  sessionStorage.setItem('login', String(Date.now()));
  sessionStorage.setItem(PLACE, JSON.stringify([path, to.slice(path.length)]));
  location.assign(`/session/start?to=${encodeURIComponent(path)}`);
}

const PLACE = 'place';
const here = () => location.pathname + location.search;

// No login page hands on what follows the `#`.
const [left, hash] = JSON.parse(sessionStorage.getItem(PLACE) ?? '[]');
if (hash && left === here() && !location.hash) history.replaceState(null, '', hash);
sessionStorage.removeItem(PLACE);

/** @typedef {{subject: string, name?: string, roles: string[], parties: string[], cardToken?: string, ways?: string[], ownWays?: string[], helpPhone?: string, timeZone?: string}} Person */

/** As the platform has said last. @type {Person | null} */
let person = null;
/** Whether the platform has said that nobody is logged in. */
export let isGuest = false;

/** Whether it is known to be them who are logged in. @param {string} id of a party */
export const isHere = id => person?.parties.some(party => party.endsWith(`:${id}`)) ?? false;

/** @param {string} role */
export const hasRole = role => person?.roles.includes(role) ?? false;

const push = () => import('./notifications/push.js');

/** @returns {Promise<Person | null>} who is logged in */
export async function who() {
  try {
    person = await ask('GET', '/session');
  } catch (failure) {
    if (!(failure instanceof Refused && failure.status === 401)) throw failure;
    person = null;
  }
  isGuest = !person;
  if (!person) return null;
  const { subject } = person;
  if (localStorage.push) push().then(module => module.renew(ask, subject, left)).catch(() => {});
  await sendBegun(subject);
  return person;
}

let isLeaving = false;

/** Ends the login, also at the login page; this device then knows neither who it was nor their customers. @param {string} path */
async function leave(path) {
  const isEverywhere = path.includes('?');
  if (localStorage.push || (isEverywhere && ['resident', 'store', 'courier', 'keeper'].some(hasRole))) await push().then(module => module.beforeLogout(ask, isEverywhere), () => {});
  const { next } = await insist('POST', path);
  isLeaving = true;
  for (const page of ['courier', 'crew']) localStorage.removeItem(page);
  forgetTrips();
  for (const name of Object.keys(localStorage)) if (name.startsWith('kept ')) localStorage.removeItem(name);
  sessionStorage.clear();
  location.assign(next);
}

export const logOut = () => leave('/session/end');

/** On all devices. */
export const logOutEverywhere = () => leave('/session/end?everywhere=1');

/** Customers' addresses are kept for where there is no signal, and for one courier only. @param {string} [own] */
export function forgetTrips(own) {
  for (const name of Object.keys(localStorage)) {
    if (name.startsWith('trip ') && name !== `trip ${own}`) localStorage.removeItem(name);
  }
}
