/// A chart of an order's phases: finding a store, packing, waiting for a courier, and delivery.
import { now } from '../shared/api.js';
import { html, nothing, svg } from '../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').TimelineEntry} Entry */

/**
 * Each phase, with the events that end it.
 * @type {readonly (readonly [keyof typeof texts.parts, readonly string[]])[]}
 */
const PHASES = [
  ['seeking', ['order.accepted']],
  ['packing', ['order.ready']],
  ['waiting', ['delivery.picked_up', 'order.completed']],
  ['riding', ['delivery.delivered', 'order.completed']],
];
const END_EVENTS = ['order.completed', 'order.cancelled', 'order.unfulfilled', 'order.returned'];
/** The possible distances between axis ticks; the chart uses the smallest that fits. */
const TICK_MINUTES = [1, 2, 5, 10, 30, 60, 360, 1440];
const MAX_TICKS = 6;

/** @param {number} seconds */
const formatDuration = seconds => `${Math.floor(seconds / 60)}:${String(Math.round(seconds % 60)).padStart(2, '0')}`;

/** @param {Entry[]} entries */
function phasesOf(entries) {
  let from = 0;
  const elapsed = entries.some(({ type }) => END_EVENTS.includes(type))
    ? null
    : (now() - Date.parse(entries[0]?.at ?? '')) / 1000;
  const phases = [];
  for (const [name, ends] of PHASES) {
    const end = entries
      .filter(({ type, secondsSincePlaced }) => ends.includes(type) && secondsSincePlaced >= from)
      .at(-1)?.secondsSincePlaced;
    if (end === undefined && elapsed === null) break;
    phases.push({ name, from, to: end ?? Math.max(from, elapsed ?? 0), isOpen: end === undefined });
    if (end === undefined) break;
    from = end;
  }
  return phases.filter(part => part.to > part.from);
}

/**
 * @param {import('../types.js').Order} order
 * @param {Entry[]} entries
 */
export function phasesChart(order, entries) {
  const phases = phasesOf(entries);
  const last = phases.at(-1);
  if (!last) return nothing;
  const promised = order.promiseAt ? (Date.parse(order.promiseAt) - Date.parse(order.placedAt)) / 1000 : 0;
  const totalSeconds = Math.max(last.to, promised, 60) * 1.02;
  const step = 60 * (TICK_MINUTES.find(each => totalSeconds / 60 / each <= MAX_TICKS) ?? 1440);
  const width = globalThis.innerWidth < 600 ? 350 : 900;
  const x = (/** @type {number} */ seconds) => Math.round((width * seconds) / totalSeconds);
  const summary = phases
    .map(({ name, from, to }) => `${texts.parts[name]} ${formatDuration(to - from)}`)
    .join(texts.comma);
  return html`<figure class="card chart">
    <figcaption class="row wrap">
      <b class="grow">${texts.whereItWent}</b><span class="soft">${summary}</span>
    </figcaption>
    <svg viewBox="0 0 ${width} 62" role="img" aria-label=${summary}>
      ${phases.map(
        ({ name, from, to, isOpen }) =>
          svg`<path class=${isOpen ? 'live' : 'past'} d="M${x(from) + 1} 20H${Math.max(x(from) + 2, x(to) - 1)}"></path>${
            x(to) - x(from) > 90
              ? svg`<text class="on" x=${x(from) + 10} y="25">${texts.parts[name]} ${formatDuration(to - from)}</text>`
              : nothing
          }`,
      )}
      ${promised ? svg`<path class="aim" d="M${x(promised)} 0V42"></path>` : nothing}
      ${Array.from({ length: Math.floor(totalSeconds / step) + 1 }, (_, at) =>
        x(at * step) > width - 45
          ? nothing
          : svg`<text x=${x(at * step)} y="58">${texts.minutes((at * step) / 60)}</text>`,
      )}
    </svg>
  </figure>`;
}
