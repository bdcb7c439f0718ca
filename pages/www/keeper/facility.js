/// The keeper app's state, and the requests that load and change it.
import { UnavailableError, requestJson, now, sleep } from '../shared/api.js';
import { redraw } from '../shared/render.js';
import { isCareSlot, isStall } from '../shared/features.js';
import { nameOf } from '../shared/names.js';
import { localDate, addDays, setTimeZone, startOfDay } from '../shared/i18n.js';
import { fetchAll } from '../shared/lists.js';
import { withBookings, withResources } from './merge.js';

/** @typedef {import('../types.js').Facility} Facility */
/** @typedef {import('../types.js').Resource} Resource */
/** @typedef {import('../types.js').Unit} Unit */
/** @typedef {import('../types.js').Booking} Booking */

const POLL_MS = 5000;
/** A worker's page loads her few visits whole. */
const WORKER_POLL_MS = 20_000;

export const facilityState = {
  id: '',
  /** An operator sets the facility up, but handles no bookings. */
  isOperator: false,
  /** @type {string[]} the home services of a worker, who sees only their visits; empty for a keeper */
  services: [],
  /** Whether the keeper has other facilities too. */
  hasOthers: false,
  /** The keeper's own name, which a resident sees when the keeper leaves for a visit. */
  keeperName: '',
  /** @type {Facility | null} */
  profile: null,

  /** @type {Map<string, Resource>} rooms and tools, by id */
  resources: new Map(),
  /** @type {Map<string, Unit>} the single pieces of all tools, by id */
  units: new Map(),
  /** The day that is shown. */
  day: '',
  /** The Monday of the week that is shown instead of a day, or empty. */
  week: '',
  /** @type {{monday: string, bookings: Booking[]} | null} the week that was last shown */
  loadedWeek: null,
  /** @type {unknown} why the last update failed; null if it succeeded */
  failure: null,
  /** Whether the facility has medicines and locker cells. It counts as having them if a request for them fails. */
  has: { medicine: true, cells: true },
  /** @type {Booking[] | null} the bookings of the shown day */
  bookings: null,
  /** Whether the overdue and requested bookings have loaded too. */
  hasAllLists: false,
  /** @type {Booking[]} */
  overdue: [],
  /** @type {Booking[]} bookings that wait for the keeper's approval */
  requested: [],
  /** @type {import('../types.js').UnsentCode[]} door codes that did not reach their lock */
  unsent: [],
};

export const isWorker = () => facilityState.services.length > 0;

export const today = () => localDate(now());

/** @param {string} id */
export async function loadFacility(id) {
  facilityState.id = id;
  await Promise.all([readProfile(), readChanges(), facilityState.isOperator || isWorker() || readParts()]);
  facilityState.day = today();
  if (!facilityState.isOperator) pollBookings();
}

async function readParts() {
  const hasAny = (/** @type {Promise<{items: {retired?: boolean}[]}>} */ list) =>
    list.then(
      ({ items }) => items.some(each => !each.retired),
      () => true,
    );
  const [medicine, cells] = await Promise.all([
    hasAny(requestJson('GET', `/v1/facilities/${facilityState.id}/medicines`)),
    hasAny(requestJson('GET', `/v1/facilities/${facilityState.id}/cells`)),
  ]);
  facilityState.has = { medicine, cells };
}

/**
 * The parts of the app with nothing in them, which get no tab.
 * @returns {Record<string, boolean>} by the tab's name
 */
export function emptyParts() {
  const resources = [...facilityState.resources.values()];
  return {
    week: resources.every(resource => resource.retired),
    borrowers: !resources.length,
    medicine: !facilityState.has.medicine,
    cells: !facilityState.has.cells,
    takings: !resources.some(resource => resource.pricing),
  };
}

export async function readProfile() {
  /** @type {Facility} */
  const profile = await requestJson('GET', `/v1/facilities/${facilityState.id}`);
  facilityState.profile = profile;
  setTimeZone(profile.zone);
  redraw();
}

/** The server's revision up to which the page has all changes. */
let revision = '';
/** Whether the lists of bookings must be loaded whole. */
let areListsStale = true;
/** @type {Booking[]} every date that waits for approval */
let requests = [];
/** @type {Promise<unknown>} */
let lastUpdate = Promise.resolve();

async function pollBookings() {
  await inTurn(readMissingLists).catch(() => {});
  for (;;) {
    await sleep(isWorker() ? WORKER_POLL_MS : POLL_MS);
    if (!document.hidden) await refresh().catch(() => {});
  }
}

/** Brings the resources and bookings up to date. */
export const refresh = () => inTurn(() => readChanges().then(readMissingLists));

