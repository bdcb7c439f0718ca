/// The layout of every record: its state and history first, its facts on the right, and its actions as buttons.
import { commonTexts, errorMessage } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { html, icon, nothing, setTitle } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { texts } from '../frame/texts.js';

await loadStyles(new URL('layout.css', import.meta.url));

const stuck = lazyView(
  () => import('../stuck.js'),
  () => /** @type {unknown} */ (''),
);
const maps = lazyView(
  () => import('../../shared/map/map.js'),
  () => html`<div class="map record-map"></div>`,
);

/** @param {string} href */
const backLink = href => html`<a class="button square" href=${href} aria-label=${commonTexts.back}>${icon('back')}</a>`;

/**
 * @typedef {{
 *   back: string,
 *   title: string,
 *   chip?: unknown,
 *   subtitle?: unknown,
 *   actions?: unknown,
 *   tabs?: {label: string, href: string, isCurrent?: boolean}[],
 *   ids?: (string | undefined)[],
 *   main: unknown,
 *   side?: unknown,
 * }} Layout the items of Needs attention that are about one of `ids` are shown first
 */

/** @param {Layout} layout */
export function recordLayout({ back, title, chip, subtitle, actions, tabs, ids = [], main, side }) {
  setTitle(title);
  return html`<main class="record">
    <div class="record-head">
      ${backLink(back)}
      <div class="grow">
        <h1>${title} ${chip}</h1>
        <p>${subtitle}</p>
      </div>
      <div class="row wrap">${actions}</div>
    </div>
    ${
      tabs
        ? html`<nav class="sections" aria-label=${texts.tabs}>
            ${tabs.map(tab => html`<a href=${tab.href} aria-current=${tab.isCurrent ? 'page' : nothing}>${tab.label}</a>`)}
          </nav>`
        : nothing
    }
    <div class=${side ? 'cols' : 'narrow'}>
      <div class="stack">${stuck(({ stuckAbout }) => stuckAbout(ids))}${main}</div>
      ${side ? html`<div class="stack">${side}</div>` : nothing}
    </div>
  </main>`;
}

/**
 * The page while a record loads, or if it cannot be read.
 * @param {string} back
 * @param {unknown} error
 * @param {() => unknown} retry
 */
export const recordPlaceholder = (back, error, retry) =>
  html`<main>
    <div class="record-head">${backLink(back)}</div>
    ${
      error
        ? html`<p class="note hot" role="alert">
            ${icon('warn')}<span>${errorMessage(error)}</span><button @click=${retry}>${commonTexts.again}</button>
          </p>`
        : html`<div class="card">
            <p class="ghost"></p>
            <p class="ghost"></p>
          </div>`
    }
  </main>`;

/**
 * @param {string} title
 * @param {unknown} content
 * @param {unknown} [aside]
 */
export const titledCard = (title, content, aside) =>
  html`<section class="card">
    <div class="title">
      <h2>${title}</h2>
      ${aside}
    </div>
    ${content}
  </section>`;

/** @param {[string, unknown][]} facts those without a value are left out */
export const factList = facts =>
  html`<dl class="facts">
    ${facts.map(([label, value]) =>
      value || value === 0
        ? html`<dt>${label}</dt>
            <dd>${value}</dd>`
        : nothing,
    )}
  </dl>`;

/**
 * @param {string} label
 * @param {import('../../shared/map/map.js').MapContent} content
 */
export const recordMap = (label, content) => maps(({ map }) => map(label, content, 'record-map'));

/**
 * @param {string | undefined} phone
 * @param {string} name
 */
export const callButton = (phone, name) =>
  phone
    ? html`<a class="button" href="tel:${phone}" aria-label="${texts.call}: ${name}">${icon('call')}${texts.call}</a>`
    : nothing;
