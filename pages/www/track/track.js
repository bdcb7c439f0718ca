/// The page behind an order's tracking link. It needs no login: the token in the URL's fragment names the order.
import { ApiError, now, requestJson } from '../shared/api.js';
import { directionsButton, mapAppDialog } from '../shared/directions.js';
import { formatEnd, unlessToday } from '../shared/end-time.js';
import { commonTexts, errorMessage, formatCode, formatMoney, formatTime } from '../shared/i18n.js';
import { inLanguage, nameOf, storeNameIn } from '../shared/names.js';
import { languageSwitch } from '../shared/languages.js';
import { lazyView } from '../shared/lazy.js';
import { polled, startPolling } from '../shared/polling.js';
import { countdownDial, html, icon, nothing, redraw, setTitle, showPage } from '../shared/render.js';
import { moment, stageOf, stepsOf } from './stage.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').TrackedOrder} TrackedOrder */

const POLL_SECONDS = 5;
/** The time that a full dial stands for while the order is on its way. */
const DIAL_MS = 30 * 60_000;
const MAX_DIAL_MINUTES = 99;
const MAP_ZOOM = 17;

const token = location.hash.slice(1);
let isFinal = false;

/** @type {() => import('../shared/polling.js').Polled<TrackedOrder>} */
const tracked = polled(
  async () => {
    const order = await requestJson('POST', '/v1/tracking-lookups', { body: { token } });
    isFinal = Boolean(order.endedAt);
    return order;
  },
  () => (isFinal || isInvalid(tracked().error) ? Infinity : POLL_SECONDS),
);

/** @param {unknown} failure */
const isInvalid = failure => failure instanceof ApiError && (failure.status === 400 || failure.status === 404);

const mapModule = lazyView(
  () => import('../shared/map/map.js'),
  () => html`<div class="map"></div>`,
);

/**
 * The map's content. It is replaced only when the pin moves, so that the map is not redrawn each second.
 * @type {import('../shared/map/map.js').MapContent}
 */
let picture = {};

/** @param {TrackedOrder} order */
function mapPart({ courierPoint, pickupPlace }) {
  const at = courierPoint ?? pickupPlace?.point;
  if (!at) return nothing;
  const shown = picture.spots?.[0]?.at;
  if (shown?.lat !== at.lat || shown.lng !== at.lng)
    picture = { spots: [{ at, icon: courierPoint ? 'scooter' : 'shop', colour: 'now' }], fit: [at], closest: MAP_ZOOM };
  return mapModule(({ map }) => map(courierPoint ? texts.mapOfCourier : texts.mapOfStore, picture));
}

/**
 * Counts down the wait at the door, or the time until the order arrives.
 * @param {TrackedOrder} order
 */
function dialOf(order) {
  const { arrivedAt, unreachableFrom, expectedAt } = order;
  if (arrivedAt && unreachableFrom) {
    const left = Math.max(0, Date.parse(unreachableFrom) - now());
    const seconds = Math.floor(left / 1000);
    const digits = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    return countdownDial(left / Math.max(1, Date.parse(unreachableFrom) - Date.parse(arrivedAt)), digits, texts.left);
  }
  const left = expectedAt && isExpected(order) ? Date.parse(expectedAt) - now() : 0;
  const minutes = Math.ceil(left / 60_000);
  return minutes > 0 && minutes <= MAX_DIAL_MINUTES
    ? countdownDial(left / DIAL_MS, minutes, commonTexts.minutes)
    : null;
}

/** @param {TrackedOrder} order */
const isExpected = order => ['packing', 'packed', 'onWay', 'storeOnWay'].includes(stageOf(order));

/** @param {TrackedOrder} order */
function timeLine(order) {
  const { arrivedAt, collectBy, endedAt, expectedAt, window } = order;
  if (endedAt) return moment(endedAt);
  if (arrivedAt && order.deliveryState === 'at_dropoff' && !order.lockerName) return texts.since(formatTime(arrivedAt));
  if (collectBy && !(window && now() < Date.parse(window.start)))
    return texts.collectBy(formatEnd(collectBy, unlessToday));
  if (window && !order.pickedUpAt && !order.delayed) return texts.between(moment(window.start), formatTime(window.end));
  return expectedAt && isExpected(order) ? (order.delayed ? texts.delayed : texts.expected)(moment(expectedAt)) : '';
}

