/// The week's table: one row per room or unit, and one column per day.
import { now } from '../../shared/api.js';
import { WallClock, openings } from '../../resident/borrow/times.js';
import { redraw, html, icon, nothing } from '../../shared/render.js';
import { isHomeService, isStall } from '../../shared/features.js';
import { nameOf } from '../../shared/names.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { formatEnd } from '../../shared/end-time.js';
import { addDays, formatDay, formatTime, localDate, commonTexts } from '../../shared/i18n.js';
import { normalizeText } from '../desk/shelf.js';
import { facilityState, today } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { shortDay } from '../times.js';
import { askToUnblock } from './block.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {{start: number, end: number}} Range in epoch ms */
/** @typedef {Range & {date: string, open: [number, number][]}} Day */
/** @typedef {Range & {look: string, title: string, detail: string, id?: string, open: () => void}} Stay */
/**
 * @typedef {{
 *   monday: string,
 *   resources: Resource[],
 *   bookings: Booking[],
 *   selectedId: string,
 *   select: (booking: Booking) => void,
 *   book: (resourceId: string, day: string) => void,
 * }} Week
 */

const MAX_STAYS = 2;
/** From this length on, the weekday alone would not say in which week a stay ends. */
const LONG_STAY_MS = 6 * 86_400_000;
/** If the tools have more units than this, only those with a booking in the week get a row. */
const FEW_UNITS = 30;
/** If those rows are still more than a few, this many show at first, and a few more with each tap. */
const FIRST_ROWS = 10;
/** The capacity of a room for which none was set. */
const NO_LIMIT = 10_000;
/**
 * The style of each state that occupies a resource, or did.
 * @type {Partial<Record<Booking['state'], string>>}
 */
const LOOKS = {
  held: 'booked',
  confirmed: 'booked',
  requested: 'asks',
  in_use: 'out',
  overdue: 'overdue',
  completed: 'ended',
  no_show: 'ended',
};

/** @type {Set<string>} the cells that show all their bookings */
const expanded = new Set();
const toolRows = { search: '', shown: FIRST_ROWS };

/**
 * @param {Range} one
 * @param {Range} other
 */
const overlap = (one, other) => one.start < other.end && other.start < one.end;

/**
 * An overdue loan lasts until now.
 * @param {{start: string, end: string, state?: string}} span
 * @returns {Range}
 */
const rangeOf = ({ start, end, state }) => ({
  start: Date.parse(start),
  end: state === 'overdue' ? now() : Date.parse(end),
});

/** @param {Range} range */
const rangeText = ({ start, end }) =>
  localDate(start) === localDate(end - 1)
    ? `${formatTime(start)}–${formatTime(end)}`
    : `${shortDay(localDate(start))} ${formatTime(start)} – ${formatEnd(end, end - start < LONG_STAY_MS ? shortDay : formatDay)}`;

/**
 * @param {Week} week
 * @param {Resource} resource
 * @param {import('../../types.js').Unit} [unit] for a tool, the row's unit
 * @returns {Stay[]} in time order
 */
function staysOf(week, resource, unit) {
  const unitId = unit?.unitId;
  const booked = week.bookings
    .filter(
      ({ state, lines }) =>
        LOOKS[state] &&
        lines.some(
          line =>
            line.resourceId === resource.resourceId && (!unitId || line.units.some(each => each.unitId === unitId)),
        ),
    )
    .map(booking => {
      const range = rangeOf(booking);
      const name = booking.residentName ?? keeperTexts.resident;
      // One of several units may be back while the booking runs.
      const isBack =
        unit && ['in_use', 'overdue'].includes(booking.state) && unit.holder?.bookingId !== booking.bookingId;
      const time =
        booking.state === 'overdue' && !isBack
          ? keeperTexts.late(Math.max(1, Math.floor((now() - Date.parse(booking.end)) / 60_000)))
          : rangeText(range);
      return {
        ...range,
        look: isBack ? 'ended' : (LOOKS[booking.state] ?? ''),
        title: unitId ? name : time,
        detail: unitId ? time : name,
        state: keeperTexts.states[booking.state],
        id: booking.bookingId,
        open: () => week.select(booking),
      };
    });
  const blocked = resource.blackouts.map(blackout => {
    const range = rangeOf(blackout);
    const isWholeDays = [range.start, range.end].every(at => localDate(at) !== localDate(at - 1));
    return {
      ...range,
      look: 'ended',
      title: texts.blocked,
      detail: isWholeDays ? texts.allDay : rangeText(range),
      open: () => askToUnblock(resource, blackout),
    };
  });
  return [...booked, ...blocked].sort((one, other) => one.start - other.start);
}

