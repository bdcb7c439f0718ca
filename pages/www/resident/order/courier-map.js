/// The map with the courier, from the assignment to the hand-over, or with the store for a pickup order.
import { distance } from '../../shared/distance.js';
import { ApiError, requestJson } from '../../shared/api.js';
import { loading, redraw, html, nothing } from '../../shared/render.js';
import { onWake } from '../../shared/wake.js';
import { hasEnded } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { courierPart, waitDial, waitText } from './courier.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../shared/map/map.js').MapContent} MapContent */
/** @typedef {import('../../shared/map/map.js').Point} Point */

const POLL_MS = 5000;

const tracking = {
  /** @type {Point | null} */
  courier: null,
  /**
   * The last response with the courier's position.
   * @type {import('../../types.js').CourierPosition | null}
   */
  details: null,
  /** @type {MapContent} */
  picture: {},
  /** @type {typeof import('../../shared/map/map.js').map | null} loaded when a map is first needed */
  map: null,
  isFollowed: false,
  /** Whether the order has a carrier. */
  isRiding: false,
  /** The carrier and the delivery's state when the position was last requested. */
  step: '',
  /** The step for which the server had no position. The order's events may follow much later. */
  rejectedStep: '',
  /** Whether the first request for the position is still under way. */
  isLoading: true,
};

/** @param {Order} order */
const isRiding = ({ delivery }) => delivery?.state === 'picked_up' || delivery?.state === 'at_dropoff';

/** @param {Order} order */
const hasCarrier = order => isRiding(order) || ['assigned', 'at_pickup'].includes(order.delivery?.state ?? '');

/**
 * Returns the distance in metres, rounded to 50.
 * @param {Point} from
 * @param {Point} to
 */
const roundedMetres = (from, to) => Math.round(distance(to, from) / 50) * 50;

/** @param {string} id */
async function pollPosition(id) {
  /** @type {Order | undefined} */
  const order = cachedGet(`/v1/orders/${id}`);
  if (document.hidden || !tracking.isRiding || (order && (hasEnded(order) || !hasCarrier(order)))) return;
  const { step } = tracking;
  if (step === tracking.rejectedStep) return;
  try {
    tracking.details = await requestJson('GET', `/v1/orders/${id}/courier-position`);
    const point = tracking.details?.point;
    tracking.courier = point ? { lat: point.lat, lng: point.lng } : null;
    tracking.picture = {};
  } catch (failure) {
    // A rejection means that the bag was handed over or is being returned. When offline, the last position stays.
    if (failure instanceof ApiError) Object.assign(tracking, { courier: null, details: null, rejectedStep: step });
  }
  tracking.isLoading = false;
  redraw();
}

const fetchMap = () =>
  import('../../shared/map/map.js').then(
    ({ map }) => {
      tracking.map = map;
      redraw();
    },
    () => {},
  );

/** @param {string} id */
function startTracking(id) {
  tracking.isFollowed = true;
  setInterval(() => pollPosition(id), POLL_MS);
  onWake(() => pollPosition(id));
  fetchMap();
}

/**
 * Shows a buyer who picks the order up where the store is.
 * @param {Order} order
 */
function storeMap(order) {
  const home = order.destination?.point;
  const shop = order.pickupPlace?.point;
  if (!shop || !home) return nothing;
  if (!tracking.map) fetchMap();
  const shown = tracking.picture.spots?.[1]?.at;
  if (shown?.lat !== shop.lat || shown.lng !== shop.lng || tracking.picture.lines)
    tracking.picture = {
      spots: [
        { at: home, icon: 'home' },
        { at: shop, icon: 'shop', colour: 'now' },
      ],
      fit: [home, shop],
    };
  return tracking.map ? tracking.map(texts.mapOfShop, tracking.picture, 'ride') : html`<div class="map ride"></div>`;
}

/**
 * The row of the courier or the store that delivers. Rendering it keeps the position up to date.
 * @param {Order} order
 */
function carrierRow(order) {
  tracking.isRiding = hasCarrier(order);
  if (!tracking.isRiding) {
    Object.assign(tracking, { courier: null, details: null, step: '', rejectedStep: '' });
    return nothing;
  }
  if (!tracking.isFollowed) startTracking(order.orderId);
  const step = `${order.delivery?.courierId} ${order.delivery?.state}`;
  if (step !== tracking.step) {
    Object.assign(tracking, { step, rejectedStep: '' });
    pollPosition(order.orderId);
  }
  if (tracking.isLoading) loading.uses++;
  const [{ courier }, home] = [tracking, order.destination?.point];
  return courierPart(order, tracking.details, courier && home ? roundedMetres(courier, home) : 0);
}

/** @param {Order} order */
export const doorDial = order => waitDial(order, tracking.details);

/** @param {Order} order */
export const waitingNote = order => waitText(order, tracking.details);

/** @param {Order} order */
export function carrierAndMap(order) {
  const parts = [carrierRow(order), mapPart(order)];
  return parts.some(part => part !== nothing) ? html`<section class="card with-map">${parts}</section>` : nothing;
}

/** @param {Order} order */
function mapPart(order) {
  const home = order.destination?.point;
  if (order.fulfilment === 'pickup') return storeMap(order);
  const { courier, map } = tracking;
  if (!home || !(isRiding(order) || courier)) return nothing;
  const store = order.storePoint;
  if (!tracking.picture.spots) {
    tracking.picture = {
      spots: [
        ...(store ? [{ at: store, icon: 'shop', colour: /** @type {const} */ ('edge') }] : []),
        { at: home, icon: 'home' },
        ...(courier ? [{ at: courier, icon: 'scooter', colour: /** @type {const} */ ('now') }] : []),
      ],
      lines: route.lines,
      fit: fitOf(store ?? courier ?? undefined, home, isRiding(order)),
      follow: courier ?? undefined,
    };
    if (courier && isRiding(order)) drawRoute(courier, home).catch(() => {});
  }
  return map ? map(texts.mapOfRide, tracking.picture, 'ride') : html`<div class="map ride"></div>`;
}

/** @type {Point[]} */
let fit = [];
let wasPickedUp = false;
/** The remaining route, and the courier position that it was computed from. */
const route = {
  from: /** @type {Point | null} */ (null),
  lines: /** @type {import('../../shared/map/map.js').Line[]} */ ([]),
};

/**
 * @param {Point} courier
 * @param {Point} home
 */
async function drawRoute(courier, home) {
  if (route.from === courier) return;
  route.from = courier;
  const { routeAlongStreets } = await import('../../shared/map/street-route.js');
  const points = await routeAlongStreets(courier, home);
  if (route.from !== courier) return;
  route.lines = points.length ? [{ points }] : [];
  tracking.picture = { ...tracking.picture, lines: route.lines };
  redraw();
}

/**
 * Returns the points that the map must show. The array changes only at the pickup, so that the view seldom moves.
 * @param {Point | undefined} store
 * @param {Point} home
 * @param {boolean} isPickedUp
 */
function fitOf(store, home, isPickedUp) {
  if (fit.length !== (store ? 2 : 1) || isPickedUp !== wasPickedUp) fit = store ? [store, home] : [home];
  wasPickedUp = isPickedUp;
  return fit;
}
