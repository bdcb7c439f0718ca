/// Lazy loading for views that not every visit needs.
import { loading, redraw, html } from './render.js';

/** The delay before a failed import is retried. */
const RETRY_MS = 2000;

/** @returns {any} */
const pagePlaceholder = () =>
  html`<main>
    <div class="card">
      <p class="ghost"></p>
      <p class="ghost"></p>
    </div>
  </main>`;

/**
 * The placeholder for a lazily loaded part of a page.
 * @returns {any}
 */
export const linePlaceholder = () => html`<p class="ghost"></p>`;

/** @type {Promise<unknown>} */
let queue = Promise.resolve();
/**
 * Runs late imports one at a time: Safari before 27 fails on a module whose top-level `await` is pending. Bundled
 * modules are functions, so they need no queue.
 * @template M
 * @param {() => Promise<M>} load
 * @returns {Promise<M>}
 */
export const queueImport = load => (globalThis.yikeModules ? queue.then(load) : (queue = queue.then(load, load)));

/**
 * Wraps a module that is imported when its view is first rendered.
 * @template M
 * @template [R=import('./render.js').Template]
 * @param {() => Promise<M>} load
 * @param {() => R} [placeholder] rendered until the module has loaded
 * @returns {(view: (module: M) => R) => R}
 */
export function lazyView(load, placeholder = pagePlaceholder) {
  /** @type {M | undefined} */
  let module;
  let isRequested = false;
  return view => {
    if (module) return view(module);
    if (!isRequested) {
      isRequested = true;
      queueImport(load).then(
        found => {
          module = found;
          redraw();
        },
        () =>
          setTimeout(() => {
            isRequested = false;
            redraw();
          }, RETRY_MS),
      );
    }
    loading.uses++;
    return placeholder();
  };
}
