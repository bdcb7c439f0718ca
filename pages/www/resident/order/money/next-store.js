// Offers the same goods from the next store, at that store's price, when no store accepted an order on its terms.
import { ApiError, requestJson, requestWithRetry, newIdempotencyKey, now, retryLater } from '../../../shared/api.js';
import { lessCoupon, obstacleText, reducedText } from '../../../shared/coupons/terms.js';
import { redraw, html, nothing } from '../../../shared/render.js';
import { formatMoney, commonTexts } from '../../../shared/i18n.js';
import { lineNameOf, storeNameIn } from '../../../shared/names.js';
import { availableCoupons, isLoadingCoupons, reloadCoupons } from '../../coupons/mine.js';
import { texts as couponTexts } from '../../coupons/texts.js';
import { cellSizeFor, formatMoment, isUnpaid } from '../../orders.js';
import { tryAction, actionState, actionError } from '../../shared/action.js';
import { me } from '../../shared/frame.js';
import { errorNote, cachedGet } from '../../shared/cache.js';
import { onlinePayment, payingPage, usableWays } from '../../shared/wallet.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */
/** @typedef {import('../../../types.js').Quote} Quote */

/** How long after the order has ended another store is suggested, in ms. */
const OFFER_WINDOW_MS = 3_600_000;
/** A quote with less time left than this is renewed, in ms. */
const MIN_QUOTE_LIFE_MS = 60_000;
/** The maximum number of stores that a quote request can exclude. */
const MOST_STORES = 20;

/** @type {{quote?: Quote, failure?: unknown} | null} */
let offer = null;

/**
 * The reference of the replacement order. Another tab or a later visit finds the order by it and does not place a
 * second one.
 * @param {Order} order
 */
const referenceAfter = ({ orderId }) => `after-${orderId}`;
/** @param {Order} order */
const successors = order => `/v1/orders?reference=${referenceAfter(order)}${me.query}`;

/** @param {Order} order */
const cartOf = ({ fulfilment, lines, window, onlyStoreId }) => ({
  fulfilment,
  lines: lines.map(({ sku, seenAtStoreId = onlyStoreId, name, quantity, weightGrams, substitution }) => ({
    sku,
    seenAtStoreId,
    name,
    quantity,
    weightGrams,
    substitution,
  })),
  ...(window && Date.parse(window.end) > now() ? { window } : {}),
  ...me.bodyFields,
});

/**
 * Requests a quote from the store that the order suggests, or else from the next one. It skips stores that cannot be
 * paid online on this device if the order was.
 * @param {Order} order
 * @returns {Promise<Quote>}
 */
async function findNext(order) {
  const refused = order.nextStore?.exceptStoreIds ?? [...(order.exceptStoreIds ?? []), order.onlyStoreId];
  const except = refused.slice(-MOST_STORES);
  for (let onlyStoreId = order.nextStore?.storeId; ; onlyStoreId = undefined) {
    /** @type {Quote} */
    const quote = await requestJson('POST', '/v1/quotes', {
      key: newIdempotencyKey(),
      body: { ...cartOf(order), destination: order.destination?.point, onlyStoreId, exceptStoreIds: except },
    });
    const canPay = !order.payment?.checkout || usableWays(quote.checkoutWays).length;
    if (quote.serviceable ? canPay : !onlyStoreId) return quote;
    if (except.push(onlyStoreId ?? quote.storeId) > MOST_STORES) return { ...quote, serviceable: false };
  }
}

/** @param {Order} order */
function requote(order) {
  offer = {};
  findNext(order)
    .then(
      quote => {
        offer = { quote };
      },
      failure => {
        offer = { failure };
        retryLater(failure, () => offer?.failure === failure && requote(order));
      },
    )
    .then(redraw);
}

/**
 * The order's coupon, once it has returned to the resident.
 * @param {Order} order
 */
const returnedCoupon = ({ coupon }) => coupon && availableCoupons().find(each => each.couponId === coupon.couponId);

/**
 * Whether the order was paid with credit that does not cover the new total; undefined while the credit loads.
 * @param {Order} order
 * @param {import('../../../types.js').Money} toPay
 */
function lacksCredit({ payment }, toPay) {
  if (payment?.method !== 'credit') return false;
  const balance = cachedGet(`/v1/residents/${me.id}/credit`)?.balance;
  return balance && balance.amount < toPay.amount;
}

/**
 * The new order is paid like the old one.
 * @param {Order} order
 */
const paymentLike = ({ payment }) =>
  payment?.checkout
    ? { method: 'provider', checkout: true }
    : { method: payment?.method, ...(payment?.method === 'provider' && onlinePayment([])) };

/**
 * The invoice that the order asked for.
 * @param {Order} order
 */
async function invoiceOf({ orderId }) {
  const invoice = await requestJson('GET', `/v1/orders/${orderId}/invoice`);
  return invoice ? { title: invoice.title, taxNumber: invoice.taxNumber, email: invoice.email } : undefined;
}

/**
 * @param {Order} order
 * @param {Quote} quote
 * @param {object} payment
 * @param {import('../../../types.js').Coupon} [coupon]
 */
