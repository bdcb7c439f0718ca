/// The cart and the checkout choices. Each resident's are stored until the order is placed. A guest's cart is merged
/// into theirs at login.
import { now } from '../../shared/api.js';
import { redraw } from '../../shared/render.js';
import { priceOfWeight } from '../../shared/weights.js';
import { saveStored, loadStored, storageKey, takeFromGuest } from '../offline.js';
import { me } from '../shared/frame.js';
import { canPayOnline } from '../shared/wallet.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Money} Money */
/**
 * @typedef {{
 *   sku: string,
 *   name: string,
 *   secondName?: string,
 *   picture?: string,
 *   photoId?: string,
 *   category?: string,
 *   size?: string,
 *   storeId?: string,
 *   price?: Money,
 *   formerPrice?: Money,
 * }} Article `storeId` and the prices are those that the buyer saw
 */
/**
 * @typedef {Article & {quantity: number, isExact?: boolean, grams?: number, isPinned?: boolean, isOldPrice?: boolean}} Line
 *   `isExact`: no substitute. With `grams`, it is one weighed piece and `price` is per kilogram. `isPinned`: only
 *   `storeId` may supply it. `isOldPrice`: `price` is that of an earlier order
 */
/**
 * @typedef {{
 *   seller?: import('../../types.js').Seller,
 *   onlyThisStore?: boolean,
 *   sku?: string,
 *   seenAtStoreId?: string,
 *   storeSku?: string,
 *   price?: Money,
 *   formerPrice?: Money,
 *   soldOutUntil?: string,
 *   reason?: import('../../types.js').CartPlan['unavailable'][number]['reason'],
 * }} Supply the store that supplies a line and its price there, or the reason why none does
 */
/** @typedef {'cash' | 'card_at_door' | 'credit' | 'provider'} Method */
/** @typedef {{facilityId: string, name: string}} Locker */

const MAX_QUANTITY = 99;
export const MAX_GRAMS = 100_000;

export const basket = {
  /** @type {Line[]} in the order in which they were added */
  lines: [],
  /** @type {'delivery' | 'pickup'} */
  fulfilment: 'delivery',
  /** @type {{start: string, end: string} | null} null means as soon as possible */
  window: null,
  /** @type {Locker | null} the locker to deliver to instead of the door */
  locker: null,
  /** @type {Method} */
  method: 'cash',
  /** Until the buyer chooses, checkout preselects the first method that works. */
  isMethodChosen: false,
  /** Whether the courier may leave the bag at the door; only for prepaid orders. */
  isLeft: false,
  /**
   * The note for the courier; null means the note saved with the address.
   * @type {string | null}
   */
  note: null,
  /** @type {import('../../types.js').InvoiceDetails | null} */
  invoice: null,
  isAgeConfirmed: false,
  /** The order that took only a part of this cart. Its page leads to the checkout of the rest. */
  afterOrderId: '',
  /** The store whose group is checked out first. */
  firstStoreId: '',
};

export const plan = {
  /** @type {Map<string, Supply>} by `lineKey`; `groups/plan.js` fills it */
  supplies: new Map(),
  /** The key of the line that was added since the last plan. */
  added: '',
};

/** @param {Article} line */
export const lineKey = ({ storeId, sku }) => `${storeId} ${sku}`;

/** @param {Line} [line] */
export const supplyOf = line => (line && plan.supplies.get(lineKey(line))) ?? {};

/**
 * The round or vending machine that the cart belongs to, if any. Each has its own cart, and `point` is its pickup place.
 * `storeId` is the store whose page is open, which shares the shop's cart. `hasProgramme` is set for a round with a
 * programme of its own, and `day` is the round's.
 * @type {{roundId: string, machineId: string, storeId: string, hasProgramme?: boolean, hasBagNames?: boolean, day?: string, point?: {lat: number, lng: number}}}
 */
export const scope = { roundId: '', machineId: '', storeId: '' };

const scopeId = () => scope.roundId + scope.machineId;

const basketKey = () => `basket ${me.id}${scopeId()}`;

function addGuestLines() {
  /** @type {typeof basket | null} */
  const guest = takeFromGuest(`basket ${scopeId()}`);
  if (!guest?.lines.length) return;
  basket.lines = [...basket.lines.filter(line => !lineOf(line, guest.lines)), ...guest.lines];
  basket.fulfilment = guest.fulfilment;
  basket.firstStoreId = guest.firstStoreId;
  saveBasket();
}

export function openBasket() {
  Object.assign(basket, loadStored(basketKey()));
  if (me.id && !me.isAgent) addGuestLines();
  // The city may have stopped taking online payments since the cart was stored.
  if (basket.method === 'provider' && !canPayOnline())
    Object.assign(basket, { method: 'cash', locker: null, isLeft: false });
  // Drops a stored time slot that has already begun.
  if (basket.window && Date.parse(basket.window.start) < now()) basket.window = null;
}

/** Reloads the cart when another tab changes it, or the back button restores the page. */
export function syncBasketAcrossTabs() {
  const reread = () => {
    openBasket();
    redraw();
  };
  addEventListener('storage', ({ key }) => {
    if (key === storageKey(basketKey())) reread();
  });
  addEventListener('pageshow', ({ persisted }) => {
    // A guest may have logged in meanwhile.
    if (persisted && !me.id) location.reload();
    else if (persisted) reread();
  });
}

