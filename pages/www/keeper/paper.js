/// The whole day on paper, for when there is no power: who gets what, what is in the lockers, and the medicine.
import { now } from '../shared/api.js';
import { draw, html, icon, nothing, tell } from '../shared/draw.js';
import { isStall } from '../shared/features.js';
import { clock, date, dayName, reason, say } from '../shared/words.js';
import { contentOf, locker, readCells } from './cells.js';
import { dayOf, holders, house, isAttended, isOfTools, today, whatOf } from './house.js';
import { box, readLots, readMedicines } from './medicine.js';
import { time } from './times.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Booking} Booking */

/** @type {{day: string, at: number, bookings: Booking[]} | null} */
let sheet = null;
let isReading = '';
/** Without an answer it is asked for again, in ms. */
const AGAIN = 5000;
addEventListener('hashchange', () => { isReading = ''; });

/** @param {string} day */
async function read(day) {
  isReading = day;
  const [bookings] = await Promise.all([dayOf(day), readCells(), readMedicines().then(() => Promise.all((box.medicines ?? []).map(each => readLots(each.medicineId))))]);
  sheet = { day, at: now(), bookings };
  draw();
}

const square = () => html`<td class="blank"><i></i></td>`;

/** @param {Booking} booking @param {string} day */
const row = (booking, day) => html`<tr>
  <td class="time">${date(booking.start) < day ? '' : clock(booking.start)}–${date(booking.end) > day ? html`${clock(booking.end)}<small>${dayName(date(booking.end))}</small>` : clock(booking.end)}</td>
  <td><b>${whatOf(booking)}</b>${booking.sign ? html`<small>${booking.sign}</small>` : nothing}${booking.people > 1 ? html`<small>${words.people(booking.people)}</small>` : nothing}</td>
  <td>${booking.residentName ?? ''}<small>${booking.deskCode ?? ''}</small></td>
  ${booking.state === 'in_use' || booking.state === 'overdue' ? html`<td class="blank">✓</td>` : square()}${square()}<td class="wide-cell"></td></tr>`;

/** @param {string} title @param {string[]} heads @param {unknown} rows */
const table = (title, heads, rows) => html`<section><h2>${title}</h2><table><thead><tr>${heads.map(head => html`<th scope="col" class=${head === words.remarks || head === words.givenOut ? 'wide-cell' : ''}>${head}</th>`)}</tr></thead><tbody>${rows}</tbody></table></section>`;

/** @param {string} day */
function paper(day) {
  const bookings = [...house.overdue.filter(late => !sheet?.bookings.some(each => each.bookingId === late.bookingId)), ...(sheet?.bookings ?? [])]
    .filter(each => ['confirmed', 'in_use', 'overdue'].includes(each.state)).sort((a, b) => a.start.localeCompare(b.start));
  const heads = (/** @type {string} */ first, /** @type {string} */ second) => [words.when, words.what, words.who, first, second, words.remarks];
  const tools = bookings.filter(isOfTools);
  const rooms = bookings.filter(each => !isOfTools(each));
  const cells = (locker.cells ?? []).filter(cell => locker.holds.has(cell.label));
  const lots = (box.medicines ?? []).flatMap(medicine => (box.lots.get(medicine.medicineId) ?? []).filter(lot => lot.remaining).map(lot => ({ medicine, lot }))).sort((a, b) => a.lot.expiresOn.localeCompare(b.lot.expiresOn));
  const isIn = [...house.things.values()].filter(thing => thing.kind === 'items' && !isStall(thing) && !thing.retired).map(thing => ({ thing, codes: thing.units.filter(unit => !unit.retired && unit.condition !== 'damaged' && !holders().has(unit.unitId)).map(unit => (unit.code.startsWith(thing.name) && unit.code.slice(thing.name.length).trim()) || unit.code) }));
  return html`<article class="paper" tabindex="0">
    <h1>${house.profile?.name}<small>${day}${say.comma}${say.days[(new Date(day).getUTCDay() + 6) % 7]} · ${words.asOf(clock(sheet?.at ?? now()))}</small></h1>
    ${tools.length ? table(words.toolsOf, heads(words.given, words.returned), tools.map(each => row(each, day))) : nothing}
    ${rooms.length ? table(rooms.every(isAttended) ? words.what : words.roomsOf, heads(words.came, words.left2), rooms.map(each => row(each, day))) : nothing}
    ${bookings.length ? nothing : html`<p>${words.nothingDue}</p>`}
    ${table(words.without, [words.when, words.what, words.who, words.given, words.returned, words.remarks], [1, 2, 3, 4].map(() => html`<tr><td class="time">&nbsp;</td><td></td><td></td>${square()}${square()}<td class="wide-cell"></td></tr>`))}
    ${isIn.length ? table(words.onTheShelf, [words.what, words.single], isIn.map(({ thing, codes }) => html`<tr><td><b>${thing.name}</b></td><td>${codes.join(say.comma) || words.allOut}</td></tr>`)) : nothing}
    ${cells.length ? table(words.tabs.cells, [words.cellName, words.inIt, words.since, words.state, words.remarks], cells.map(cell => { const hold = locker.holds.get(cell.label); return hold ? html`<tr><td><b>${cell.label}</b></td><td>${contentOf(hold)}</td><td>${time(hold.createdAt)}</td><td>${words.holdStates[hold.state]}</td><td class="wide-cell"></td></tr>` : nothing; })) : nothing}
    ${lots.length ? table(words.tabs.medicine, [words.what, words.lotCode, words.expiresOn, words.leftOver, words.givenOut], lots.map(({ medicine, lot }) => html`<tr class=${lot.recalled ? 'recalled' : ''}><td><b>${medicine.name}</b><small>${lot.recalled ? words.recalled(lot.recalled) : words.perPerson(medicine.perPersonPerDay)}</small></td><td>${lot.code}</td><td>${lot.expiresOn}</td><td>${lot.remaining}</td><td class="wide-cell"></td></tr>`)) : nothing}
  </article>`;
}

/** @param {string} asked a day; today if there is none */
export function paperPage(asked) {
  const day = asked || today();
  if (isReading !== day) read(day).catch(failure => { tell(reason(failure)); setTimeout(() => { isReading = ''; draw(); }, AGAIN); });
  return html`<main>
    <div class="row wrap screen"><a class="button" href="#/day/${day}">${icon('back')}${say.back}</a><button class="go grow" ?disabled=${sheet?.day !== day} @click=${() => globalThis.print()}>${words.print}</button></div>
    ${sheet?.day === day ? paper(day) : html`<div class="card"><p class="ghost"></p><p class="ghost"></p></div>`}
  </main>`;
}
