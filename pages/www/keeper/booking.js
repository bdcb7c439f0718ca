/// One booking: all that is known of it, and what a keeper rarely does.
import { ask } from '../shared/api.js';
import { city } from '../shared/city.js';
import { draw, html, icon, nothing, sheet, tell } from '../shared/draw.js';
import { photosOf } from '../shared/photo.js';
import { clock, date, money, reason, say } from '../shared/words.js';
import { nextOf, whoOf } from './day.js';
import { approve, cancel, confirmForCash, depositOf, isUnderWay, once, refuse, settle } from './deeds.js';
import { bookingOf, isAttended, toDay, whatOf } from './house.js';
import { near, time } from './times.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Booking} Booking */

const REASONS = /** @type {const} */ (['unsuitable', 'needed_otherwise', 'not_for_this_resident', 'other']);
const SURE_FOR = 4000;

/** @type {typeof REASONS[number] | ''} why it is refused, once somebody wants to */
let why = '';
let isRefusing = false;
let note = '';
let isSure = false;
let wrong = '';

function close() {
  damages.clear();
  isRefusing = false;
  why = note = wrong = '';
  toDay();
}

const fail = (/** @type {unknown} */ failure) => { wrong = reason(failure); draw(); };

/** @param {Booking} booking */
const span = booking => `${near(date(booking.start))} ${clock(booking.start)} – ${time(booking.end, date(booking.start))}`;

/** The part of a fee paid in cash that is not charged after all. @param {Booking} booking */
const cashBack = booking => (booking.payments ?? [])
  .filter(each => each.purpose === 'fee' && each.method === 'cash' && ['captured', 'released'].includes(each.state))
  .reduce((sum, each) => sum + each.amount.amount - (each.taken?.amount ?? 0), 0);

/** @param {Booking} booking */
const facts = booking => html`<dl class="bill">
  <div><dt>${words.when}</dt><dd>${span(booking)}</dd></div>
  <div><dt>${words.who}</dt><dd>${whoOf(booking)}</dd></div>
  ${booking.sign ? html`<div><dt>${words.sign}</dt><dd class="sign">${booking.sign}</dd></div>` : nothing}
  ${booking.people > 1 ? html`<div><dt>${words.howMany}</dt><dd>${words.people(booking.people)}</dd></div>` : nothing}
  ${booking.charges?.fee.amount ? html`<div><dt>${words.fee}</dt><dd>${money(booking.charges.fee)}</dd></div>` : nothing}
  ${booking.charges?.deposit.amount ? html`<div><dt>${words.deposit}</dt><dd>${money(booking.charges.deposit)}</dd></div>` : nothing}
  ${cashBack(booking) ? html`<div><dt>${words.cashBack}</dt><dd>${money({ amount: cashBack(booking), currency: booking.charges?.fee.currency ?? city.currency })}</dd></div>` : nothing}
  ${booking.decideBy ? html`<div><dt>${words.decideBy}</dt><dd>${time(booking.decideBy)}</dd></div>` : nothing}
  ${booking.refused ? html`<div><dt>${words.refused}</dt><dd>${words.refusals[booking.refused.reason]}${booking.refused.note ? ` · ${booking.refused.note}` : ''}</dd></div>` : nothing}
</dl>`;

/** @typedef {import('../types.js').Damage} Damage */
/** What was reported, by booking. @type {Map<string, Damage[]>} */
const damages = new Map();

/** What is broken or missing, as the resident or the keeper told. @param {Booking} booking */
function damagesPart(booking) {
  const id = booking.bookingId;
  if (!damages.has(id)) {
    damages.set(id, []);
    ask('GET', `/v1/bookings/${id}/damages`).then(({ items }) => { damages.set(id, items); draw(); }, () => {});
  }
  return damages.get(id)?.map(damage => html`<p class="note hot">${icon('warn')}<span>${damage.description}${damage.kept?.amount ? html`<br>${words.kept(money(damage.kept))}` : nothing}</span></p><div class="row wrap photos">${photosOf(damage.photoIds ?? [], damage.description)}</div>`);
}