/** Shows at once where the keeper's own action has left the units. If that fails, the next poll does. */
export const refreshUnits = () => inTurn(readChanges).catch(() => {});

/**
 * Updates take turns, or a list that loads could miss a change.
 * @param {() => Promise<void>} read
 */
function inTurn(read) {
  const update = lastUpdate.then(read);
  lastUpdate = update
    .then(
      () => (facilityState.failure = null),
      failure => (facilityState.failure = failure),
    )
    .then(redraw);
  return update;
}

/** Lists are loaded after their revision, so the next request repeats whatever changes meanwhile. */
async function readChanges() {
  if (isWorker()) {
    setResources(await Promise.all(facilityState.services.map(id => requestJson('GET', `/v1/resources/${id}`))));
    areListsStale = true;
    return;
  }
  const path = `/v1/facilities/${facilityState.id}`;
  /** @type {import('../types.js').FacilityChanges} */
  const changes = await requestJson('GET', `${path}/changes${revision && `?since=${encodeURIComponent(revision)}`}`);
  if (changes.complete) {
    if (changes.resources.length) setResources(withResources([...facilityState.resources.values()], changes.resources));
    if (changes.bookings.length && !facilityState.isOperator) applyBookings(changes.bookings);
  } else {
    setResources((await requestJson('GET', `${path}/resources`)).items);
    areListsStale = true;
  }
  ({ revision } = changes);
}

/** @param {Resource[]} resources */
function setResources(resources) {
  facilityState.resources = new Map(resources.map(resource => [resource.resourceId, resource]));
  facilityState.units = new Map(resources.flatMap(resource => resource.units).map(unit => [unit.unitId, unit]));
  redraw();
}

/** @param {Booking[]} changed */
function applyBookings(changed) {
  const { bookings, day, loadedWeek, overdue } = facilityState;
  if (bookings) facilityState.bookings = withBookings(bookings, changed, overlaps(day, 1));
  if (loadedWeek) loadedWeek.bookings = withBookings(loadedWeek.bookings, changed, overlaps(loadedWeek.monday, 7));
  facilityState.overdue = withBookings(overdue, changed, each => each.state === 'overdue');
  setRequests(withBookings(requests, changed, each => each.state === 'requested'));
  const linkedId = linkedBooking?.bookingId;
  if (linkedBooking) [linkedBooking] = withBookings([linkedBooking], changed, each => each.bookingId === linkedId);
}

/**
 * @param {string} day
 * @param {number} days
 */
function overlaps(day, days) {
  const [from, until] = [startOfDay(day), startOfDay(addDays(day, days))];
  return (/** @type {Booking} */ { start, end }) => Date.parse(end) > from && Date.parse(start) < until;
}

/** @param {Booking[]} requested */
function setRequests(requested) {
  requests = requested;
  // A series needs one answer, so only its first date is listed.
  facilityState.requested = requested.filter(
    one =>
      !one.seriesId ||
      one.presentTime ||
      !requested.some(other => other.seriesId === one.seriesId && !other.presentTime && other.start < one.start),
  );
}

/** Loads one list after the other, so that the page has only one open request. */
async function readMissingLists() {
  if (facilityState.isOperator) return;
  const { id, day, week } = facilityState;
  if (week && (areListsStale || week !== facilityState.loadedWeek?.monday)) {
    facilityState.loadedWeek = { monday: week, bookings: await bookingsOfDay(week, 7) };
    redraw();
  } else if (areListsStale) facilityState.loadedWeek = null;
  if (areListsStale || !facilityState.bookings) {
    const bookings = await bookingsOfDay(day);
    // The keeper may have switched to another day meanwhile.
    if (day === facilityState.day) facilityState.bookings = bookings;
    redraw();
  }
  if (areListsStale) {
    facilityState.overdue = await fetchAll(`/v1/bookings?facilityId=${id}&state=overdue`);
    if (!isWorker()) setRequests(await fetchAll(`/v1/bookings?facilityId=${id}&state=requested`));
    facilityState.hasAllLists = true;
    areListsStale = false;
  }
  const hasLocks = [...facilityState.resources.values()].some(resource => resource.lockId);
  facilityState.unsent = hasLocks ? (await requestJson('GET', `/v1/facilities/${id}/unsent-codes`)).items : [];
}

/**
 * Loads the bookings that overlap a day, or several.
 * @param {string} day
 * @param {number} [days]
 * @returns {Promise<Booking[]>}
 */
export const bookingsOfDay = (day, days = 1) =>
  fetchAll(
    `/v1/bookings?facilityId=${facilityState.id}&from=${instant(startOfDay(day))}&until=${instant(startOfDay(addDays(day, days)))}`,
  );

