/// The order of the checkout screens. In large text each step has its own screen; otherwise all are on the last one.
import { logIn } from '../../shared/api.js';
import { textSize } from '../../shared/i18n.js';
import { goTo, me } from '../shared/frame.js';
import { basket, saveBasket, scope } from './basket.js';
import { currentAddress } from './addresses.js';

const SHOP = '/resident/shop/';

/** The separate steps in large text, in order. */
const STEPS = ['door', 'payment'];

/**
 * The steps that are done for this order.
 * @type {Set<string>}
 */
const completedSteps = new Set();

export const isStepByStep = () => Boolean(textSize());

export const needsRecipient = () => basket.fulfilment === 'delivery' && !currentAddress();

function nextStep() {
  const isDelivered = basket.fulfilment === 'delivery';
  if (!me.id) return 'basket';
  if (needsRecipient()) return 'new-door';
  return (
    (isStepByStep() && STEPS.find(each => !completedSteps.has(each) && (isDelivered || each !== 'door'))) || 'basket'
  );
}

/** @param {string} [step] the step that was just completed */
export function goToNextStep(step) {
  if (step) completedSteps.add(step);
  goTo(nextStep());
}

/**
 * Makes a store's group the next order. A time slot belongs to one store.
 * @param {string} firstStoreId
 */
export function orderFirst(firstStoreId) {
  if (firstStoreId !== (basket.firstStoreId ?? '')) Object.assign(basket, { firstStoreId, window: null });
  saveBasket();
}

/** A guest logs in first, and returns to checkout. On a store's page, that store's goods are ordered first. */
export function checkOut() {
  orderFirst(scope.storeId);
  const query = scope.machineId ? `?machine=${scope.machineId}` : scope.storeId && `?store=${scope.storeId}`;
  const address = `${SHOP}${query}#/${nextStep()}`;
  if (!me.id) logIn(true, address);
  // An open sheet's entry in the history is replaced.
  else if (history.state) location.replace(address);
  else location.assign(address);
}
