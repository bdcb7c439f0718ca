/// Vending machines at checkout. They take no cash, and a quote does not say how its order will be paid.
import { basket, isPaidBefore } from '../basket.js';
import { sellers } from '../catalogue.js';

/** @typedef {import('../../../types.js').Quote} Quote */

/** The most stores that a quote can leave out. */
const MOST = 20;

/** It stays true while the page preselects payment methods, which depend on the quoted store. */
let isSkipping = false;

const machines = () => ((basket.fulfilment === 'pickup' && sellers()) || []).filter(each => each.unattended).map(each => each.storeId);

/** @param {Quote | null} quote */
export const isAtMachine = quote => machines().includes(quote?.storeId ?? '');

/** The machines that the next quote leaves out, because the buyer pays at the store. @param {Quote | null} last */
export function skippedMachines(last) {
  if (basket.isMethodChosen && isPaidBefore()) isSkipping = false;
  else if (!isPaidBefore() && isAtMachine(last)) isSkipping = true;
  return isSkipping ? machines().slice(0, MOST) : [];
}
