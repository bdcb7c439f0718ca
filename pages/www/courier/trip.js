/// The courier's trip. It is stored on the device, so that work continues offline.
import { requestJson, clearStoredTrips, now, sleep } from '../shared/api.js';
import { redraw } from '../shared/render.js';
import { longPoll } from '../shared/connection.js';
import { queueImport } from '../shared/lazy.js';
import { addressOf, nameOf } from '../shared/names.js';
import { onSent, outbox } from '../shared/outbox.js';
import { STATE_AFTER_ACTION, loadRecipient, stateOf, trip } from './trip-state.js';

/** @typedef {import('../types.js').Delivery} Delivery */
/** @typedef {import('../types.js').TripStop} TripStop */
/** @typedef {import('./trip-state.js').Place} Place */
/** @typedef {import('./trip-state.js').Step} Step */

const OPEN_STATES_BY_STOP = /** @type {const} */ ({
  pickup: ['assigned', 'at_pickup'],
  dropoff: ['picked_up', 'at_dropoff'],
  bring_back: ['returning'],
});

/**
 * Returns the remaining steps in the trip's order.
 * @returns {Step[]}
 */
export function openSteps() {
  const planned = trip.stops.flatMap(stop =>
    stop.deliveries
      .map(({ deliveryId }) => ({
        stop,
        id: deliveryId,
        delivery: trip.deliveries[deliveryId],
        state: stateOf(deliveryId),
      }))
      .filter(step => /** @type {readonly string[]} */ (OPEN_STATES_BY_STOP[stop.kind]).includes(step.state)),
  );
  // A delivery that has just failed gets a return step, although the server does not have the report yet.
  const returns = Object.values(trip.deliveries)
    .filter(
      delivery =>
        stateOf(delivery.deliveryId) === 'returning' && !planned.some(step => step.id === delivery.deliveryId),
    )
    .map(delivery => ({
      stop: /** @type {TripStop} */ ({
        kind: 'bring_back',
        point: delivery.pickup,
        storeId: delivery.storeId,
        arrivalEta: delivery.promiseAt,
        deliveries: [],
      }),
      id: delivery.deliveryId,
      delivery,
      state: 'returning',
    }));
  return [...planned, ...returns];
}

/** @param {string} id */
export async function loadTrip(id) {
  trip.id = id;
  clearStoredTrips(id);
  Object.assign(trip, JSON.parse(localStorage.getItem(`trip ${id}`) ?? '{}'), { offer: null });
  trip.storedCourier = trip.courier;
  onSent(action => {
    const delivery = trip.deliveries[action.about];
    const state = STATE_AFTER_ACTION[action.name];
    if (delivery && state) delivery.state = /** @type {Delivery['state']} */ (state);
    if (delivery && action.name === 'hand-over') trip.lastHandOver = { action, delivery, sentAt: Date.now() };
    refreshTrip().catch(() => {});
    if (action.name === 'hand-over' && action.body?.collected)
      requestJson('GET', `/v1/deliveries/${action.about}`).then(keepHandedOver, () => {});
  });
  trip.onCorrected = delivery => (delivery.collected ? keepHandedOver(delivery) : refreshTrip());
  if (!trip.courier) await refreshTrip();
  pollTrip();
  withPay(pay => pay.followPay());
}

/**
 * The first render does not wait for the day's pay.
 * @param {(pay: typeof import('./pay.js')) => unknown} use
 */
const withPay = use => queueImport(() => import('./pay.js')).then(use, () => {});

/** @param {Delivery} delivery */
function keepHandedOver(delivery) {
  trip.handedOver = [delivery, ...trip.handedOver.filter(each => each.deliveryId !== delivery.deliveryId)].slice(0, 5);
  saveTrip();
}

function saveTrip() {
  // Stores nothing after a logout.
  if (!localStorage.getItem('courier')) return;
  const { courier, stops, deliveries, recipients, stores, earned } = trip;
  const numbers = Object.fromEntries(Object.entries(trip.numbers).slice(-20));
  const terms = Object.fromEntries(Object.entries(trip.terms).slice(-20));
  // The door is left out, because the delivery has ended.
  const handedOver = trip.handedOver.map(delivery => ({ ...delivery, dropoff: undefined }));
  localStorage.setItem(
    `trip ${trip.id}`,
    JSON.stringify({ courier, stops, deliveries, handedOver, recipients, stores, earned, numbers, terms }),
  );
}

