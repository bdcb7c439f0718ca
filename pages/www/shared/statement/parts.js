/// Parts that statements share with other views of money. Importing this module loads their stylesheet.
import { html, icon, nothing } from '../render.js';
import { formatTime, localDate, formatDay, formatMoney, errorMessage, commonTexts } from '../i18n.js';
import { texts } from './texts.js';

await new Promise(loaded => {
  const href = new URL('statement.css', import.meta.url).pathname;
  document.head.append(
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: loaded, onerror: loaded }),
  );
});

/** @typedef {import('../render.js').Template} Template */

/** How long `cachedResource` keeps a name or an ended order. */
export const LONG_CACHE_MS = 3_600_000;

/** @param {string} id */
export const shortId = id => `…${id.slice(-6)}`;

/** @param {string} at */
export const dayAndTime = at => `${formatDay(localDate(at))} ${formatTime(at)}`;

/** @param {import('../i18n.js').Money} sum */
export const signed = sum => `${sum.amount > 0 ? '+' : ''}${formatMoney(sum)}`;

/**
 * Returns a code's display name. A code that the API added later is shown with spaces.
 * @param {Record<string, string>} names
 * @param {string} code
 */
export const nameOf = (names, code) => names[code] ?? code.replaceAll('_', ' ');

/**
 * Returns the name of a posting's kind. Some kinds are named like their only code.
 * @param {string} kind
 */
export const kindName = kind => nameOf(kind in texts.kinds ? texts.kinds : texts.codes, kind);

/**
 * @param {string} label
 * @param {string} value
 * @param {string} [note]
 * @param {string} [more] additional CSS classes
 */
export const figure = (label, value, note = '', more = '') =>
  html`<section class="card ${more}" aria-label=${label}>
    <h2 class="soft">${label}</h2>
    <b class="cost">${value}</b>${note ? html`<small>${note}</small>` : nothing}
  </section>`;

/**
 * @param {string} title
 * @param {unknown} content
 * @param {unknown} [aside]
 * @param {string} [more] additional CSS classes
 */
export const card = (title, content, aside = nothing, more = '') =>
  html`<section class="card ${more}" aria-label=${title}>
    <div class="title">
      <h2>${title}</h2>
      ${aside}
    </div>
    ${content}
  </section>`;

/**
 * @param {string} label
 * @param {string} value
 * @param {string} [more] additional CSS classes
 */
export const billRow = (label, value, more = '') =>
  html`<div class=${more}>
    <dt>${label}</dt>
    <dd>${value}</dd>
  </div>`;

/**
 * One row per code, earnings first.
 * @param {Record<string, number>} amounts
 * @param {string} currency
 */
export const amountRows = (amounts, currency) =>
  [...new Set([...Object.keys(texts.codes), ...Object.keys(amounts)])].flatMap(code =>
    amounts[code] ? billRow(nameOf(texts.codes, code), formatMoney({ amount: amounts[code], currency })) : [],
  );

/**
 * The operator's reasons for the adjustments in a line.
 * @param {import('./types.js').Line} line
 */
export const adjustmentNotes = ({ adjustmentReasons = [] }) =>
  adjustmentReasons.map(reason => html`<small>${texts.adjustedFor(reason)}</small>`);

/** @typedef {Pick<import('../polling.js').Polled<unknown>, 'value' | 'error' | 'reload'>} Source */

/**
 * Why the figures are missing or out of date, or a placeholder while they load.
 * @param {Source[]} sources
 */
export function loadingNote(...sources) {
  const failed = sources.filter(source => source.error);
  if (failed.length)
    return html`<p class="note hot" role="alert">
      ${icon('warn')}<span>${errorMessage(failed[0]?.error)}</span
      ><button @click=${() => failed.forEach(source => source.reload())}>${commonTexts.again}</button>
    </p>`;
  return sources.every(source => source.value)
    ? nothing
    : html`<div class="card">
        <p class="ghost"></p>
        <p class="ghost"></p>
      </div>`;
}
