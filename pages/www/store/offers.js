/// The store's offers, for every view: their names, the alert for new ones, and sending a response.
import { draw, tell } from '../shared/draw.js';
import { ring, sounds } from '../shared/sound.js';
import { clock, date, dayName, reason, say } from '../shared/words.js';
import { replace, secondsTo, shop } from './shop.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Offer} Offer */

/** The oldest first, so that a new order moves nothing under the finger. @param {string} state */
export const inState = state => (shop.offers ?? []).filter(offer => offer.state === state).sort((a, b) => a.offeredAt.localeCompare(b.offeredAt));

/** @param {{quantity: number}[]} lines */
export const pieces = lines => lines.reduce((sum, line) => sum + line.quantity, 0);

/** An order gets its number when it is accepted. @param {Offer} offer */
export const titleOf = offer => (offer.number ? `#${offer.number}` : say.pieces(pieces(offer.acceptedLines ?? offer.lines)));

/** @param {Offer} offer */
export const due = offer => (offer.fulfilment === 'pickup' ? words.fetchedAt : say.deliverBy)(clock(offer.promiseAt));

/** @param {NonNullable<Offer['window']>} window */
export const scheduled = ({ start, end }) => words.scheduled(`${dayName(date(start))} ${clock(start)}–${clock(end)}`);

/** How many things wait for the clerk. A round is packed in its own time. */
export const waiting = () => inState('open').length + inState('accepted').filter(offer => !offer.roundId).length;

/** What is on its way to the platform: it rings no more. @type {Set<string>} */
const sending = new Set();
/** @param {Offer} offer */
export const isSending = offer => sending.has(offer.id);

/** Whatever waits for an answer now; the page and the bell go by the same. */
export const ringing = () => inState('open').filter(offer => !sending.has(offer.id) && secondsTo(offer.expiresAt) > 0);

let beats = 0;
/** What somebody here has heard. @type {Set<string>} */
let heard = new Set();

/** Twice a second, and when there is news. What is new rings at once, and in the last ten seconds each beat does. */
export function beat() {
  beats += 1;
  const offers = ringing();
  const isNew = offers.some(offer => !heard.has(offer.id));
  const isUrgent = offers.some(offer => secondsTo(offer.expiresAt) <= 10);
  if (!sounds() || !(isNew || isUrgent || (offers.length && beats % 2 === 0))) return;
  ring();
  // For whoever measures how long that took, as a test does.
  for (const offer of offers) if (!heard.has(offer.id)) performance.mark(`rings ${offer.id}`, { detail: offer.offeredAt });
  heard = new Set(offers.map(offer => offer.id));
}

/**
 * @param {Offer} offer
 * @param {() => Promise<any>} work
 * @returns {Promise<boolean>} whether it was taken
 */
export async function answer(offer, work) {
  if (isSending(offer)) return false;
  sending.add(offer.id);
  draw();
  try {
    replace(await work());
    return true;
  } catch (failure) {
    tell(reason(failure));
    return false;
  } finally {
    sending.delete(offer.id);
    draw();
  }
}
