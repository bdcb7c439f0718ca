/// A day on one list: what waits for the keeper, then what is due by the clock.
import { now } from '../shared/api.js';
import { draw, html, icon, live, nothing, repeat } from '../shared/draw.js';
import { aLine, later } from '../shared/later.js';
import { scan } from '../shared/scan.js';
import { clock, date, dayName, later as addDays, midnight, money, say } from '../shared/words.js';
import { depositOf, isUnderWay } from './deeds.js';
import { holders, house, isAttended, isOfTools, today, turnTo, whatOf } from './house.js';
import { near, time } from './times.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Booking} Booking */

const SHOWN = 60;
const HOUR = 3_600_000;
const OVER = ['completed', 'expired', 'refused', 'cancelled', 'no_show'];

const lock = later(() => import('./lock/lock.js'), aLine);

let search = '';
let isAllShown = false;
let isOverShown = false;

/** @param {string} text */
const plain = text => text.normalize('NFKC').toLowerCase().trim();

/** Who comes, and what they show. @param {Booking} booking */
export const whoOf = booking => [booking.residentName ?? words.resident, booking.deskCode].filter(Boolean).join(' · ');

/** What happens next, at which time of the day that is looked at. @param {Booking} booking */
const nextAt = booking => Date.parse(['in_use', 'overdue'].includes(booking.state) || OVER.includes(booking.state) ? booking.end : booking.start);

/** @param {number} at */
const timeOf = at => (date(at) === house.day ? clock(at) : html`${near(date(at))}<small class="line">${clock(at)}</small>`);

/** What a booking waits for, and where that is done. @param {Booking} booking @returns {{path: string, text: string, isDue: boolean} | null} */
export function nextOf(booking) {
  const isTool = isOfTools(booking);
  if (booking.state === 'requested') return { path: 'ask', text: words.look, isDue: false };
  if (booking.state === 'overdue' || booking.state === 'in_use') return { path: 'back', text: isTool ? words.takeBack : words.finish, isDue: false };
  if (booking.state === 'confirmed') return Date.parse(booking.start) - now() < HOUR ? { path: 'out', text: isTool ? words.handOut : isAttended(booking) ? words.came : words.letIn, isDue: true } : { path: 'booking', text: words.look, isDue: false };
  return null;
}

/** @param {Booking} booking */
function row(booking) {
  const next = nextOf(booking);
  const late = Math.max(1, Math.floor((now() - Date.parse(booking.end)) / 60_000));
  const detail = booking.state === 'overdue' ? html`<small class="hot">${whoOf(booking)}${say.comma}${words.late(late)}</small>`
    : booking.state === 'requested' ? html`<small>${booking.residentName ?? words.resident}${say.comma}${time(booking.start)}${booking.decideBy ? html`<br>${words.answerBy(time(booking.decideBy))}` : nothing}</small>`
    : html`<small>${whoOf(booking)}${isOfTools(booking) ? '' : `${say.comma}${words.until(time(booking.end, house.day))}`}</small>`;
  const isWaiting = booking.state === 'overdue' || booking.state === 'requested';
  return html`<li>${isWaiting ? nothing : html`<time>${timeOf(nextAt(booking))}</time>`}<span class="grow"><b>${whatOf(booking)}</b>${detail}${booking.sign ? html`<small class="sign">${booking.sign}</small>` : nothing}${booking.dueAtCounter ? html`<small class="hot">${words.toPay(money(booking.dueAtCounter))}</small>` : nothing}</span>
    ${next ? html`<a class="button ${next.isDue ? 'go' : ''}" href="#/${next.path}/${booking.bookingId}" aria-disabled=${isUnderWay(booking.bookingId) || nothing}>${isUnderWay(booking.bookingId) ? say.sending : next.text}</a>` : html`<a href="#/booking/${booking.bookingId}">${words.states[booking.state]}</a>`}</li>`;
}

/** @param {Booking} booking */
const overRow = booking => html`<li class="over"><time>${timeOf(nextAt(booking))}</time><span class="grow"><b>${whatOf(booking)}</b><small>${whoOf(booking)}</small></span><a href="#/booking/${booking.bookingId}">${words.states[booking.state]}</a></li>`;

/** By the resident's code or name, or by what is written on the thing. @param {Booking} booking @param {string} wanted */
const isFound = (booking, wanted) => plain(booking.deskCode ?? '').startsWith(wanted) || plain(booking.residentName ?? '').includes(wanted) || plain(whatOf(booking)).includes(wanted);

/** Whom a code is of, which a scanner types with Enter: that booking's next step opens. */
function open() {
  const wanted = plain(search);
  if (!wanted) return;
  const known = [...house.overdue, ...house.asked, ...(house.bookings ?? [])].filter(each => !OVER.includes(each.state));
  const unit = [...house.units.values()].find(each => plain(each.code) === wanted);
  const hits = known.filter(each => isFound(each, wanted));
  const booking = (unit && holders().get(unit.unitId)) ?? known.find(each => plain(each.deskCode ?? '') === wanted) ?? (hits.length === 1 ? hits[0] : undefined);
  const next = booking && nextOf(booking);
  if (!next) return;
  search = '';
  location.hash = `#/${next.path}/${booking.bookingId}`;
}

