/// Markets in a list, and the section "This week nearby" of the resident's home and the circle's page.
import { html, icon, nothing } from '../draw.js';
import { illustration } from '../goods.js';
import { dayName, say } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */

const SIGNS = 3;

/** The markets of the next seven days. It needs no login. @param {{lat: number, lng: number}} point */
export const marketsPath = ({ lat, lng }) => `/v1/markets?lat=${lat}&lng=${lng}&withinDays=7`;

/** By the market's own clock. @param {Market} market @param {MarketDate} date */
export const dateText = ({ zone }, { date, start, end }) => `${dayName(date)} ${[start, end].map(at => new Date(at).toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone: zone })).join('–')}`;

/** @param {MarketDate} date */
export const stallsText = ({ stalls, freeStalls, waiting }) => (freeStalls ? words.free(freeStalls, stalls) : words.full(waiting));

/** An item of a `.list`, with the market's next date. @param {Market} market */
export function marketCard(market) {
  const [next, ...others] = market.dates;
  if (!next) return nothing;
  const signs = [...next.signs.slice(0, SIGNS), ...(next.signs.length > SIGNS ? [words.moreSigns(next.signs.length - SIGNS)] : [])];
  return html`<li class="market"><a class="grow row quiet" href="/resident/borrow/#/market/${market.facilityId}">${illustration('stall', 'orange')}<span class="grow"><b>${market.name}</b>
    <small>${dateText(market, next)}${others.length ? `${say.comma}${words.moreDates(others.length)}` : ''}</small>
    ${market.address ? html`<small>${market.address}</small>` : nothing}<small>${stallsText(next)}</small>
    ${signs.length ? html`<small>${signs.join(' · ')}</small>` : nothing}</span>${icon('go', 'faint')}</a></li>`;
}

/** @param {Market[]} markets @param {unknown[]} [rounds] their cards */
export const thisWeek = (markets, rounds = []) => (markets.length || rounds.length ? html`<section class="stack week-nearby" aria-labelledby="week-nearby"><h2 id="week-nearby">${words.thisWeek}</h2>
  ${rounds}${markets.length ? html`<ul class="card list">${markets.map(marketCard)}</ul>` : nothing}</section>` : nothing);
