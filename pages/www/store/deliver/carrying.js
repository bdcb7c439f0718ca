/// The deliveries that the store carries itself, and the actions on them. Steps away from the store go through the
/// offline queue, as a courier's do.
import { ApiError, requestJson, requestWithRetry } from '../../shared/api.js';
import { runAction } from '../../shared/forms.js';
import { redraw, showToast } from '../../shared/render.js';
import { onSent, openOutbox, outbox, removeActions } from '../../shared/outbox.js';
import { UserError } from '../../shared/i18n.js';
import { reportPosition, stopWatchingPosition, watchPosition } from '../../courier/position.js';
import { STATE_AFTER_ACTION, loadRecipient, stateOf, trip } from '../../courier/trip-state.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Delivery} Delivery */
/** @typedef {import('../../courier/trip-state.js').Step} Step */

export const TRIP_HASH = '#/deliver';
const OUT_STATES = ['picked_up', 'at_dropoff'];
const CARRIED_STATES = ['assigned', 'at_pickup', ...OUT_STATES, 'returning'];

/**
 * Returns the deliveries that the store carries, in the order of their arrival.
 * @returns {Step[]}
 */
export function carriedSteps() {
  const carried = [...storeState.deliveries.values()].filter(
    ({ handledBy, state }) => handledBy && CARRIED_STATES.includes(state),
  );
  trip.handedOver = [...storeState.deliveries.values()].filter(({ handledBy, collected }) => handledBy && collected);
  trip.deliveries = Object.fromEntries(carried.map(delivery => [delivery.deliveryId, delivery]));
  return carried
    .map(delivery => ({
      id: delivery.deliveryId,
      delivery,
      state: stateOf(delivery.deliveryId),
      stop: /** @type {Step['stop']} */ ({
        kind: 'dropoff',
        point: delivery.dropoff ?? delivery.pickup,
        arrivalEta: delivery.dropoffEta ?? delivery.promiseAt,
        deliveries: [],
      }),
    }))
    .filter(({ state }) => CARRIED_STATES.includes(state))
    .sort((a, b) => Date.parse(a.stop.arrivalEta) - Date.parse(b.stop.arrivalEta));
}

/** @param {Step} step */
export const isOut = ({ state }) => OUT_STATES.includes(state);

/**
 * Whether the bag is packed. The offer shows that a moment earlier than the delivery.
 * @param {Delivery} delivery
 */
export const isPacked = ({ ready, orderId }) =>
  Boolean(ready || storeState.offers?.some(offer => offer.orderId === orderId && offer.state === 'ready'));

/** @param {Delivery} delivery */
const show = delivery => storeState.deliveries.set(delivery.orderId, delivery);

trip.onCorrected = delivery => void show(delivery);
/** @param {string} id */
export const reloadDelivery = async id => show(await requestJson('GET', `/v1/deliveries/${id}`));

/** @param {Delivery} delivery */
export const takeOver = ({ deliveryId }) =>
  runAction(deliveryId, async () => {
    try {
      show(await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/take-over`));
    } catch (failure) {
      if (!(failure instanceof ApiError && failure.status === 409)) throw failure;
      await reloadDelivery(deliveryId);
      throw new UserError(texts.courierWasFirst);
    }
  });

/** @param {Delivery} delivery */
export const callCourier = ({ deliveryId }) =>
  runAction(deliveryId, async () => {
    show(await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/withdraw`, { reason: 'other' }));
    showToast(texts.courierCalled);
  });

/**
 * Picks the bags up with their codes, and opens the trip.
 * @param {Delivery[]} deliveries
 */
export const leave = deliveries =>
  runAction('leave', async () => {
    for (const { deliveryId } of deliveries) {
      let bagCode = await requestJson('GET', `/v1/deliveries/${deliveryId}/bag-code`);
      if (bagCode.locked) bagCode = await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/bag-code/reissue`);
      show(await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/pick-up`, { bagCode: bagCode.code }));
    }
    location.hash = TRIP_HASH;
  });

const isTripOpen = () => location.hash.startsWith(TRIP_HASH);

/** Only the device that shows the trip reports positions, because the counter's tablet stays in the store. */
const carrierIds = () =>
  isTripOpen() ? carriedSteps().flatMap(step => (isOut(step) ? (step.delivery?.courierId ?? []) : [])) : [];

let isWatching = false;
let recipientsLoadedAt = 0;

/** Starts or stops the tracking, and loads the recipients of the open trip. It drops those of ended deliveries. */
export function followTrip() {
  const steps = carriedSteps();
  for (const id of Object.keys(trip.recipients)) if (!trip.deliveries[id]) delete trip.recipients[id];
  if (isWatching !== carrierIds().length > 0) {
    isWatching = !isWatching;
    if (isWatching) watchPosition(carrierIds);
    else stopWatchingPosition();
  }
  if (!isTripOpen() || Date.now() - recipientsLoadedAt < 3000) return;
  recipientsLoadedAt = Date.now();
  for (const { id } of steps) loadRecipient(id).then(redraw, () => {});
}

onSent(({ about, name }) => {
  const delivery = trip.deliveries[about];
  if (delivery) delivery.state = /** @type {Delivery['state']} */ (STATE_AFTER_ACTION[name] ?? delivery.state);
  if (name === 'arrive-at-dropoff') reportPosition();
  reloadDelivery(about).then(redraw, () => {});
});

openOutbox(storeState.id).then(redraw, () => {});

// The board stops polling when no bag is in the store, but an order can be cancelled on its way.
setInterval(() => {
  for (const { id } of carriedSteps().filter(isOut)) reloadDelivery(id).then(redraw, () => {});
}, 8000);

setInterval(() => {
  followTrip();
  // A rejected step cannot be repeated once its delivery has ended.
  const obsolete = outbox.actions.filter(action => action.wrong && !trip.deliveries[action.about]);
  if (storeState.deliveries.size && obsolete.length) removeActions(obsolete);
  if (isTripOpen()) redraw();
}, 1000);
