/// The store app's state, and the requests that load and change it.
import { requestJson, requestWithRetry, now, sleep } from '../shared/api.js';
import { redraw, showToast } from '../shared/render.js';
import { watchList } from '../shared/long-poll.js';
import { nameOf } from '../shared/names.js';
import { playCancelled, playRing } from '../shared/sound.js';

import { onWake } from '../shared/wake.js';
import { weight } from '../shared/weights.js';
import { setTimeZone, errorMessage, commonTexts } from '../shared/i18n.js';
import { fetchAll, pageOf } from '../shared/lists.js';

/** @typedef {import('../types.js').Store} Store */
/** @typedef {import('../types.js').Offer} Offer */
/** @typedef {import('../types.js').Delivery} Delivery */
/** @typedef {import('../types.js').Item} Item */
/** @typedef {import('../types.js').Availability} Availability */

export const storeState = {
  id: '',
  /** @type {Store | null} */
  profile: null,

  /** Whether the user is an operator, whose edits also confirm the store's proposed changes. */
  isOperator: false,
  /** Only the store's own staff may deliver, scan members' cards and coupons, and get its alerts. */
  isStaff: false,
  /** Whether the user may use the counter and hand over or cancel orders: the staff and the chain, but no operator. */
  servesOrders: false,
  /** @type {Availability | null} */
  availability: null,
  /** @type {Offer[] | null} */
  offers: null,
  /** @type {Map<string, Delivery>} by order ID */
  deliveries: new Map(),
  /** False until the deliveries have loaded once. */
  hasDeliveries: false,
  /** @type {Map<string, {code: string, locked: boolean}>} bag codes by delivery */
  codes: new Map(),
  /** @type {Item[] | null} */
  items: null,
  /** @type {string[]} the names of the store's own categories, which are known without all items */
  categories: [],
  /** @type {Offer[]} cancelled offers, until the clerk dismisses them */
  gone: [],
  /** @type {Offer[]} orders that ended without a hand-over, until they are restocked */
  returned: [],
};

const ACTIVE_STATES = ['open', 'accepted', 'ready'];
const CANCELLED_STATES = ['withdrawn', 'released', 'expired'];
const MAX_NOTICES = 20;

/** Called when the offers change. */
let onOffersChanged = () => {};

/**
 * Loads the store and starts polling.
 * @param {string} id
 * @param {() => void} listener called whenever the offers change
 */
export async function loadStore(id, listener) {
  storeState.id = id;
  onOffersChanged = listener;
  const stored = JSON.parse(localStorage.getItem(`shop ${id}`) ?? '{}');
  storeState.gone = stored.gone ?? [];
  lastStates = stored.states ?? {};
  await readProfile();
  watchList(pageOf(`/v1/stores/${id}/offers`), ({ items, nextCursor }) => {
    // New offers can push active ones off this page.
    const isNew = (/** @type {Offer} */ offer) => !latestOffers?.some(({ id: known }) => known === offer.id);
    const mayHaveMissed = nextCursor && items.every(isNew);
    hasOlderOffers = Boolean(nextCursor);
    olderOffers = uniqueOffers([...olderOffers, ...(hasOlderOffers ? (latestOffers ?? []) : [])]).filter(isActive);
    // A list that was read before the clerk's response can arrive after it, and must not ring again.
    latestOffers = items.map(
      (/** @type {Offer} */ offer) =>
        (offer.state === 'open' && latestOffers?.find(own => own.id === offer.id && own.state !== 'open')) || offer,
    );
    mergeOffers();
    if (mayHaveMissed) readOlderOffers().catch(() => {});
  });
  poll(readOlderOffers, 15_000);
  poll(readReturned, 60_000);
  // While a proposal exists, polls the whole profile to show the operator's decision. It includes the availability.
  // So does the board, to show new holidays. Other views keep the version that they may be editing.
  poll(() => (storeState.profile?.proposed || location.hash.length < 3 ? readProfile() : readAvailability()), 15_000);
  poll(readDeliveries, 8000);
}

/**
 * Calls `load` at intervals and when the device wakes.
 * @param {() => Promise<void>} load
 * @param {number} intervalMs
 */
async function poll(load, intervalMs) {
  onWake(() => load().catch(() => {}));
  for (;;) {
    await load().catch(() => {});
    await sleep(intervalMs);
  }
}