/** Whether somebody may have it. @param {string} id */
export function askSheet(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isBusy = isUnderWay(id);
  if (isRefusing) {
    return sheet(words.whyNot, html`
      <fieldset class="pair"><legend class="sr">${words.whyNot}</legend>${REASONS.map(each => html`<label class="pick line"><input type="radio" name="why" .checked=${why === each} @change=${() => { why = each; draw(); }}><span>${words.refusals[each]}</span></label>`)}</fieldset>
      <label class="field">${words.tellThem}<input maxlength="500" autocomplete="off" .value=${note} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { note = event.target.value; }}></label>
      <p class="wrong" role="alert">${wrong}</p>
      <button class="go big" ?disabled=${isBusy || !why} @click=${() => once(id, async () => { await refuse(booking, why, note.trim()); tell(words.isRefused); close(); }, fail)}>${words.refuse}</button>`, () => { isRefusing = false; draw(); });
  }
  return sheet(whatOf(booking), html`${facts(booking)}${booking.sign ? html`<p class="soft">${words.signIsPublic}</p>` : nothing}
    <p class="wrong" role="alert">${wrong}</p>
    <button class="go big" ?disabled=${isBusy} @click=${() => once(id, async () => { await approve(booking); tell(words.isApproved); close(); }, fail)}>${isBusy ? say.sending : words.approve}</button>
    <button ?disabled=${isBusy} @click=${() => { isRefusing = true; wrong = ''; draw(); }}>${words.refuse}</button>`, close);
}

/** What is free again cannot be taken back: tapped twice. @param {Booking} booking */
function callOff(booking) {
  if (!isSure) {
    isSure = true;
    setTimeout(() => { isSure = false; draw(); }, SURE_FOR);
    draw();
    return;
  }
  isSure = false;
  once(booking.bookingId, async () => { await cancel(booking); tell(words.isCancelled); close(); }, fail);
}

/** @param {string} id */
export function bookingSheet(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isBusy = isUnderWay(id);
  const next = nextOf(booking);
  const deposit = booking.state === 'completed' ? depositOf(booking) : undefined;
  const price = booking.dueAtCounter?.amount ?? (booking.charges?.fee.amount ?? 0) + (booking.charges?.deposit.amount ?? 0);
  return sheet(whatOf(booking), html`
    <p><span class="chip ${booking.state === 'overdue' ? 'hot' : ''}">${words.states[booking.state]}</span></p>
    ${facts(booking)}${damagesPart(booking)}
    <p class="wrong" role="alert">${wrong}</p>
    ${next && next.path !== 'booking' ? html`<a class="button go" href="#/${next.path}/${id}">${next.text}</a>` : nothing}
    ${booking.state === 'confirmed' && next?.path === 'booking' ? html`<a class="button" href="#/out/${id}">${isAttended(booking) ? words.letInByKey : words.handOutNow}</a>` : nothing}
    ${(booking.state === 'held' && price) || booking.dueAtCounter ? html`<button class="go" ?disabled=${isBusy} @click=${() => once(id, async () => { await confirmForCash(booking); close(); }, fail)}>${icon('till')}${words.gotCash(money({ amount: price, currency: booking.charges?.fee.currency ?? city.currency }))}</button>` : nothing}
    ${deposit ? html`<button class="go" ?disabled=${isBusy} @click=${() => once(id, async () => { await settle(booking, { amount: 0, currency: deposit.currency }); tell(words.allGoesBack); close(); }, fail)}>${words.giveBack(money(deposit))}</button><a class="button" href="#/back/${id}">${words.keepSome}</a>` : nothing}
    ${booking.state === 'confirmed' ? html`<a class="button" href="#/move/${id}">${words.move}</a>` : nothing}
    ${['held', 'confirmed'].includes(booking.state) ? html`<button class=${isSure ? 'hot' : ''} ?disabled=${isBusy} @click=${() => callOff(booking)}>${isSure ? words.surelyCancel : words.cancel}</button>` : nothing}`, close);
}
