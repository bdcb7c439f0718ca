/// Why an order went to its store: the stores that were compared, with their times by road and by straight line.
import { redraw, html, nothing } from '../render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Routing} Routing */
/** @typedef {Routing['attempts'][number]['candidates'][number]} Candidate */

const MOST_CHOSEN = 4;
const MOST_NEARER = 4;

/** The order whose explanation is unfolded. */
let opened = '';

/** @param {number} seconds */
const minutes = seconds => Math.max(1, Math.round(seconds / 60));

/** @param {Candidate} candidate */
function travel({ distanceMetres = 0, travelSeconds, travelBasis, roadMetres, straightLineSeconds }) {
  if (travelSeconds === undefined) return html`<small>${texts.away(distanceMetres)}</small>`;
  if (travelBasis !== 'road') return html`<small>${texts.estimated(distanceMetres, minutes(travelSeconds))}</small>`;
  return html`<small>${texts.byRoad(roadMetres ?? 0, minutes(travelSeconds))}</small
    ><small>${texts.straight(distanceMetres, minutes(straightLineSeconds ?? 0))}</small>`;
}

/**
 * Says that a store was chosen, or why it was not.
 * @param {Candidate} candidate
 * @param {Candidate[]} compared
 */
export function verdict({ verdict: kind, reason = '', promiseSeconds = 0, missing = [] }, compared) {
  if (kind === 'passed_over') return /** @type {Record<string, string>} */ (texts.reasons)[reason] ?? texts.skipped;
  if (kind === 'offered') return missing.length ? `${texts.chosen} · ${texts.lacksItems}` : texts.chosen;
  const chosen = compared.find(each => each.verdict === 'offered');
  const isSlower = promiseSeconds > (chosen?.promiseSeconds ?? 0);
  if (missing.length > (chosen?.missing?.length ?? 0) || (missing.length && !isSlower)) return texts.lacksItems;
  return isSlower ? texts.slower : texts.farther;
}

/** @param {Candidate} candidate */
const total = ({ verdict: kind, promiseSeconds = 0 }) =>
  kind === 'passed_over' ? '' : ` · ${texts.total(minutes(promiseSeconds))}`;

/**
 * The best stores, and those that were nearer than the chosen one.
 * @param {Candidate[]} candidates
 */
export function relevant(candidates) {
  const chosen = candidates.find(candidate => candidate.verdict === 'offered')?.distanceMetres ?? Infinity;
  const best = candidates.filter(candidate => candidate.verdict !== 'passed_over').slice(0, MOST_CHOSEN);
  const nearer = candidates.filter(candidate => !best.includes(candidate) && (candidate.distanceMetres ?? 0) < chosen);
  return [...best, ...nearer.sort((a, b) => (a.distanceMetres ?? 0) - (b.distanceMetres ?? 0)).slice(0, MOST_NEARER)];
}

/**
 * @param {Routing | undefined} routing
 * @param {boolean} isNamed whether the order was restricted to one store
 */
function comparison(routing, isNamed) {
  if (!routing) return html`<p class="ghost"></p>`;
  const candidates = relevant(routing.attempts.at(-1)?.candidates ?? []).filter(
    candidate => candidate.distanceMetres !== undefined,
  );
  return html`<p class="soft">${isNamed ? texts.named : texts.rule}</p>
    <ul class="list">
      ${candidates.map(
        candidate =>
          html`<li>
            <span class="grow">
              <b>${candidate.name}</b
              ><small>${verdict(candidate, candidates)}${total(candidate)}</small>${travel(candidate)}</span
            >
          </li>`,
      )}
    </ul>`;
}

/**
 * @param {Order} order
 * @param {(path: string) => any} read the page's cached GET; called only once the part is unfolded
 * @param {string} [classes]
 */
export function storeChoice({ orderId, kind, storeId, onlyStoreId }, read, classes = '') {
  if (kind !== 'routed' || !storeId) return nothing;
  const toggle = (/** @type {Event & {target: HTMLDetailsElement}} */ event) => {
    opened = event.target.open ? orderId : '';
    redraw();
  };
  return html`<div class=${classes}>
    <details .open=${opened === orderId} @toggle=${toggle}>
      <summary>${texts.why}</summary>
      ${opened === orderId ? comparison(read(`/v1/orders/${orderId}/routing`), !!onlyStoreId) : nothing}
    </details>
  </div>`;
}
