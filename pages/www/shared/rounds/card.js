/// The card of an open round, for "This week nearby".
import { html, nothing } from '../draw.js';
import { one } from '../fresh.js';
import { picture } from '../goods.js';
import { pricePerWeight } from '../weights.js';
import { money } from '../words.js';
import { canJoin, closingChip, itemsOf, itemsPath, placeText, progress, roundPage, windowText } from './round.js';
import { words } from './words.js';

/** The newest open rounds near a place. It needs no login. @param {{lat: number, lng: number}} point */
export const roundsPath = ({ lat, lng }) => `/v1/rounds?lat=${lat}&lng=${lng}&limit=10`;

/** @param {import('../../types.js').Round} round */
export function roundCard(round) {
  const [first] = itemsOf(round, one(itemsPath(round)));
  const price = first && (first.unit === 'weight' ? pricePerWeight(first.price) : money(first.price));
  return html`<a class="card round" href=${roundPage(round)}><div class="title"><h3>${words.groupBuy}</h3>${closingChip(round)}</div>
    <div class="row">${picture(first ?? { name: round.title }, 'large')}<div class="grow"><b>${round.title}</b><small>${windowText(round)} · ${placeText(round)}</small>
      <p class="row wrap"><span class="cost grow">${price}</span>${canJoin(round) ? html`<span class="button go">${words.join}</span>` : nothing}</p></div></div>
    ${progress(round)}</a>`;
}
