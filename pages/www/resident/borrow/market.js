/// The markets nearby, and one market: its dates, its signs, and booking or waiting for a stall.
import { now } from '../../shared/api.js';
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { mapSheet, wayTo } from '../../shared/maps.js';
import { dateText, marketCard, stallsText } from '../../shared/markets/markets.js';
import { words as markets } from '../../shared/markets/words.js';
import { inLanguage, nameOf } from '../../shared/names.js';
import { liveIn } from '../../shared/words.js';
import { choice, textField } from '../shared/form.js';
import { go, me } from '../shared/frame.js';
import { known, shown } from '../shared/known.js';
import { place } from '../shared/place.js';
import { kinds, placeNote } from './find.js';
import { isOpen, underWay } from './mine.js';
import { decide } from './thing.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */
/** @typedef {import('../../types.js').Resource} Resource */

const wish = { resourceId: '', sign: '' };

/** @param {string} text */
const empty = text => html`<div class="card empty">${icon('shop')}<p><b>${text}</b></p></div>`;

/** @returns {import('../shared/frame.js').View} */
export const marketsView = () => ({
  title: words.borrow,
  back: '/resident/',
  side: html`<a class="button plain" href="#/mine">${words.mine}</a>`,
  content: html`${underWay()}${kinds()}${placeNote()}${shown(`/v1/markets?${place.point ? `lat=${place.point.lat}&lng=${place.point.lng}&withinMetres=5000` : ''}`,
    ({ items }) => (items.length ? html`<ul class="card list">${items.map(marketCard)}</ul>` : empty(markets.none)))}`,
});

/** The resident's booking or place on the waiting list for that date, if there is one. @param {Market} market @param {MarketDate} date */
function ownPart(market, date) {
  const isThen = (/** @type {{start: string, end: string}} */ { start, end }) => Date.parse(start) < Date.parse(date.end) && Date.parse(date.start) < Date.parse(end);
  /** @type {import('../../types.js').Booking[]} */
  const bookings = known(`/v1/bookings?limit=50${me.query}`)?.items ?? [];
  const booking = bookings.find(each => each.facilityId === market.facilityId && isOpen(each) && isThen(each));
  if (booking) return html`<section class="card"><h2>${words.states[booking.state]}</h2><a class="button" href="#/booking/${booking.bookingId}">${markets.yours}</a></section>`;
  /** @type {import('../../types.js').Waiting[]} */
  const entries = known(`/v1/waiting-list?limit=50${me.query}`)?.items ?? [];
  const position = entries.find(each => each.position && isThen(each) && date.bookable.some(({ resourceId }) => resourceId === each.resourceId))?.position;
  return position ? html`<section class="card"><h2>${words.position(position)}</h2><a class="button" href="#/mine">${words.mine}</a></section>` : null;
}

/** @param {MarketDate} date */
function bookPart(date) {
  const chosen = date.bookable.find(each => each.resourceId === wish.resourceId) ?? date.bookable.find(each => each.freeStalls) ?? date.bookable[0];
  if (!chosen) return html`<p class="note">${icon('clock')}<span>${Date.parse(date.start) <= now() ? markets.begun : markets.notBookable}</span></p>`;
  const time = { start: Date.parse(date.start), end: Date.parse(date.end), isFree: chosen.freeStalls > 0 };
  const options = date.bookable.map(({ resourceId, freeStalls }) => /** @type {const} */ ([resourceId, `${nameOf(known(`/v1/resources/${resourceId}`) ?? { name: '…' })}${freeStalls ? '' : ` · ${words.full}`}`]));
  return html`${options.length > 1 ? choice(markets.whichKind, 'kind', options, chosen.resourceId, next => { wish.resourceId = next; draw(); }) : nothing}
    ${shown(`/v1/resources/${chosen.resourceId}`, (/** @type {Resource} */ stall) => html`<section class="card">
      ${stall.details || stall.secondDetails ? html`<p class="written">${inLanguage(stall.details, stall.secondDetails)}</p>` : nothing}
      ${textField(markets.sign, wish.sign, next => { wish.sign = next; draw(); }, { most: 80, example: markets.signExample })}<p class="soft">${markets.signIsPublic}</p></section>
      ${decide(stall, time, (time.end - time.start) / 60_000, { people: 1, quantity: 1, sign: wish.sign.replace(/\s+/g, ' ').trim() || undefined })}`)}`;
}

/** @param {Market} market @param {MarketDate} date */
const aboutPart = (market, date) => html`
  <section class="card"><div class="row wrap">${icon('pin')}<span class="grow">${market.address ?? market.name}</span>${wayTo(market.location, market.name)}</div></section>${mapSheet()}
  ${choice(words.whichDay, 'day', market.dates.map(each => /** @type {const} */ ([each.start, html`<b class="grow">${dateText(market, each)}<small>${stallsText(each)}</small></b>`])), date.start, start => go(`market/${market.facilityId}/${Date.parse(start)}`, true), 'stack')}
  ${date.signs.length ? html`<section class="card" aria-labelledby="signs"><h2 id="signs">${markets.onOffer}</h2><ul class="list">${date.signs.map(sign => html`<li class="written">${sign}</li>`)}</ul></section>` : nothing}`;

/** @param {string} facilityId @param {string} start of the chosen date, in ms @returns {import('../shared/frame.js').View} */
export function marketView(facilityId, start) {
  const path = `/v1/markets?facilityId=${encodeURIComponent(facilityId)}`;
  /** @type {Market | undefined} */
  const market = known(path)?.items[0];
  const date = market?.dates.find(each => Date.parse(each.start) === Number(start)) ?? market?.dates[0];
  if (market) liveIn(market.zone);
  return {
    title: market?.name ?? words.kinds.markets,
    back: '#/markets',
    content: shown(path, () => (market && date ? aboutPart(market, date) : empty(markets.noDates))),
    aside: market && date ? ownPart(market, date) ?? bookPart(date) : undefined,
  };
}
