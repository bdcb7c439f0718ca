/// Renders a page as a function of its state, and has the components that all pages share.
import { html, nothing, render, svg } from '../lib/lit/lit-html.js';
import { city } from './city.js';
import { cityName, commonTexts } from './i18n.js';

export { html, nothing, svg };
export { repeat } from '../lib/lit/directives/repeat.js';
export { live } from '../lib/lit/directives/live.js';

/** The URL of the icon sprite. */
export const ICONS = new URL('icons.svg', import.meta.url).pathname;

/** @typedef {import('../lib/lit/lit-html.js').TemplateResult | typeof nothing | string} Template */

/**
 * @param {string} name
 * @param {string} [more] additional CSS classes
 */
export const icon = (name, more = '') =>
  html`<svg class="icon ${more}" aria-hidden="true"><use href="${ICONS}#${name}"></use></svg>`;

/** @type {() => Template} */
let view = () => nothing;
let isScheduled = false;
/** @type {Element | null} */
let focusBeforeDialog = null;

/** The double-tap guard, loaded lazily because no tap can come before the first render. */
let guardDoubleTap = () => {};
import('./double-tap.js').then(
  module => {
    guardDoubleTap = module.guardDoubleTap;
  },
  () => {},
);

/** Counts how often a render has used a module or data that is still loading. `top-down.js` reads it. */
export const loading = { uses: 0 };

/** Schedules a render. Several calls in a row cause only one. */
export function redraw() {
  if (isScheduled) return;
  isScheduled = true;
  queueMicrotask(() => {
    isScheduled = false;
    render(html`${view()}${toastView()}`, document.body);
    syncDialog();
    guardDoubleTap();
  });
}

/**
 * Sets the window's title, followed by the operator's name for the service, or else by the city's name.
 * @param {string} [text]
 */
export function setTitle(text) {
  document.title = [...new Set([text, !city.brand?.name && cityName, commonTexts.yike])].filter(Boolean).join(' · ');
}

/** @param {() => Template} next renders the page from now on */
export function showPage(next) {
  for (const notice of document.body.querySelectorAll('noscript, .page-frame')) notice.remove();
  view = next;
  if (globalThis.parent !== globalThis.self) import('./tour-frame.js').catch(() => {});
  redraw();
}

/** Opens a rendered dialog as a modal, and restores the focus when it is no longer rendered. */
function syncDialog() {
  const dialog = document.querySelector('dialog');
  if (dialog && !dialog.open) {
    focusBeforeDialog ??= document.activeElement;
    dialog.showModal();
    // The key that opened the dialog must not also confirm a destructive action if it is pressed twice.
    if (document.activeElement?.matches('button.hot')) {
      /** @type {HTMLElement | null} */ (dialog.querySelector('button[name=back]'))?.focus();
      // The focus must not scroll a long warning out of view.
      dialog.scrollTop = 0;
    }
  } else if (!dialog && focusBeforeDialog) {
    if (focusBeforeDialog instanceof HTMLElement && focusBeforeDialog.isConnected) focusBeforeDialog.focus();
    focusBeforeDialog = null;
  }
}

/**
 * A modal dialog with a title and a back button.
 * @param {string} title
 * @param {Template} content
 * @param {() => void} close
 */
export const modal = (title, content, close) =>
  html` <dialog
    class="sheet"
    aria-labelledby="sheet"
    @cancel=${close}
    @click=${(/** @type {MouseEvent} */ event) => {
      if (event.target === event.currentTarget) close();
    }}
  >
    <div class="stack">
      <h2 id="sheet">${title}</h2>
      ${content}
      <button class="plain" name="back" @click=${close}>${commonTexts.back}</button>
    </div>
  </dialog>`;

/** How long a toast and its undo button are shown. */
export const TOAST_MS = 6000;

/** @type {{text: string, undo?: () => void} | null} */
let toast = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let toastTimer;

/**
 * Shows a short message, with an undo button if `undo` is given.
 * @param {string} text
 * @param {() => void} [undo]
 */
export function showToast(text, undo) {
  clearTimeout(toastTimer);
  toast = { text, undo };
  toastTimer = setTimeout(() => {
    toast = null;
    redraw();
  }, TOAST_MS);
  redraw();
}

const toastView = () =>
  html`<div role="status" class=${toast ? 'toast' : 'sr'}>
    ${
      toast
        ? html` <span>${toast.text}</span>${
              toast.undo
                ? html`<button
                    @click=${() => {
                      toast?.undo?.();
                      toast = null;
                      redraw();
                    }}
                  >
                    ${commonTexts.undo}
                  </button>`
                : nothing
            }`
        : nothing
    }
  </div>`;

/**
 * A countdown: a quarter circle that empties, with digits beside it.
 * @param {number} fraction the share that is left, 0 to 1
 * @param {string | number} digits
 * @param {string} unit
 * @param {string} [more] additional CSS classes
 */
export const countdownDial = (fraction, digits, unit, more = '') =>
  html` <p class="dial ${more} ${`${digits}`.length > 2 ? 'long' : ''}" role="timer">
    <svg aria-hidden="true">
      <use href="${ICONS}#arc"></use>
      <use
        href="${ICONS}#arc"
        stroke-dasharray="${Math.round(Math.max(0, Math.min(1, fraction)) * 1000) / 10} 200"
      ></use>
    </svg>
    <b>${digits}</b>${unit ? html`<span>${unit}</span>` : nothing}
  </p>`;

/**
 * A banner that is shown while the connection is down.
 * @param {{isUp: boolean, isBusy: boolean}} connection
 * @param {string} [text]
 */
export const offlineNote = (connection, text = connection.isBusy ? commonTexts.busy : commonTexts.lineLost) =>
  html`<div role="status">
    ${connection.isUp ? nothing : html`<p class="note hot lost">${icon('offline')}<span>${text}</span></p>`}
  </div>`;

/**
 * Returns a function that renders an item's thumbnail, or nothing if no item of the list has a photo.
 * @param {{photoId?: string}[]} items
 */
export function thumbnailsFor(items) {
  if (!items.some(each => each.photoId)) return () => nothing;
  import('./photo-links.js').catch(() => {});
  return (/** @type {{photoId?: string}} */ { photoId = '' }) => html`<yike-photo of=${photoId}></yike-photo>`;
}

/** The placeholder for a page that is slow to load. */
export const loadingPage = () =>
  html`<main>
    <p class="sr" role="status">${commonTexts.loading}</p>
    <div class="card">
      <p class="ghost"></p>
      <p class="ghost"></p>
    </div>
  </main>`;
