/// The day's printout for a power cut: bookings, locker contents and medicine.
import { now } from '../shared/api.js';
import { redraw, html, icon, nothing, showToast } from '../shared/render.js';
import { nameOf } from '../shared/names.js';
import { isHomeService, isStall } from '../shared/features.js';
import { formatEnd, lastDay } from '../shared/end-time.js';
import { formatTime, localDate, formatDay, errorMessage, commonTexts } from '../shared/i18n.js';
import { contentOf, locker, readCells } from './cells.js';
import { bookingsOfDay, dayOrToday, facilityState, isAttended, isToolBooking, bookingLabel } from './facility.js';
import { medicineBox, readLots, readMedicines } from './medicine.js';
import { relativeTime } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */

/** @type {{day: string, at: number, bookings: Booking[]} | null} */
let snapshot = null;
let requestedDay = '';
/** The delay before a failed load is retried. */
const RETRY_MS = 5000;
addEventListener('hashchange', () => {
  requestedDay = '';
});

/** @param {string} day */
async function read(day) {
  requestedDay = day;
  const [bookings] = await Promise.all([
    bookingsOfDay(day),
    readCells(),
    readMedicines().then(() => Promise.all((medicineBox.medicines ?? []).map(each => readLots(each.medicineId)))),
  ]);
  snapshot = { day, at: now(), bookings };
  redraw();
}

const checkboxCell = () => html`<td class="blank"><i></i></td>`;

/**
 * @param {Booking} booking
 * @param {string} day
 */
const row = (booking, day) =>
  html`<tr>
    <td class="time">
      ${localDate(booking.start) < day ? '' : formatTime(booking.start)}–${
        lastDay(booking.end) > day
          ? html`${formatEnd(booking.end, () => '')}<small>${formatDay(lastDay(booking.end))}</small>`
          : formatEnd(booking.end, () => '')
      }
    </td>
    <td>
      <b>${bookingLabel(booking)}</b>${booking.sign ? html`<small>${booking.sign}</small>` : nothing}${
        booking.people > 1 ? html`<small>${texts.people(booking.people)}</small>` : nothing
      }
    </td>
    <td>${booking.residentName ?? ''}<small>${booking.deskCode ?? ''}</small></td>
    ${
      booking.state === 'in_use' || booking.state === 'overdue' ? html`<td class="blank">✓</td>` : checkboxCell()
    }${checkboxCell()}
    <td class="wide-cell"></td>
  </tr>`;

/**
 * @param {string} title
 * @param {string[]} headings
 * @param {unknown} rows
 */
const table = (title, headings, rows) =>
  html`<section>
    <h2>${title}</h2>
    <table>
      <thead>
        <tr>
          ${headings.map(
            head =>
              html`<th scope="col" class=${head === texts.remarks || head === texts.givenOut ? 'wide-cell' : ''}>
                ${head}
              </th>`,
          )}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>
  </section>`;

