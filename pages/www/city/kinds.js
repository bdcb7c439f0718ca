/// What is kept in the book, and how each is read, written and retired.
import { all, insist, send } from '../shared/api.js';
import { view } from '../shared/address.js';
import { fresh } from '../shared/fresh.js';
import { nameOf } from '../shared/names.js';
import { cityZone } from '../shared/words.js';
import { stores } from './known.js';
import { words } from './words.js';

/** @typedef {import('../shared/deed.js').Field} Field */
/** @typedef {import('../shared/deed.js').Answers} Answers */
/** @typedef {{lat: number, lng: number, datum?: string}} Point */
/**
 * @typedef {{
 *   icon: string, list: () => import('../shared/fresh.js').Fresh<any[]>, id: (thing: any) => string, name: (thing: any) => string, about: (thing: any) => string, isOver: (thing: any) => boolean,
 *   fields: (thing: any) => Field[], isWaiting?: (thing: any) => boolean, point?: (thing: any) => Point | undefined,
 *   read: (id: string) => Promise<Response>, add?: (answers: Answers, point?: Point) => Promise<any>, change: (thing: any, answers: Answers, match: string, point?: Point) => Promise<any>,
 *   retire?: (thing: any, match: string, isOver: boolean) => Promise<any>, isForGood?: boolean, party?: string, role?: import('../types.js').Role,
 * }} Kind `change` sends what was there with what is different, since it replaces all
 */

/** Beyond so many pages of 200, whoever looks somebody up is told that not all are looked through. */
const PAGES = 25;
export const MOST = PAGES * 200;

/** @param {Record<string, any>} thing @param {string[]} names */
const only = (thing, names) => Object.fromEntries(names.filter(name => thing[name] !== undefined).map(name => [name, thing[name]]));
const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const MATERIALS = /** @type {const} */ (['paper', 'plastic', 'metal', 'glass', 'textiles']);

const name = (/** @type {any} */ thing) => ({ name: 'name', label: words.name, value: thing?.name, max: 80 });
const address = (/** @type {any} */ thing) => ({ name: 'address', label: words.address, value: thing?.address, max: 200 });
/** What is new lives by the city's clock, unless somebody says otherwise. @param {string} as the field's name @param {string} [known] */
const zone = (as, known) => ({ name: as, label: words.timeZone, value: known ?? cityZone(), max: 60 });

export const organisations = fresh(() => all('/v1/organisations', PAGES), 60);
/** @param {string} kind @returns {[string, string][]} */
const ofKind = kind => (organisations().value ?? []).filter(each => each.kind === kind && !each.retiredAt).map(each => [each.id, each.name]);

const STORE = ['name', 'chainId', 'address', 'point', 'timeZone', 'hours', 'capabilities', 'reach', 'licences', 'preparationSeconds', 'loadCap', 'autoAccept', 'safetyStock'];
/** The API replaces the whole profile, so all of it is sent. @param {any} store @param {object} change @param {string} match */
export const changeStore = (store, change, match) => insist('PUT', `/v1/stores/${store.id}`, { ...only(store, STORE), ...change }, { match });
/** Saving such a store as an operator would confirm or discard its proposal unseen. @param {import('../types.js').Store} store */
export const awaitsDecision = store => store.proposed?.state === 'waiting' || store.confirmed === false;

const minutesOf = (/** @type {any} */ store) => Math.round((store?.preparationSeconds ?? 300) / 60);
/** Seconds that the form shows rounded stay as they are unless the minutes were edited. @param {Answers} answers @param {Point | undefined} point @param {any} [store] */
const storeAnswers = (answers, point, store) => ({
  ...only(answers, ['name', 'address', 'phone', 'timeZone']), chainId: answers.chainId || undefined, loadCap: Number(answers.cap), ...(point && { point }),
  preparationSeconds: store && (store.unattended || Number(answers.minutes) === minutesOf(store)) ? store.preparationSeconds : 60 * Number(answers.minutes),
});

