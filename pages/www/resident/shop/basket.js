/// What somebody wants to buy, and how. Kept until it is ordered, one basket for each resident.
/// A guest's basket is added to theirs at login.
import { now } from '../../shared/api.js';
import { draw } from '../../shared/draw.js';
import { priceOfWeight } from '../../shared/weights.js';
import { keep, recall, shelfKey, takeFromGuest } from '../offline.js';
import { me } from '../shared/frame.js';
import { canPayOnline } from '../shared/wallet.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Money} Money */
/** @typedef {{sku: string, name: string, secondName?: string, picture?: string, photoId?: string, category?: string, storeId?: string, price?: Money}} Article */
/** @typedef {Article & {quantity: number, isExact?: boolean, grams?: number}} Line `isExact`: no substitute. With `grams`, it is one weighed piece and `price` is per kilogram */
/** @typedef {'cash' | 'card_at_door' | 'credit' | 'provider'} Method */
/** @typedef {{facilityId: string, name: string}} Locker */

const MOST = 99;
const MOST_GRAMS = 100_000;

export const basket = {
  /** @type {Line[]} in the order in which they were put in */
  lines: [],
  /** @type {'delivery' | 'pickup'} */
  fulfilment: 'delivery',
  /** @type {{start: string, end: string} | null} as soon as possible without */
  window: null,
  /** @type {Locker | null} instead of the door */
  locker: null,
  /** @type {Method} */
  method: 'cash',
  /** Until the buyer chooses, checkout preselects the first method that works. */
  isMethodChosen: false,
  /** Put down at the door if nobody opens; only of what is paid. */
  isLeft: false,
  /** For the courier; null for the note of the address. @type {string | null} */
  note: null,
  /** @type {import('../../types.js').InvoiceDetails | null} */
  invoice: null,
  isAgeConfirmed: false,
};

/** A round's page has a basket of its own, and hands out at `point`. @type {{roundId: string, point?: {lat: number, lng: number}}} */
export const scope = { roundId: '' };

const shelf = () => `basket ${me.id}${scope.roundId}`;

function addGuestLines() {
  /** @type {typeof basket | null} */
  const guest = takeFromGuest(`basket ${scope.roundId}`);
  if (!guest?.lines.length) return;
  basket.lines = [...basket.lines.filter(line => !guest.lines.some(({ sku }) => sku === line.sku)), ...guest.lines];
  basket.fulfilment = guest.fulfilment;
  changed();
}

export function openBasket() {
  Object.assign(basket, recall(shelf()));
  if (me.id && !me.isAgent) addGuestLines();
  // The city may have stopped taking online payments since.
  if (basket.method === 'provider' && !canPayOnline()) Object.assign(basket, { method: 'cash', locker: null, isLeft: false });
  // The slot has begun meanwhile.
  if (basket.window && Date.parse(basket.window.start) < now()) basket.window = null;
}

/** Other tabs have the same one, and so has a page that the back button restores. */
export function shareBasket() {
  const reread = () => { openBasket(); draw(); };
  addEventListener('storage', ({ key }) => { if (key === shelfKey(shelf())) reread(); });
  addEventListener('pageshow', ({ persisted }) => {
    // A guest may have logged in meanwhile.
    if (persisted && !me.id) location.reload(); else if (persisted) reread();
  });
}

/** Notes what was changed. */
export function changed() {
  if (basket.fulfilment === 'pickup') basket.locker = null;
  if (basket.fulfilment === 'pickup' && basket.method === 'card_at_door') basket.method = 'cash';
  if (!isPaidBefore()) Object.assign(basket, { locker: null, isLeft: false });
  keep(shelf(), basket);
  draw();
}

/** @param {'delivery' | 'pickup'} fulfilment */
export function chooseFulfilment(fulfilment) {
  // The slots of delivery and pickup differ.
  if (fulfilment !== basket.fulfilment) Object.assign(basket, { fulfilment, window: null });
  changed();
}

/** What is not paid yet is handed to a person. */
export const isPaidBefore = () => basket.method === 'credit' || basket.method === 'provider';

/** How the next one is paid and received stays. */
export function emptied() {
  Object.assign(basket, { lines: [], window: null, note: null, invoice: null, isAgeConfirmed: false });
  changed();
}

/** The name under which is kept that an order is on its way. */
export const underWay = () => `ordering ${me.id}${scope.roundId}`;

/** @param {string} sku */
export const countOf = sku => basket.lines.find(line => line.sku === sku)?.quantity ?? 0;

export const pieces = () => basket.lines.reduce((count, line) => count + line.quantity, 0);

/** The fields of an item that a line stores. @param {Article} item @returns {Article} */
export const articleOf = ({ sku, name, secondName, picture, photoId, category, storeId, price }) => ({ sku, name, secondName, picture, photoId, category, storeId, price });

/** @param {Article} item @param {number} quantity 0 takes it out */
export function put(item, quantity) {
  const line = basket.lines.find(each => each.sku === item.sku);
  if (!quantity) basket.lines = basket.lines.filter(each => each !== line);
  else if (line) line.quantity = Math.min(MOST, quantity);
  else basket.lines.push({ ...articleOf(item), quantity });
  changed();
}

/** @param {Article} item @param {number} grams 0 removes it */
export function putWeight(item, grams) {
  const line = basket.lines.find(each => each.sku === item.sku);
  if (grams <= 0) basket.lines = basket.lines.filter(each => each !== line);
  else if (line) Object.assign(line, { quantity: 1, grams: Math.min(MOST_GRAMS, grams) });
  else basket.lines.push({ ...articleOf(item), quantity: 1, grams });
  changed();
}

/** @param {string} sku */
export const gramsOf = sku => basket.lines.find(line => line.sku === sku)?.grams ?? 0;

/** @param {Line} line @returns {Money | undefined} */
export const costOf = ({ price, quantity, grams }) => price && (grams ? priceOfWeight(price, grams) : { ...price, amount: price.amount * quantity });

/** What it costs by what was shown; the quote knows better. @returns {Money | null} */
export function sum() {
  const [first] = basket.lines;
  if (!first?.price || basket.lines.some(line => !line.price)) return null;
  return { currency: first.price.currency, amount: basket.lines.reduce((total, line) => total + (costOf(line)?.amount ?? 0), 0) };
}

/** The same as before. @param {Order} order */
export function fill(order) {
  basket.lines = [];
  for (const { sku, name, quantity, unitPrice, substitution, weightGrams: grams } of order.lines) {
    // A counter order has one line for each scale label.
    const same = grams && basket.lines.find(line => line.sku === sku);
    if (same) same.grams = Math.min(MOST_GRAMS, (same.grams ?? 0) + grams);
    else basket.lines.push({ sku, name: name ?? sku, quantity, grams, price: grams ? { ...unitPrice, amount: Math.round(unitPrice.amount * 1000 / grams) } : unitPrice, isExact: substitution === 'refused' });
  }
  Object.assign(basket, { fulfilment: order.fulfilment, window: null, locker: null });
  changed();
}
