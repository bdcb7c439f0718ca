/// The nearest open courier stations, for a courier without a task, and reports about them.
import { AMENITIES, amenityChips, amenityFields } from '../../shared/amenities/amenities.js';
import { ask, insist } from '../../shared/api.js';
import { answersOf, fieldPart } from '../../shared/deed.js';
import { distance } from '../../shared/distance.js';
import { html, icon, nothing, sheet, tell } from '../../shared/draw.js';
import { fresh, keepFresh } from '../../shared/fresh.js';
import { wayTo } from '../../shared/maps.js';
import { isLost, place } from '../place.js';
import { ask as openSheet, form, once, stopAsking } from '../step.js';
import { words as road } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Outlet} Outlet */
/** @typedef {{lat: number, lng: number}} Point */

const CATEGORY = 'courier_station';
const SHOWN = 3;
const FACILITIES = AMENITIES.filter(skill => skill.startsWith('rest.'));

/**
 * `openAt` would also drop stations whose hours are unknown, so the page filters. The position is rounded to about 100 m, because it is in the URL.
 * @type {() => import('../../shared/fresh.js').Fresh<Outlet[]>}
 */
const nearby = fresh(async () => (await ask('GET', `/v1/outlets?category=${CATEGORY}&lat=${place.point?.lat.toFixed(3)}&lng=${place.point?.lng.toFixed(3)}&limit=50`)).items, 60);
keepFresh();

/** The stations that this courier reported as gone. They stay listed until a second report. */
const gone = new Set();
/** @type {Outlet | null} the subject of the open sheet; null for a new station */
let reported = null;

/** @param {Outlet | null} station */
function openReport(station) {
  reported = station;
  openSheet('station');
}

/** @param {() => Promise<unknown>} request */
const send = request => once(async () => {
  await request();
  stopAsking();
  tell(words.thanks);
  await nearby().look();
});

/** @param {Outlet} station @param {'open' | 'closed_for_good'} seen */
const report = ({ outletId }, seen) => send(async () => {
  await insist('POST', `/v1/outlets/${outletId}/sightings`, { seen });
  if (seen === 'closed_for_good') gone.add(outletId);
});

/** @param {SubmitEvent} event @param {Point} point */
function add(event, point) {
  const answers = answersOf(event);
  send(() => insist('POST', '/v1/outlets', { name: answers.name, point, categories: [CATEGORY], skills: FACILITIES.filter(skill => answers[skill]) }));
}

/** @param {Outlet} station */
const reportSheet = station => sheet(station.name, html`<div class="pair">
  <button ?disabled=${form.isBusy} @click=${() => report(station, 'open')}>${words.isOpen}</button>
  ${station.categories.length > 1 ? nothing : html`<button ?disabled=${form.isBusy} @click=${() => report(station, 'closed_for_good')}>${words.isGone}</button>`}</div>`, stopAsking);

/** @param {Point} here */
const addSheet = here => sheet(words.add, html`<form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => add(event, here)}>
  <p>${words.addHow}</p>${[{ name: 'name', label: words.name, value: words.usualName, max: 120 }, ...amenityFields(FACILITIES)].map(fieldPart)}
  <button class="go big" ?disabled=${form.isBusy}>${words.send}</button></form>`, stopAsking);

/** @param {Outlet} station @param {Point} here */
const card = (station, here) => html`<article class="card">
  <div class="row"><h3 class="grow">${station.name}<small class="line">${[station.address, station.isOpen ? '' : words.hoursUnknown].filter(Boolean).join(' · ')}</small></h3><b>${road.distance(distance(here, station.point))}</b></div>
  ${amenityChips(station.skills)}
  <div class="pair">${wayTo(station.point, station.name)}<button aria-label=${`${words.report}: ${station.name}`} @click=${() => openReport(station)}>${words.report}</button></div></article>`;

/** Empty without a position, before the first response, and in a city that has removed the category. */
export function stationsPart() {
  const here = place.point;
  const listed = here && nearby().value;
  if (!here || !listed) return nothing;
  const open = listed.filter(station => station.isOpen !== false && !gone.has(station.outletId))
    .sort((one, other) => distance(here, one.point) - distance(here, other.point)).slice(0, SHOWN);
  return html`<section class="stack" aria-labelledby="stations"><h2 id="stations">${words.title}</h2>
    ${open.length ? open.map(station => card(station, here)) : html`<p class="soft">${words.none}</p>`}
    <button class="plain" ?disabled=${isLost()} @click=${() => openReport(null)}>${icon('plus')}${words.add}</button></section>
    ${form.asking === 'station' ? (reported ? reportSheet(reported) : addSheet(here)) : nothing}`;
}
