/// The store's offers, for every view: their names, the alert for new ones, and sending a response.
import { redraw, showToast } from '../shared/render.js';
import { playRing, isSoundEnabled } from '../shared/sound.js';
import { formatTime, localDate, formatDay, errorMessage, commonTexts } from '../shared/i18n.js';
import { isOverdue, replaceOffer, secondsTo, storeState } from './store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Offer} Offer */

/**
 * Returns the offers in a state, oldest first, so that a new order does not shift the others as the clerk taps.
 * @param {string} state
 */
export const inState = state =>
  (storeState.offers ?? [])
    .filter(offer => offer.state === state)
    .sort((a, b) => a.offeredAt.localeCompare(b.offeredAt));

/** @param {{quantity: number}[]} lines */
export const pieces = lines => lines.reduce((sum, line) => sum + line.quantity, 0);

/**
 * Returns the order's number, or its piece count until it is accepted and gets a number.
 * @param {Offer} offer
 */
export const titleOf = offer =>
  offer.number ? `#${offer.number}` : commonTexts.pieces(pieces(offer.acceptedLines ?? offer.lines));

/** @param {Offer} offer */
export const dueText = offer =>
  (offer.fulfilment === 'pickup' ? texts.fetchedAt : commonTexts.deliverBy)(formatTime(offer.promiseAt));

/** @param {NonNullable<Offer['window']>} window */
export const scheduledText = ({ start, end }) =>
  texts.scheduled(`${formatDay(localDate(start))} ${formatTime(start)}–${formatTime(end)}`);

/** Counts the orders to accept or pack. Accepted orders of a round do not count, because they are packed later. */
export const openTaskCount = () => inState('open').length + inState('accepted').filter(offer => !offer.roundId).length;

/**
 * Offers whose response is being sent; they no longer ring.
 * @type {Set<string>}
 */
const sending = new Set();
/** @param {Offer} offer */
export const isSending = offer => sending.has(offer.id);

/** The offers that need a response now. The board and the bell both use this list. */
export const ringingOffers = () =>
  inState('open').filter(offer => !sending.has(offer.id) && secondsTo(offer.expiresAt) > 0);

/**
 * The deliveries for whose missing courier the clerk has turned the bell off.
 * @type {Set<string>}
 */
export const awaited = new Set();
/** The packed orders whose courier has not come, until the clerk reacts. */
export const strandedOffers = () =>
  inState('ready').filter(({ orderId, fulfilment }) => {
    const delivery = storeState.deliveries.get(orderId);
    return fulfilment === 'delivery' && isOverdue(delivery) && !awaited.has(delivery?.deliveryId ?? '');
  });

const STRANDED_RING_MS = 20_000;
let strandedRangAt = 0;

let ticks = 0;
/**
 * The offers for which the bell has rung.
 * @type {Set<string>}
 */
let announced = new Set();

/**
 * Runs twice a second and on every change. It rings at once for a new offer, then every second, and on every call in an
 * offer's last ten seconds. For a courier who has not come, it rings every twenty seconds.
 */
export function ringIfNeeded() {
  ticks += 1;
  if (isSoundEnabled() && Date.now() - strandedRangAt >= STRANDED_RING_MS && strandedOffers().length) {
    strandedRangAt = Date.now();
    playRing();
  }
  const offers = ringingOffers();
  const isNew = offers.some(offer => !announced.has(offer.id));
  const isUrgent = offers.some(offer => secondsTo(offer.expiresAt) <= 10);
  if (!isSoundEnabled() || !(isNew || isUrgent || (offers.length && ticks % 2 === 0))) return;
  playRing();
  // The journey tests read this mark to measure the delay until the bell.
  for (const offer of offers)
    if (!announced.has(offer.id)) performance.mark(`rings ${offer.id}`, { detail: offer.offeredAt });
  announced = new Set(offers.map(offer => offer.id));
}

/**
 * @param {Offer} offer
 * @param {() => Promise<any>} work
 * @returns {Promise<boolean>} whether the server accepted the response
 */
export async function respondToOffer(offer, work) {
  if (isSending(offer)) return false;
  sending.add(offer.id);
  redraw();
  try {
    replaceOffer(await work());
    return true;
  } catch (failure) {
    showToast(errorMessage(failure));
    return false;
  } finally {
    sending.delete(offer.id);
    redraw();
  }
}
