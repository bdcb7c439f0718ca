/// Lists how an order differs from what was placed: substitutes, missing goods, short weight and a later time.
import { html, icon, nothing } from '../../../shared/render.js';
import { weight } from '../../../shared/weights.js';
import { formatMoney } from '../../../shared/i18n.js';
import { lineNameOf } from '../../../shared/names.js';
import { allChanges, isOperatorsHandOver } from '../../changes/feed.js';
import { expectedAt, hasEnded, formatMoment, stageOf } from '../../orders.js';
import { lineTotal, totalOf } from '../lines.js';
import { setbacks } from './reason.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */

/**
 * @param {Order['lines'][number]} line
 * @returns {string} a description of the line's change; empty if it was filled as ordered
 */
function change(line) {
  const { quantity, weightGrams, filled, substitute } = line;
  if (!filled) return '';
  const name = lineNameOf(line);
  const other = filled.outcome === 'substituted' ? filled : substitute;
  const replaced = other
    ? texts.replaced(name, `${lineNameOf(other)} × ${other.weightGrams ? weight(other.weightGrams) : other.quantity}`)
    : '';
  if (filled.outcome === 'dropped') return texts.soldOut(name);
  if (filled.outcome === 'reduced') return `${texts.fewer(name, filled.quantity, quantity)} ${replaced}`;
  return (
    replaced ||
    (weightGrams && filled.weightGrams && filled.weightGrams < weightGrams
      ? texts.lighter(name, weight(filled.weightGrams), weight(weightGrams))
      : '')
  );
}

/**
 * @param {Order} order
 * @returns {string} a description of the delay; empty if the order is on time
 */
function delay(order) {
  if (hasEnded(order) || ['toFetch', 'atDoor', 'returning'].includes(stageOf(order))) return '';
  const agreed = order.window?.end ?? order.agreedPromiseAt;
  return order.delayed && agreed && expectedAt(order) > Date.parse(agreed)
    ? texts.later(formatMoment(expectedAt(order)), formatMoment(agreed))
    : '';
}

/**
 * @param {Order} order
 * @param {import('../../../types.js').TimelineEntry[]} entries
 */
export function changes(order, entries) {
  if (hasEnded(order) && order.state !== 'completed') return nothing;
  const lines = order.lines.filter(change);
  const saved = lines.reduce((sum, line) => sum + totalOf(line) - lineTotal(line), 0);
  const notes = [
    ...setbacks(order, entries),
    allChanges().some(each => each.data.orderId === order.orderId && isOperatorsHandOver(each))
      ? texts.handOverRecorded
      : '',
    delay(order),
    ...lines.map(change),
    saved > 0 ? texts.payLess(formatMoney({ ...order.total, amount: saved })) : '',
  ].filter(Boolean);
  return notes.length
    ? html`<p class="note ${hasEnded(order) ? '' : 'hot'}" role="status">
        ${icon('bell')}<span><b>${texts.changed}</b>${notes.map(text => html`<br />${text}`)}</span>
      </p>`
    : nothing;
}
