/// Handing out, in two taps; and letting somebody into a room.
import { Away, ask } from '../shared/api.js';
import { draw, html, icon, nothing, sheet, tell } from '../shared/draw.js';
import { isStall } from '../shared/features.js';
import { clock, date, inThrees, money, reason, say } from '../shared/words.js';
import { whoOf } from './day.js';
import { confirmForCash, depositOf, handOut, isUnderWay, once, openDoor } from './deeds.js';
import { bookingOf, codeOf, holders, house, isOfTools, toDay, whatOf, thingName } from './house.js';
import { time } from './times.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {Booking['lines'][number]} Line */

/** What lies on the counter, by line; until somebody taps, what was planned. @type {Map<string, string[]>} */
const chosen = new Map();
let wrong = '';
/** What to type at a door that does not open from here. */
let doorCode = '';

/** @param {Booking} booking @param {Line} line */
const keyOf = (booking, line) => `${booking.bookingId} ${line.resourceId}`;

/** What can be given of a kind, as it is numbered. @param {Line} line */
const shelf = line => (house.things.get(line.resourceId)?.units ?? []).filter(unit => !unit.retired && unit.condition !== 'damaged').sort((a, b) => a.code.localeCompare(b.code, say.language, { numeric: true }));

/** What was planned may not have come back: then another one. @param {Booking} booking @param {Line} line */
function unitsOf(booking, line) {
  const laid = chosen.get(keyOf(booking, line));
  if (laid) return laid;
  const planned = line.units.map(unit => unit.unitId);
  const isIn = shelf(line).map(unit => unit.unitId).filter(id => !holders().has(id));
  return [...isIn.filter(id => planned.includes(id)), ...isIn.filter(id => !planned.includes(id))].slice(0, line.quantity);
}

export function close() {
  chosen.clear();
  wrong = '';
  doorCode = '';
  toDay();
}

/** One more on the counter: the first goes back to its shelf if there are too many. @param {Booking} booking @param {Line} line @param {string} id */
function lay(booking, line, id) {
  const before = unitsOf(booking, line);
  chosen.set(keyOf(booking, line), before.includes(id) ? before.filter(each => each !== id) : [...before, id].slice(-line.quantity));
  wrong = '';
  draw();
}

/** @param {Booking} booking @param {Line} line */
function counter(booking, line) {
  const thing = house.things.get(line.resourceId);
  if (thing?.kind !== 'items') return nothing;
  const out = holders();
  const laid = unitsOf(booking, line);
  return html`<fieldset class="row wrap"><legend>${isStall(thing) ? words.whichStall : line.quantity > 1 ? words.whichOnes(thingName(thing.resourceId), line.quantity) : words.whichOne}</legend>
    ${shelf(line).map(unit => html`<label class="pick"><input type=${line.quantity > 1 ? 'checkbox' : 'radio'} name=${line.resourceId} ?autofocus=${laid.includes(unit.unitId)} .checked=${laid.includes(unit.unitId)} ?disabled=${out.has(unit.unitId)} @change=${() => lay(booking, line, unit.unitId)}><span>${unit.code}${out.has(unit.unitId) ? html`<small>${isStall(thing) ? words.states.in_use : words.isOut}</small>` : nothing}</span></label>`)}</fieldset>`;
}

/** @param {Booking} booking */
function give(booking) {
  const units = booking.lines.flatMap(line => (house.things.get(line.resourceId)?.kind === 'items' ? unitsOf(booking, line) : []));
  const what = isOfTools(booking) ? units.map(id => codeOf(id)).join(', ') : whatOf(booking);
  once(booking.bookingId, async () => {
    await handOut(booking, units);
    tell(isOfTools(booking) ? words.isHandedOut(what) : words.isLetIn(what));
    if (location.hash.endsWith(booking.bookingId)) close();
  }, failure => { wrong = reason(failure); draw(); });
}

/** @param {Booking} booking */
const takeCash = booking => once(booking.bookingId, () => confirmForCash(booking), failure => { wrong = reason(failure); draw(); });

/** A lock that does not answer opens by the resident's code. @param {Booking} booking */
const openFromHere = booking => once(booking.bookingId, async () => {
  try {
    await openDoor(booking);
    tell(words.isOpen(whatOf(booking)));
    close();
  } catch (failure) {
    if (!(failure instanceof Away)) throw failure;
    doorCode = (await ask('GET', `/v1/bookings/${booking.bookingId}/access-code`)).code;
  }
}, failure => { wrong = reason(failure); draw(); });

/** @param {string} id */
export function handSheet(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isTool = isOfTools(booking);
  const hasLock = booking.lines.some(line => house.things.get(line.resourceId)?.lockId);
  const isShort = booking.lines.some(line => house.things.get(line.resourceId)?.kind === 'items' && unitsOf(booking, line).length < line.quantity);
  const deposit = depositOf(booking);
  const isBusy = isUnderWay(booking.bookingId);
  return sheet(booking.lines.map(line => thingName(line.resourceId)).join(' + '), html`
    <p class="row wrap">${icon('user')}<span class="grow">${whoOf(booking)}<small class="line">${clock(booking.start)} – ${time(booking.end, date(booking.start))}${booking.people > 1 ? `${say.comma}${words.people(booking.people)}` : ''}</small></span>
      ${deposit ? html`<span class="chip">${words.depositHeld(money(deposit))}</span>` : nothing}</p>
    ${booking.lines.map(line => counter(booking, line))}
    ${doorCode ? html`<section class="card"><h3>${words.typeAtDoor}</h3><p class="digits mid">${inThrees(doorCode)}</p></section>` : nothing}
    <p class="wrong" role="alert">${wrong}</p>
    ${booking.dueAtCounter ? html`<p class="note">${icon('till')}<span>${words.cashFirst(money(booking.dueAtCounter))}</span></p>
      <button class="go big" ?disabled=${isBusy} @click=${() => takeCash(booking)}>${words.gotCash(money(booking.dueAtCounter))}</button>`
      : hasLock && !isTool ? html`<button class="go big" ?disabled=${isBusy} @click=${() => openFromHere(booking)}>${words.openDoor}</button><button ?disabled=${isBusy} @click=${() => give(booking)}>${words.letInByKey}</button>`
      : html`<button class="go big" ?disabled=${isBusy || isShort} @click=${() => give(booking)}>${isBusy ? say.sending : isTool ? words.handOut : words.letInByKey}</button>`}`, close);
}
