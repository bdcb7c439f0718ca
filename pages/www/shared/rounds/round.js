/// What every view of a group-buying round shows: its times, its progress and its link.
import { now } from '../api.js';
import { copyButton } from '../copy.js';
import { html, icon, nothing } from '../draw.js';
import { clock, date, dayName, later, say } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').Product} Product */

/** @param {{roundId: string}} round */
export const roundPage = ({ roundId }) => `/resident/round/?id=${roundId}`;

/** The public request for its items, at today's prices. @param {Round} round */
export const itemsPath = ({ point, storeId, skus }) => `/v1/products?lat=${point.lat}&lng=${point.lng}&fulfilment=pickup&onlyStoreId=${storeId}&includeKept=true&limit=50&skus=${skus.map(encodeURIComponent)}`;

/** Its items in the store's order, each with its product's picture. @param {Round} round @param {{items: Product[]} | undefined} page */
export const itemsOf = ({ skus }, page) => skus.flatMap(sku => (page?.items ?? []).flatMap(({ sizes, category, picture, photoId }) => sizes
  .filter(size => size.sku === sku).map(size => ({ category, picture, photoId, ...size }))));

/** `tomorrow 09:00`. @param {string} at */
function moment(at) {
  const [day, today] = [date(at), date(now())];
  return `${day === today ? say.today.toLowerCase() : day === later(today, 1) ? words.tomorrow : dayName(day)} ${clock(at)}`;
}

/** `Tomorrow 09:00–11:00`. @param {Round} round */
export const windowText = ({ window }) => `${moment(window.start).replace(/^./, first => first.toUpperCase())}–${clock(window.end)}`;

/** @param {Round} round */
export const placeText = ({ place, storeName }) => words.pickUpAt(place ?? storeName);

/** @param {Round} round */
export const isOpen = ({ state, closesAt }) => state === 'open' && Date.parse(closesAt) > now();

/** @param {Round} round */
export const canJoin = round => isOpen(round) && round.placesLeft > 0;

/** @param {Round} round */
export function stateText(round) {
  const { state, reason, orders, fewestOrders, placesLeft } = round;
  if (state === 'cancelled') return reason === 'round_too_small' ? words.states.round_too_small : words.states.round_cancelled;
  if (state === 'going_ahead') return words.states.going_ahead;
  if (!canJoin(round)) return isOpen(round) ? words.states.full : words.states.closing;
  return orders < fewestOrders ? words.missing(fewestOrders - orders) : words.enough(placesLeft);
}

/** @param {Round} round */
export const closingChip = round => (isOpen(round) ? html`<span class="chip hot">${words.until(moment(round.closesAt))}</span>` : nothing);

/** @param {Round} round */
export function progress(round) {
  const { orders, fewestOrders, programmeId, opensToAllAt } = round;
  return html`<svg class="gauge" viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true"><path d="M0 4H100"></path><path d="M0 4H${Math.min(100, Math.round(100 * orders / fewestOrders))}"></path></svg>
    <p class="title progress"><b>${stateText(round)}</b><span class="soft">${words.count(orders, fewestOrders)}${isOpen(round) && orders < fewestOrders ? ` · ${words.refund}` : ''}</span></p>
    ${programmeId ? html`<p class="soft">${opensToAllAt && Date.parse(opensToAllAt) > now() ? words.headStart(moment(opensToAllAt)) : words.members}</p>` : nothing}`;
}

/** Opens the phone's share sheet where there is one, and else copies the link. @param {Round} round */
export function shareButton(round) {
  const url = `${location.origin}${roundPage(round)}`;
  if (!navigator.share) return copyButton(url, words.share);
  return html`<button type="button" @click=${() => navigator.share({ title: round.title, url }).catch(() => {})}>${icon('send')}${words.share}</button>`;
}
