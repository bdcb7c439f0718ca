/// Booking a care slot for a member, with the member's consent.
import { WallClock, allTimes } from '../../resident/borrow/times.js';
import { Refused, ask, insist, now } from '../../shared/api.js';
import { words } from '../../shared/care/words.js';
import { answersOf, fieldPart } from '../../shared/deed.js';
import { draw, html, nothing, repeat, sheet, tell } from '../../shared/draw.js';
import { isCareSlot } from '../../shared/features.js';
import { freshBy } from '../../shared/fresh.js';
import { nameOf } from '../../shared/names.js';
import { clock, later, reason, say } from '../../shared/words.js';
import { isUnderWay, once } from '../deeds.js';
import { house, today } from '../house.js';
import { memberName } from './members.js';

/** @typedef {import('../../types.js').FacilityMember} Member */
/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {{member: Member, resourceId: string, day: string, wrong: string}} Draft */

const read = freshBy(path => ask('GET', path), 15);

/** @type {Draft | null} */
let draft = null;
addEventListener('hashchange', () => { draft = null; });

/** @param {Member} member */
export const slotsFor = member => [...house.things.values()]
  .filter(thing => isCareSlot(thing) && !thing.retired && (!thing.rules.groups?.length || thing.rules.groups.some(group => member.groups.includes(group))));

/** @param {Member} member */
export function beginBooking(member) {
  draft = { member, resourceId: '', day: later(today(), 1), wrong: '' };
  draw();
}

const iso = (/** @type {number} */ at) => new Date(at).toISOString();

/** @param {Draft} shown @param {Resource} slot @param {import('../../shared/deed.js').Answers} answers @param {string} freeTimes their path */
const book = (shown, slot, { start, by }, freeTimes) => once('care', async () => {
  const { bookingId, charges } = await insist('POST', '/v1/bookings', {
    residentId: shown.member.residentId, residentName: shown.member.name, consent: { by, at: iso(now()) },
    start: iso(Number(start)), end: iso(Number(start) + slot.rules.minMinutes * 60_000), lines: [{ resourceId: slot.resourceId }],
  });
  read(freeTimes).look();
  // If the keeper has given the slot a price, the booking's sheet takes the cash.
  if (!charges) tell(words.booked((await insist('POST', `/v1/bookings/${bookingId}/confirm`, {})).deskCode));
  location.hash = charges ? `#/booking/${bookingId}` : `#/day/${shown.day}`;
}, failure => {
  shown.wrong = failure instanceof Refused && failure.code === 'weekly_limit_reached' ? words.limitReached : reason(failure);
  read(freeTimes).look();
});

export function bookingSheet() {
  const shown = draft;
  const slots = shown ? slotsFor(shown.member) : [];
  const slot = slots.find(each => each.resourceId === shown?.resourceId) ?? slots[0];
  if (!shown || !slot || !house.profile) return nothing;
  const wall = new WallClock(house.profile.zone);
  const path = `/v1/resources/${slot.resourceId}/availability?from=${iso(wall.at(shown.day))}&until=${iso(wall.at(later(shown.day, 2)))}`;
  const { value, wrong } = read(path);
  const times = value ? allTimes({ rules: slot.rules, hours: house.profile.hours, wall, free: value.free, minutes: slot.rules.minMinutes, now: now() }, shown.day) : [];
  /** @param {Event & {target: HTMLInputElement}} event */
  const change = ({ target: { name, value: typed } }) => {
    if (name === 'resourceId' || (name === 'day' && /^2\d{3}-/.test(typed))) shown[name] = typed;
    shown.wrong = '';
    draw();
  };
  return sheet(words.bookFor(memberName(shown.member)), html`<form class="stack" @change=${change} @submit=${(/** @type {SubmitEvent} */ event) => book(shown, slot, answersOf(event), path)}>
    ${fieldPart({ name: 'resourceId', label: words.slot, kind: 'choice', value: slot.resourceId, options: slots.map(each => [each.resourceId, nameOf(each)]) })}
    ${fieldPart({ name: 'day', label: words.day, kind: 'date', value: shown.day })}
    ${times.length ? html`<label class="field">${words.time}<select name="start">${repeat(times, time => time.start, time => html`<option value=${time.start}>${clock(time.start)}–${clock(time.end)}</option>`)}</select></label>`
      : value || wrong ? html`<p class="soft">${value ? words.nothingFree : reason(wrong)}</p>` : html`<p class="ghost"></p>`}
    ${fieldPart({ name: 'by', label: words.consent, kind: 'choice', options: Object.entries(words.consents) })}
    <p class="wrong" role="alert">${shown.wrong}</p>
    <button class="go big" ?disabled=${!times.length || isUnderWay('care')}>${isUnderWay('care') ? say.sending : words.confirm}</button></form>`, () => { draft = null; draw(); });
}