const finder = () => html`<form class="find" role="search" @submit=${(/** @type {SubmitEvent} */ event) => { event.preventDefault(); open(); }}>${icon('key')}
  <input type="search" aria-label=${words.find} placeholder=${words.find} autocomplete="off" autocapitalize="characters" enterkeyhint="go" .value=${live(search)} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { search = event.target.value; draw(); }}>${scan(code => { search = code; open(); draw(); })}</form>`;

const days = () => html`<nav class="row days-row" aria-label=${words.otherDays}>
  <a class="button square" href="#/day/${addDays(house.day, -1)}" aria-label=${words.dayBefore}>${icon('back')}</a>
  <input class="grow" type="date" aria-label=${words.day} .value=${live(house.day)} @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { if (event.target.value) location.hash = `#/day/${event.target.value}`; }}>
  <a class="button square" href="#/day/${addDays(house.day, 1)}" aria-label=${words.dayAfter}>${icon('go')}</a>
  ${house.day === today() ? nothing : html`<a class="button" href="#/">${say.today}</a>`}
</nav>`;

/** @param {string} title @param {string} id @param {Booking[]} bookings @param {import('../shared/draw.js').Part} [more] */
const section = (title, id, bookings, more = nothing) => (bookings.length ? html`<section class="stack" aria-labelledby=${id}><h2 id=${id}>${title}</h2>
  <ul class="card list hours">${repeat(bookings, each => each.bookingId, row)}</ul>${more}</section>` : nothing);

/** Deposits that are still held though all is back. @param {Booking} booking */
const isToSettle = booking => booking.state === 'completed' && !!depositOf(booking);

/** @param {string} [day] @param {import('../shared/draw.js').Part} [links] shown below the list */
export function dayPage(day = today(), links = nothing) {
  turnTo(day);
  const wanted = plain(search);
  const match = (/** @type {Booking} */ booking) => !wanted || isFound(booking, wanted);
  const isToday = day === today();
  const waiting = isToday || wanted ? [...house.overdue.sort((a, b) => a.end.localeCompare(b.end)), ...house.asked.sort((a, b) => (a.decideBy ?? a.start).localeCompare(b.decideBy ?? b.start))].filter(match) : [];
  const bookings = (house.bookings ?? []).filter(match).sort((a, b) => nextAt(a) - nextAt(b));
  const end = midnight(addDays(day, 1));
  const due = bookings.filter(each => ['held', 'confirmed', 'in_use'].includes(each.state) && nextAt(each) < end);
  const out = bookings.filter(each => each.state === 'in_use' && nextAt(each) >= end);
  const settled = bookings.filter(isToSettle);
  const over = bookings.filter(each => OVER.includes(each.state) && !isToSettle(each));
  const shown = isAllShown ? due : due.slice(0, SHOWN);
  return html`<main class="narrow">
    ${finder()}
    ${house.unsent.length ? lock(({ unsentPart }) => unsentPart(house.unsent)) : nothing}
    ${section(words.waiting, 'waiting', waiting)}
    ${settled.length ? html`<section class="stack" aria-labelledby="deposits"><h2 id="deposits">${words.deposits}</h2><ul class="card list">${settled.map(each => html`<li><span class="grow"><b>${whatOf(each)}</b><small>${whoOf(each)}</small></span><a class="button" href="#/booking/${each.bookingId}">${words.look}</a></li>`)}</ul></section>` : nothing}
    ${section(isToday ? words.comingUp : dayName(day), 'due', shown, due.length > shown.length ? html`<button @click=${() => { isAllShown = true; draw(); }}>${words.showAll(due.length)}</button>` : nothing)}
    ${house.bookings === null ? html`<div class="card"><p class="ghost"></p><p class="ghost"></p></div>`
      : due.length || waiting.length ? nothing : html`<div class="card empty">${icon(wanted ? 'search' : 'check')}<p><b>${wanted ? words.nobodyFound : words.nothingDue}</b></p><p class="soft">${wanted ? words.nobodyFoundWhy : words.nothingDueYet}</p></div>`}
    ${section(words.outLonger, 'out', out)}
    ${over.length ? html`<details .open=${isOverShown || !!wanted} @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ event) => { isOverShown = event.target.open; draw(); }}><summary>${words.over(over.length)}</summary>
      ${isOverShown || wanted ? html`<ul class="card list hours">${repeat(over.slice(0, 200), each => each.bookingId, overRow)}</ul>` : nothing}</details>` : nothing}
    ${links}${days()}
  </main>`;
}
