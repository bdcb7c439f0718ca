/// The bookings of one day.
import { formatEnd, unlessToday } from '../../shared/end-time.js';
import { localDate } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html } from '../../shared/render.js';
import { dataTable, noValue, stateChip } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { chosenDay, dayField, timeText, today } from '../figures.js';
import { facilities, recordLink } from '../lists.js';
import { bookedNames, bookingsOn, facilityOptions, isLive, isOut, isWaiting } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

const RECORD_ROWS = 10;

/** @param {Booking} booking */
const facilityName = ({ facilityId }) =>
  nameOf(facilities().value?.find(each => each.facilityId === facilityId) ?? { name: '' });

/** @type {import('../../shared/table/table.js').Column<Booking>[]} */
const COLUMNS = [
  {
    name: 'what',
    label: texts.what,
    sortBy: bookedNames,
    cell: row => html`<span class="cut">${bookedNames(row)}</span>`,
  },
  {
    name: 'state',
    label: texts.status,
    sortBy: row => row.state,
    cell: row =>
      stateChip(
        texts.states[row.state],
        isWaiting(row) ? 'hot' : isLive(row) && row.state !== 'completed' ? '' : 'off',
      ),
  },
  {
    name: 'time',
    label: texts.time,
    sortBy: row => Date.parse(row.start),
    cell: ({ start, end }) =>
      `${timeText(start)} – ${formatEnd(end, day => (day === localDate(start) ? '' : unlessToday(day)))}`,
  },
  { label: texts.resident, cell: row => row.residentName || noValue },
  { name: 'facility', label: texts.facility, sortBy: facilityName, cell: facilityName },
];

export function bookingsPage() {
  const source = bookingsOn(chosenDay());
  return html`<main>
    <div class="page-actions">${dayField()}</div>
    ${dataTable({
      label: texts.pages.bookings,
      source,
      rows: source.value,
      key: row => row.bookingId,
      href: row => recordLink('bookings', row.bookingId),
      sort: 'time',
      views: [
        { name: '', label: texts.all },
        { name: 'out', label: texts.states.in_use, test: isOut },
        { name: 'waiting', label: texts.waiting, test: isWaiting, isHot: true },
        { name: 'failed', label: texts.notUsed, test: row => !isLive(row) && row.state !== 'held' },
      ],
      search: { label: texts.find, text: row => `${bookedNames(row)} ${row.residentName ?? ''} ${row.deskCode ?? ''}` },
      filters: [
        {
          name: 'facility',
          label: texts.facility,
          options: facilityOptions(),
          test: (row, id) => row.facilityId === id,
        },
      ],
      empty: { icon: 'key', text: texts.noBookings },
      columns: COLUMNS,
    })}
  </main>`;
}

/**
 * Today's bookings, for a facility's record.
 * @param {string} facility
 */
export function todaysBookings(facility) {
  const source = bookingsOn(today(), facility);
  return dataTable({
    label: texts.bookingsToday,
    title: texts.bookingsToday,
    aside: html`<a href=${viewLink({ view: 'bookings', facility }, {})}>${texts.allBookings}</a>`,
    isPlain: true,
    source,
    rows: source.value?.slice(0, RECORD_ROWS),
    key: row => row.bookingId,
    href: row => recordLink('bookings', row.bookingId),
    sort: 'time',
    empty: { icon: 'key', text: texts.noBookings },
    columns: COLUMNS.slice(0, -1),
  });
}
