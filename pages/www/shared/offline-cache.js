/// Caches an app's pages for offline use and slow connections. It runs after the page has loaded.
import { city, textLanguage } from './city.js';

/** Matches the files that a page or module loads, lazily or not. */
const ASSET_REFERENCE = /(?:from ?|import ?\(?|href=|src=|new URL\(\s*)["']([^"':$]+\.(?:js|css|svg))["']/g;
/** Asset URLs begin with the version. */
const VERSION = /^\/[0-9a-f]{16}\//;
/** A bundle's references are relative to its modules, which the page's `data-src` leads to. */
const BUNDLE = /\/bundle-\w+\.js$/;
/** The number of parallel downloads, kept low so that the user's own requests are not delayed. */
const PARALLEL_DOWNLOADS = 3;

/**
 * Caches these pages, and refreshes those that were cached before.
 * @param {string} name the app's folder
 * @param {string[]} pages
 */
export async function cachePages(name, pages) {
  if (!('serviceWorker' in navigator)) return;
  await navigator.serviceWorker.register(`/${name}/worker.js`, { scope: `/${name}/` });
  const cache = await caches.open(name);
  const paths = async () => (await cache.keys()).map(request => new URL(request.url).pathname);
  /** @type {Set<string>} */
  const cachedPaths = new Set();
  for (const page of new Set([...pages, ...(await paths()).filter(path => path.endsWith('/'))]))
    await cachePageWithAssets(cache, page, cachedPaths);
  // Old versions are deleted, except that of the open page, which may still load modules.
  const [ownVersion = ''] = VERSION.exec(new URL(import.meta.url).pathname) ?? [];
  for (const path of await paths())
    if (VERSION.test(path) && !cachedPaths.has(path) && !(ownVersion && path.startsWith(ownVersion)))
      await cache.delete(path);
}

/**
 * @param {string} path
 * @param {string} text
 * @returns {string[]} the files that a page or module loads, without type declarations
 */
const assetsOf = (path, text) =>
  [...text.matchAll(ASSET_REFERENCE)]
    .map(([, asset = '']) => new URL(asset, location.origin + path).pathname)
    .filter(asset => !/\/(types|facts)\.js$/.test(asset))
    .flatMap(asset =>
      asset.endsWith('/en.js')
        ? [asset, ...city.languages.map(code => asset.replace(/en\.js$/, `${textLanguage(code)}.js`))]
        : asset,
    );

/**
 * @param {string} path
 * @returns {Promise<Response | null>} null for a 404
 */
async function fetchIfExists(path) {
  const response = await fetch(path);
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`${path} cannot be kept: ${response.status}`);
  return response;
}

/**
 * Caches the assets first, because a page without them would open blank.
 * @param {Cache} cache
 * @param {string} path
 * @param {Set<string>} cachedPaths
 */
async function cachePageWithAssets(cache, path, cachedPaths) {
  const page = await fetchIfExists(path);
  if (!page) return;
  const pending = assetsOf(path, await page.clone().text());
  await Promise.all(
    Array.from({ length: PARALLEL_DOWNLOADS }, async () => {
      for (let asset = pending.pop(); asset; asset = pending.pop()) {
        if (cachedPaths.has(asset)) continue;
        cachedPaths.add(asset);
        const cached = await cache.match(asset);
        // A missing translation is stored as a 404, so that an offline page does not wait for it.
        const response = cached ?? (await fetchIfExists(asset)) ?? new Response('', { status: 404 });
        if (!BUNDLE.test(asset)) pending.push(...assetsOf(asset, await response.clone().text()));
        if (!cached) await cache.put(asset, response);
      }
    }),
  );
  await cache.put(path, page);
}
