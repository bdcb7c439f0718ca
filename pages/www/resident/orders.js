/// What an order is to its buyer: what is in it, how far it is, and when it comes.
import { now } from '../shared/api.js';
import { dial } from '../shared/draw.js';
import { clock, date, dayName, later, say } from '../shared/words.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Order} Order */

const OVER = /** @type {readonly string[]} */ (['completed', 'cancelled', 'unfulfilled', 'returned']);
const NAMED = 3;
const QUARTER = 15;
/** There, or never coming. */
const NO_CLOCK = new Set(['toFetch', 'atDoor', 'returning']);

/** @param {Order} order */
export const isOver = order => OVER.includes(order.state);

/** Whether it waits for the buyer to pay online. @param {Order} order */
export const isUnpaid = ({ state, payment }) => state === 'placed' && Boolean(payment?.checkout) && payment?.status === 'pending';

/** `牛奶、鸡蛋`: sizes are left out. @param {Order} order */
export function goods(order) {
  const names = [...new Set(order.lines.map(line => (line.name ?? line.sku).split(/[,，]/)[0] ?? ''))];
  return `${order.sandbox ? `${words.test} · ` : ''}${words.goods(names.slice(0, NAMED), Math.max(0, names.length - NAMED))}`;
}

/** `#12`; empty until a store accepts. @param {Order} order */
export const shortNumber = ({ number }) => (number ? `#${number}` : '');

/** `07:30`, with its day unless that is today. @param {string | number} at */
export function moment(at) {
  const [day, today] = [date(at), date(now())];
  return day === today ? clock(at) : `${day === later(today, 1) ? words.tomorrow : dayName(day)} ${clock(at)}`;
}

/** How far it is. @param {Order} order @returns {keyof typeof words.states} */
export function stage(order) {
  const { state, delivery, fulfilment, payment, locker } = order;
  if (isUnpaid(order)) return 'unpaid';
  if (state === 'placed') return payment?.status === 'pending' ? 'paying' : order.roundId ? 'joined' : order.window ? 'scheduled' : 'seeking';
  if (state === 'offered') return 'seeking';
  if (state === 'completed') return fulfilment === 'pickup' ? 'fetched' : locker?.state === 'stored' ? 'stored' : 'completed';
  if (state === 'cancelled' || state === 'unfulfilled' || state === 'returned') return state;
  if (delivery?.state === 'returning') return 'returning';
  if (delivery?.state === 'at_dropoff') return 'atDoor';
  if (delivery?.state === 'picked_up') return 'riding';
  if (state === 'accepted' && !order.unattended) return 'packing';
  return fulfilment === 'pickup' ? 'toFetch' : 'packed';
}

/** When it should be there, in ms; 0 while nobody can say. @param {Order} order */
export function due(order) {
  const { delivery, promiseAt } = order;
  const isRiding = delivery?.state === 'picked_up' || delivery?.state === 'at_dropoff';
  return Date.parse((isRiding && delivery?.dropoffEta) || promiseAt || '') || 0;
}

/** `预计 15:39 送达`. @param {Order} order */
export function whenDue(order) {
  const at = due(order);
  const far = stage(order);
  if (isUnpaid(order)) return words.pleasePay;
  if (far === 'toFetch' && !order.roundId) return words.fetchNow;
  if (far === 'atDoor') return words.openDoor;
  if (far === 'returning') return words.goesBack;
  const { window, fulfilment } = order;
  if (window && far !== 'riding' && at <= Date.parse(window.end)) return (fulfilment === 'pickup' ? words.fetchBetween : words.between)(moment(window.start), clock(window.end));
  if (!at) return words.soon;
  if (fulfilment === 'pickup') return words.fetchAt(moment(at));
  if (far !== 'riding') return words.by(moment(at));
  return order.locker?.state === 'held' ? words.inLockerAt(moment(at)) : words.homeAt(moment(at));
}

/** The minutes that are left, in the corner; of what comes hours later there are none. @param {Order} order */
export function countdown(order) {
  const at = due(order);
  const left = Math.ceil((at - now()) / 60_000);
  // Within its time slot, an order is not late.
  if (left <= 0 && order.window && now() <= Date.parse(order.window.end)) return '';
  if (!at || isUnpaid(order) || left > 99 || left < -99 || NO_CLOCK.has(stage(order))) return '';
  return dial(left / QUARTER, Math.abs(left), left < 0 ? say.minutesLate : say.minutes);
}

/** Why an order cannot be placed. @param {string | undefined} code */
export const why = code => /** @type {Record<string, string>} */ (words.reasons)[code ?? ''] ?? words.reasons.other;

/** The size of locker cell that an order needs. @param {number} pieces */
export const cellFor = pieces => (pieces <= 3 ? 'small' : pieces <= 8 ? 'medium' : 'large');