/** Removes choices that no longer fit together, stores the cart and renders. */
export function saveBasket() {
  if (basket.fulfilment === 'pickup') basket.locker = null;
  if (basket.fulfilment === 'pickup' && basket.method === 'card_at_door') basket.method = 'cash';
  if (!isPrepaid()) Object.assign(basket, { locker: null, isLeft: false });
  saveStored(basketKey(), basket);
  redraw();
}

/** @param {'delivery' | 'pickup'} fulfilment */
export function chooseFulfilment(fulfilment) {
  // Clears the time slot, because delivery and pickup have different slots.
  if (fulfilment !== basket.fulfilment) Object.assign(basket, { fulfilment, window: null });
  saveBasket();
}

/** A buyer who chooses a delivery address wants a delivery. A round or a machine keeps its own way. */
export function chooseDelivery() {
  if (!scopeId()) chooseFulfilment('delivery');
}

/** Whether the order is paid in advance. Otherwise it must be handed to a person. */
export const isPrepaid = () => basket.method === 'credit' || basket.method === 'provider';

/**
 * Empties the cart after an order, but keeps the payment method and the fulfilment for the next one.
 * @param {string} orderId
 * @param {Line[]} lines those that stay for the next order
 */
export function emptyBasket(orderId, lines) {
  Object.assign(basket, { lines, window: null, isAgeConfirmed: false });
  // The note and the invoice were chosen for the whole cart.
  if (!lines.length) Object.assign(basket, { note: null, invoice: null });
  basket.afterOrderId = lines.length ? orderId : '';
  saveBasket();
}

/** The storage name that records an order that is being placed. */
export const pendingOrderKey = () => `ordering ${me.id}${scopeId()}`;

/**
 * Finds an item's line. Another store's item has a line only if the plan supplies that line with it.
 * @param {Article} item
 */
const lineOf = (item, lines = basket.lines) =>
  lines.find(line => lineKey(line) === lineKey(item)) ??
  lines.find(line => {
    const { seller, storeSku } = supplyOf(line);
    return line.storeId ? seller?.storeId === item.storeId && storeSku === item.sku : line.sku === item.sku;
  });

/** @param {Article} item */
export const countOf = item => lineOf(item)?.quantity ?? 0;

export const pieceCount = (lines = basket.lines) => lines.reduce((count, line) => count + line.quantity, 0);

/**
 * The fields of an item that a line stores.
 * @param {Article} item
 * @returns {Article}
 */
export const articleOf = ({
  sku,
  name,
  secondName,
  picture,
  photoId,
  category,
  size,
  storeId,
  price,
  formerPrice,
}) => ({
  sku,
  name,
  secondName,
  picture,
  photoId,
  category,
  size,
  storeId,
  price,
  formerPrice,
});

/**
 * Sets an item's amount. An item that is added at a special price, or on a store's page, is pinned to that store.
 * @param {Article | Line} item
 * @param {{quantity: number, grams?: number} | null} amount null removes it
 */
function setAmount(item, amount) {
  const line = lineOf(item);
  const seen = {
    ...articleOf(item),
    isOldPrice: false,
    isPinned: Boolean(line?.isPinned || item.formerPrice || scope.storeId),
  };
  if (!amount) basket.lines = basket.lines.filter(each => each !== line);
  else if (line) Object.assign(line, amount, 'quantity' in item ? {} : seen);
  else basket.lines.push({ ...seen, ...amount });
  plan.added = amount ? lineKey(item) : '';
  saveBasket();
}

/**
 * @param {Article} item
 * @param {number} quantity 0 removes the item from the cart
 */
export const setQuantity = (item, quantity) =>
  setAmount(item, quantity ? { quantity: Math.min(MAX_QUANTITY, quantity) } : null);

/**
 * @param {Article} item
 * @param {number} grams 0 removes the item from the cart
 */
export const setWeight = (item, grams) =>
  setAmount(item, grams > 0 ? { quantity: 1, grams: Math.min(MAX_GRAMS, grams) } : null);

/** @param {Article} item */
export const gramsOf = item => lineOf(item)?.grams ?? 0;

/**
 * @param {Line} line
 * @param {Money | undefined} price per piece or kilogram
 */
export const costAt = ({ quantity, grams }, price) =>
  price && (grams ? priceOfWeight(price, grams) : { ...price, amount: price.amount * quantity });

/** @param {Line} line */
export const costOf = line => costAt(line, supplyOf(line).price ?? line.price);

/**
 * The total of the available lines at the displayed prices; the quote is authoritative.
 * @returns {Money | null}
 */
export function basketTotal(lines = basket.lines) {
  const costs = lines.filter(line => !supplyOf(line).reason).map(costOf);
  return costs[0] && costs.every(Boolean)
    ? { ...costs[0], amount: costs.reduce((total, cost) => total + (cost?.amount ?? 0), 0) }
    : null;
}

/**
 * The store whose SKU an order's line has.
 * @param {Order} order
 * @param {Order['lines'][number]} line
 */
export const storeOfLine = (order, line) => line.seenAtStoreId ?? order.storeId ?? order.onlyStoreId;
