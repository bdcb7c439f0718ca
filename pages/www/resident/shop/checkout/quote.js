/// What the basket costs and when it comes, asked again whenever either may have changed; and the order itself.
import { Refused, ask, insist, newKey, now } from '../../../shared/api.js';
import { keepDraft } from '../../../shared/draft.js';
import { draw } from '../../../shared/draw.js';
import { nameOf } from '../../../shared/names.js';
import { keep, recall } from '../../offline.js';
import { cellFor, isUnpaid } from '../../orders.js';
import { online, payingPage } from '../../shared/wallet.js';
import { me } from '../../shared/frame.js';
import { basket, emptied, isPaidBefore, openBasket, pieces, scope, underWay } from '../basket.js';
import { door, home } from '../doors.js';
import { hasMachines, skipsMachines } from './machines.js';
import { programmeFields } from '../programmes/allowances.js';

/** @typedef {import('../../../types.js').Quote} Quote */

/** Whoever taps on and on is asked about once, in ms. */
const SETTLED = 350;
/** A quote that ends sooner is not shown any more, in ms. */
const FRESH = 60_000;

export const offer = {
  /** @type {Quote | null} */
  quote: null,
  /** @type {unknown} */
  failure: null,
  /** What the buyer had seen when it changed. @type {Quote | null} */
  before: null,
};

/** For which wish the quote was asked. */
let asked = '';
/** What was said then no longer holds. */
let isOver = false;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** Where it is delivered, or near which it is picked up. */
const point = () => (basket.fulfilment === 'pickup' && scope.point) || home()?.point;

const wish = () => ({
  fulfilment: basket.fulfilment,
  lines: basket.lines.map(line => ({ sku: line.sku, name: nameOf(line), quantity: line.quantity, weightGrams: line.grams, substitution: line.isExact ? 'refused' : 'allowed' })),
  ...(basket.window ? { window: basket.window } : {}),
  ...(scope.roundId ? { roundId: scope.roundId } : {}),
  ...(me.isAgent ? { residentId: me.id } : {}),
  ...programmeFields(),
});

/** @param {boolean} [prepaid] @returns {Promise<Quote>} */
const quoteFor = prepaid => ask('POST', '/v1/quotes', { key: newKey(), body: { ...wish(), destination: point(), prepaid } });

async function look() {
  const mine = asked;
  try {
    const elsewhere = skipsMachines(null) ? await quoteFor() : null;
    const quote = elsewhere?.serviceable ? elsewhere : await quoteFor(hasMachines() || undefined);
    if (mine !== asked) return;
    offer.quote = quote;
    offer.failure = null;
  } catch (failure) {
    if (mine !== asked) return;
    offer.failure = failure;
  }
  draw();
}

/** Asks what is not known yet, or no longer. */
export function price() {
  const next = JSON.stringify([wish(), point(), hasMachines(), skipsMachines(offer.quote)]);
  const ends = Date.parse(offer.quote?.expiresAt ?? '');
  const isOld = ends - now() < FRESH;
  if (!basket.lines.length || !point() || (next === asked && !isOld && !isOver)) return;
  if (next === asked) offer.before ??= offer.quote;
  else offer.before = null;
  asked = next;
  isOver = false;
  offer.quote = null;
  offer.failure = null;
  clearTimeout(timer);
  timer = setTimeout(look, SETTLED);
}

/** After a failure. */
export function priceAgain() {
  isOver = true;
  draw();
}

/** Whether it is dearer than what the buyer saw, or comes later by more than a few minutes. */
export function isWorse() {
  const { quote, before } = offer;
  if (!quote?.total || !before?.total) return false;
  return quote.total.amount > before.total.amount || Date.parse(quote.promiseAt ?? '') - Date.parse(before.promiseAt ?? '') > 5 * 60_000;
}

const STALE = new Set(['terms_changed', 'quote_expired', 'quote_used', 'quote_unknown', 'quote_for_another_basket', 'quote_not_serviceable', 'price_unknown', 'store_not_payable_online']);

/** After so long it is another order that somebody wants, in ms. */
const SAME = 3_600_000;

/** Whoever has left the page before the answer came sees what they have ordered, and does not order it twice. @returns {Promise<boolean>} whether they had */
export async function isOrdered() {
  /** @type {{reference: string, at: number} | null} */
  const last = recall(underWay());
  if (!last) return false;
  /** @type {{items: import('../../../types.js').Order[]}} */
  const { items: [placed] } = now() - last.at < SAME ? await ask('GET', `/v1/orders?reference=${last.reference}`) : { items: [] };
  if (placed) seeOrder(placed); else keep(underWay(), null);
  return !!placed;
}

/** @param {import('../../../types.js').Order} placed */
function seeOrder(placed) {
  keep(underWay(), null);
  emptied();
  location.replace(isUnpaid(placed) ? payingPage('order', placed.orderId) : `/resident/order/?id=${placed.orderId}`);
}

/** One tab after the other: what the first has ordered is in no basket any more. Once it is placed, the page is the order's. */
export async function order() {
  if (navigator.locks) await navigator.locks.request(underWay(), place); else await place();
}

async function place() {
  openBasket();
  const { quote } = offer;
  const isBrought = basket.fulfilment === 'delivery';
  const where = door();
  if (!basket.lines.length || !quote?.total || (isBrought && !where) || await isOrdered()) return;
  const reference = newKey();
  keep(underWay(), { reference, at: now() });
  const note = (basket.note ?? where?.note)?.trim() || undefined;
  const paying = basket.method === 'provider' ? online() : null;
  try {
    const placed = await insist('POST', '/v1/orders', {
      ...wish(), quoteId: quote.quoteId, totalAtMost: quote.total, reference,
      payment: { method: basket.method, ...paying },
      // A store that is paid directly must be known before the payment.
      ...(paying?.checkout && quote.checkoutWays ? { onlyStoreId: quote.storeId } : {}),
      ...(isBrought && where ? { destination: { point: where.point, address: where.address }, recipient: { name: where.name, phone: where.phone, note } } : { destination: { point: point() } }),
      ...(basket.invoice ? { invoice: basket.invoice } : {}),
      ...(quote.ageRestricted ? { ageConfirmed: basket.isAgeConfirmed } : {}),
      ...(isBrought && isPaidBefore() && basket.isLeft && !quote.ageRestricted ? { unreachable: 'leave_at_door' } : {}),
      ...(basket.locker ? { locker: { facilityId: basket.locker.facilityId, size: cellFor(pieces()), ifFull: 'ask' } } : {}),
    });
    // The paying page then starts the wallet that was chosen here.
    if (paying?.checkout) keepDraft('paying at once', placed.orderId);
    seeOrder(placed);
  } catch (failure) {
    // Whoever was logged out meanwhile may have ordered before.
    if (failure instanceof Refused && failure.status === 401) throw failure;
    keep(underWay(), null);
    if (!(failure instanceof Refused) || !STALE.has(failure.fields[0]?.code ?? failure.code)) throw failure;
    // What has changed is shown, and asked anew.
    offer.before = quote;
    isOver = true;
    draw();
  }
}
