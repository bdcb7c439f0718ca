/// Divides the cart into orders: first a programme's goods, then one group for each store that `planCart` chooses.
import { UnavailableError, requestJson, retryLater } from '../../../shared/api.js';
import { nameOf } from '../../../shared/names.js';
import { redraw, showToast } from '../../../shared/render.js';
import { refresh } from '../../shared/cache.js';
import { deliveryPlace } from '../addresses.js';
import { basket, lineKey, plan, scope, supplyOf } from '../basket.js';
import { point } from '../catalogue.js';
import { programmeLines } from '../programmes/allowances.js';
import { orderSku, priceChange } from './prices.js';
import { texts } from './texts.js';

/** @typedef {import('../basket.js').Line} Line */
/** @typedef {{storeId?: string, seller?: import('../../../types.js').Seller, lines: Line[]}} Group */

/** Quick changes to the cart cause only one request. */
const DEBOUNCE_MS = 100;
/** An older plan is renewed in the background, because prices and stock change. */
const MAX_AGE_MS = 30_000;

/** The latest request. `isPending` is false while a plan is only being renewed. */
let latest = { key: '', at: 0, isPending: false };
/** Whether the cart has no plan, because the server is unavailable. */
let isUnavailable = false;
/** The number of stores in the last plan. */
let storeCount = 1;

/** A round and a vending machine have one store, and need no plan. */
const hasOneStore = () => Boolean(scope.roundId || scope.machineId);

function ownLines() {
  const subsidised = programmeLines();
  return basket.lines.filter(line => !subsidised.includes(line));
}

/**
 * Says so if the last addition has caused another order or a higher price.
 * @param {Line[]} raisedBefore
 */
function announce(raisedBefore) {
  const added = basket.lines.find(line => lineKey(line) === plan.added);
  const { seller } = supplyOf(added);
  const raised = raisedLines().find(line => !raisedBefore.includes(line));
  const count = storeGroups().length;
  // The lists of goods may still show the old price.
  if (raised) refresh('/v1/products');
  if (added && seller && count > storeCount) showToast(texts.ownOrder(nameOf(added), nameOf(seller)));
  else if (added && raised) showToast(priceChange(raised)?.text ?? '');
  storeCount = Math.max(1, count);
  plan.added = '';
}

const raisedLines = () => basket.lines.filter(line => priceChange(line)?.isHigher);

/**
 * @param {{key: string, at: number, isPending: boolean}} request
 * @param {string[]} keys those of the request's lines
 */
async function load(request, keys) {
  if (request !== latest) return;
  let failure;
  /** @type {import('../../../types.js').CartPlan | undefined} */
  const response = await requestJson('POST', '/v1/cart-plans', { body: request.key }).catch(caught => {
    failure = caught;
    retryLater(caught, () => load(request, keys));
  });
  if (request !== latest || (!response && !request.isPending)) return;
  isUnavailable = /** @type {unknown} */ (failure) instanceof UnavailableError;
  const raisedBefore = raisedLines();
  // Without a response, each line is ordered from the store at which it was shown.
  plan.supplies.clear();
  for (const { lines, ...group } of response?.groups ?? [])
    for (const { index, ...prices } of lines) plan.supplies.set(keys[index] ?? '', { ...group, ...prices });
  for (const { index, reason } of response?.unavailable ?? []) plan.supplies.set(keys[index] ?? '', { reason });
  request.isPending = false;
  announce(raisedBefore);
  redraw();
}

/**
 * Requests a plan if the cart has changed or the plan is old.
 * @returns {boolean} whether the groups are known
 */
export function ensurePlan() {
  const lines = ownLines();
  if (hasOneStore() || !lines.length || !point()) {
    latest = { key: '', at: 0, isPending: false };
    isUnavailable = false;
    plan.supplies.clear();
    return true;
  }
  const key = JSON.stringify({
    destination: point(),
    fulfilment: basket.fulfilment,
    matchGoods: true,
    lines: lines.map(({ sku, quantity, grams, storeId, isPinned, price, isOldPrice }) => ({
      sku,
      quantity,
      weightGrams: grams,
      storeId,
      pinned: isPinned,
      shownPrice: isOldPrice ? undefined : price,
    })),
  });
  if (key !== latest.key || (!latest.isPending && !document.hidden && performance.now() - latest.at > MAX_AGE_MS)) {
    latest = { key, at: performance.now(), isPending: key !== latest.key };
    setTimeout(load, DEBOUNCE_MS, latest, lines.map(lineKey));
  }
  return !latest.isPending;
}

