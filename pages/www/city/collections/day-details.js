/// What the overview shows below its totals: the map, the urgent bins, each material, and the next days.
import { addDays, formatDate, formatTime } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { materialName } from '../../shared/materials.js';
import { cachedResource } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { formatCount } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { today } from '../figures.js';
import { issueItem } from '../stuck/bins.js';
import { dayMap } from './day-map.js';
import { dueOf, plannedOf, weightText } from './day-sums.js';
import { fullestTable, urgentTable } from './due-bins.js';
import { pickupsOn } from './pickups.js';
import { texts } from './texts.js';

/**
 * @typedef {import('../../types.js').CollectionDay} Day
 * @typedef {import('../../types.js').MaterialDay} MaterialDay
 */

const stuck = lazyView(
  () => import('../stuck.js'),
  () => /** @type {unknown} */ (''),
);

/** @param {MaterialDay} material */
function progress(material) {
  /** @param {number} bins */
  const width = bins => `${(100 * bins) / dueOf(material)}%`;
  return html`<svg class="day-bar" aria-hidden="true">
    <rect class="unplanned" width="100%" height="100%"></rect>
    <rect class="planned" width=${width(material.emptied + plannedOf(material))} height="100%"></rect>
    <rect class="emptied" width=${width(material.emptied)} height="100%"></rect>
  </svg>`;
}

/** @param {MaterialDay} material */
function crewsText({ crews, crewsOnShift, lastVisitAt, unplanned }) {
  if (!crews) return texts.noCrewToday;
  const who = crewsOnShift === crews ? texts.crewCount(crews) : texts.crewsOnShift(crewsOnShift, crews);
  return lastVisitAt ? `${who} · ${(unplanned ? texts.until : texts.finishesAt)(formatTime(lastVisitAt))}` : who;
}

/** @param {MaterialDay} material */
function materialRow(material) {
  const due = dueOf(material);
  return html`<li>
    <p class="between">
      <b>${materialName(material)}</b
      ><span>${due ? texts.emptiedOf(formatCount(material.emptied), formatCount(due)) : texts.nothingDue}</span>
    </p>
    ${due ? html`${progress(material)}<small>${crewsText(material)}</small>` : nothing}
  </li>`;
}

/** @param {import('../stuck/item.js').StuckItem} item */
function issueRow(item) {
  const { where, more, actions } = item.details();
  return html`<li class="issue">
    <b class="hot">${item.title}</b>
    <div class="between">
      <span>${[where, more].filter(Boolean).join(' · ')}</span>
      <span class="row wrap">${actions.map(({ name, href }) => html`<a class="button" href=${href}>${name}</a>`)}</span>
    </div>
  </li>`;
}

function pickupsRow() {
  const pickups = pickupsOn(today()).value?.filter(each => !['held', 'cancelled', 'expired'].includes(each.state));
  if (!pickups?.length) return nothing;
  return html`<li class="between">
    <a href=${viewLink({ view: 'pickups' }, {})}>${texts.pickupsDone}</a
    ><span>${texts.partOf(pickups.filter(each => each.state === 'collected').length, pickups.length)}</span>
  </li>`;
}

/** @param {Day} day */
const materialsCard = ({ materials }) =>
  html`<section class="card day-materials">
    <div class="title">
      <h2>${texts.byMaterial}</h2>
      <a href=${viewLink({ view: 'recycling', section: 'crews' }, {})}>${texts.allCrews}</a>
    </div>
    <ul>
      ${materials.map(materialRow)}${pickupsRow()}
      ${materials
        .flatMap(material => material.issues.map(issue => issueItem(material, issue)))
        .sort((a, b) => a.urgency - b.urgency)
        .map(issueRow)}
    </ul>
  </section>`;

function collectedLink() {
  const query = `from=${addDays(today(), -6)}&to=${today()}`;
  /** @type {{kilograms: number}[] | undefined} */
  const collected = cachedResource(`/v1/city-figures?${query}`)?.collected;
  const kilograms = collected?.reduce((sum, each) => sum + each.kilograms, 0);
  return kilograms
    ? html`<p>
        <a href="/v1/open-data/recycling.csv?${query}">${texts.collectedInWeek}</a> · ${weightText(kilograms)}
      </p>`
    : nothing;
}

/** @param {Day} day */
function nextDaysCard({ nextDays }) {
  const most = Math.max(0, ...nextDays.map(day => day.bins));
  /** @param {number} bins */
  const top = bins => `${100 - (100 * bins) / most}%`;
  /** @param {string} date */
  const weekday = date => formatDate(date, { weekday: 'long' });
  return html`<section class="card day-next">
    <div class="title">
      <h2>${texts.nextDays}</h2>
      <a href=${viewLink({ view: 'recycling', section: 'materials' }, {})}>${texts.schedules}</a>
    </div>
    ${
      most
        ? html`<ul>
              ${nextDays.map(
                ({ date, bins, beyondCapacity }) =>
                  html`<li>
                    ${bins ? formatCount(bins) : '–'}
                    <svg aria-hidden="true">
                      <rect class="unplanned" y=${top(beyondCapacity ? bins : 0)} width="100%" height="100%"></rect>
                      <rect class="planned" y=${top(bins - beyondCapacity)} width="100%" height="100%"></rect>
                    </svg>
                    <small>${formatDate(date, { weekday: 'short' })}</small>
                  </li>`,
              )}
            </ul>
            ${nextDays.filter(day => day.isHoliday && !day.bins).map(day => html`<p>${texts.holiday(weekday(day.date))}</p>`)}
            ${nextDays
              .filter(day => day.beyondCapacity)
              .slice(0, 1)
              .map(day => html`<p class="hot">${texts.willNotFitOn(day.beyondCapacity, weekday(day.date))}</p>`)}`
        : html`<p class="soft">${texts.nothingScheduled}</p>`
    }
    ${collectedLink()}
  </section>`;
}

/**
 * @param {Day} day
 * @param {import('../../types.js').DayPoint[]} points
 */
export const dayDetails = (day, points) =>
  html`<div class="cols">
    <div class="stack">${dayMap(points, day.materials)}${urgentTable()}${fullestTable()}</div>
    <div class="stack">
      ${materialsCard(day)}${nextDaysCard(day)}
      ${stuck(({ stuckAbout }) => stuckAbout(points.map(point => point.pointId)))}
    </div>
  </div>`;
