/// A market in a list, and its dates as text.
import { html, icon, nothing } from '../draw.js';
import { illustration } from '../goods.js';
import { say } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */

const SIGNS = 3;

/** By the market's own clock. @param {Market} market @param {MarketDate} date */
export function dateText({ zone: timeZone }, { start, end }) {
  const day = new Date(start).toLocaleDateString(say.language === 'en' ? 'en-GB' : say.language, { weekday: 'short', day: 'numeric', month: 'short', timeZone });
  return `${day} ${[start, end].map(at => new Date(at).toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone })).join('–')}`;
}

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