/**
 * Returns the times at which a room is taken because the room around it, or a part of it, is booked.
 * @param {Week} week
 * @param {Resource} room
 */
function takenByRelated(week, room) {
  const withParents = (/** @type {string | undefined} */ id) => {
    const ids = [];
    for (let next = id; next; next = facilityState.resources.get(next)?.parentId) ids.push(next);
    return ids;
  };
  return week.resources
    .filter(
      other =>
        other !== room &&
        (withParents(room.resourceId).includes(other.resourceId) ||
          withParents(other.resourceId).includes(room.resourceId)),
    )
    .flatMap(other => staysOf(week, other));
}

/**
 * @param {Day} day
 * @param {Range[]} taken
 */
function hoursBar({ open }, taken) {
  const [from, until] = [open[0]?.[0] ?? 0, open[open.length - 1]?.[1] ?? 1];
  const x = (/** @type {number} */ at) => Math.round(Math.max(0, Math.min(1, (at - from) / (until - from))) * 100);
  return html`<svg class="gauge" aria-hidden="true" viewBox="0 0 100 8" preserveAspectRatio="none">
    <path d="M0 4H100" />
    <path d=${taken.map(({ start, end }) => `M${x(start)} 4H${x(end)}`).join('')} />
  </svg>`;
}

/**
 * @param {Stay & {state?: string}} stay
 * @param {string} selectedId
 */
const stayButton = (stay, selectedId) =>
  html`<button class="stay ${stay.look}" aria-current=${stay.id === selectedId ? 'true' : nothing} @click=${stay.open}>
    <b>${stay.title}</b><span>${stay.detail}</span><span class="sr">${stay.state}</span>
  </button>`;

/**
 * @param {() => void} expand
 * @param {number} count
 */
const moreButton = (expand, count) =>
  html`<button
    class="stay more"
    @click=${() => {
      expand();
      redraw();
    }}
  >
    ${texts.more(count)}
  </button>`;

/**
 * Joins the days that one stay spans.
 * @param {Day[]} days
 * @param {Stay[]} stays
 * @returns {[Day, ...Day[]][]}
 */
function cellsOf(days, stays) {
  /** @type {[Day, ...Day[]][]} */
  const cells = [];
  for (const day of days) {
    const previous = cells[cells.length - 1];
    if (previous && stays.some(stay => stay.start < day.start && day.start < stay.end)) previous.push(day);
    else cells.push([day]);
  }
  return cells;
}

/**
 * @param {Week} week
 * @param {Day[]} days
 * @param {Resource} resource
 * @param {import('../../types.js').Unit} [unit]
 */
function row(week, days, resource, unit) {
  const stays = staysOf(week, resource, unit);
  const taken = unit ? [] : [...stays, ...takenByRelated(week, resource)];
  const capacity = resource.rules.capacity ?? NO_LIMIT;
  const name = [nameOf(resource), unit?.code].filter(Boolean).join(' ');
  const cell = (/** @type {[Day, ...Day[]]} */ joined) => {
    const [day] = joined;
    const all = stays.filter(stay => joined.some(each => overlap(each, stay)));
    if (!all.length && !day.open.length) return html`<td class="shut">${texts.closed}</td>`;
    const key = `${resource.resourceId} ${unit?.unitId} ${day.date}`;
    const shown = all.length > MAX_STAYS && !expanded.has(key) ? all.slice(0, MAX_STAYS - 1) : all;
    return html`<td colspan=${joined.length}>
      ${unit || joined.length > 1 || !day.open.length ? nothing : hoursBar(day, taken)}${shown.map(stay =>
        stayButton(stay, week.selectedId),
      )}${
        shown.length < all.length
          ? moreButton(() => expanded.add(key), all.length - shown.length)
          : !all.length && day.end > now()
            ? html`<button
                class="stay vacant"
                aria-label=${texts.bookOn(name, formatDay(day.date))}
                @click=${() => week.book(resource.resourceId, day.date)}
              ></button>`
            : nothing
      }
    </td>`;
  };
  return html`<tr>
    <th scope="row">
      <span class="row"
        >${resourceIllustration(resource)}<span class="grow"
          >${nameOf(resource)}<small
            >${unit?.code ?? (capacity < NO_LIMIT ? texts.capacity(capacity) : '')}</small
          ></span
        ></span
      >
    </th>
    ${cellsOf(days, stays).map(cell)}
  </tr>`;
}

