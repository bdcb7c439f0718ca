/// One shop or service: what it is, when it is open, and how to call or reach it.
import { amenityChips } from '../../shared/amenities/amenities.js';
import { now } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { wayTo } from '../../shared/maps.js';
import { named } from '../../shared/rules.js';
import { date, say } from '../../shared/words.js';
import { metresTo, walkMinutes } from '../shared/place.js';
import { shortDate } from '../shared/when.js';
import { words as ours } from '../shared/words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Outlet} Outlet */
/** @typedef {NonNullable<Outlet['hours']>} Hours */

const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];

/** @param {{opens: string, closes: string}[]} openings */
const periods = openings => openings.map(({ opens, closes }) => `${opens}–${closes}`).join(say.comma) || words.closed;

/** @param {Hours} hours */
function weekPart({ weekly, exceptions = [] }) {
  const today = date(now());
  const weekday = DAYS[(new Date(`${today}T12:00:00Z`).getUTCDay() + 6) % 7];
  const on = (/** @type {string | undefined} */ day) => weekly.filter(each => each.day === day);
  return html`<details><summary>${say.today} ${periods(exceptions.find(each => each.date === today)?.openings ?? on(weekday))}</summary>
    <dl class="facts">${DAYS.map((day, at) => html`<dt>${say.days[at]}</dt><dd>${periods(on(day))}</dd>`)}</dl></details>`;
}

/** @param {Outlet} outlet */
function status({ isOpen, closedUntil }) {
  if (closedUntil && closedUntil >= date(now())) return html`<span class="chip off">${words.closedUntil(shortDate(closedUntil))}</span>`;
  return isOpen === undefined ? nothing : html`<span class="chip ${isOpen ? '' : 'off'}">${isOpen ? words.openNow : words.closedNow}</span>`;
}

/**
 * @param {Outlet} outlet
 * @param {import('../../types.js').Rulebook['rules']['categories']} categories
 * @param {boolean} isFromHome whether the distance is from the resident, not from the city's centre
 */
export function outletCard(outlet, categories, isFromHome) {
  // A mobile outlet is shown at its nearest stop.
  const [stop] = [...outlet.stops].sort((one, other) => metresTo(one.point) - metresTo(other.point));
  const hours = stop?.hours ?? outlet.hours;
  const address = stop ? words.stopsAt(stop.place ?? '') : outlet.address;
  const kinds = categories.filter(each => outlet.categories.includes(each.code)).map(each => named(each.name)).join(say.comma);
  const walk = isFromHome ? ours.walk(walkMinutes(outlet.distanceMetres ?? 0)) : '';
  return html`<article class="card outlet">
    <div class="row wrap"><h2 class="grow">${outlet.name}<small>${[kinds, walk].filter(Boolean).join(' · ')}</small></h2>${status(outlet)}</div>
    ${address ? html`<p>${address}</p>` : nothing}
    ${amenityChips(outlet.skills)}
    ${hours ? weekPart(hours) : html`<p class="soft">${words.hoursUnknown}</p>`}
    <div class="pair">${outlet.phone ? html`<a class="button" href="tel:${outlet.phone.replace(/[^\d+]/g, '')}">${icon('call')}${outlet.phone}</a>` : nothing}${wayTo(stop?.point ?? outlet.point, outlet.name)}</div>
  </article>`;
}
