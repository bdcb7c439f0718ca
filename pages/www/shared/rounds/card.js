/// The card of an open round, for "This week nearby".
import { html, nothing } from '../render.js';
import { cachedResource } from '../polling.js';
import { illustration, itemPicture } from '../goods.js';
import { pricePerWeight } from '../weights.js';
import { formatMoney } from '../i18n.js';
import { storeNameIn } from '../names.js';
import {
  canJoin,
  closingChip,
  itemsOf,
  itemsPath,
  placeText,
  progress,
  roundPage,
  weekPage,
  windowText,
  titleOf,
} from './round.js';
import { texts } from './texts.js';

/** @param {import('../../types.js').Round} round */
export function roundCard(round) {
  const [first] = itemsOf(round, cachedResource(itemsPath(round)));
  const price = first && (first.unit === 'weight' ? pricePerWeight(first.price) : formatMoney(first.price));
  return html`<a class="card round" href=${roundPage(round)}
    ><div class="title">
      <h3>${round.kind ? texts.canteen : texts.groupBuy}</h3>
      ${closingChip(round)}
    </div>
    <div class="row">
      ${itemPicture(first ?? {}, 'large')}
      <div class="grow">
        <b>${titleOf(round)}</b><small>${windowText(round)} · ${placeText(round)}</small>
        <p class="row wrap">
          <span class="cost grow">${price}</span
          >${canJoin(round) ? html`<span class="button go">${texts.join}</span>` : nothing}
        </p>
      </div>
    </div>
    ${progress(round)}</a
  >`;
}

/**
 * The one card of a canteen, which opens its week.
 * @param {import('../../types.js').Round} meal the next one that takes orders
 */
export const canteenCard = meal =>
  html`<a class="card round" href=${weekPage(meal.storeId)}
    ><div class="title">
      <h3>${texts.canteen}</h3>
      ${closingChip(meal)}
    </div>
    <div class="row">
      ${illustration('lunch', 'red')}
      <div class="grow"><b>${storeNameIn(meal)}</b><small>${titleOf(meal)} · ${windowText(meal)}</small></div>
    </div>
    <span class="button go">${texts.seeMenu}</span></a
  >`;