export async function readProfile() {
  setProfile(await requestJson('GET', `/v1/stores/${storeState.id}`));
}

/** @param {Store} profile */
function setProfile(profile) {
  // Which items may be sold depends on the licences.
  if (storeState.profile && JSON.stringify(storeState.profile.licences) !== JSON.stringify(profile.licences)) {
    areItemsRequested = false;
    nextLoadAt = 0;
  }
  storeState.profile = profile;
  storeState.availability = profile.availability;
  setTimeZone(profile.timeZone);
  redraw();
}

async function readAvailability() {
  storeState.availability = await requestJson('GET', `/v1/stores/${storeState.id}/availability`);
  redraw();
}

/** @param {{state: string, until?: string}} change */
export async function changeAvailability(change) {
  storeState.availability = await requestWithRetry('PUT', `/v1/stores/${storeState.id}/availability`, change);
  redraw();
}

/** Whether an operator must review the store's proposal before editing. Saving would confirm or discard it unseen. */
export const mustDecideFirst = () =>
  storeState.isOperator &&
  (storeState.profile?.proposed?.state === 'waiting' || storeState.profile?.confirmed === false);

/**
 * Each offer's last seen state, kept across reloads.
 * @type {Record<string, string>}
 */
let lastStates = {};

/** @type {Offer[] | null} */
let latestOffers = null;
let hasOlderOffers = false;
/**
 * Active offers that may be older than the latest: a pickup can take days, and a group buy brings hundreds at once.
 * @type {Offer[]}
 */
let olderOffers = [];
/** @type {Map<string, Offer>} the clerk's changes since the older offers were last requested */
let ownChanges = new Map();

/** @param {Offer} offer */
const isActive = offer => ACTIVE_STATES.includes(offer.state);

/** @param {Offer[]} offers of which the last version counts */
const uniqueOffers = offers => [...new Map(offers.map(offer => [offer.id, offer])).values()];

async function readOlderOffers() {
  const changes = (ownChanges = new Map());
  /** @type {Offer[]} */
  const read = [];
  // In the order of an offer's life, so that none is missed while it moves on.
  for (const state of hasOlderOffers ? ACTIVE_STATES : ['ready'])
    read.push(...(await fetchAll(`/v1/stores/${storeState.id}/offers?state=${state}`)));
  // The clerk must learn whether an order that was being packed is cancelled.
  const known = new Set([...read, ...(latestOffers ?? [])].map(offer => offer.id));
  const ended = olderOffers.filter(offer => isActive(offer) && offer.state !== 'ready' && !known.has(offer.id));
  read.push(
    ...(await Promise.all(ended.slice(0, MAX_NOTICES).map(({ id }) => requestJson('GET', `/v1/offers/${id}`)))),
  );
  if (changes !== ownChanges) return;
  olderOffers = uniqueOffers([...read, ...changes.values()]);
  mergeOffers();
}

export async function readReturned() {
  storeState.returned = await fetchAll(`/v1/stores/${storeState.id}/returned-bags`);
  storeState.returned.forEach(dismissCancelled);
  redraw();
}

function mergeOffers() {
  if (!latestOffers) return;
  const latestIds = new Set(latestOffers.map(offer => offer.id));
  const items = [...latestOffers, ...olderOffers.filter(offer => !latestIds.has(offer.id))];
  const isStorePaused = ['paused', 'closed'].includes(storeState.availability?.state ?? '');
  const cancelled = items.filter(
    offer =>
      CANCELLED_STATES.includes(offer.state) &&
      ACTIVE_STATES.includes(lastStates[offer.id] ?? '') &&
      !(isStorePaused && lastStates[offer.id] === 'open'),
  );
  storeState.offers = items;
  // A notice follows its order's outcome, and ends if the order is offered to this store again.
  storeState.gone = [...cancelled, ...storeState.gone]
    .map(gone => items.find(offer => offer.orderId === gone.orderId) ?? gone)
    .filter(offer => CANCELLED_STATES.includes(offer.state))
    .slice(0, MAX_NOTICES);
  if (cancelled.length) readReturned().catch(() => {});
  if (cancelled.length) playCancelled();
  // An automatically accepted order needs no response, so it rings only once.
  else if (
    items.some(
      offer => offer.automatic && offer.kind !== 'counter' && offer.state === 'accepted' && !lastStates[offer.id],
    )
  )
    playRing();
  lastStates = Object.fromEntries(items.map(offer => [offer.id, offer.state]));
  saveState();
  if (items.some(waitsForCourier)) readDeliveries().catch(() => {});
  onOffersChanged();
  redraw();
}

