/// The small parts that the gap map's panels share.
import { commonTexts } from '../../shared/i18n.js';
import { inLanguage } from '../../shared/names.js';
import { html, nothing, redraw, svg } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { texts } from './texts.js';

/** @param {number} number */
export const formatNumber = number => number.toLocaleString(commonTexts.language);

/**
 * Names a gap or a site, by its coordinates if the map has no name near it.
 * @param {{name?: string, secondName?: string, point: import('./data.js').Point}} place
 */
export const nameOfPlace = ({ name, secondName, point }) =>
  name ? inLanguage(name, secondName) : `${point.lat.toFixed(4)}, ${point.lng.toFixed(4)}`;

/** @param {{isPopulationEstimated?: boolean}} result */
export const estimateMark = result =>
  result.isPopulationEstimated ? html`<span class="chip estimate push">${texts.estimate}</span>` : nothing;

/**
 * A large figure, and the sentence that continues or explains it.
 * @param {{number: string, unit: string, isGood: boolean, sentence: string}} figure
 * @param {{category: string, isPopulationEstimated?: boolean}} result
 */
export function headline({ number, unit, isGood, sentence }, result) {
  const kind = kindName(result.category);
  const from = sentence.toLowerCase().lastIndexOf(kind.toLowerCase());
  const to = from + kind.length;
  const words =
    from < 0 ? sentence : html`${sentence.slice(0, from)}<b>${sentence.slice(from, to)}</b>${sentence.slice(to)}`;
  return html`<div class="gap-headline" aria-live="polite" aria-atomic="true">
    <p class="row wrap">
      <strong class=${isGood ? 'gain' : ''}>${number} <span>${unit}</span></strong
      >${estimateMark(result)}
    </p>
    <p>${words}</p>
  </div>`;
}

/**
 * A bar of the people by their walk, with a mark at the goal.
 * @param {[string, number][]} parts the colour and the people of each part
 * @param {string} caption
 * @param {number | undefined} goal in percent
 */
export function shareBar(parts, caption, goal) {
  const whole = parts.reduce((sum, [, people]) => sum + people, 0);
  let start = 0;
  const bars = parts.map(([tone, people]) => {
    const [x, width] = [start, (100 * people) / Math.max(1, whole)];
    start += width;
    return svg`<rect x="${x}%" y="3" width="${width}%" height="10" fill="var(--home-${tone})"></rect>`;
  });
  return html`<div class="gap-share">
    <svg aria-hidden="true">${bars}${goal ? svg`<line x1="${goal}%" x2="${goal}%" y2="16"></line>` : nothing}</svg>
    <p class="row soft"><span class="grow">${caption}</span>${goal ? texts.goal(goal) : nothing}</p>
  </div>`;
}

/**
 * A number of people above a bar that compares it with the largest of its list.
 * @param {number} people
 * @param {number} most
 */
export function amount(people, most) {
  const width = Math.min(100, (100 * people) / Math.max(1, most));
  return html`<span class="gap-amount"
    ><b>${formatNumber(people)}</b
    ><svg aria-hidden="true"><rect x="${100 - width}%" width="${width}%" height="4" rx="2"></rect></svg
  ></span>`;
}

/** @type {Record<string, string>} */
const KEY_SHAPES = {
  square: 'M1 1h10v10H1z',
  dot: 'M6 1.5a4.5 4.5 0 1 0 .01 0z',
  line: 'M0 4.5h12v3H0z',
  pin: 'M6 12C9 8.5 10.5 7 10.5 4.5a4.5 4.5 0 0 0-9 0C1.5 7 3 8.5 6 12z',
};

/**
 * One entry of a legend.
 * @param {string} colour a CSS variable
 * @param {string} text
 * @param {'square' | 'dot' | 'line' | 'pin'} [shape]
 */
export const legendKey = (colour, text, shape = 'square') =>
  html`<span class="gap-key"
    ><svg viewBox="0 0 12 12" aria-hidden="true"><path d=${KEY_SHAPES[shape]} fill="var(--${colour})"></path></svg
    >${text}</span
  >`;

/** @type {Set<string>} */
const openSections = new Set();

/**
 * A folded section. Its content is rendered, and so loaded, only while it is open.
 * @param {string} title
 * @param {() => unknown} content
 */
export const foldedSection = (title, content) =>
  html`<details
    ?open=${openSections.has(title)}
    @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ { target }) => {
      openSections[target.open ? 'add' : 'delete'](title);
      redraw();
    }}
  >
    <summary>${title}</summary>
    ${openSections.has(title) ? content() : nothing}
  </details>`;

/** Moves the focus to the panel's new content, and on a phone scrolls back to the map. */
export const focusPanel = () =>
  requestAnimationFrame(() => {
    const panel = document.querySelector('.gap-panel');
    if (panel instanceof HTMLElement) panel.focus({ preventScroll: true });
    panel?.scrollTo(0, 0);
    scrollTo(0, 0);
  });
