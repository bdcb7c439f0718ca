/// One facility's day: its rooms, its tools on loan, and what waits for its keeper.
import { now } from '../../shared/api.js';
import { chooser } from '../../shared/forms.js';
import { itemPicture } from '../../shared/goods.js';
import { formatEnd, unlessToday } from '../../shared/end-time.js';
import { formatTime, localDate } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { dataTable, noValue, totalsCard } from '../../shared/table/table.js';
import { navigate, urlState, viewLink } from '../../shared/url-state.js';
import { chosenDay, dayField, meter, timeText } from '../figures.js';
import { facilities, recordLink } from '../lists.js';
import { loadingOrError } from '../parts.js';
import { roomsCard } from './rooms.js';
import {
  bookedNames,
  bookings,
  bookingsOn,
  cellsOf,
  facilityOptions,
  isLive,
  isOut,
  resourcesIn,
  resourcesOf,
} from './sources.js';
import { texts } from './texts.js';

await loadStyles(new URL('sharing.css', import.meta.url));

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Resource} Resource */

const TOOL_ROWS = 6;
const LIST_ROWS = 7;

/** @param {Booking} booking */
const isForRoom = booking => resourcesIn(booking).some(resource => resource.kind === 'room');

/**
 * @param {Resource} tool
 * @param {Booking[]} loans
 */
function toolRow(tool, loans) {
  const own = loans.flatMap(loan =>
    loan.lines.filter(line => line.resourceId === tool.resourceId).map(line => ({ ...line, end: loan.end })),
  );
  return {
    tool,
    units: tool.units.filter(unit => !unit.retired).length,
    lent: own.reduce((sum, line) => sum + line.quantity, 0),
    nextReturn: own.map(line => line.end).sort()[0],
  };
}

/** @param {ReturnType<typeof toolRow>[]} rows */
const toolsTable = rows =>
  dataTable({
    label: texts.mostBorrowed,
    title: texts.mostBorrowed,
    isPlain: true,
    rows: [...rows].sort((a, b) => b.lent - a.lent).slice(0, TOOL_ROWS),
    key: row => row.tool.resourceId,
    columns: [
      {
        label: texts.tool,
        cell: ({ tool }) => html`<span class="row">${itemPicture(tool)}<b class="cut">${nameOf(tool)}</b></span>`,
      },
      {
        label: texts.onLoan,
        cell: ({ lent, units }) => html`<span class="level">${meter(lent / units)}${texts.partOf(lent, units)}</span>`,
      },
      { label: texts.freeUnits, isNumber: true, cell: ({ lent, units }) => Math.max(0, units - lent) },
      {
        label: texts.nextReturn,
        isNumber: true,
        cell: ({ nextReturn }) => (nextReturn ? timeText(nextReturn) : noValue),
      },
    ],
  });

/**
 * @param {string} title
 * @param {unknown[]} rows
 * @param {string} empty
 * @param {string} href
 */
const listCard = (title, rows, empty, href) =>
  html`<section class="card">
    <div class="title">
      <h2>${title}</h2>
      <a href=${href}>${texts.allBookings}</a>
    </div>
    ${
      rows.length
        ? html`<ul class="list">
            ${rows.slice(0, LIST_ROWS)}
          </ul>`
        : html`<p class="soft">${empty}</p>`
    }
  </section>`;

/** @param {Booking} booking */
const waitingRow = booking =>
  html`<li>
    <span class="badge hot">${icon('clock')}</span
    ><span class="grow"
      ><b>${bookedNames(booking)}</b
      ><small
        >${[
          booking.residentName,
          booking.state === 'overdue'
            ? texts.wasDue(formatEnd(booking.end, unlessToday))
            : texts.answerBy(formatEnd(booking.decideBy ?? booking.start, unlessToday)),
        ]
          .filter(Boolean)
          .join(' · ')}</small
      ></span
    >
  </li>`;

/**
 * The day's starts and returns that are still to come.
 * @param {Booking[]} listed
 * @param {string} day
 */
