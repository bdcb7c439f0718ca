/// Keeps a current quote for the cart, and places the order.
import { ApiError, requestJson, requestWithRetry, newIdempotencyKey, now, retryLater } from '../../../shared/api.js';
import { saveDraft } from '../../../shared/draft.js';
import { redraw, showToast } from '../../../shared/render.js';
import { nameOf } from '../../../shared/names.js';
import { isLoadingCoupons, reloadCoupons } from '../../coupons/mine.js';
import { saveStored, loadStored } from '../../offline.js';
import { cellSizeFor, isUnpaid } from '../../orders.js';
import { onlinePayment, payingPage } from '../../shared/wallet.js';
import { refresh } from '../../shared/cache.js';
import { me } from '../../shared/frame.js';
import { basket, emptyBasket, isPrepaid, openBasket, pieceCount, scope, pendingOrderKey, supplyOf } from '../basket.js';
import { currentAddress, savedAddresses } from '../addresses.js';
import {
  ensurePlan,
  expirePlan,
  fixedStoreId,
  joined,
  nextGroup,
  orderLines,
  orderPoint,
  remainingLines,
  storeGroups,
} from '../groups/plan.js';
import { quotedCost, unitCost, orderSku } from '../groups/prices.js';
import { appliedCoupon, chooseCoupon, couponStoreField, totalOf } from './coupon-choice.js';
import { hasMachines, skipsMachines } from './machines.js';
import { isLoadingProgrammes, programmeFields, programmeSku } from '../programmes/allowances.js';
import { texts } from './texts.js';

/** @typedef {import('../basket.js').Line} Line */
/** @typedef {import('../../../types.js').Quote} Quote */

/** The delay before a quote is requested, so that quick changes to the cart cause only one request. */
const DEBOUNCE_MS = 350;
/** A quote with less time left than this is replaced. */
const MIN_QUOTE_LIFE_MS = 60_000;

/** A promised time counts from its quote, so an older one would make the order late from the start. */
const PROMISE_FRESH_MS = 30_000;

export const quoteState = {
  /** @type {Quote | null} */
  quote: null,
  /** @type {unknown} */
  failure: null,
  /**
   * The quote that the buyer saw before it was replaced.
   * @type {Quote | null}
   */
  before: null,
};

/** Identifies the cart and place that the quote is for. */
let quoteKey = '';
/** Whether the quote must be requested again although the cart is unchanged. */
let isStale = false;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @param {import('../basket.js').Line[]} lines */
const cartRequest = lines => ({
  fulfilment: basket.fulfilment,
  lines: joined(lines).map(line => ({
    sku: orderSku(line),
    seenAtStoreId: scope.roundId || programmeSku(line) ? undefined : (supplyOf(line).seenAtStoreId ?? line.storeId),
    name: nameOf(line),
    quantity: line.quantity,
    weightGrams: line.grams,
    substitution: line.isExact ? 'refused' : 'allowed',
  })),
  ...me.bodyFields,
});

const orderRequest = () => ({
  ...cartRequest(orderLines()),
  ...(basket.window ? { window: basket.window } : {}),
  ...(scope.roundId ? { roundId: scope.roundId } : {}),
  onlyStoreId: scope.machineId || fixedStoreId(),
  ...programmeFields(),
  ...couponStoreField(),
});

/**
 * The request for a quote of a group that is ordered later.
 * @param {import('../groups/plan.js').Group} group
 */
export const laterQuoteRequest = group => ({
  ...cartRequest(group.lines),
  onlyStoreId: group.storeId,
  destination: orderPoint(),
});

/**
 * @param {{prepaid?: boolean, onlyStoreId?: string}} [fields]
 * @returns {Promise<Quote>}
 */
const quoteFor = fields =>
  requestJson('POST', '/v1/quotes', {
    key: newIdempotencyKey(),
    body: { ...orderRequest(), destination: orderPoint(), ...fields },
  });

/**
 * Routing chooses the fastest store. If that one lacks goods or charges more than the cart shows, this returns a quote of
 * the cart's store instead. So it does for a cart of several orders, which has named their stores.
 * @param {Quote} quote
 */
async function asInCart(quote) {
  const { seller, lines = [] } = nextGroup() ?? {};
  if (!seller || !quote.serviceable || quote.storeId === seller.storeId || orderRequest().onlyStoreId) return quote;
  const costsMore = joined(lines).some(
    line => (quotedCost(line, quote)?.amount ?? 0) > (unitCost(line)?.amount ?? Infinity),
  );
  const named =
    storeGroups().length > 1 || costsMore || quote.missing?.length
      ? await quoteFor({ onlyStoreId: seller.storeId })
      : quote;
  // The cart's store may only take scheduled orders. Checkout then offers its slots, instead of leaving goods out.
  return named.serviceable || quote.missing?.length ? named : quote;
}

