/// The pickup form's answers. They survive a reload, and a visitor's also survive the login. Each tab has its own.
import { requestJson, retryLater } from '../../../shared/api.js';
import { redraw } from '../../../shared/render.js';
import { loadStored, saveStored, takeFromGuest } from '../../offline.js';
import { actionState } from '../../shared/action.js';
import { cachedGet } from '../../shared/cache.js';
import { me } from '../../shared/frame.js';
import { newAlbum } from '../../shared/photos.js';
import { currentAddress, deliveryPlace } from '../../shop/addresses.js';
import { offeredItems, offeredSlots } from '../services.js';

/** @typedef {import('../../../types.js').PickupQuote} Quote */
/** @typedef {import('../../../types.js').PickupItem} CatalogueItem */
/** @typedef {import('../../../shared/address-form/pinned-address.js').Address} Address */
/** @typedef {{code: string, description?: string, condition?: 'working' | 'broken', quantity: number}} Item */
/**
 * @typedef {{
 *   items: Item[],
 *   place?: Address,
 *   where?: 'kerbside' | 'door' | 'inside',
 *   floor?: number,
 *   lift?: boolean,
 *   assisted: boolean,
 *   slotId: string,
 *   contact?: string,
 *   phone?: string,
 *   note: string,
 *   photoIds: string[],
 *   payment: import('./payment.js').Payment,
 *   sent?: {request: string, key: string},
 * }} PickupDraft a question that has no answer yet is undefined. `phone` is the typed text, and `sent` the
 *   last request with its idempotency key
 */

/** A visitor's answers are taken over by a login within this time. Later, someone else may be using the device. */
const GUEST_DRAFT_MS = 60 * 60_000;

/** @type {PickupDraft | null} */
let draft = null;
export const album = newAlbum();

const storageKey = () => `pickup ${me.id}`;

/** @returns {PickupDraft} */
export function pickupDraft() {
  if (draft) return draft;
  const guest = me.id ? takeFromGuest('pickup') : null;
  const stored =
    Date.now() - guest?.at < GUEST_DRAFT_MS ? guest.draft : JSON.parse(sessionStorage.getItem(storageKey()) ?? '{}');
  /** @type {PickupDraft} */
  const loaded = { items: [], assisted: false, slotId: '', note: '', photoIds: [], payment: 'at_door', ...stored };
  album.photos = loaded.photoIds.map(id => ({ id, picture: '' }));
  sessionStorage.setItem(storageKey(), JSON.stringify(loaded));
  return (draft = loaded);
}

/** @param {Partial<PickupDraft>} next */
export function updateDraft(next) {
  draft = { ...pickupDraft(), ...next };
  sessionStorage.setItem(storageKey(), JSON.stringify(draft));
  if (!me.id) saveStored('pickup', { at: Date.now(), draft });
  actionState.error = null;
  redraw();
}

/** Removes the draft from the tab's storage. The open page still shows it. */
export const forgetStoredDraft = () => sessionStorage.removeItem(storageKey());

export function clearDraft() {
  forgetStoredDraft();
  draft = null;
}

/**
 * Starts a draft from an earlier pickup that did not take place.
 * @param {import('../../../types.js').Pickup} pickup
 */
export function repeatPickup({ lines, standing: position, place, address, contact, phone, photoIds = [] }) {
  clearDraft();
  updateDraft({
    ...position,
    items: lines.map(({ code, description, condition, quantity }) => ({ code, description, condition, quantity })),
    place: address ? { point: place, address } : undefined,
    contact,
    phone,
    photoIds,
  });
  album.photos = photoIds.map(id => ({ id, picture: '' }));
}

/**
 * Whether the item's condition changes its price or credit. Otherwise the form does not ask for it.
 * @param {CatalogueItem} item
 */
export const conditionMatters = ({ terms }) =>
  new Set(terms.map(each => each.credit.amount - each.price.amount)).size > 1;

/** The chosen items that are still on offer, each with its terms. `terms` is undefined until the condition is known. */
export const chosenItems = () =>
  pickupDraft().items.flatMap(({ code, description, condition, quantity }) => {
    const item = offeredItems().find(each => each.code === code);
    if (!item) return [];
    const terms = conditionMatters(item)
      ? item.terms.find(each => each.condition === condition)
      : item.terms[item.terms.length - 1];
    return [{ item, description, terms, quantity }];
  });

/** The items in the form of a request. */
export const requestedItems = () =>
  chosenItems().map(({ item, description, terms, quantity }) => ({
    code: item.code,
    description,
    condition: terms?.condition,
    quantity,
  }));

/** @returns {Address | undefined} the address chosen for this pickup, or else the resident's own */
export const pickupPlace = () => pickupDraft().place ?? deliveryPlace();

/** The slots in which a crew can collect the chosen items at the chosen address, according to the latest quote. */
export function suitableSlots() {
  const unsuitable = quoteState().quote?.slotsWithoutCrew ?? [];
  return offeredSlots().filter(slot => !unsuitable.includes(slot.slotId));
}

export const chosenSlot = () => suitableSlots().find(slot => slot.slotId === pickupDraft().slotId && slot.free);

/** The path of the resident's account, which may have a phone number; false for an agent or a visitor. */
export const accountPath = () => Boolean(me.id) && !me.isAgent && `/v1/users/${me.subject}`;

/** @returns {string} the resident's known phone number in E.164, or empty */
export function knownPhone() {
  const path = accountPath();
  return (me.id && (currentAddress()?.phone ?? (path ? cachedGet(path)?.phone : loadStored(`phone ${me.id}`)))) || '';
}

export const contactName = () => pickupDraft().contact ?? currentAddress()?.name ?? me.name;

/** Where the items stand. Stairs count only once the resident has said that there is no lift. */
export function standing() {
  const { where = 'kerbside', floor = 0, lift = true, assisted } = pickupDraft();
  const floors = where === 'kerbside' ? 0 : floor;
  return { where, floor: floors, lift: Boolean(floors) && lift, assisted };
}

/** @type {{request: string, quote?: Quote, failure?: unknown, isCurrent: boolean}} */
let latest = { request: '', isCurrent: false };

/**
 * Requests a quote whenever the items or their position change. The previous quote stays until the new one arrives.
 * There is none while a question about the items is open.
 */
export function quoteState() {
  const body = { items: requestedItems(), standing: standing(), place: pickupPlace()?.point };
  const request = body.items.length && body.items.every(item => item.condition) ? JSON.stringify(body) : '';
  if (request === latest.request) return latest;
  const state = (latest = { request, quote: request ? latest.quote : undefined, isCurrent: false });
  if (request)
    requestJson('POST', '/v1/pickup-quotes', { body })
      .then(
        quote => Object.assign(state, { quote, isCurrent: true }),
        failure => {
          Object.assign(state, { quote: undefined, failure });
          retryLater(failure, () => state === latest && requote());
        },
      )
      .then(redraw);
  return latest;
}

/** Requests the quote again, after a failure or a change of prices. */
export function requote() {
  latest = { request: '', isCurrent: false };
  redraw();
}