/** Whether the cart's stores and prices are today's. Until then, its lines have the prices that were stored. */
export const isPlanned = () => ensurePlan() && !isUnavailable;

/** Renews the plan at once, because a quote has shown that its prices are out of date. */
export function expirePlan() {
  latest.at = -Infinity;
}

/** @returns {Group[]} the one to order next comes first */
export function storeGroups() {
  /** @type {Group[]} */
  const groups = [];
  for (const line of ownLines()) {
    const { seller, reason } = supplyOf(line);
    if (reason) continue;
    const storeId = seller?.storeId ?? line.storeId;
    // A line that awaits its plan must not flash up as a second order.
    const joinsAny = hasOneStore() || !storeId || (!seller && latest.isPending);
    const group = groups.find(each => each.storeId === storeId) ?? (joinsAny ? groups[0] : undefined);
    if (group) group.lines.push(line);
    else groups.push({ storeId, seller, lines: [line] });
  }
  const first = groups.filter(each => each.storeId === basket.firstStoreId);
  return [...new Set([...first, ...groups])];
}

export const unavailableLines = () => ownLines().filter(line => supplyOf(line).reason);

/** The group of the next order, unless that is a programme's. */
export const nextGroup = () => (programmeLines().length ? undefined : storeGroups()[0]);

/** The lines of the next order. */
export const orderLines = () => nextGroup()?.lines ?? programmeLines();

/** The groups that follow the next order. */
export const laterGroups = () => storeGroups().slice(nextGroup() ? 1 : 0);

/** Returns the store that a group's order must name. Without one, routing tries other stores if the first declines. */
export const fixedStoreId = (group = nextGroup()) =>
  !hasOneStore() &&
  ((storeGroups().length > 1 && !group?.seller) ||
    group?.lines.some(line => line.isPinned || supplyOf(line).onlyThisStore))
    ? group?.storeId
    : undefined;

/** Returns the delivery address's point, or the point near which the next order is picked up. */
export function orderPoint() {
  const place = deliveryPlace()?.point;
  if (basket.fulfilment === 'delivery') return place;
  if (hasOneStore()) return scope.point ?? place;
  const seller = nextGroup()?.seller;
  return seller && (!place || seller.distanceMetres === undefined) ? seller.point : (place ?? point());
}

/**
 * Joins the lines of one order that have the same SKU, as after adding an item on two shelves.
 * @param {Line[]} lines
 */
export function joined(lines, skuOf = orderSku) {
  /** @type {Map<string, Line>} */
  const bySku = new Map();
  for (const line of lines) {
    const first = bySku.get(skuOf(line));
    if (!first) bySku.set(skuOf(line), { ...line });
    else if (first.grams) first.grams += line.grams ?? 0;
    else first.quantity += line.quantity;
  }
  return [...bySku.values()];
}

/**
 * The cart after the next order. Where the buyer saw several groups, each keeps its store and prices.
 * @returns {Line[]}
 */
export function remainingLines() {
  const storeSku = (/** @type {Line} */ line) => supplyOf(line).storeSku ?? line.sku;
  const asPlanned = (/** @type {Group} */ { storeId, lines }) =>
    joined(lines, storeSku).map(line => {
      const { price, formerPrice } = supplyOf(line).price ? supplyOf(line) : line;
      return { ...line, sku: storeSku(line), storeId, price, formerPrice };
    });
  return [
    ...laterGroups().flatMap(group => (storeGroups().length > 1 ? asPlanned(group) : group.lines)),
    ...unavailableLines(),
  ];
}

/** A few words for the cart bar; empty if the cart makes one order as it was shown. */
export function planSummary() {
  ensurePlan();
  const [stores, unavailable] = [storeGroups().length, unavailableLines().length];
  return [
    stores > 1 && texts.orders(laterGroups().length + 1),
    unavailable && texts.someUnavailable(unavailable),
    raisedLines().length && texts.priceChanged,
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Such as `1 of 2`, because checkout places one order at a time; empty if the cart makes one order. */
export const orderPosition = () => (laterGroups().length ? texts.firstOf(laterGroups().length + 1) : '');
