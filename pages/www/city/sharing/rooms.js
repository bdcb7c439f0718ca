/// A day of a facility's rooms, one row each, with the bookings as bars.
import { now } from '../../shared/api.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { formatTime, startOfDay } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, nothing, svg } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

const HOUR = 3_600_000;
/** The chart always shows these hours, and others if they have bookings. */
const [FIRST_HOUR, LAST_HOUR] = [8, 22];
const KINDS = /** @type {const} */ (['completed', 'in_use', 'confirmed', 'requested']);

/** @param {Booking} booking */
const kindOf = ({ state, end }) =>
  state === 'requested'
    ? state
    : state === 'in_use' || state === 'overdue'
      ? 'in_use'
      : state === 'completed' || Date.parse(end) < now()
        ? 'completed'
        : 'confirmed';

/**
 * @param {string} day
 * @param {import('../../types.js').Resource[]} rooms
 * @param {Booking[]} bookings those of these rooms
 */
export function roomsCard(day, rooms, bookings) {
  const midnight = startOfDay(day);
  const hourOf = (/** @type {string | number} */ at) =>
    Math.max(0, Math.min(24, (new Date(at).getTime() - midnight) / HOUR));
  const first = Math.floor(Math.min(FIRST_HOUR, ...bookings.map(each => hourOf(each.start))));
  const last = Math.ceil(Math.max(LAST_HOUR, ...bookings.map(each => hourOf(each.end))));
  const share = (/** @type {number} */ hours) => `${((100 * hours) / (last - first)).toFixed(2)}%`;
  const ticks = Array.from({ length: Math.ceil((last - first) / 2) }, (_, at) => first + 2 * at);
  const line = (/** @type {number} */ hour, more = '') =>
    svg`<line class=${more} x1=${share(hour - first)} x2=${share(hour - first)} y2="100%"></line>`;
  const current = hourOf(now());
  const span = (/** @type {Booking} */ { start, end }) => `${formatTime(start)}–${formatTime(end)}`;
  const bar = (/** @type {Booking} */ booking) =>
    svg`<svg class="bar-${kindOf(booking)}" x=${share(hourOf(booking.start) - first)} y="16%" width=${share(hourOf(booking.end) - hourOf(booking.start))} height="68%">
      <title>${span(booking)} ${booking.residentName}</title>
      <rect width="100%" height="100%" rx="5"></rect><text x="6" y="50%" dy=".35em">${booking.residentName ?? span(booking)}</text></svg>`;
  const row = (/** @type {import('../../types.js').Resource} */ room) => {
    const own = bookings.filter(each => each.lines.some(({ resourceId }) => resourceId === room.resourceId));
    const hours = own.reduce((sum, each) => sum + hourOf(each.end) - hourOf(each.start), 0);
    return html`<div class="row">${resourceIllustration(room)}<b class="grow">${nameOf(room)}</b></div>
      <svg
        role="img"
        aria-label=${own.map(each => `${span(each)} ${texts.states[each.state]}`).join(texts.comma) || texts.noBookings}
      >
        ${ticks.map(hour => line(hour))}${own.map(bar)}${current > first && current < last ? line(current, 'at') : nothing}
      </svg>
      <div class="row">${texts.hours(Math.round(hours * 10) / 10)}</div>`;
  };
  return html`<section class="card">
    <div class="title">
      <h2>${texts.rooms}</h2>
      <p class="legend">
        ${KINDS.map(
          kind =>
            html`<span
              ><svg class="bar-${kind}" aria-hidden="true"><rect width="100%" height="100%" rx="3"></rect></svg
              >${texts.states[kind]}</span
            >`,
        )}
      </p>
    </div>
    <div class="scroll" tabindex="0">
      <div class="rooms">
        <div></div>
        <svg aria-hidden="true">
          ${ticks.map(hour => svg`<text x=${share(hour - first)} y="60%">${formatTime(midnight + hour * HOUR)}</text>`)}
        </svg>
        <div class="row soft">${texts.states.confirmed}</div>
        ${rooms.map(row)}
      </div>
    </div>
  </section>`;
}
