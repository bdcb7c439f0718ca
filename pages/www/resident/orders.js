/// Describes an order to its buyer: the goods, the stage and the arrival time.
import { now } from '../shared/api.js';
import { lineNameOf, nameOf } from '../shared/names.js';
import { countdownDial } from '../shared/render.js';
import { formatTime, localDate, formatDay, addDays, commonTexts } from '../shared/i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Order} Order */

const ENDED_STATES = /** @type {readonly string[]} */ (['completed', 'cancelled', 'unfulfilled', 'returned']);
const MAX_NAMES = 3;
const DIAL_MINUTES = 15;
/** In these stages the order has arrived or will not arrive. */
const STAGES_WITHOUT_COUNTDOWN = new Set(['toFetch', 'atDoor', 'returning']);

/** @param {Order} order */
export const hasEnded = order => ENDED_STATES.includes(order.state);

/**
 * Whether the order is waiting for the buyer to pay online.
 * @param {Order} order
 */
export const isUnpaid = ({ state, payment }) =>
  state === 'placed' && Boolean(payment?.checkout) && payment?.status === 'pending';

/**
 * Lists the first item names without their sizes, such as `Milk, Eggs`. A decimal comma does not end a name.
 * @param {Order} order
 */
export function goodsSummary(order) {
  const names = [...new Set(order.lines.map(line => lineNameOf(line).split(/,(?!\d)|，/)[0] ?? ''))];
  return `${order.sandbox ? `${texts.test} · ` : ''}${texts.goods(names.slice(0, MAX_NAMES), Math.max(0, names.length - MAX_NAMES))}`;
}

/**
 * Returns the order's short number, such as `#12`; empty until a store accepts.
 * @param {Order} order
 */
export const shortNumber = ({ number }) => (number ? `#${number}` : '');

/**
 * Formats a time such as `07:30`, with its day unless that is today.
 * @param {string | number} at
 */
export function formatMoment(at) {
  const [day, today] = [localDate(at), localDate(now())];
  return day === today
    ? formatTime(at)
    : `${day === addDays(today, 1) ? texts.tomorrow : formatDay(day)} ${formatTime(at)}`;
}

/**
 * Returns the stage that the buyer sees.
 * @param {Order} order
 * @returns {keyof typeof texts.states}
 */
export function stageOf(order) {
  const { state, delivery, fulfilment, payment, locker } = order;
  if (isUnpaid(order)) return 'unpaid';
  if (state === 'placed')
    return payment?.status === 'pending'
      ? 'paying'
      : order.roundId && !order.meal
        ? 'joined'
        : order.window
          ? 'scheduled'
          : 'seeking';
  if (state === 'offered') return 'seeking';
  if (state === 'completed')
    return fulfilment === 'pickup' ? 'fetched' : locker?.state === 'stored' ? 'stored' : 'completed';
  if (state === 'cancelled' || state === 'unfulfilled' || state === 'returned') return state;
  if (delivery?.state === 'returning') return 'returning';
  if (delivery?.state === 'at_dropoff') return 'atDoor';
  if (delivery?.state === 'picked_up') return 'riding';
  if (delivery?.state === 'pending' && delivery.courierWantedAt) return 'noCourier';
  if (state === 'accepted' && !order.unattended) return 'packing';
  return fulfilment === 'pickup' ? 'toFetch' : 'packed';
}

/**
 * Whether the store's own staff deliver the order.
 * @param {Order} order
 */
export const isDeliveredByStore = ({ delivery }) => delivery?.handledBy === 'store';

/**
 * Describes the stage, such as "On the way".
 * @param {Order} order
 */
export function stageText(order) {
  const stage = stageOf(order);
  return (isDeliveredByStore(order) ? { ...texts.states, ...texts.statesByStore } : texts.states)[stage];
}

/**
 * Returns the arrival time that every page shows, in epoch ms. It is 0 if no time is known, or if the time can no
 * longer be promised because the order still waits for a store or a courier.
 * @param {Order} order
 */
export function expectedAt(order) {
  const at = Date.parse(order.expectedAt ?? order.promiseAt ?? '') || 0;
  const stage = stageOf(order);
  return stage === 'noCourier' || (stage === 'seeking' && at < now()) ? 0 : at;
}

/**
 * Describes when the order arrives, such as "Arrives by 15:39".
 * @param {Order} order
 */
export function etaText(order) {
  const at = expectedAt(order);
  const currentStage = stageOf(order);
  if (isUnpaid(order)) return texts.pleasePay;
  const isEarly = order.window && now() < Date.parse(order.window.start);
  if (currentStage === 'toFetch' && !order.roundId && !isEarly) return texts.fetchNow;
  if (currentStage === 'atDoor') return isDeliveredByStore(order) ? texts.openDoorToStore : texts.openDoor;
  if (currentStage === 'returning') return texts.goesBack;
  const { window, fulfilment } = order;
  if (window && currentStage !== 'riding' && currentStage !== 'noCourier' && at <= Date.parse(window.end))
    return (fulfilment === 'pickup' ? texts.fetchBetween : texts.between)(
      formatMoment(window.start),
      formatTime(window.end),
    );
  if (!at) return texts.soon;
  if (fulfilment === 'pickup') return texts.fetchAt(formatMoment(at));
  if (currentStage !== 'riding') return texts.by(formatMoment(at));
  return order.locker?.state === 'held' ? texts.inLockerAt(formatMoment(at)) : texts.homeAt(formatMoment(at));
}

/**
 * Names the place of a pickup order; empty for a delivery, and while a store is being sought.
 * @param {Order} order
 */
export const pickupPlaceName = ({ pickupPlace }) => (pickupPlace ? nameOf(pickupPlace) : '');

/**
 * The minutes until the order arrives, negative if it is late.
 * @param {Order} order
 * @returns {number | undefined} undefined without a time, and if that is more than 99 minutes away
 */
export function minutesLeft(order) {
  const at = expectedAt(order);
  const minutes = Math.ceil((at - now()) / 60_000);
  // Within its time slot, an order is not late.
  if (minutes <= 0 && order.window && now() <= Date.parse(order.window.end)) return undefined;
  return !at || isUnpaid(order) || Math.abs(minutes) > 99 || STAGES_WITHOUT_COUNTDOWN.has(stageOf(order))
    ? undefined
    : minutes;
}

/**
 * The countdown in a card's corner.
 * @param {Order} order
 */
export function countdown(order) {
  const minutes = minutesLeft(order);
  if (minutes === undefined) return '';
  return countdownDial(
    minutes / DIAL_MINUTES,
    Math.abs(minutes),
    minutes < 0 ? commonTexts.minutesLate : commonTexts.minutes,
  );
}

/**
 * Why an order cannot be placed.
 * @param {string | undefined} code
 */
export const unserviceableText = code =>
  /** @type {Record<string, string>} */ (texts.reasons)[code ?? ''] ?? texts.reasons.other;

/**
 * The size of locker cell that an order needs.
 * @param {number} pieces
 */
export const cellSizeFor = pieces => (pieces <= 3 ? 'small' : pieces <= 8 ? 'medium' : 'large');