const placeOrder = (order, quote, payment, coupon) =>
  tryAction(async () => {
    const { destination, recipient, payer, lines } = order;
    // Goods with an age limit are handed over in person.
    const unreachable = quote.ageRestricted ? undefined : order.unreachable;
    const locker = quote.ageRestricted ? undefined : order.locker;
    const pieces = lines.reduce((count, line) => count + line.quantity, 0);
    try {
      /** @type {Order} */
      const placed =
        (await requestJson('GET', successors(order))).items[0] ??
        (await requestWithRetry('POST', '/v1/orders', {
          ...cartOf(order),
          quoteId: quote.quoteId,
          onlyStoreId: quote.storeId,
          couponId: coupon?.couponId,
          totalAtMost: quote.total && lessCoupon(quote.total, coupon),
          reference: referenceAfter(order),
          payment,
          destination,
          recipient,
          payer,
          invoice: await invoiceOf(order),
          ...(order.ageConfirmed || quote.ageRestricted ? { ageConfirmed: true } : {}),
          ...(unreachable === 'leave_at_door' ? { unreachable } : {}),
          ...(locker ? { locker: { facilityId: locker.facilityId, size: cellSizeFor(pieces), ifFull: 'ask' } } : {}),
        }));
      location.assign(isUnpaid(placed) ? payingPage('order', placed.orderId) : `?id=${placed.orderId}`);
    } catch (failure) {
      if (failure instanceof ApiError) requote(order);
      if (order.coupon) reloadCoupons();
      throw failure;
    }
  });

/**
 * @param {Order} order
 * @param {Quote} quote
 */
function offerCard(order, quote) {
  const { serviceable, total, promiseAt, missing = [] } = quote;
  if (!serviceable || !total) return html`<p class="note"><span>${texts.noNextStore}</span></p>`;
  const lacking = missing.map(({ sku }) => lineNameOf(order.lines.find(line => line.sku === sku) ?? { sku }));
  const returned = returnedCoupon(order);
  const coupon =
    returned?.storeIds.includes(quote.storeId ?? '') && !obstacleText(returned, quote) ? returned : undefined;
  const toPay = lessCoupon(total, coupon);
  const more = { ...toPay, amount: toPay.amount - order.total.amount };
  const isShort = lacksCredit(order, toPay);
  const payment = isShort ? { method: 'cash' } : paymentLike(order);
  const isBarred = quote.debts?.length && toPay.amount > 0 && !['provider', 'credit'].includes(payment.method ?? '');
  if (isBarred) return html`<p class="note"><span>${texts.payDebtFirst}</span></p>`;
  const store = storeNameIn(quote);
  const heading = more.amount > 0 ? texts.dearerStore(store, formatMoney(more)) : texts.nextStore(store);
  return html`<section class="card warn">
    <h2>${heading}${promiseAt ? html`<small>${texts.expected(formatMoment(promiseAt))}</small>` : nothing}</h2>
    ${quote.ageRestricted && !order.ageConfirmed ? html`<p>${texts.nextStoreAge}</p>` : nothing}
    ${lacking.length ? html`<p class="bad">${texts.nextStoreLacks(lacking.join(commonTexts.comma))}</p>` : nothing}
    ${returned ? html`<p>${coupon ? couponTexts.appliesThere(formatMoney(coupon.amount)) : couponTexts.notThere} ${reducedText(coupon, quote)}</p>` : nothing}
    ${order.payment?.checkout ? html`<p class="soft">${texts.nextStoreMeans}</p>` : nothing} ${actionError()}
    ${isShort ? html`<p>${texts.payCashInstead}</p>` : nothing}
    <button
      class="go"
      ?disabled=${actionState.isBusy || isShort === undefined}
      @click=${() => placeOrder(order, quote, payment, coupon)}
    >
      ${texts.orderThere(formatMoney(toPay))}
    </button>
  </section>`;
}

/** @param {Order} order */
export function nextStorePart(order) {
  if (!order.payment || !order.destination) return nothing;
  // The programme's page has its other stores, where the subsidy applies.
  if (order.programmeId)
    return html`<a class="button go" href="/resident/shop/#/programmes">${texts.chooseProgrammeStore}</a>`;
  /** @type {Order[] | undefined} */
  const placed = cachedGet(successors(order))?.items;
  if (placed?.[0]) return html`<a class="button go" href="?id=${placed[0].orderId}">${texts.orderedAgain}</a>`;
  if (order.payment?.checkout && !usableWays().length) return nothing;
  if (
    !placed ||
    (order.coupon && isLoadingCoupons()) ||
    now() - Date.parse(order.endedAt ?? order.updatedAt) > OFFER_WINDOW_MS
  )
    return nothing;
  if (
    !offer ||
    (offer.quote?.serviceable && Date.parse(offer.quote.expiresAt) - now() < MIN_QUOTE_LIFE_MS && !actionState.isBusy)
  )
    requote(order);
  if (offer?.failure) return errorNote(offer.failure, () => requote(order));
  return offer?.quote
    ? offerCard(order, offer.quote)
    : html`<div class="card">
        <p class="ghost"></p>
        <p class="ghost"></p>
      </div>`;
}
