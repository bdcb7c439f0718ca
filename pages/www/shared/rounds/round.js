/// What every view of a group-buying round shows: its times, its progress and its link.
import { now } from '../api.js';
import { shareLinkButton } from '../share.js';
import { html, nothing } from '../render.js';
import { formatEnd } from '../end-time.js';
import { formatTime, localDate, formatDay, addDays, commonTexts, startOfDay } from '../i18n.js';
import { pageOf } from '../lists.js';
import { inLanguage, storeNameIn } from '../names.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').Product} Product */

/** @param {{roundId: string}} round */
export const roundPage = ({ roundId }) => `/resident/round/?id=${roundId}`;

/** @param {string} storeId */
export const weekPage = storeId => `/resident/round/?store=${storeId}`;

/** @param {string} storeId */
export const comingMealsPath = storeId =>
  `/v1/rounds?kind=meal&storeId=${encodeURIComponent(storeId)}&from=${new Date(startOfDay(localDate(now()))).toISOString()}`;

/**
 * Returns the public API path of a round's items, at today's prices.
 * @param {Round} round
 */
export const itemsPath = ({ point, storeId, skus }) =>
  pageOf(
    `/v1/products?lat=${point.lat}&lng=${point.lng}&fulfilment=pickup&onlyStoreId=${storeId}&includeKept=true&skus=${skus.map(encodeURIComponent)}`,
    50,
  );

/**
 * Returns a round's items in the store's order, each with its product's picture.
 * @param {Round} round
 * @param {{items: Product[]} | undefined} page
 */
export const itemsOf = ({ skus }, page) =>
  skus.flatMap(sku =>
    (page?.items ?? []).flatMap(({ sizes, category, picture, photoId }) =>
      sizes.filter(size => size.sku === sku).map(size => ({ category, picture, photoId, ...size })),
    ),
  );

/**
 * Names a day for the middle of a sentence, such as `tomorrow`.
 * @param {string} day
 */
function dayName(day) {
  const today = localDate(now());
  return day === today ? commonTexts.today.toLowerCase() : day === addDays(today, 1) ? texts.tomorrow : formatDay(day);
}

/**
 * Formats a round's handover window, such as `Tomorrow 09:00–11:00`.
 * @param {Round} round
 */
export const windowText = ({ window }) =>
  `${dayName(localDate(window.start)).replace(/^./, first => first.toUpperCase())} ${formatTime(window.start)}–${formatTime(window.end)}`;

/** @param {{title: string, secondTitle?: string}} round */
export const titleOf = ({ title, secondTitle }) => inLanguage(title, secondTitle);

/** @param {Round} round */
export const placeText = round => texts.pickUpAt(inLanguage(round.place, round.secondPlace) || storeNameIn(round));

/** @param {Round} round */
export const isOpen = ({ state, closesAt }) => state === 'open' && Date.parse(closesAt) > now();

/** @param {Round} round */
export const canJoin = round => isOpen(round) && round.placesLeft > 0;

/** @param {Round} round */
export function stateText(round) {
  const { state, reason, orders, fewestOrders, placesLeft } = round;
  if (state === 'cancelled')
    return reason === 'round_too_small' ? texts.states.round_too_small : texts.states.round_cancelled;
  if (state === 'going_ahead') return round.kind ? texts.states.closing : texts.states.going_ahead;
  if (!canJoin(round)) return isOpen(round) ? texts.states.full : texts.states.closing;
  if (orders < fewestOrders) return texts.missing(fewestOrders - orders);
  return round.kind ? texts.states.open : texts.enough(placesLeft);
}

/** @param {Round} round */
export const closingChip = round =>
  isOpen(round) ? html`<span class="chip hot">${texts.until(formatEnd(round.closesAt, dayName))}</span>` : nothing;

/** @param {Round} meal */
export const dishesOf = ({ menu }) =>
  menu ? html`<p>${menu.split('\n').map((line, at) => html`${at ? html`<br />` : nothing}${line}`)}</p>` : nothing;

/** @param {Round} round */
export function progress(round) {
  const { orders, fewestOrders, programmeId, opensToAllAt } = round;
  if (!fewestOrders) return isOpen(round) ? nothing : html`<p><b>${stateText(round)}</b></p>`;
  return html`<svg class="gauge" viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true">
      <path d="M0 4H100"></path>
      <path d="M0 4H${Math.min(100, Math.round((100 * orders) / fewestOrders))}"></path>
    </svg>
    <p class="title progress">
      <b>${stateText(round)}</b
      ><span class="soft"
        >${texts.count(orders, fewestOrders)}${isOpen(round) && orders < fewestOrders ? ` · ${texts.refund}` : ''}</span
      >
    </p>
    ${
      programmeId
        ? html`<p class="soft">
            ${opensToAllAt && Date.parse(opensToAllAt) > now() ? texts.headStart(`${dayName(localDate(opensToAllAt))} ${formatTime(opensToAllAt)}`) : texts.members}
          </p>`
        : nothing
    }`;
}

/** @param {Round} round */
export const shareButton = round => shareLinkButton(roundPage(round), titleOf(round), texts.share);
