/// The app of a worker's login: her visits of one day, and her week.
import { connection } from '../../shared/connection.js';
import { deviceCard } from '../../shared/device.js';
import { helpLink } from '../../shared/help.js';
import {
  addDays,
  commonTexts,
  errorMessage,
  formatDate,
  formatDay,
  formatTime,
  localDate,
  startOfDay,
} from '../../shared/i18n.js';
import { html, icon, nothing, offlineNote } from '../../shared/render.js';
import { sign } from '../../shared/signs.js';
import { dayNavigation, isOpenVisit } from '../day.js';
import { dayOrToday, facilityState, resourceName, selectDay, selectWeek, today } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { mondayOf, spanText } from '../times.js';
import { texts as weekTexts } from '../week/texts.js';
import { visitsPart } from './card.js';
import { newsCard } from './news.js';
import { texts } from './texts.js';

export { watchVisits } from './news.js';

/** @typedef {import('../../types.js').Booking} Booking */

const placeholder = () => html`<div class="card"><p class="ghost"></p></div>`;

/** @param {Booking[]} bookings */
const inOrder = bookings =>
  bookings
    .filter(({ state }) => !['held', 'expired', 'refused'].includes(state))
    .sort((one, other) => Date.parse(one.start) - Date.parse(other.start));

/** @param {Booking} booking */
const visitRow = ({ start, end, residentName, state }) =>
  html`<li class=${state === 'confirmed' ? '' : 'over'}>
    <span class="grow"
      ><b>${formatTime(start)}–${formatTime(end)}</b><small>${residentName ?? keeperTexts.resident}</small></span
    >${state === 'confirmed' ? nothing : html`<span class="chip off">${keeperTexts.states[state]}</span>`}
  </li>`;

/** @param {string} day */
function dayPart(day) {
  facilityState.week = '';
  selectDay(day);
  const { bookings, overdue } = facilityState;
  const all = inOrder([...new Map([...overdue, ...(bookings ?? [])].map(each => [each.bookingId, each])).values()]);
  const [open, others] = [all.filter(isOpenVisit), all.filter(each => !isOpenVisit(each))];
  return html`${
    !bookings
      ? placeholder()
      : open.length
        ? visitsPart(open)
        : html`<div class="card empty">
            ${icon('check')}
            <p><b>${texts.noVisits}</b></p>
          </div>`
  }
  ${
    others.length
      ? html`<ul class="card list">
          ${others.map(visitRow)}
        </ul>`
      : nothing
  }${dayNavigation()}`;
}

/** @param {string} monday */
function weekPart(monday) {
  selectWeek(monday);
  const { loadedWeek, resources } = facilityState;
  const blackouts = [...resources.values()].flatMap(service => service.blackouts);
  const dayCard = (/** @type {string} */ day) => {
    const visits = inOrder(loadedWeek?.bookings ?? []).filter(({ start }) => localDate(start) === day);
    const blocked = blackouts.filter(
      ({ start, end }) => Date.parse(start) < startOfDay(addDays(day, 1)) && Date.parse(end) > startOfDay(day),
    );
    return visits.length || blocked.length
      ? html`<a class="card" href="#/day/${day}">
          <h3>${formatDay(day)}</h3>
          <ul class="list">
            ${blocked.map(
              each =>
                html`<li class="over">
                  <span class="grow"><b>${weekTexts.blocked}</b><small>${spanText(each)}</small></span>
                </li>`,
            )}${visits.map(visitRow)}
          </ul>
        </a>`
      : nothing;
  };
  const cards = commonTexts.days.map((_, at) => dayCard(addDays(monday, at)));
  return html`<div class="row">
      <a class="button square" href="#/week/${addDays(monday, -7)}" aria-label=${weekTexts.previous}>${icon('back')}</a>
      <h2 class="grow">${formatDate(monday)} – ${formatDate(addDays(monday, 6))}</h2>
      <a class="button square" href="#/week/${addDays(monday, 7)}" aria-label=${weekTexts.next}>${icon('go')}</a>
    </div>
    ${loadedWeek?.monday !== monday ? placeholder() : cards.some(card => card !== nothing) ? cards : html`<p class="card soft">${texts.noVisits}</p>`}
    <details>
      <summary>${commonTexts.thisDevice}</summary>
      <div class="stack">${deviceCard()}</div>
    </details>`;
}

export function workerPage() {
  const [, name, id = ''] = location.hash.split('/');
  const isWeek = name === 'week';
  const day = dayOrToday(id);
  const { failure, services } = facilityState;
  return html`<header class="bar screen">
      ${icon('mark', 'mark')}
      <h1>
        ${isWeek ? keeperTexts.tabs.week : day === today() ? commonTexts.today : formatDay(day)}<small
          >${services.map(resourceName).join(commonTexts.comma)}</small
        >
      </h1>
      <nav class="tabs" aria-label=${commonTexts.pages}>
        <a href="#/" aria-current=${isWeek ? nothing : 'page'}>${icon('clock')}${keeperTexts.tabs.day}</a>
        <a href="#/week" aria-current=${isWeek ? 'page' : nothing}>${sign('calendar')}${keeperTexts.tabs.week}</a>
      </nav>
      ${helpLink()}
    </header>
    ${offlineNote(connection)}
    <main class="narrow">
      ${failure && connection.isUp ? html`<p class="note hot" role="alert">${icon('warn')}<span>${errorMessage(failure)}</span></p>` : nothing}
      ${newsCard()}${isWeek ? weekPart(mondayOf(day)) : dayPart(day)}
    </main>`;
}
