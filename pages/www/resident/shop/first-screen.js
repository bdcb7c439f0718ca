/// Decides which sections stand above the first goods, so that the goods neither wait for them nor move later.
import { loading, redraw } from '../../shared/render.js';
import { cachedGet, loadErrorOf } from '../shared/cache.js';

/** Goods that have arrived wait at most this long. */
const MAX_WAIT_MS = 250;

/** @type {{path: string, timer?: unknown, isDue?: boolean, early?: boolean[]}} */
let state = { path: '' };

/**
 * Whether a section's code and data have loaded. Calling it starts its requests.
 * @param {() => unknown} section
 */
export function hasLoaded(section) {
  const before = loading.uses;
  section();
  return loading.uses === before;
}

/**
 * @param {string} path the request for the first goods
 * @param {(() => unknown)[]} sections
 * @returns {boolean[] | undefined} for each section, whether it loaded in time; undefined until the goods can be shown
 */
export function earlySections(path, sections) {
  if (state.path !== path) state = { path };
  const current = state;
  if (current.early) return current.early;
  const hasGoods = cachedGet(path) || loadErrorOf(path);
  const loaded = sections.map(hasLoaded);
  if (hasGoods && (current.isDue || !loaded.includes(false))) current.early = loaded;
  else if (hasGoods)
    current.timer ??= setTimeout(() => {
      current.isDue = true;
      redraw();
    }, MAX_WAIT_MS);
  return current.early;
}