/** @param {TrackedOrder} order */
function codePart({ code, fulfilment, handledBy, unattended, lockerName, lockerSecondName, deliveryState, endedAt }) {
  if (lockerName) return html`<p>${texts.locker(inLanguage(lockerName, lockerSecondName))}</p>`;
  if (!code)
    return !endedAt && (deliveryState === 'picked_up' || deliveryState === 'at_dropoff')
      ? html`<p class="soft">${texts.noCode}</p>`
      : nothing;
  const atStore = unattended ? texts.codeForMachine : texts.codeForPickup;
  const atDoor = handledBy === 'store' ? texts.codeForStore : texts.codeForCourier;
  return html`<p>
    <span class="line">${fulfilment === 'pickup' ? atStore : atDoor}</span
    ><b class="digits line">${formatCode(code)}</b>
  </p>`;
}

/** @param {TrackedOrder} order */
function statusCard(order) {
  const { due, dueBy, unreachableFrom, pickupPlace } = order;
  const dial = dialOf(order);
  const waitText = order.unreachable === 'leave_at_door' ? texts.thenLeft : texts.thenReturned;
  return html`<section class="card ${dial ? 'now' : ''}">
    <header class=${dial ? 'head' : ''}>
      <div role="status"><h2 class="say">${texts.stages[stageOf(order)]}</h2></div>
      <small class="line">${timeLine(order)}</small>${dial ?? nothing}
    </header>
    ${pickupPlace ? html`<p class="row">${icon('pin')}<b>${nameOf(pickupPlace)}</b></p>` : nothing}
    ${pickupPlace?.changedAt ? html`<p class="note hot">${texts.placeChanged}</p>` : nothing}${codePart(order)}
    ${
      due && order.deliveryState !== 'returning'
        ? html`<p class="note hot due">
            ${icon('till')}<b class="grow">${dueBy === 'cash' ? texts.payCash : texts.payCard}</b
            ><b>${formatMoney(due)}</b>
          </p>`
        : nothing
    }
    ${order.ageRestricted ? html`<p class="row">${icon('user')}<span>${texts.showId}</span></p>` : nothing}
    ${unreachableFrom ? html`<small>${waitText(formatTime(unreachableFrom))}</small>` : nothing}
    ${pickupPlace?.point ? directionsButton(pickupPlace.point, nameOf(pickupPlace)) : nothing}
  </section>`;
}

/** @param {TrackedOrder} order */
const stepsCard = order =>
  html`<section class="card">
    <ol class="steps">
      ${stepsOf(order).map(
        ({ name, at }, index, all) =>
          html`<li aria-current=${index === all.length - 1 ? 'step' : nothing}>${name}<time>${moment(at)}</time></li>`,
      )}
    </ol>
  </section>`;

/** @param {import('../shared/polling.js').Polled<TrackedOrder> | null} source null if the link has no token */
function content(source) {
  if (!source || isInvalid(source.error))
    return html`<div class="card empty">
      ${icon('clock')}
      <h2>${texts.invalid}</h2>
      <p class="soft">${texts.invalidMeans}</p>
    </div>`;
  const { value: order, error } = source;
  const failure = error ? html`<p class="note hot" role="alert">${errorMessage(error)}</p>` : nothing;
  if (!order)
    return error
      ? html`${failure}<button @click=${source.reload}>${commonTexts.again}</button>`
      : html`<div class="card" role="status" aria-label=${commonTexts.loading}>
          <p class="ghost"></p>
          <p class="ghost"></p>
        </div>`;
  return html`${failure}${order.test ? html`<p class="note">${texts.test}</p>` : nothing}${statusCard(order)}
  ${mapPart(order)}${stepsCard(order)}${order.code ? html`<small>${texts.shared}</small>` : nothing}`;
}

function page() {
  const source = token ? tracked() : null;
  const order = source && !isInvalid(source.error) ? source.value : null;
  return html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>
        ${order?.number ? texts.numbered(order.number) : texts.title}${
          order?.storeName ? html`<small class="line">${storeNameIn(order)}</small>` : nothing
        }
      </h1>
      ${languageSwitch()}
    </header>
    <main class="snug tracked">${content(source)}</main>
    ${mapAppDialog()}`;
}

setTitle(texts.title);
addEventListener('hashchange', () => location.reload());
setInterval(() => isFinal || redraw(), 1000);
startPolling();
showPage(page);