/** @param {string} day */
function printout(day) {
  const bookings = [
    ...facilityState.overdue.filter(late => !snapshot?.bookings.some(each => each.bookingId === late.bookingId)),
    ...(snapshot?.bookings ?? []),
  ]
    .filter(each => ['confirmed', 'in_use', 'overdue'].includes(each.state))
    .sort((a, b) => a.start.localeCompare(b.start));
  const headings = (/** @type {string} */ first, /** @type {string} */ second) => [
    texts.when,
    texts.what,
    texts.who,
    first,
    second,
    texts.remarks,
  ];
  const tools = bookings.filter(isToolBooking);
  const rooms = bookings.filter(each => !isToolBooking(each));
  const cells = (locker.cells ?? []).filter(cell => locker.holds.has(cell.label));
  const lots = (medicineBox.medicines ?? [])
    .flatMap(medicine =>
      (medicineBox.lots.get(medicine.medicineId) ?? []).filter(lot => lot.remaining).map(lot => ({ medicine, lot })),
    )
    .sort((a, b) => a.lot.expiresOn.localeCompare(b.lot.expiresOn));
  const availableUnits = [...facilityState.resources.values()]
    .filter(
      resource => resource.kind === 'items' && !isStall(resource) && !isHomeService(resource) && !resource.retired,
    )
    .map(resource => ({
      thing: resource,
      codes: resource.units
        .filter(unit => unit.status === 'on_shelf')
        .map(
          unit => (unit.code.startsWith(resource.name) && unit.code.slice(resource.name.length).trim()) || unit.code,
        ),
    }));
  return html`<article class="paper" tabindex="0">
    <h1>
      ${facilityState.profile && nameOf(facilityState.profile)}<small
        >${day}${commonTexts.comma}${commonTexts.days[(new Date(day).getUTCDay() + 6) % 7]} ·
        ${texts.asOf(formatTime(snapshot?.at ?? now()))}</small
      >
    </h1>
    ${
      tools.length
        ? table(
            texts.toolsOf,
            headings(texts.given, texts.returned),
            tools.map(each => row(each, day)),
          )
        : nothing
    }
    ${
      rooms.length
        ? table(
            rooms.every(isAttended) ? texts.what : texts.roomsOf,
            headings(texts.came, texts.left2),
            rooms.map(each => row(each, day)),
          )
        : nothing
    }
    ${bookings.length ? nothing : html`<p>${texts.nothingDue}</p>`}
    ${table(
      texts.without,
      [texts.when, texts.what, texts.who, texts.given, texts.returned, texts.remarks],
      [1, 2, 3, 4].map(
        () =>
          html`<tr>
            <td class="time">&nbsp;</td>
            <td></td>
            <td></td>
            ${checkboxCell()}${checkboxCell()}
            <td class="wide-cell"></td>
          </tr>`,
      ),
    )}
    ${
      availableUnits.length
        ? table(
            texts.onTheShelf,
            [texts.what, texts.single],
            availableUnits.map(
              ({ thing: resource, codes }) =>
                html`<tr>
                  <td><b>${nameOf(resource)}</b></td>
                  <td>${codes.join(commonTexts.comma) || texts.allOut}</td>
                </tr>`,
            ),
          )
        : nothing
    }
    ${
      cells.length
        ? table(
            texts.tabs.cells,
            [texts.cellName, texts.inIt, texts.since, texts.state, texts.remarks],
            cells.map(cell => {
              const hold = locker.holds.get(cell.label);
              return hold
                ? html`<tr>
                    <td><b>${cell.label}</b></td>
                    <td>${contentOf(hold)}</td>
                    <td>${relativeTime(hold.createdAt)}</td>
                    <td>${texts.holdStates[hold.state]}</td>
                    <td class="wide-cell"></td>
                  </tr>`
                : nothing;
            }),
          )
        : nothing
    }
    ${
      lots.length
        ? table(
            texts.tabs.medicine,
            [texts.what, texts.lotCode, texts.expiresOn, texts.leftOver, texts.givenOut],
            lots.map(
              ({ medicine, lot }) =>
                html`<tr class=${lot.recalled ? 'recalled' : ''}>
                  <td>
                    <b>${medicine.name}</b
                    ><small
                      >${lot.recalled ? texts.recalled(lot.recalled) : texts.perPerson(medicine.perPersonPerDay)}</small
                    >
                  </td>
                  <td>${lot.code}</td>
                  <td>${lot.expiresOn}</td>
                  <td>${lot.remaining}</td>
                  <td class="wide-cell"></td>
                </tr>`,
            ),
          )
        : nothing
    }
  </article>`;
}

/** @param {string} dayInUrl empty means today */
export function printoutPage(dayInUrl) {
  const day = dayOrToday(dayInUrl);
  if (requestedDay !== day)
    read(day).catch(failure => {
      showToast(errorMessage(failure));
      setTimeout(() => {
        requestedDay = '';
        redraw();
      }, RETRY_MS);
    });
  return html`<main>
    <div class="row wrap screen">
      <a class="button" href="#/day/${day}">${icon('back')}${commonTexts.back}</a
      ><button class="go grow" ?disabled=${snapshot?.day !== day} @click=${() => globalThis.print()}>
        ${texts.print}
      </button>
    </div>
    ${
      snapshot?.day === day
        ? printout(day)
        : html`<div class="card">
            <p class="ghost"></p>
            <p class="ghost"></p>
          </div>`
    }
  </main>`;
}
