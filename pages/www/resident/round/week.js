/// A canteen's coming meals, by day. Each opens its round.
import { now } from '../../shared/api.js';
import { formatDay, formatTime, localDate } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon, nothing } from '../../shared/render.js';
import {
  canJoin,
  closingChip,
  comingMealsPath,
  dishesOf,
  placeText,
  roundPage,
  stateText,
  titleOf,
} from '../../shared/rounds/round.js';
import { texts as roundsTexts } from '../../shared/rounds/texts.js';
import { cachedFullList, cachedGet, withFullList } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { openOrdersPath } from '../shared/under-way.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */

/**
 * @param {Round} meal
 * @param {boolean} namesPlace
 */
function action(meal, namesPlace) {
  const own = (me.id ? cachedFullList(openOrdersPath()) : []).find(order => order.roundId === meal.roundId);
  const place = namesPlace ? ` · ${placeText(meal)}` : '';
  const day = html`<span class="sr"> ${formatDay(localDate(meal.window.start))} ${titleOf(meal)}</span>`;
  if (own)
    return html`<a class="button" href="/resident/order/?id=${own.orderId}"
      >${icon('check')}${texts.ordered}${place}${day}</a
    >`;
  const isSoldOut = meal.skus.every(sku => meal.portionsLeft?.some(left => left.sku === sku && !left.quantity));
  return canJoin(meal) && !isSoldOut
    ? html`<a class="button go" href=${roundPage(meal)}>${texts.order}${place}${day}</a>`
    : html`<p class="soft">${canJoin(meal) ? texts.soldOut : stateText(meal)}${place}</p>`;
}

/** @param {Round[]} all */
function content(all) {
  const meals = all
    .filter(meal => meal.state !== 'cancelled' && Date.parse(meal.window.end) > now())
    .sort(
      (one, other) =>
        Date.parse(one.window.start) - Date.parse(other.window.start) ||
        (one.place ?? '').localeCompare(other.place ?? ''),
    );
  const cards = meals.map(meal => {
    const places = meals.filter(other => other.title === meal.title && other.window.start === meal.window.start);
    return places[0] === meal
      ? html`<section class="card">
          <h2>
            ${formatDay(localDate(meal.window.start))}<small
              >${titleOf(meal)} ${formatTime(meal.window.start)}–${formatTime(meal.window.end)}</small
            >
          </h2>
          ${dishesOf(meal)}
          <p>${closingChip(meal)}</p>
          ${places.map(each => action(each, places.length > 1 || Boolean(each.place)))}
        </section>`
      : nothing;
  });
  return meals.length
    ? html`${cards}`
    : html`<div class="card empty">
        ${icon('pot')}
        <p><b>${texts.noMenu}</b></p>
      </div>`;
}

/**
 * @param {string} storeId
 * @returns {import('../shared/frame.js').View}
 */
export const weekView = storeId => ({
  title: roundsTexts.canteen,
  subtitle: nameOf(cachedGet(`/v1/sellers/${encodeURIComponent(storeId)}`) ?? {}),
  back: '/resident/',
  layout: 'snug',
  content: withFullList(comingMealsPath(storeId), content),
});