async function loadQuote() {
  const keyAtStart = quoteKey;
  try {
    const elsewhere = skipsMachines(null) ? await quoteFor() : null;
    const quote = await asInCart(
      elsewhere?.serviceable ? elsewhere : await quoteFor({ prepaid: hasMachines() || undefined }),
    );
    if (keyAtStart !== quoteKey) return;
    if (quote.lines && orderLines().some(line => quotedCost(line, quote)?.amount !== unitCost(line)?.amount))
      expirePlan();
    quoteState.quote = quote;
    quoteState.failure = null;
  } catch (failure) {
    if (keyAtStart !== quoteKey) return;
    quoteState.failure = failure;
    retryLater(failure, () => quoteState.failure === failure && keyAtStart === quoteKey && loadQuote());
  }
  redraw();
}

/**
 * The last quote for which a successor was requested.
 * @type {Quote | null}
 */
let refreshed = null;

/** Replaces the quote of an immediate order when its time gets old. It stays on the screen meanwhile. */
function refreshPromise() {
  const { quote } = quoteState;
  if (!quote?.serviceable || basket.window || scope.roundId || quote === refreshed || document.hidden) return;
  if (now() - Date.parse(quote.createdAt) < PROMISE_FRESH_MS) return;
  refreshed = quote;
  quoteState.before ??= quote;
  loadQuote();
}

/** Requests a quote if the cart has changed or the quote is about to expire. */
export function ensureQuote() {
  // All are called, so that they load in parallel.
  const isLoading = [isLoadingProgrammes(), isLoadingCoupons()].includes(true);
  if (!ensurePlan() || !orderLines().length) {
    clearTimeout(timer);
    quoteKey = '';
    quoteState.quote = null;
    return;
  }
  if (isLoading) return;
  const next = JSON.stringify([orderRequest(), orderPoint(), hasMachines(), skipsMachines(quoteState.quote)]);
  const ends = Date.parse(quoteState.quote?.expiresAt ?? '');
  const isOld = ends - now() < MIN_QUOTE_LIFE_MS;
  if (!orderPoint()) return;
  if (next === quoteKey && !isOld && !isStale) {
    refreshPromise();
    return;
  }
  if (next === quoteKey) quoteState.before ??= quoteState.quote;
  else quoteState.before = null;
  quoteKey = next;
  isStale = false;
  quoteState.quote = null;
  quoteState.failure = null;
  clearTimeout(timer);
  timer = setTimeout(loadQuote, DEBOUNCE_MS);
}

/** Requests the quote again after a failure. */
export function retryQuote() {
  isStale = true;
  redraw();
}

/** Whether the new quote costs more than the one that the buyer saw, or takes over five minutes longer. */
export function isQuoteWorse() {
  const { quote, before } = quoteState;
  if (!quote?.total || !before?.total) return false;
  return (
    quote.total.amount > before.total.amount ||
    (!basket.window && (quote.promiseSeconds ?? 0) - (before.promiseSeconds ?? 0) > 5 * 60)
  );
}

const STALE_QUOTE_CODES = new Set([
  'terms_changed',
  'quote_expired',
  'quote_used',
  'slot_full',
  'quote_unknown',
  'quote_for_another_basket',
  'quote_not_serviceable',
  'price_unknown',
  'store_not_payable_online',
]);

/** After this time, an interrupted order is no longer looked up. */
const PENDING_ORDER_MS = 3_600_000;

/**
 * If the buyer left while an order was being placed, goes to that order, so that it is not placed twice.
 * @returns {Promise<boolean>} whether there was such an order
 */
async function resumePlacedOrder() {
  /** @type {{reference: string, at: number, rest: Line[]} | null} */
  const last = loadStored(pendingOrderKey());
  if (!last) return false;
  /** @type {{items: import('../../../types.js').Order[]}} */
  const {
    items: [placed],
  } =
    now() - last.at < PENDING_ORDER_MS
      ? await requestJson('GET', `/v1/orders?reference=${last.reference}${me.query}`)
      : { items: [] };
  if (placed) goToOrder(placed, last.rest);
  // A recent request may still arrive, so its record stays for the next check.
  else if (now() - last.at >= PENDING_ORDER_MS) saveStored(pendingOrderKey(), null);
  return !!placed;
}