const instant = (/** @type {number} */ ms) => new Date(ms).toISOString();

/** @param {string} day */
export function selectDay(day) {
  if (day === facilityState.day) return;
  facilityState.day = day;
  facilityState.bookings = null;
  refresh().catch(() => {});
}

/** @param {string} text a part of the page's address, which may be missing or mistyped */
export const dayOrToday = text => (/^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) ? text : today());

/** @param {string} monday */
export function selectWeek(monday) {
  if (monday === facilityState.week) return;
  facilityState.week = monday;
  refresh().catch(() => {});
}

/** Returns to the shown week, or else to the list of the shown day. */
export const goToDayList = () =>
  location.replace(
    facilityState.week
      ? `#/week/${facilityState.week}`
      : facilityState.day === today()
        ? '#/'
        : `#/day/${facilityState.day}`,
  );

/**
 * Applies a booking from a response at once, without waiting for the next poll.
 * @param {Booking} next
 */
export function replaceBooking(next) {
  const without = (/** @type {Booking[]} */ list) => list.filter(each => each.bookingId !== next.bookingId);
  const replaced = (/** @type {Booking[]} */ list) =>
    list.map(each => (each.bookingId === next.bookingId ? next : each));
  facilityState.bookings &&= replaced(facilityState.bookings);
  if (facilityState.loadedWeek) facilityState.loadedWeek.bookings = replaced(facilityState.loadedWeek.bookings);
  facilityState.overdue = next.state === 'overdue' ? facilityState.overdue : without(facilityState.overdue);
  if (next.state !== 'requested') setRequests(without(requests));
  if (linkedBooking?.bookingId === next.bookingId) linkedBooking = next;
  redraw();
}

const loadedBookings = () => [...facilityState.overdue, ...facilityState.requested, ...(facilityState.bookings ?? [])];

/** @type {Booking | undefined} a booking that a link opened, and that is in no list */
let linkedBooking;

/**
 * Finds a booking by ID, and requests it if it is in no loaded list.
 * @param {string} id
 */
export function bookingOf(id) {
  const booking =
    loadedBookings().find(each => each.bookingId === id) ??
    (linkedBooking?.bookingId === id ? linkedBooking : undefined);
  if (!booking && facilityState.bookings && !requestedIds.has(id)) {
    requestedIds.add(id);
    requestJson('GET', `/v1/bookings/${id}`).then(
      loaded => {
        linkedBooking = loaded;
        requestedIds.delete(id);
        redraw();
      },
      failure => {
        if (failure instanceof UnavailableError) requestedIds.delete(id);
      },
    );
  }
  return booking;
}

/**
 * Makes a booking of the week known to the dialogs, which look bookings up with `bookingOf`.
 * @param {Booking} booking
 */
export function linkBooking(booking) {
  if (linkedBooking?.bookingId !== booking.bookingId || linkedBooking.version < booking.version)
    linkedBooking = booking;
}

/** @type {Set<string>} */
const requestedIds = new Set();

/** @param {Booking} booking */
export const isToolBooking = booking =>
  !booking.visit &&
  booking.lines
    .map(line => facilityState.resources.get(line.resourceId))
    .some(resource => resource?.kind === 'items' && !isStall(resource));

/**
 * Whether the booking is for a visit, a stall or a care slot, where there is no door to open.
 * @param {Booking} booking
 */
export const isAttended = booking =>
  Boolean(booking.visit) ||
  booking.lines
    .map(line => facilityState.resources.get(line.resourceId))
    .every(resource => isStall(resource) || isCareSlot(resource));

/** @param {string} resourceId */
export const resourceName = resourceId => nameOf(facilityState.resources.get(resourceId) ?? { name: '' });

/**
 * A unit's code, preceded by the resource's name unless the code begins with it.
 * @param {string} id
 */
export function unitLabel(id) {
  const unit = facilityState.units.get(id);
  const name = resourceName(unit?.resourceId ?? '');
  return !unit ? '' : unit.code.startsWith(name) ? unit.code : `${name} ${unit.code}`;
}

/**
 * Names a booking's units or resources.
 * @param {Booking} booking
 */
export const bookingLabel = booking =>
  booking.lines
    .map(line =>
      booking.visit
        ? `${resourceName(line.resourceId)}${line.quantity > 1 ? ` × ${line.quantity}` : ''}`
        : line.units
            .filter(unit => unit.out || !line.units.some(each => each.out))
            .map(unit => unitLabel(unit.unitId))
            .filter(Boolean)
            .join(', ') || resourceName(line.resourceId),
    )
    .join(' + ');
