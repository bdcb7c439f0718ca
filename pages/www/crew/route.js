/// What this page knows of the crew's day. All of it is kept, so that work goes on without a connection.
import { ask, forgetTrips, now, sleep } from '../shared/api.js';
import { draw } from '../shared/draw.js';
import { heldOf, onSent, outbox } from '../shared/outbox.js';

/** @typedef {import('../types.js').Crew} Crew */
/** @typedef {import('../types.js').CrewRoute} CrewRoute */
/** @typedef {import('../types.js').Stop} Stop */
/** @typedef {import('../shared/outbox.js').Deed} Deed */

const LOOK_EVERY = 4000;
const CREW_EVERY = 30_000;

export const route = {
  id: '',
  /** @type {Crew | null} */
  crew: null,
  /** @type {CrewRoute['load']} */
  load: { kilograms: 0, litres: 0 },
  /** @type {Stop[]} */
  stops: [],
  /** The job that the crew is on its way to, or at. */
  inHand: '',
  /** @type {string[]} jobs that have come since the crew last finished one */
  fresh: [],
  /** @type {string[]} jobs of which somebody has told better since then where, and how to collect */
  told: [],
  /** @type {Stop | null} taken from the crew while it was in hand */
  gone: null,
  /** @type {{name: string, place: {lat: number, lng: number}} | null} */
  plant: null,
  /** @type {string[]} names of what two carry */
  heavy: [],
};

/** As it is once everything that waits has been sent; a refused step is still to be done. @param {Stop} stop @returns {string} */
export function stateOf(stop) {
  const done = heldOf(stop.stopId).length ? undefined : outbox.deeds.filter(deed => deed.about === stop.stopId).pop();
  return done ? { arrive: 'arrived', finish: 'finished' }[done.name] ?? stop.state : stop.state;
}

/** What is still to be done, the one in hand first. @returns {Stop[]} */
export function stops() {
  const open = route.stops.filter(stop => ['planned', 'arrived'].includes(stateOf(stop)));
  const first = open.find(stop => stateOf(stop) === 'arrived') ?? open.find(stop => stop.jobId === route.inHand);
  return first ? [first, ...open.filter(stop => stop !== first)] : open;
}

/** Where the last such deed stands among those that wait; -1: none does. @param {string} name */
const waiting = name => outbox.deeds.map(deed => (deed.wrong ? '' : deed.name)).lastIndexOf(name);

/** @returns {Crew['shift']} */
export function shift() {
  const [started, ended] = [waiting('start'), waiting('end')];
  return started > ended ? 'started' : ended > started ? 'ended' : route.crew?.shift ?? 'not_started';
}

/** With what was weighed and not sent yet. */
export function kilograms() {
  const unloaded = waiting('unload');
  const since = outbox.deeds.slice(unloaded + 1).reduce((sum, deed) => sum + Number(deed.body.weightGrams ?? 0) / 1000, 0);
  return Math.round((unloaded < 0 ? route.load.kilograms : 0) + since);
}

/** How full the vehicle is, by weight or by room, 0 to 1. */
export function fullness() {
  const litres = waiting('unload') < 0 ? route.load.litres : 0;
  return route.crew ? Math.min(1, Math.max(kilograms() / route.crew.maxKilograms, litres / route.crew.maxLitres)) : 0;
}

/** @param {string} id */
export async function enter(id) {
  route.id = id;
  forgetTrips(id);
  Object.assign(route, JSON.parse(localStorage.getItem(`trip ${id}`) ?? '{}'));
  onSent(taken);
  if (!route.crew) await look();
  follow();
}

/** What the platform has taken stays so until it says more. @param {Deed} deed */
function taken(deed) {
  const state = { arrive: 'arrived', finish: 'finished' }[deed.name];
  route.stops = route.stops.map(stop => (stop.stopId === deed.about && state ? { ...stop, state: /** @type {Stop['state']} */ (state) } : stop));
  if (deed.name === 'unload') route.load = { kilograms: 0, litres: 0 };
  if (route.crew && deed.name === 'start') route.crew.shift = 'started';
  if (route.crew && deed.name === 'end') route.crew.shift = 'ended';
  crewReadAt = 0;
  look().catch(() => {});
}

function keep() {
  // Whoever has logged out leaves nothing.
  if (localStorage.getItem('crew')) localStorage.setItem(`trip ${route.id}`, JSON.stringify({ ...route, id: undefined }));
}

async function follow() {
  for (;;) {
    await look().catch(() => {});
    await sleep(LOOK_EVERY);
  }
}

let crewReadAt = 0;

export async function look() {
  if (Date.now() - crewReadAt > CREW_EVERY || !route.crew) {
    const plantId = route.crew?.plantId;
    route.crew = await ask('GET', `/v1/crews/${route.id}`);
    // An operator may have moved the crew to another plant.
    if (route.crew?.plantId !== plantId) route.plant = null;
    crewReadAt = Date.now();
  }
  /** @type {CrewRoute} */
  const told = await ask('GET', `/v1/crews/${route.id}/route`);
  compare(told.stops);
  route.load = told.load;
  route.stops = told.stops;
  if (!route.plant && route.crew) {
    route.plant = await ask('GET', `/v1/plants/${route.crew.plantId}`);
    /** @type {{items: {name: string, twoPersons: boolean}[]}} */
    const { items } = await ask('GET', '/v1/pickup-items');
    route.heavy = items.filter(item => item.twoPersons).map(item => item.name);
  }
  keep();
  draw();
}

/** What helps to find it, and to carry it. @param {Stop | undefined} stop */
const described = stop => JSON.stringify([stop?.address, stop?.name, stop?.note, stop?.standing, stop?.items, stop?.itemPhotoIds]);

/** What has come, or is described otherwise, and whether the one in hand was taken away. @param {Stop[]} next */
function compare(next) {
  const known = new Set(route.stops.map(stop => stop.jobId));
  const coming = next.filter(stop => !known.has(stop.jobId)).map(stop => stop.jobId);
  const told = next.filter(stop => known.has(stop.jobId) && described(stop) !== described(route.stops.find(each => each.jobId === stop.jobId))).map(stop => stop.jobId);
  route.told = [...new Set([...route.told, ...told])];
  if (known.size && coming.length) route.fresh = [...route.fresh, ...coming];
  if (known.size && coming.length + told.length) navigator.vibrate?.(200);
  const before = route.stops.find(stop => stop.jobId === route.inHand);
  if (before && ['planned', 'arrived'].includes(stateOf(before)) && !next.some(stop => stop.jobId === route.inHand)) route.gone = before;
  if (!next.some(stop => stop.jobId === route.inHand)) route.inHand = next[0]?.jobId ?? '';
}

/** The crew goes on from here: what it has seen is not new any more. */
export function goOn() {
  route.inHand = stops()[0]?.jobId ?? '';
  route.fresh = [];
  route.told = [];
  route.gone = null;
  keep();
}

/** Since when the clock of this device counts for a stop. @param {Stop} stop */
export const minutesTo = stop => Math.round((Date.parse(stop.plannedAt) - now()) / 60_000);