/**
 * Goes to an interrupted order, or says once that it has not arrived.
 * @returns {Promise<boolean>} whether it was placed
 */
export async function showInterruptedOrder() {
  if (await resumePlacedOrder()) return true;
  const last = loadStored(pendingOrderKey());
  if (last && !last.isReported) {
    saveStored(pendingOrderKey(), { ...last, isReported: true });
    showToast(texts.notReceived);
  }
  return false;
}

/**
 * @param {import('../../../types.js').Order} placed
 * @param {Line[]} rest the lines that stay in the cart
 */
function goToOrder(placed, rest) {
  saveStored(pendingOrderKey(), null);
  emptyBasket(placed.orderId, rest);
  location.replace(isUnpaid(placed) ? payingPage('order', placed.orderId) : `/resident/order/?id=${placed.orderId}`);
}

/** Places the order and goes to its page. A lock serialises tabs, so that the second finds an empty cart. */
export async function placeOrder() {
  if (navigator.locks) await navigator.locks.request(pendingOrderKey(), submitOrder);
  else await submitOrder();
}

/**
 * The buyer's name and phone number, if a saved address has them. With them an operator finds an order for collection
 * by phone, also where residents log in by email.
 */
function ownContact() {
  const own = savedAddresses().find(each => each.name === me.name);
  return own && { name: own.name, phone: own.phone };
}

async function submitOrder() {
  openBasket();
  const { quote } = quoteState;
  const [coupon, total] = [appliedCoupon(quote), totalOf(quote)];
  const isDelivery = basket.fulfilment === 'delivery';
  const address = currentAddress();
  if (!orderLines().length || !quote?.total || (isDelivery && !address) || (await resumePlacedOrder())) return;
  const reference = newIdempotencyKey();
  const rest = remainingLines();
  saveStored(pendingOrderKey(), { reference, at: now(), rest });
  const note = (basket.note ?? address?.note)?.trim() || undefined;
  const paying = basket.method === 'provider' ? onlinePayment() : null;
  try {
    const placed = await requestWithRetry('POST', '/v1/orders', {
      ...orderRequest(),
      quoteId: quote.quoteId,
      totalAtMost: total,
      reference,
      payment: { method: basket.method, ...paying },
      // A store that is paid directly must be known before the payment.
      ...(paying?.checkout && quote.checkoutWays ? { onlyStoreId: quote.storeId } : {}),
      ...(coupon ? { couponId: coupon.couponId, onlyStoreId: quote.storeId } : {}),
      ...(isDelivery && address
        ? {
            destination: { point: address.point, address: address.address },
            recipient: { name: address.name, phone: address.phone, note },
          }
        : { destination: { point: orderPoint() }, recipient: ownContact() }),
      bagName: (scope.hasBagNames && !isDelivery && loadStored('bag name')?.trim()) || undefined,
      ...(basket.invoice ? { invoice: basket.invoice } : {}),
      ...(quote.ageRestricted ? { ageConfirmed: basket.isAgeConfirmed } : {}),
      ...(isDelivery && isPrepaid() && basket.isLeft && !quote.ageRestricted ? { unreachable: 'leave_at_door' } : {}),
      ...(basket.locker
        ? {
            locker: {
              facilityId: basket.locker.facilityId,
              size: cellSizeFor(pieceCount(orderLines())),
              ifFull: 'ask',
            },
          }
        : {}),
    });
    // The payment page then starts the wallet that was chosen here.
    if (paying?.checkout) saveDraft('paying at once', placed.orderId);
    goToOrder(placed, rest);
  } catch (failure) {
    // After a 401 the pending-order record is kept, because an earlier attempt may have placed the order.
    if (failure instanceof ApiError && failure.status === 401) throw failure;
    saveStored(pendingOrderKey(), null);
    // The operator may have turned the way to pay off since the page loaded.
    refresh('/v1/payment-methods');
    // The buyer sees why the coupon was refused, and the price without it.
    if (failure instanceof ApiError && failure.code.includes('coupon')) {
      chooseCoupon();
      reloadCoupons();
    }
    if (!(failure instanceof ApiError) || !STALE_QUOTE_CODES.has(failure.fields[0]?.code ?? failure.code))
      throw failure;
    // Requests a new quote, and shows the buyer what changed.
    quoteState.before = quote;
    isStale = true;
    redraw();
  }
}