function saveState() {
  localStorage.setItem(`shop ${storeState.id}`, JSON.stringify({ gone: storeState.gone, states: lastStates }));
}

/**
 * Removes the notice of a cancelled order.
 * @param {Offer} offer
 */
export function dismissCancelled(offer) {
  storeState.gone = storeState.gone.filter(each => each.id !== offer.id);
  saveState();
  redraw();
}

/**
 * Applies an offer from a response at once, without waiting for the long poll.
 * @param {Offer} next
 */
export function replaceOffer(next) {
  const put = (/** @type {Offer} */ offer) => (offer.id === next.id ? next : offer);
  latestOffers = latestOffers?.map(put) ?? null;
  olderOffers = olderOffers.map(put);
  ownChanges.set(next.id, next);
  mergeOffers();
}

/** @param {Offer} offer */
const waitsForCourier = offer => offer.fulfilment === 'delivery' && ['accepted', 'ready'].includes(offer.state);

/** @param {Delivery} delivery */
const hasBagHere = delivery => ['pending', 'assigned', 'at_pickup', 'returning'].includes(delivery.state);

/**
 * Returns the cache key of a delivery's bag code. A returning bag has a different code.
 * @param {Delivery} delivery
 */
const codeKey = delivery => `${delivery.deliveryId}${delivery.state === 'returning' ? ' back' : ''}`;

/** @param {Delivery | undefined} delivery */
export const codeOf = delivery => delivery && storeState.codes.get(codeKey(delivery));

/**
 * Issues a new bag code, as is needed after five wrong attempts have locked the old one.
 * @param {Delivery} delivery
 */
export async function reissueCode(delivery) {
  storeState.codes.set(
    codeKey(delivery),
    await requestWithRetry('POST', `/v1/deliveries/${delivery.deliveryId}/bag-code/reissue`),
  );
}

/** Whether the user may read deliveries and their codes. */
export const seesDeliveries = () => storeState.servesOrders || storeState.isOperator;

export async function readDeliveries() {
  const isOpen =
    (storeState.offers ?? []).some(waitsForCourier) ||
    [...storeState.deliveries.values()].some(hasBagHere) ||
    storeState.deliveries.size === 0 ||
    // A bag that was cancelled on its way comes back.
    [...storeState.gone, ...storeState.returned].some(offer =>
      ['picked_up', 'at_dropoff'].includes(storeState.deliveries.get(offer.orderId)?.state ?? ''),
    );
  if (!isOpen || !seesDeliveries()) return;
  /** @type {{items: Delivery[], nextCursor?: string}} */
  const { items, nextCursor } = await requestJson('GET', pageOf(`/v1/deliveries?storeId=${storeState.id}`, 50));
  // Deliveries that are too old for the first page are requested by their order.
  const loadedOrderIds = new Set(items.map(delivery => delivery.orderId));
  for (const { orderId } of nextCursor
    ? (storeState.offers ?? []).filter(offer => waitsForCourier(offer) && !loadedOrderIds.has(offer.orderId))
    : []) {
    items.push(...(await requestJson('GET', `/v1/deliveries?orderId=${orderId}`)).items);
  }
  // An order that went out again has several deliveries, of which the latest counts.
  storeState.deliveries = new Map(
    items.filter(delivery => !delivery.nextDeliveryId).map(delivery => [delivery.orderId, delivery]),
  );
  storeState.hasDeliveries = true;
  redraw();
  // Codes are read on every poll, because they can be reissued.
  for (const delivery of [...storeState.deliveries.values()].filter(hasBagHere)) {
    storeState.codes.set(codeKey(delivery), await requestJson('GET', `/v1/deliveries/${delivery.deliveryId}/bag-code`));
    redraw();
  }
}

/**
 * Confirms that the store got an undelivered bag back.
 * @param {Delivery} delivery
 */
export async function confirmReturn(delivery) {
  const next = await requestWithRetry('POST', `/v1/deliveries/${delivery.deliveryId}/return`, {});
  storeState.deliveries.set(next.orderId, next);
  redraw();
}

