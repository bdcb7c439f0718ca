/// The keeper's week: the table of bookings, with the selected booking and today's next actions beside it.
import { requestJson } from '../../shared/api.js';
import { dialogView } from '../../shared/forms.js';
import { redraw, html, icon, loading, nothing, showToast } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { nameOf } from '../../shared/names.js';
import { lastDay } from '../../shared/end-time.js';
import { addDays, errorMessage, formatDate, formatDay, formatTime, localDate, commonTexts } from '../../shared/i18n.js';
import { fetchAll, pageOf } from '../../shared/lists.js';
import { approve, isRunning, isSeriesRequest, runAction } from '../actions.js';
import { beginBooking, bookingSheet } from '../book.js';
import { borrowersPath } from '../desk/people.js';
import { beginRefusal, bookingDetails } from '../booking.js';
import { nextActionOf } from '../day.js';
import {
  bookingLabel,
  dayOrToday,
  facilityState,
  linkBooking,
  refresh,
  selectDay,
  selectWeek,
  today,
} from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { askToBlock } from './block.js';
import { weekTable } from './table.js';
import { mondayOf } from '../times.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

await loadStyles(new URL('week.css', import.meta.url));

const MAX_NEXT = 6;
const MONTH = 31 * 86_400_000;
/** From this width the side column stands beside the table. Below it, a booking opens in a dialog. */
const wide = matchMedia('(min-width: 64em)');

let selectedId = '';

const resources = () =>
  [...facilityState.resources.values()]
    .filter(resource => !resource.retired)
    .sort((one, other) => nameOf(one).localeCompare(nameOf(other), commonTexts.language));

/** @param {Booking} booking */
function select(booking) {
  linkBooking(booking);
  selectedId = booking.bookingId;
  if (!wide.matches) location.hash = `#/booking/${booking.bookingId}`;
  redraw();
}

const membersPath = () => `/v1/facilities/${facilityState.id}/members`;

/**
 * Opens the form for booking on behalf of a resident. A keeper cannot look residents up, so it offers the facility's
 * members, its borrowers and those who booked recently.
 * @param {string} resourceId
 * @param {string} day
 */
const book = (resourceId, day) =>
  runAction('residents', async () => {
    const [members, borrowers, recent] = await Promise.all([
      requestJson('GET', pageOf(membersPath())),
      requestJson('GET', pageOf(borrowersPath())),
      requestJson('GET', pageOf(`/v1/bookings?facilityId=${facilityState.id}`)),
    ]);
    /** @type {{residentId: string, name: string, number?: string}[]} */
    const residents = [];
    /** @param {{residentId: string, name?: string, residentName?: string, number?: string}[]} found */
    function offer(found) {
      for (const { residentId, residentName, name = residentName, number } of found)
        if (name && !residents.some(each => each.residentId === residentId))
          residents.push({ residentId, name, number });
    }
    offer([...borrowers.items, ...members.items, ...recent.items]);
    residents.sort((one, other) => one.name.localeCompare(other.name, commonTexts.language));
    /** @param {string} text */
    async function find(text) {
      const found = await Promise.all([
        fetchAll(borrowersPath(text)),
        fetchAll(`${membersPath()}?q=${encodeURIComponent(text)}`),
      ]);
      offer(found.flat());
      redraw();
    }
    beginBooking({
      residents,
      find: (members.nextCursor ?? borrowers.nextCursor) && find,
      takesNew: true,
      resources: resources(),
      resourceId,
      day,
    });
  });

/** @param {Booking} booking */
function selectedCard(booking) {
  const id = booking.bookingId;
  const next = nextActionOf(booking);
  const needsKeeper = booking.state === 'requested' || booking.state === 'overdue';
  return html`<section class="card ${needsKeeper ? 'warn' : ''}" aria-live="polite">
    <p><span class="chip ${needsKeeper ? 'hot' : ''}">${keeperTexts.states[booking.state]}</span></p>
    <h2>${bookingLabel(booking)}</h2>
    ${bookingDetails(booking)}
    ${
      booking.state === 'requested'
        ? html`${booking.sign ? html`<p class="soft">${keeperTexts.signIsPublic}</p>` : nothing}${isSeriesRequest(booking) ? html`<p class="soft">${keeperTexts.decidesSeries}</p>` : nothing}<button
              class="go"
              ?disabled=${isRunning(id)}
              @click=${() => runAction(id, () => approve(booking).then(() => showToast(keeperTexts.isApproved)))}
            >
              ${keeperTexts.approve}</button
            ><button ?disabled=${isRunning(id)} @click=${() => beginRefusal(id)}>${keeperTexts.refuse}</button>`
        : html`${
              next && next.path !== 'booking'
                ? html`<a class="button go" href="#/${next.path}/${id}">${next.text}</a>`
                : nothing
            }<a class="button" href="#/booking/${id}">${texts.details}</a>`
    }
  </section>`;
}

