/// Groups coming orders by their time window.
import { formatTime } from '../../shared/i18n.js';

/** @typedef {import('../../types.js').Stores['ComingOrder']} ComingOrder */
/** @typedef {[ComingOrder, ...ComingOrder[]]} Group */

/**
 * @template T
 * @param {T[]} orders
 * @param {(order: T) => string} keyOf
 * @returns {[T, ...T[]][]} in the order of their first members
 */
export function groupsOf(orders, keyOf) {
  /** @type {Map<string, [T, ...T[]]>} */
  const groups = new Map();
  for (const order of orders) {
    const group = groups.get(keyOf(order));
    if (group) group.push(order);
    else groups.set(keyOf(order), [order]);
  }
  return [...groups.values()];
}

/**
 * Returns one group for each round, and for the other orders of each window.
 * @param {ComingOrder[]} orders
 */
export const slotsOf = orders => groupsOf(orders, ({ roundId, window }) => roundId ?? window.start + window.end);

/** @param {ComingOrder} order */
export const timesOf = ({ window }) => `${formatTime(window.start)}–${formatTime(window.end)}`;