/**
 * Takes an undelivered bag back, and sends it out with a new delivery.
 * @param {Delivery} delivery
 */
export async function sendAgain({ deliveryId, orderId }) {
  const { nextDeliveryId } = await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/send-again`);
  storeState.deliveries.set(orderId, await requestJson('GET', `/v1/deliveries/${nextDeliveryId}`));
  await readDeliveries();
}

/**
 * Whether a packed bag has waited too long for its courier.
 * @param {Delivery | undefined} delivery
 */
export const isOverdue = delivery => Boolean(delivery?.courierOverdueAt) && secondsTo(delivery?.courierOverdueAt) <= 0;

/**
 * Reloads one item.
 * @param {string} sku
 * @returns {Promise<Item>}
 */
export async function readItem(sku) {
  const item = await requestJson('GET', `/v1/stores/${storeState.id}/items/${encodeURIComponent(sku)}`);
  replaceItem(item);
  return item;
}

const nameCollator = new Intl.Collator(commonTexts.language, { numeric: true });
/**
 * Items that were loaded singly. They override the full list, which takes seconds to load in a big store.
 * @type {Map<string, Item>}
 */
export const updatedItems = new Map();

export async function readItems() {
  updatedItems.clear();
  /** @type {Item[]} */
  const read = await fetchAll(`/v1/stores/${storeState.id}/items`);
  storeState.items = [
    ...new Map([...read.map(item => /** @type {const} */ ([item.sku, item])), ...updatedItems]).values(),
  ].sort((a, b) => nameCollator.compare(a.name, b.name));
  redraw();
}

/**
 * The pieces or the weight of a line.
 * @param {{quantity: number, weightGrams?: number}} line
 */
export const amountOf = line => (line.weightGrams ? weight(line.weightGrams) : line.quantity);

/** @param {string} sku */
export const itemOf = sku => storeState.items?.find(item => item.sku === sku) ?? updatedItems.get(sku);

/**
 * An order line's name in the reader's language. A line of an earlier release takes its second name from its item.
 * @param {{sku: string, name?: string, secondName?: string}} line
 */
export function lineName({ sku, name = sku, secondName }) {
  const item = itemOf(sku);
  return nameOf({
    name,
    secondName: secondName ?? (item?.secondName && [item.secondName, item.size].filter(Boolean).join(' ')),
  });
}

/**
 * @param {string} sku
 * @param {number} quantity the counted stock
 */
export async function saveStockCount(sku, quantity) {
  replaceItem(
    await requestWithRetry('POST', `/v1/stores/${storeState.id}/items/${encodeURIComponent(sku)}/counts`, {
      quantity,
      countedAt: new Date(now()).toISOString(),
    }),
  );
}

/** The delay before a failed load of the items is retried. */
const RETRY_MS = 5000;
let areItemsRequested = false;
addEventListener('hashchange', () => {
  areItemsRequested = false;
});

/** The maximum share of time spent reloading all items. A slow load delays the next one. */
const MAX_LOADING_SHARE = 0.05;
let nextLoadAt = 0;

/** Call this from each view that shows items. It reloads them when the view opens, because sales change the stock. */
export function ensureItemsLoaded() {
  if (areItemsRequested) return;
  areItemsRequested = true;
  const startedAt = performance.now();
  if (startedAt < nextLoadAt) return;
  readItems().then(
    () => {
      nextLoadAt = performance.now() + (performance.now() - startedAt) / MAX_LOADING_SHARE;
    },
    failure => {
      showToast(errorMessage(failure));
      setTimeout(() => {
        areItemsRequested = false;
        redraw();
      }, RETRY_MS);
    },
  );
}

/** @param {Item} item */
export function replaceItem(item) {
  updatedItems.set(item.sku, item);
  const before = storeState.items?.find(each => each.sku === item.sku);
  storeState.items =
    storeState.items &&
    (before?.name === item.name
      ? storeState.items.map(each => (each === before ? item : each))
      : [...storeState.items.filter(each => each !== before), item].sort((a, b) =>
          nameCollator.compare(a.name, b.name),
        ));
  redraw();
}

/**
 * @param {string | undefined} at
 * @returns {number} seconds from now
 */
export const secondsTo = at => (at ? (Date.parse(at) - now()) / 1000 : 0);
