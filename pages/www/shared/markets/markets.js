/// A market in a list, and its dates as text.
import { html, icon, nothing } from '../render.js';
import { addressOf, nameOf } from '../names.js';
import { illustration } from '../goods.js';
import { commonTexts, formatClock, formatDay } from '../i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */

const SIGNS = 3;

/**
 * Formats a market date and its hours in the market's time zone.
 * @param {Market} market
 * @param {MarketDate} date
 */
export function dateText({ zone: timeZone }, { start, end }) {
  const day = formatDay(new Date(start).toLocaleDateString('sv', { timeZone }));
  return `${day} ${[start, end].map(at => formatClock(new Date(at).toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone }))).join('–')}`;
}

/** @param {MarketDate} date */
export const stallsText = ({ stalls, freeStalls, waiting }) =>
  freeStalls ? texts.free(freeStalls, stalls) : texts.full(waiting);

/**
 * An item of a `.list`, with the market's next date.
 * @param {Market} market
 */
export function marketCard(market) {
  const [next, ...others] = market.dates;
  if (!next) return nothing;
  const signs = [
    ...next.signs.slice(0, SIGNS),
    ...(next.signs.length > SIGNS ? [texts.moreSigns(next.signs.length - SIGNS)] : []),
  ];
  return html`<li class="market">
    <a class="grow row quiet" href="/resident/borrow/#/market/${market.facilityId}"
      >${illustration('stall', 'orange')}<span class="grow"
        ><b>${nameOf(market)}</b>
        <small
          >${dateText(market, next)}${
            others.length ? `${commonTexts.comma}${texts.moreDates(others.length)}` : ''
          }</small
        >
        ${market.address ? html`<small>${addressOf(market)}</small>` : nothing}<small>${stallsText(next)}</small> ${
          signs.length ? html`<small>${signs.join(' · ')}</small>` : nothing
        }</span
      >${icon('go', 'faint')}</a
    >
  </li>`;
}
