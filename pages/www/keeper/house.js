/// What this page knows of its house, and how it learns it.
import { Away, Refused, all, ask, insist, now, send, sleep } from '../shared/api.js';
import { draw } from '../shared/draw.js';
import { isCareSlot, isStall } from '../shared/features.js';
import { nameOf } from '../shared/names.js';
import { date, later, liveIn, midnight } from '../shared/words.js';

/** @typedef {import('../types.js').Facility} Facility */
/** @typedef {import('../types.js').Resource} Resource */
/** @typedef {import('../types.js').Unit} Unit */
/** @typedef {import('../types.js').Booking} Booking */

const LOOK_EVERY = 5000;
const THINGS_EVERY = 60_000;

export const house = {
  id: '',
  /** An operator sets the facility up, but handles no bookings. */
  isOperator: false,
  /** Whether the keeper has other facilities too. */
  hasOthers: false,
  /** @type {Facility | null} */
  profile: null,
  /** Of the profile, to edit it. */
  tag: '',
  /** @type {Map<string, Resource>} rooms and tools, by id */
  things: new Map(),
  /** @type {Map<string, Unit>} the single ones of like tools, by id */
  units: new Map(),
  /** Which day is looked at. */
  day: '',
  /** @type {Booking[] | null} of that day */
  bookings: null,
  /** @type {Booking[]} */
  overdue: [],
  /** @type {Booking[]} wait for the keeper's approval */
  asked: [],
  /** @type {import('../types.js').UnsentCode[]} door codes that did not reach their lock */
  unsent: [],
};

export const today = () => date(now());

/** @param {string} id */
export async function enter(id) {
  house.id = id;
  await Promise.all([readProfile(), readThings()]);
  house.day = today();
  if (!house.isOperator) keepLooking();
}

export async function readProfile() {
  const answer = await send('GET', `/v1/facilities/${house.id}`);
  house.tag = answer.headers.get('ETag') ?? '';
  const profile = /** @type {Facility} */ (await answer.json());
  house.profile = profile;
  liveIn(profile.zone);
  draw();
}

/** @param {Facility['hours']} hours */
export async function saveHours(hours) {
  if (!house.profile) return;
  const { name, address, location: at, zone, fairUse, retired } = house.profile;
  try {
    await insist('PUT', `/v1/facilities/${house.id}`, { name, address, location: at, zone, hours, fairUse, retired }, { match: house.tag });
  } catch (failure) {
    // The next try goes on from what it is now.
    if (failure instanceof Refused && failure.status === 412) await readProfile();
    throw failure;
  }
  await readProfile();
}

export async function readThings() {
  /** @type {{items: Resource[]}} */
  const { items } = await ask('GET', `/v1/facilities/${house.id}/resources`);
  house.things = new Map(items.map(thing => [thing.resourceId, thing]));
  house.units = new Map(items.flatMap(thing => thing.units).map(unit => [unit.unitId, unit]));
  thingsReadAt = Date.now();
  draw();
}

let thingsReadAt = 0;

async function keepLooking() {
  for (;;) {
    if (!document.hidden) await look().catch(() => {});
    await sleep(LOOK_EVERY);
  }
}

/** One after the other: a page has one open request. */
export async function look() {
  await readDay();
  house.overdue = await all(`/v1/bookings?facilityId=${house.id}&state=overdue`);
  house.asked = await all(`/v1/bookings?facilityId=${house.id}&state=requested`);
  const hasLocks = [...house.things.values()].some(thing => thing.lockId);
  house.unsent = hasLocks ? (await ask('GET', `/v1/facilities/${house.id}/unsent-codes`)).items : [];
  draw();
  if (Date.now() - thingsReadAt > THINGS_EVERY) await readThings();
}

async function readDay() {
  const { day } = house;
  const bookings = await dayOf(day);
  // Somebody may have turned the page meanwhile.
  if (day === house.day) house.bookings = bookings;
  draw();
}

/** What touches a day. @param {string} day @returns {Promise<Booking[]>} */
export const dayOf = day => all(`/v1/bookings?facilityId=${house.id}&from=${instant(midnight(day))}&until=${instant(midnight(later(day, 1)))}`);

const instant = (/** @type {number} */ ms) => new Date(ms).toISOString();

/** @param {string} day */
export function turnTo(day) {
  if (day === house.day) return;
  house.day = day;
  house.bookings = null;
  readDay().catch(() => {});
}

/** Back to the list of the day that is looked at. */
export const toDay = () => location.replace(house.day === today() ? '#/' : `#/day/${house.day}`);

/** What an answer says of a booking counts at once. @param {Booking} next */
export function replace(next) {
  const without = (/** @type {Booking[]} */ list) => list.filter(each => each.bookingId !== next.bookingId);
  house.bookings = house.bookings?.map(each => (each.bookingId === next.bookingId ? next : each)) ?? null;
  house.overdue = next.state === 'overdue' ? house.overdue : without(house.overdue);
  house.asked = next.state === 'requested' ? house.asked : without(house.asked);
  if (found?.bookingId === next.bookingId) found = next;
  draw();
}

const known = () => [...house.overdue, ...house.asked, ...(house.bookings ?? [])];

/** @type {Booking | undefined} that somebody came to by a link */
let found;

/** By its id; asked for if it is not of the day. @param {string} id */
export function bookingOf(id) {
  const booking = known().find(each => each.bookingId === id) ?? (found?.bookingId === id ? found : undefined);
  if (!booking && house.bookings && !asking.has(id)) {
    asking.add(id);
    ask('GET', `/v1/bookings/${id}`).then(answer => { found = answer; draw(); }, failure => { if (failure instanceof Away) asking.delete(id); });
  }
  return booking;
}

/** @type {Set<string>} */
const asking = new Set();

/** Who has each unit now. @returns {Map<string, Booking>} by unit */
export const holders = () => new Map(known().flatMap(booking => booking.lines.flatMap(line => line.units.filter(unit => unit.out).map(unit => /** @type {[string, Booking]} */ ([unit.unitId, booking])))));

/** @param {Booking} booking */
export const isOfTools = booking => booking.lines.map(line => house.things.get(line.resourceId)).some(thing => thing?.kind === 'items' && !isStall(thing));

/** Whether the resident arrives at a stall or a care slot, which has no door to open. @param {Booking} booking */
export const isAttended = booking => booking.lines.map(line => house.things.get(line.resourceId)).every(thing => isStall(thing) || isCareSlot(thing));

/** @param {string} resourceId */
export const thingName = resourceId => nameOf(house.things.get(resourceId) ?? { name: '' });

/** A tool by what is written on it, with its kind unless that is written there, too. @param {string} id */
export function codeOf(id) {
  const unit = house.units.get(id);
  const name = thingName(unit?.resourceId ?? '');
  return !unit ? '' : unit.code.startsWith(name) ? unit.code : `${name} ${unit.code}`;
}

/** What it is of. @param {Booking} booking */
export const whatOf = booking => booking.lines
  .map(line => line.units.map(unit => codeOf(unit.unitId)).filter(Boolean).join(', ') || thingName(line.resourceId)).join(' + ');
