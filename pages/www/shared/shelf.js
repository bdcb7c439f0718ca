/// Pages kept for where there is no connection, or a slow one. Fetched once a page is there.
import { city } from './city.js';

/** What a page or module loads, now or later. */
const PART = /(?:from ?|import ?\(?|href=|src=|new URL\()["']([^"':]+\.(?:js|css|svg))["']/g;
/** Parts have their version in their address. */
const VERSION = /^\/[0-9a-f]{16}\//;
/** At a time: what somebody does now goes first. */
const LANES = 3;

/**
 * These open without a connection from now on, and all that were kept before.
 * @param {string} name of their folder
 * @param {string[]} pages
 */
export async function keepPages(name, pages) {
  if (!('serviceWorker' in navigator)) return;
  await navigator.serviceWorker.register(`/${name}/worker.js`, { scope: `/${name}/` });
  const shelf = await caches.open(name);
  const paths = async () => (await shelf.keys()).map(request => new URL(request.url).pathname);
  /** @type {Set<string>} */
  const kept = new Set();
  for (const page of new Set([...pages, ...(await paths()).filter(path => path.endsWith('/'))])) await keepWhole(shelf, page, kept);
  // The page that is open may be older, and want more of its own.
  const [own = ''] = VERSION.exec(new URL(import.meta.url).pathname) ?? [];
  for (const path of await paths()) if (VERSION.test(path) && !kept.has(path) && !(own && path.startsWith(own))) await shelf.delete(path);
}

/** @param {string} path @param {string} text @returns {string[]} what it loads, but types, which browsers never see */
const partsOf = (path, text) => [...text.matchAll(PART)].map(([, part = '']) => new URL(part, location.origin + path).pathname).filter(part => !/\/(types|facts)\.js$/.test(part))
  .flatMap(part => (part.endsWith('/en.js') ? [part, ...city.languages.map(code => part.replace(/en\.js$/, `${code}.js`))] : part));

/** @param {string} path @returns {Promise<Response | null>} null: there is none, with a connection either */
async function read(path) {
  const answer = await fetch(path);
  if (answer.status === 404) return null;
  if (!answer.ok) throw new Error(`${path} cannot be kept: ${answer.status}`);
  return answer;
}

/**
 * Parts first: what is there without them would open as a blank page.
 * @param {Cache} shelf
 * @param {string} path
 * @param {Set<string>} kept
 */
async function keepWhole(shelf, path, kept) {
  const page = await read(path);
  if (!page) return;
  const due = partsOf(path, await page.clone().text());
  await Promise.all(Array.from({ length: LANES }, async () => {
    for (let part = due.pop(); part; part = due.pop()) {
      if (kept.has(part)) continue;
      kept.add(part);
      const known = await shelf.match(part);
      // A missing translation is stored as a 404, so that a page on a dead line does not wait for it.
      const answer = known ?? await read(part) ?? new Response('', { status: 404 });
      due.push(...partsOf(part, await answer.clone().text()));
      if (!known) await shelf.put(part, answer);
    }
  }));
  await shelf.put(path, page);
}