const comingRows = (listed, day) =>
  listed
    .filter(each => each.state === 'confirmed' || (each.state === 'in_use' && !isForRoom(each)))
    .map(booking => ({ booking, at: isOut(booking) ? booking.end : booking.start }))
    .filter(({ at }) => Date.parse(at) > now() && localDate(at) === day)
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
    .map(
      ({ booking, at }) =>
        html`<li>
          <time>${formatTime(at)}</time
          ><span class="grow"
            ><b>${(isOut(booking) ? texts.comesBack : String)(bookedNames(booking))}</b
            ><small>${booking.residentName}</small></span
          >
        </li>`,
    );

/** @param {string} facility */
function facilityDay(facility) {
  const day = chosenDay();
  const inState = (/** @type {string} */ state) => bookings(viewLink({ facilityId: facility, state }, {}));
  const sources = [bookingsOn(day, facility), inState('in_use'), inState('overdue'), inState('requested')];
  const pending = [resourcesOf(facility), ...sources].filter(source => !source.value || source.error);
  if (pending[0]) return loadingOrError(pending.find(source => source.error) ?? pending[0]);
  const [all = [], inUse = [], overdue = [], requested = []] = sources.map(source => source.value ?? []);
  const listed = all.filter(isLive);
  const resources = (resourcesOf(facility).value ?? []).filter(each => !each.retired);
  const rooms = resources.filter(each => each.kind === 'room');
  const tools = resources
    .filter(each => each.kind === 'items' && !each.rules.visitMetres)
    .map(tool => toolRow(tool, [...inUse, ...overdue]));
  const usedRooms = rooms.filter(room => inUse.some(each => resourcesIn(each).includes(room)));
  const cells = cellsOf(facility)?.filter(cell => !cell.retired);
  const total = (/** @type {'lent' | 'units'} */ field) => tools.reduce((sum, row) => sum + row[field], 0);
  const link = (/** @type {string} */ show, on = '') => viewLink({ view: 'bookings', facility, day: on, show }, {});
  const forRooms = listed.filter(isForRoom);
  const waiting = [...overdue, ...requested];
  return html`${totalsCard([
      {
        label: texts.pages.bookings,
        value: listed.length,
        note: texts.split(forRooms.length, listed.length - forRooms.length),
        href: link('', day),
      },
      { label: texts.roomsInUse, value: texts.partOf(usedRooms.length, rooms.length), href: link('out') },
      {
        label: texts.toolsOnLoan,
        value: texts.partOf(total('lent'), total('units')),
        note: texts.overdue(overdue.length),
        href: link('out'),
      },
      {
        label: texts.cellsInUse,
        value: cells && texts.partOf(cells.filter(cell => !cell.free).length, cells.length),
        href: `/keeper/?house=${facility}#/things`,
      },
    ])}
    <div class="cols">
      <div class="stack">
        ${rooms.length ? roomsCard(day, rooms, forRooms) : nothing}${tools.length ? toolsTable(tools) : nothing}
        ${
          resources.length
            ? nothing
            : html`<div class="card empty">
                ${icon('key')}
                <p><b>${texts.noResources}</b></p>
              </div>`
        }
      </div>
      <div class="stack">
        ${listCard(texts.waiting, waiting.map(waitingRow), texts.nothingWaits, link('waiting', day))}
        ${listCard(texts.comingUp, comingRows(listed, day), texts.nothingComes, link('', day))}
      </div>
    </div>`;
}

export function sharingPage() {
  if (!facilities().value) return html`<main>${loadingOrError(facilities())}</main>`;
  const options = facilityOptions();
  // The default is the oldest facility, which the API lists last.
  const oldest = facilities()
    .value?.filter(each => !each.retired)
    .pop()?.facilityId;
  const facility = options.find(([id]) => id === urlState().facility)?.[0] ?? oldest;
  if (!facility)
    return html`<main>
      <div class="card empty">
        ${icon('key')}
        <p><b>${texts.noFacilities}</b></p>
        <p class="soft">${texts.noFacilitiesMeans}</p>
        <a class="button go" href=${recordLink('facilities', 'new')}>${icon('plus')}${texts.newFacility}</a>
      </div>
    </main>`;
  return html`<main>
    <div class="page-actions">
      ${chooser({
        label: texts.facility,
        isLabelHidden: true,
        options,
        value: facility,
        choose: id => navigate(viewLink({ facility: id }), true),
      })}
      ${dayField()}<a class="button" href="/keeper/?house=${facility}#/things">${texts.inventory}</a>
    </div>
    ${facilityDay(facility)}
  </main>`;
}