/**
 * The rows of a tool library: only the units with a booking, the overdue ones first, and a few at a time.
 * @param {Week} week
 * @param {Day[]} days
 * @param {Resource[]} tools
 * @param {Map<string, string>} bookedUnits
 */
function bookedToolRows(week, days, tools, bookedUnits) {
  const booked = tools.flatMap(tool =>
    tool.units.filter(unit => !unit.retired && bookedUnits.has(unit.unitId)).map(unit => ({ tool, unit })),
  );
  const isLong = booked.length > FEW_UNITS;
  const query = isLong ? normalizeText(toolRows.search) : '';
  const found = booked
    .filter(({ tool, unit }) =>
      normalizeText(`${nameOf(tool)} ${unit.code}${bookedUnits.get(unit.unitId)}`).includes(query),
    )
    .sort((one, other) => Number(other.unit.status === 'overdue') - Number(one.unit.status === 'overdue'));
  const shown = isLong ? found.slice(0, toolRows.shown) : found;
  /** @param {Event & {target: HTMLInputElement}} event */
  const search = ({ target }) => {
    Object.assign(toolRows, { search: target.value, shown: FIRST_ROWS });
    redraw();
  };
  return html`<tbody>
    <tr class="group">
      <th colspan="8" scope="rowgroup">
        <div>
          ${texts.bookedTools(booked.length)}${isLong ? html`<div class="find tool-search">${icon('search')}<input type="search" aria-label=${texts.search} placeholder=${texts.search} .value=${toolRows.search} @input=${search} /></div>` : nothing}
        </div>
      </th>
    </tr>
    ${shown.map(({ tool, unit }) => row(week, days, tool, unit))}
    ${
      shown.length < found.length
        ? html`<tr>
            <th>${moreButton(() => (toolRows.shown += FEW_UNITS), found.length - shown.length)}</th>
            <td colspan="7"></td>
          </tr>`
        : nothing
    }
  </tbody>`;
}

/**
 * @param {Week} week
 * @param {import('../../types.js').Facility} facility
 */
export function weekTable(week, facility) {
  const wall = new WallClock(facility.zone);
  const days = commonTexts.days.map((_, at) => {
    const date = addDays(week.monday, at);
    return { date, start: wall.at(date), end: wall.at(addDays(date, 1)), open: openings(facility.hours, wall, date) };
  });
  /** @type {Map<string, string>} the names of those who have booked each unit */
  const bookedUnits = new Map();
  for (const { state, lines, residentName = '' } of week.bookings)
    for (const { unitId } of LOOKS[state] ? lines.flatMap(line => line.units) : [])
      bookedUnits.set(unitId, `${bookedUnits.get(unitId) ?? ''} ${residentName}`);
  const group = (/** @type {string} */ title, /** @type {(resource: Resource) => boolean} */ belongs) => {
    const members = week.resources.filter(belongs);
    const isLarge =
      members.flatMap(resource => resource.units).filter(unit => !unit.retired).length > FEW_UNITS &&
      title === keeperTexts.kinds.items;
    if (isLarge) return bookedToolRows(week, days, members, bookedUnits);
    const rows = members.flatMap(resource =>
      resource.kind === 'room'
        ? [row(week, days, resource)]
        : resource.units.filter(unit => !unit.retired).map(unit => row(week, days, resource, unit)),
    );
    return rows.length
      ? html`<tbody>
          <tr class="group">
            <th colspan="8" scope="rowgroup"><div>${title}</div></th>
          </tr>
          ${rows}
        </tbody>`
      : nothing;
  };
  return html`<table class="rota">
    <thead>
      <tr>
        <th scope="col"><span class="sr">${texts.resource}</span></th>
        ${days.map(
          ({ date }, at) =>
            html`<th scope="col" aria-current=${date === today() ? 'date' : nothing}>
              ${date === today() ? commonTexts.today : commonTexts.days[at]} <b>${Number(date.slice(8))}</b>
            </th>`,
        )}
      </tr>
    </thead>
    ${group(keeperTexts.kinds.room, each => each.kind === 'room')}${group(
      keeperTexts.kinds.items,
      each => each.kind === 'items' && !isStall(each) && !isHomeService(each),
    )}${group(keeperTexts.kinds.visits, isHomeService)}${group(keeperTexts.market, isStall)}
  </table>`;
}