function nextToday() {
  const dueAt = (/** @type {Booking} */ { state, start, end }) => (state === 'confirmed' ? start : end);
  const due = [
    ...facilityState.overdue,
    ...(facilityState.bookings ?? [])
      .filter(({ state, start, end }) =>
        state === 'confirmed' ? localDate(start) === today() : state === 'in_use' && lastDay(end) === today(),
      )
      .sort((one, other) => Date.parse(dueAt(one)) - Date.parse(dueAt(other))),
  ].slice(0, MAX_NEXT);
  return html`<section class="card">
    <h2>${texts.nextToday}</h2>
    ${
      due.length
        ? html`<ul class="list">
            ${due.map(
              each =>
                html`<li>
                  <span class="grow"
                    ><b>${bookingLabel(each)}</b
                    ><small class=${each.state === 'overdue' ? 'hot' : ''}
                      >${each.state === 'overdue' ? keeperTexts.states.overdue : formatTime(dueAt(each))} ·
                      ${each.residentName ?? keeperTexts.resident}</small
                    ></span
                  ><a class="button" href="#/${nextActionOf(each)?.path}/${each.bookingId}"
                    >${nextActionOf(each)?.text}</a
                  >
                </li>`,
            )}
          </ul>`
        : html`<p class="soft">
            ${facilityState.bookings && facilityState.hasAllLists ? texts.nothingToday : commonTexts.loading}
          </p>`
    }
  </section>`;
}

/**
 * Lists the week's series of visits that are in their final month, so that the office can offer the next.
 * @param {Booking[]} bookings
 */
function endingSeries(bookings) {
  const ending = bookings.filter(
    ({ visit, start, state }) =>
      state !== 'cancelled' && Date.parse(visit?.lastDateAt ?? '') - Date.parse(start) < MONTH,
  );
  return ending.length
    ? html`<section class="card ending">
        <h2>${texts.endingSeries}</h2>
        <ul class="list">
          ${[...new Map(ending.map(each => [each.seriesId, each])).values()].map(
            each =>
              html`<li>
                <a class="grow" href="#/series/${each.seriesId}"
                  ><b>${each.residentName ?? keeperTexts.resident} · ${bookingLabel(each)}</b
                  ><small class="line"
                    >${texts.lastDate(formatDay(localDate(each.visit?.lastDateAt ?? each.start)))}</small
                  ></a
                >
              </li>`,
          )}
        </ul>
      </section>`
    : nothing;
}

/** @param {string} monday */
function toolbar(monday) {
  const firstDay = monday > today() ? monday : today();
  return html`<div class="row wrap">
    <a class="button square" href="#/week/${addDays(monday, -7)}" aria-label=${texts.previous}>${icon('back')}</a>
    <a class="button square" href="#/week/${addDays(monday, 7)}" aria-label=${texts.next}>${icon('go')}</a>
    <h2 id="week">${formatDate(monday)} – ${formatDate(addDays(monday, 6))}</h2>
    ${monday === mondayOf(today()) ? nothing : html`<a class="button plain" href="#/week">${texts.thisWeek}</a>`}
    <button class="push" @click=${() => askToBlock(resources(), firstDay)}>${texts.block}</button>
    <button @click=${() => book('', firstDay)}>${icon('plus')}${keeperTexts.bookFor}</button>
  </div>`;
}

/** @type {WeakMap<Element, string>} the week for which each board was scrolled */
const scrolledWeeks = new WeakMap();

/**
 * Scrolls a board that is wider than the screen to today, or to Monday in another week. It does so only once.
 * @param {string} monday
 */
function scrollToToday(monday) {
  const board = document.querySelector('.board');
  if (!board || scrolledWeeks.get(board) === monday) return;
  scrolledWeeks.set(board, monday);
  const left = (/** @type {string} */ column) => board.querySelector(`thead ${column}`)?.getBoundingClientRect().left;
  const first = left('th:nth-child(2)') ?? 0;
  board.scrollLeft = (left('[aria-current]') ?? first) - first;
}

/** @param {string} day any day of the week; default: today */
export function weekPage(day) {
  const monday = mondayOf(dayOrToday(day));
  selectWeek(monday);
  selectDay(today());
  if (!resources().length || !facilityState.profile)
    return html`<main class="narrow">
      <div class="card empty">
        ${icon('key')}
        <p><b>${texts.nothingYet}</b></p>
        <a class="button" href="#/things">${keeperTexts.tabs.things}</a>
      </div>
    </main>`;
  const { loadedWeek, failure } = facilityState;
  const value = loadedWeek?.monday === monday ? loadedWeek.bookings : null;
  if (!value && !failure) loading.uses++;
  // A loan that was due before this week is still out.
  const bookings = value && [
    ...new Map([...facilityState.overdue, ...value].map(each => [each.bookingId, each])).values(),
  ];
  const selected = bookings?.find(each => each.bookingId === selectedId);
  if (selected) linkBooking(selected);
  queueMicrotask(() => scrollToToday(monday));
  return html`<main class="planner">
      ${toolbar(monday)}
      <div>
        ${
          bookings
            ? html`<div class="card board" role="region" aria-labelledby="week" tabindex="0">
                  ${weekTable({ monday, resources: resources(), bookings, selectedId, select, book }, facilityState.profile)}
                </div>
                <p class="legend">
                  ${Object.entries(texts.legend).map(([look, text]) => html`<span><i class="stay ${look}"></i>${text}</span>`)}<small
                    class="push"
                    >${texts.bars}</small
                  >
                </p>`
            : failure
              ? html`<p class="note hot" role="alert">
                  ${icon('warn')}<span>${errorMessage(failure)}</span
                  ><button @click=${() => refresh().catch(() => {})}>${commonTexts.again}</button>
                </p>`
              : html`<div class="card"><p class="ghost"></p></div>`
        }
      </div>
      <div class="stack side">
        ${selected ? selectedCard(selected) : nothing}${nextToday()}${endingSeries(value ?? [])}
      </div>
    </main>
    ${bookingSheet()}${dialogView()}`;
}
