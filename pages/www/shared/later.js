/// Views that not every visit needs: fetched when they are first looked at.
import { draw, html } from './draw.js';

/** Without a connection it is asked for again after so long. */
const AGAIN = 2000;

/** @returns {any} */
const ghosts = () => html`<main><div class="card"><p class="ghost"></p><p class="ghost"></p></div></main>`;

/** For what is a part of a page. @returns {any} */
export const aLine = () => html`<p class="ghost"></p>`;

/** @type {Promise<unknown>} */
let queue = Promise.resolve();
/**
 * Runs late imports one at a time: Safari before 27 fails on a module whose top-level `await` is pending.
 * @template M
 * @param {() => Promise<M>} load
 * @returns {Promise<M>}
 */
export const inTurn = load => (queue = queue.then(load, load));

/**
 * @template M
 * @template [R=import('./draw.js').Part]
 * @param {() => Promise<M>} load
 * @param {() => R} [meanwhile] what is shown until it is there
 * @returns {(view: (module: M) => R) => R}
 */
export function later(load, meanwhile = ghosts) {
  /** @type {M | undefined} */
  let module;
  let isAsked = false;
  return view => {
    if (module) return view(module);
    if (!isAsked) {
      isAsked = true;
      inTurn(load).then(found => { module = found; draw(); }, () => setTimeout(() => { isAsked = false; draw(); }, AGAIN));
    }
    return meanwhile();
  };
}