/** An offer lasts 20 s, so an idle courier long-polls. With a task, the page polls every few seconds. */
async function pollTrip() {
  for (;;) {
    try {
      await refreshTrip(trip.hasLoaded && trip.courier?.onShift && !trip.stops.length ? 20 : 0);
      await sleep(trip.courier?.onShift && !trip.stops.length ? (trip.offer ? 1000 : 100) : 3000);
      // Off shift no offers come, so poll rarely, but stop waiting when the shift starts.
      for (let second = 0; second < 30 && !trip.courier?.onShift && !trip.stops.length; second++) await sleep(1000);
    } catch {
      await sleep(2000);
    }
  }
}

/** @param {number} [waitSeconds] */
export async function refreshTrip(waitSeconds = 0) {
  const task = await longPoll(`/v1/couriers/${trip.id}/next-task?waitSeconds=${waitSeconds}`, 30_000);
  trip.offer = task.offer ?? null;
  trip.waitAt = task.waitAt ?? null;
  if (trip.offer) {
    trip.terms[trip.offer.deliveryId] = { pay: trip.offer.pay };
    // The offer's time is running, so its store's name is loaded first.
    loadStore(trip.offer.storeId, trip.offer.pickup).then(redraw, () => {});
  }
  const known = trip.courier;
  const courier = await requestJson('GET', `/v1/couriers/${trip.id}`);
  // A late response must not overwrite the courier's own change.
  if (trip.courier === known) trip.courier = courier;
  const { stops } = await requestJson('GET', `/v1/couriers/${trip.id}/trip`);
  Object.assign(trip, { stops, hasLoaded: true });
  for (const { kind, deliveries, arrivalEta } of trip.stops)
    for (const { deliveryId } of kind === 'pickup' ? deliveries : [])
      (trip.terms[deliveryId] ??= {}).atStoreBy ??= Math.max(now(), Date.parse(arrivalEta));
  const openIds = new Set(trip.stops.flatMap(stop => stop.deliveries.map(each => each.deliveryId)));
  for (const { deliveryId, orderId } of Object.values(trip.deliveries))
    if (!openIds.has(deliveryId)) withPay(pay => pay.expectPay(orderId));
  const before = Object.values(trip.deliveries);
  // The server may have a hand-over before its response arrives here, and the confirmation needs the delivery.
  const beingSent = outbox.actions
    .filter(({ name, wrong }) => name === 'hand-over' && !wrong)
    .map(({ about }) => about);
  trip.deliveries = pickByIds(new Set([...openIds, ...beingSent]), trip.deliveries);
  trip.recipients = pickByIds(openIds, trip.recipients);
  for (const id of openIds) {
    trip.deliveries[id] = await requestJson('GET', `/v1/deliveries/${id}`);
    trip.numbers[id] = trip.deliveries[id]?.number;
    await loadRecipient(id);
  }
  if (before.some(({ deliveryId, state }) => trip.deliveries[deliveryId]?.state !== state)) trip.onChanged();
  for (const { storeId, point } of [
    ...Object.values(trip.deliveries).map(each => ({ storeId: each.storeId, point: each.pickup })),
    ...(trip.waitAt ? [trip.waitAt] : []),
  ])
    await loadStore(storeId, point);
  saveTrip();
  redraw();
}

/**
 * @template T
 * @param {Set<string>} ids
 * @param {Record<string, T>} byId
 * @returns {Record<string, T>}
 */
const pickByIds = (ids, byId) => Object.fromEntries(Object.entries(byId).filter(([id]) => ids.has(id)));

/**
 * Each store is loaded once per page load, because the stored copy may be days old.
 * @type {Set<string>}
 */
const loadedStores = new Set();

/**
 * @param {string} id
 * @param {{lat: number, lng: number}} point
 */
export async function loadStore(id, point) {
  if (loadedStores.has(id)) return;
  /** @type {{items: (Place & {id: string})[]}} */
  const { items } = await requestJson('GET', `/v1/stores?lat=${point.lat}&lng=${point.lng}&radiusMetres=100`);
  const store = items.find(each => each.id === id);
  loadedStores.add(id);
  if (store) trip.stores[id] = { name: nameOf(store), address: addressOf(store), phone: store.phone };
}

/** @param {'start' | 'end'} action */
export async function changeShift(action) {
  trip.isChangingShift = true;
  try {
    trip.courier = trip.ownShift = await requestJson(
      'POST',
      action === 'start' ? `/v1/couriers/${trip.id}/shift/start` : `/v1/couriers/${trip.id}/shift/end`,
    );
  } finally {
    trip.isChangingShift = false;
  }
  saveTrip();
  redraw();
}
