/// What the tracking page says about an order: its stage and the steps so far.
import { formatDay, formatTime, localDate } from '../shared/i18n.js';
import { now } from '../shared/api.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').TrackedOrder} TrackedOrder */

/**
 * @param {TrackedOrder} order
 * @returns {keyof typeof texts.stages}
 */
export function stageOf({ state, fulfilment, deliveryState, handledBy, lockerName, unattended, window }) {
  const isByStore = handledBy === 'store';
  if (state === 'completed') return fulfilment === 'pickup' ? 'collected' : lockerName ? 'inLocker' : 'delivered';
  if (state === 'cancelled' || state === 'unfulfilled' || state === 'returned') return state;
  if (state === 'placed' && window) return 'scheduled';
  if (state === 'placed' || state === 'offered') return 'placed';
  if (fulfilment === 'pickup') return state === 'ready' || unattended ? 'collectable' : 'packing';
  if (deliveryState === 'returning') return 'returning';
  if (deliveryState === 'at_dropoff' && !lockerName) return isByStore ? 'storeAtDoor' : 'atDoor';
  if (deliveryState === 'picked_up' || deliveryState === 'at_dropoff') return isByStore ? 'storeOnWay' : 'onWay';
  return state === 'ready' ? 'packed' : 'packing';
}

/**
 * Formats a time, with its day unless that is today.
 * @param {string} at
 */
export const moment = at =>
  localDate(at) === localDate(now()) ? formatTime(at) : `${formatDay(localDate(at))} ${formatTime(at)}`;

/**
 * Returns the steps that have happened, oldest first.
 * @param {TrackedOrder} order
 */
export function stepsOf(order) {
  const isByStore = order.handledBy === 'store';
  return [
    { name: texts.ordered, at: order.placedAt },
    { name: texts.packedStep, at: order.pickedUpAt ? undefined : order.readyAt },
    { name: isByStore ? texts.leftStore : texts.pickedUp, at: order.pickedUpAt },
    { name: isByStore ? texts.storeArrived : texts.arrived, at: order.arrivedAt },
    { name: texts.stages[stageOf(order)], at: order.endedAt },
  ].flatMap(({ name, at }) => (at ? [{ name, at }] : []));
}