/** A store keeps its chain also while the chain is retired or the list has not loaded. @param {string} [own] @returns {[string, string][]} */
function chains(own) {
  const others = ofKind('chain').filter(([id]) => id !== own);
  return own ? [[own, organisations().value?.find(each => each.id === own)?.name ?? own], ...others] : others;
}

/** @type {Field[]} */
const NEW_STORE = [
  { name: 'opens', label: words.opens, kind: 'time', value: '08:00' }, { name: 'closes', label: words.closes, hint: words.allDay, kind: 'time', value: '22:00' },
  { name: 'radius', label: words.radius, kind: 'number', value: 3000, min: 50, max: 20_000 },
];

/** A machine never closes, serves those who walk to it, and packs nothing. @type {Field[]} */
const NEW_MACHINE = [
  { name: 'opens', label: words.opens, kind: 'time', value: '00:00' }, { name: 'closes', label: words.closes, hint: words.allDay, kind: 'time', value: '00:00' },
  { name: 'radius', label: words.machineRadius, kind: 'number', value: 500, min: 50, max: 20_000 },
];
const MACHINE = { unattended: true, preparationSeconds: 30 };
/** @param {any} [store] none for a new one */
const isMachine = store => Boolean(store ? store.unattended : view().machine);

/** @type {Record<'stores' | 'couriers' | 'points' | 'facilities' | 'organisations', Kind>} */
export const KINDS = {
  stores: {
    icon: 'shop', party: 'store', role: 'store', list: stores, id: store => store.id, name: nameOf, about: store => (store.unattended ? `${words.machine} · ${store.address}` : store.address), isOver: () => false, isWaiting: store => Boolean(store.waiting), point: store => store.point,
    fields: store => [{ ...name(store), max: 100 }, address(store), { name: 'phone', label: words.phone, kind: 'tel', value: store?.phone, isOptional: true }, { name: 'chainId', label: words.chain, kind: 'choice', value: store?.chainId, options: [['', words.itsOwn], ...chains(store?.chainId)], isOptional: true },
      ...(isMachine(store) ? [] : [/** @type {Field} */ ({ name: 'minutes', label: words.packsIn, kind: 'number', value: minutesOf(store), min: 0, max: 120 })]),
      { name: 'cap', label: words.ordersAtOnce, kind: 'number', value: store?.loadCap ?? (isMachine(store) ? 50 : 10), min: 1, max: 1000 }, zone('timeZone', store?.timeZone), ...(store ? [] : isMachine() ? NEW_MACHINE : NEW_STORE)],
    read: id => send('GET', `/v1/stores/${id}`),
    add: (answers, point) => insist('POST', '/v1/stores', { ...storeAnswers(answers, point), ...(isMachine() && MACHINE), hours: { weekly: DAYS.map(day => ({ day, opens: answers.opens, closes: answers.closes })) }, reach: { radiusMetres: Number(answers.radius) } }),
    change: (store, answers, match, point) => changeStore(store, storeAnswers(answers, point, store), match),
  },
  couriers: {
    icon: 'scooter', party: 'courier', role: 'courier', list: fresh(() => all('/v1/couriers', PAGES), 60), id: courier => courier.courierId, name: courier => courier.name, about: courier => courier.phone ?? '', isOver: courier => Boolean(courier.retired),
    fields: courier => [name(courier), { name: 'phone', label: words.phone, kind: 'tel', value: courier?.phone, isOptional: true }, { name: 'capacity', label: words.bagsAtOnce, kind: 'number', value: courier?.capacity ?? 3, min: 1, max: 5 },
      ...(courier ? [] : [/** @type {Field} */ ({ name: 'fleetId', label: words.fleet, kind: 'choice', options: [['', words.none], ...ofKind('fleet')], isOptional: true })])],
    read: id => send('GET', `/v1/couriers/${id}`),
    add: ({ capacity, phone, fleetId, ...said }) => insist('POST', '/v1/couriers', { ...said, fleetId: fleetId || undefined, phone: phone || undefined, capacity: Number(capacity) }),
    change: (courier, { capacity, phone, ...said }, match) => insist('PUT', `/v1/couriers/${courier.courierId}`, { ...said, phone: phone || undefined, capacity: Number(capacity), retired: courier.retired }, { match }),
    retire: (courier, match, isOver) => insist('PUT', `/v1/couriers/${courier.courierId}`, { ...only(courier, ['name', 'phone', 'capacity']), retired: isOver }, { match }),
  },
  points: {
    icon: 'again', list: fresh(() => all('/v1/recycling-points', PAGES), 60), id: point => point.pointId, name: point => point.name, about: point => point.streams.map((/** @type {{material: typeof MATERIALS[number]}} */ bin) => words.things[bin.material]).join(words.comma),
    isOver: point => Boolean(point.retiredAt), point: point => point.place, isForGood: true,
    fields: point => [name(point), ...(point ? [] : MATERIALS.map(each => /** @type {Field} */ ({ name: each, label: words.things[each], kind: 'tick' })))],
    read: id => send('GET', `/v1/recycling-points/${id}`),
    add: (answers, place) => insist('POST', '/v1/recycling-points', { name: answers.name, place, streams: MATERIALS.filter(each => answers[each]).map(material => ({ material, volumeLitres: 240 })) }),
    change: (point, answers, match, place) => insist('PUT', `/v1/recycling-points/${point.pointId}`, { name: answers.name, place: place ?? point.place, hours: point.hours }, { match }),
    retire: point => insist('POST', `/v1/recycling-points/${point.pointId}/retire`),
  },
  facilities: {
    icon: 'home', party: 'facility', role: 'keeper', list: fresh(() => all('/v1/facilities', PAGES), 60), id: facility => facility.facilityId, name: facility => facility.name, about: facility => facility.address ?? '', isOver: facility => Boolean(facility.retired),
    point: facility => facility.location, fields: facility => [name(facility), { ...address(facility), isOptional: true }, zone('zone', facility?.zone)],
    read: id => send('GET', `/v1/facilities/${id}`),
    add: (said, location) => insist('POST', '/v1/facilities', { name: said.name, address: said.address || undefined, location, zone: said.zone, hours: { weekly: DAYS.map(day => ({ day, from: '08:00', to: '22:00' })), exceptions: [] } }),
    change: (facility, said, match, location) => insist('PUT', `/v1/facilities/${facility.facilityId}`, { ...only(facility, ['location', 'hours', 'fairUse', 'retired']), name: said.name, address: said.address || undefined, zone: said.zone, ...(location && { location }) }, { match }),
    retire: (facility, match, isOver) => insist('PUT', `/v1/facilities/${facility.facilityId}`, { ...only(facility, ['name', 'address', 'location', 'zone', 'hours', 'fairUse']), retired: isOver }, { match }),
  },
  organisations: {
    icon: 'city', list: organisations, id: organisation => organisation.id, name: organisation => organisation.name, about: organisation => words.organisations[/** @type {'chain'} */ (organisation.kind)], isOver: organisation => Boolean(organisation.retiredAt),
    fields: organisation => [name(organisation), ...(organisation ? [] : [/** @type {Field} */ ({ name: 'kind', label: words.kind, kind: 'choice', options: Object.entries(words.organisations) })])],
    read: id => send('GET', `/v1/organisations/${id}`),
    add: said => insist('POST', '/v1/organisations', said),
    change: (organisation, said, match) => insist('PUT', `/v1/organisations/${organisation.id}`, { name: said.name, parties: organisation.parties }, { match }),
    retire: (organisation, match, isOver) => insist('PUT', `/v1/organisations/${organisation.id}`, { ...only(organisation, ['name', 'parties']), retired: isOver }, { match }),
  },
};
