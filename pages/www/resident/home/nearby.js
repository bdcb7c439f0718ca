/// What is near home: this week's rounds and markets, the nearest outlets, and the way to "Nearby".
import { html, icon, nothing } from '../../shared/draw.js';
import { illustration } from '../../shared/goods.js';
import { thisWeek } from '../../shared/week.js';
import { known } from '../shared/known.js';
import { walkMinutes } from '../shared/place.js';
import { words as common } from '../shared/words.js';
import { words } from './words.js';

/** @typedef {{name: string, address?: string, categories: string[], distanceMetres?: number}} Outlet */

const SHOWN = 3;

/** @type {Record<string, [string, string]>} by the outlet's category */
const PICTURES = {
  repair: ['shoe', 'cocoa'], pharmacy: ['medicine', 'navy'], fresh_food: ['greens', 'leaf'], vegetable_market: ['tomato', 'red'], bakery: ['bread', 'orange'],
  restaurant: ['noodles', 'red'], tea_coffee: ['cup', 'cocoa'], recycling_point: ['chair', 'rose'], parcel_point: ['box', 'gold'], shared_rooms: ['room', 'sky'],
};

/** @param {Outlet} outlet */
function row({ name, address, categories: [category = ''], distanceMetres }) {
  const [shape, colour] = PICTURES[category] ?? ['stall', 'pine'];
  return html`<li><a class="grow row quiet" href="/resident/nearby/?q=${encodeURIComponent(name)}">${illustration(shape, colour)}<span class="grow"><b>${name}</b>
    <small>${[distanceMetres !== undefined && common.walk(walkMinutes(distanceMetres)), address].filter(Boolean).join(' · ')}</small></span>${icon('go', 'faint')}</a></li>`;
}

/** @param {{lat: number, lng: number} | undefined} point */
export function nearbyCard(point) {
  /** @type {Outlet[]} */
  const outlets = (point && known(`/v1/outlets?lat=${point.lat}&lng=${point.lng}&limit=20`)?.items) ?? [];
  // One of each category: three convenience stores would say little.
  const varied = outlets.filter((outlet, at) => outlets.findIndex(other => other.categories[0] === outlet.categories[0]) === at).slice(0, SHOWN);
  return html`${point ? thisWeek(point, known) : nothing}<section class="card nearby"><div class="title"><h2>${words.nearby}</h2><a href="/resident/nearby/">${words.seeAll}<span class="sr"> ${words.nearby}</span></a></div>
    ${varied.length ? html`<ul class="list outlets">${varied.map(row)}</ul>` : html`<p class="soft">${words.nearbyWhy}</p>`}</section>`;
}
