/// An entry as a row of Home and Orders. A row is red only if the resident must act now, and then has a button.
import { commonTexts } from '../../shared/i18n.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';

await loadStyles(new URL('rows.css', import.meta.url));

/** @typedef {import('../../shared/render.js').Template} Template */

/** @param {number} minutes */
const countdown = minutes =>
  html`<span class="minutes" role="timer"
    >${Math.abs(minutes)} <span>${minutes < 0 ? commonTexts.minutesLate : commonTexts.minutes}</span></span
  >`;

/**
 * @param {Omit<import('./entries.js').Entry, 'isOpen' | 'dueAt'>} entry
 * @param {Template} [after] stands at the end of the row
 */
export const entryRow = ({ path, picture, title, status, detail, series, alert, minutes }, after = nothing) =>
  html`<li class=${alert ? 'urgent' : ''}>
    <a class="order-row" href=${path}
      >${picture}<span class="grow"
        ><b>${title}</b><small>${alert?.text ?? [status, detail, series].filter(Boolean).join(' · ')}</small></span
      >${
        alert
          ? html`<span class="button hot">${alert.action}</span>`
          : html`${minutes === undefined ? nothing : countdown(minutes)}${after === nothing ? icon('go', 'faint') : nothing}`
      }</a
    >${after}
  </li>`;
