/// Vending machines at checkout. They take no cash, so only a `prepaid` quote can name one.
import { basket, isPaidBefore } from '../basket.js';
import { sellers } from '../catalogue.js';

/** @typedef {import('../../../types.js').Quote} Quote */

/** It stays true while the page preselects payment methods, which depend on the quoted store. */
let isSkipping = false;

const machines = () => ((basket.fulfilment === 'pickup' && sellers()) || []).filter(each => each.unattended).map(each => each.storeId);

export const hasMachines = () => machines().length > 0;

/** @param {Quote | null} quote */
export const isAtMachine = quote => machines().includes(quote?.storeId ?? '');

/** Whether the next quote prefers shops, because the buyer pays at the store. @param {Quote | null} last */
export function skipsMachines(last) {
  if (basket.isMethodChosen && isPaidBefore()) isSkipping = false;
  else if (!isPaidBefore() && isAtMachine(last)) isSkipping = true;
  return isSkipping && hasMachines();
}
