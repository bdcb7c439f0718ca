/// Shows a loading page's sections from the top down, so that a late section never pushes down one that is visible.
/// Their height cannot be reserved instead, because it is unknown whether they exist.
import { loading, redraw, html, nothing } from './render.js';

/** After this time, a slow request no longer holds back the sections below it. */
const MAX_WAIT_MS = 4000;

/**
 * Returns a function that renders one list of sections. Every section is called, so that all load in parallel. One is
 * shown once it and those above it have loaded or failed, and stays from then on.
 * @returns {(...sections: (() => unknown)[]) => unknown[]}
 */
export function topDown() {
  let shown = 0;
  let timer = 0;
  return (...sections) => {
    timer ||= setTimeout(() => {
      shown = Infinity;
      redraw();
    }, MAX_WAIT_MS);
    const parts = sections.map((section, at) => {
      const before = loading.uses;
      const part = section();
      if (at === shown && loading.uses === before) shown++;
      return at < shown ? part : at === shown ? html`<div class="awaited" aria-busy="true"></div>` : nothing;
    });
    if (shown === parts.length) shown = Infinity;
    return parts;
  };
}
