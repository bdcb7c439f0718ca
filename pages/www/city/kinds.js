/// The kinds of records in the register, and how each is read, written and retired.
import { requestWithRetry, sendRequest } from '../shared/api.js';
import { changeStore } from '../shared/store-profile.js';
import { urlState } from '../shared/url-state.js';
import { city } from '../shared/city.js';
import { nameOf } from '../shared/names.js';
import { secondNameFields } from '../shared/second-name/field.js';
import { cityZone, UserError } from '../shared/i18n.js';
import { materialName } from '../shared/materials.js';
import {
  allCouriers,
  facilities,
  materials,
  organisationName,
  organisationOptions,
  organisations,
  stores,
} from './lists.js';
import { editedPoints } from './points.js';
import { texts } from './records/texts.js';

/** @typedef {import('../shared/forms.js').Field} Field */
/** @typedef {import('../shared/forms.js').FormValues} FormValues */
/** @typedef {{lat: number, lng: number, datum?: string}} Point */
/**
 * @typedef {{
 *   list: () => {reload: () => Promise<void>},
 *   id: (record: any) => string,
 *   name: (record: any) => string,
 *   isRetired: (record: any) => boolean,
 *   fields: (record: any) => Field[],
 *   point?: (record: any) => Point | undefined,
 *   read: (id: string) => Promise<Response>,
 *   add?: (answers: FormValues, point?: Point) => Promise<any>,
 *   change: (record: any, answers: FormValues, match: string, point?: Point) => Promise<any>,
 *   retire?: (record: any, match: string, isRetired: boolean, cancelsAtMost?: number) => Promise<any>,
 *   isRetiredPermanently?: boolean,
 * }} Kind `change` also sends the unchanged fields, because the API replaces the whole record
 */

/**
 * @param {Record<string, any>} record
 * @param {string[]} names
 */
const pick = (record, names) =>
  Object.fromEntries(names.filter(name => record[name] !== undefined).map(name => [name, record[name]]));
const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];

const name = (/** @type {any} */ record) => ({ name: 'name', label: texts.name, value: record?.name, max: 80 });
/**
 * The field for the name in a second language, in a city that has one.
 * @param {any} record
 * @returns {Field[]}
 */
const secondName = record =>
  city.languages.length > 1
    ? [{ name: 'secondName', label: texts.secondName, value: record?.secondName, max: 80, isOptional: true }]
    : [];
/**
 * The second name, if the form changed it. The API keeps one that is omitted.
 * @param {FormValues} answers
 * @param {any} [record]
 */
const changedSecondName = (answers, record) =>
  answers.secondName === (record?.secondName ?? '') ? {} : { secondName: answers.secondName };
const address = (/** @type {any} */ record) => ({
  name: 'address',
  label: texts.address,
  value: record?.address,
  max: 200,
});
/**
 * The time zone field. A new record gets the city's zone by default.
 * @param {string} fieldName
 * @param {string} [current]
 */
const zone = (fieldName, current) => ({
  name: fieldName,
  label: texts.timeZone,
  value: current ?? cityZone(),
  max: 60,
});

/**
 * Whether the store or its proposed change awaits review. Saving it would confirm or discard the proposal unseen.
 * @param {import('../types.js').Store} store
 */
export const awaitsDecision = store => store.proposed?.state === 'waiting' || store.confirmed === false;

const minutesOf = (/** @type {any} */ store) => Math.round((store?.preparationSeconds ?? 300) / 60);
/**
 * Converts the form's answers to a store's fields. The form rounds the preparation time to minutes, so the stored
 * seconds change only if the minutes were edited.
 * @param {FormValues} answers
 * @param {Point | undefined} point
 * @param {any} [store]
 */
const storeFields = (answers, point, store) => ({
  ...pick(answers, ['name', 'address', 'phone', 'timeZone']),
  ...changedSecondName(answers, store),
  secondAddress: answers.secondAddress || (store?.secondAddress ? '' : undefined),
  chainId: answers.chainId || undefined,
  loadCap: Number(answers.cap),
  ...(point && { point }),
  preparationSeconds:
    store && (store.unattended || Number(answers.minutes) === minutesOf(store))
      ? store.preparationSeconds
      : 60 * Number(answers.minutes),
});

/**
 * Returns the options of the chain field. The store's own chain is included even if it is retired or the list has not
 * loaded.
 * @param {string} [own]
 * @returns {[string, string][]}
 */
function chains(own) {
  const others = organisationOptions('chain').filter(([id]) => id !== own);
  return own ? [[own, organisationName(own) || own], ...others] : others;
}

/** @type {Field[]} */
const NEW_STORE = [
  { name: 'opens', label: texts.opens, kind: 'time', value: '08:00' },
  { name: 'closes', label: texts.closes, hint: texts.allDay, kind: 'time', value: '22:00' },
  { name: 'radius', label: texts.radius, kind: 'number', value: 3000, min: 50, max: 20_000 },
];

/**
 * The form fields for a new vending machine, which never closes, serves only walk-up buyers and packs nothing.
 * @type {Field[]}
 */
const NEW_MACHINE = [
  { name: 'opens', label: texts.opens, kind: 'time', value: '00:00' },
  { name: 'closes', label: texts.closes, hint: texts.allDay, kind: 'time', value: '00:00' },
  { name: 'radius', label: texts.machineRadius, kind: 'number', value: 500, min: 50, max: 20_000 },
];
const MACHINE = { unattended: true, preparationSeconds: 30 };
/** @param {any} [store] omitted for a new store */
const isMachine = store => Boolean(store ? store.unattended : urlState().machine);

/**
 * A volume for each material. Those that the city does not use are folded away, or else the rare ones.
 * @returns {Field[]}
 */
function newBinFields() {
  const all = materials().value ?? [];
  const used = all.filter(each => each.bins || each.schedule || each.code !== each.material);
  const common = used.length ? used : all.filter(each => ['paper', 'plastic', 'metal', 'glass'].includes(each.code));
  return all.map(each => ({
    name: `bin ${each.code}`,
    label: texts.binVolume(materialName(each)),
    hint: each === common[0] ? texts.binVolumeHint : undefined,
    kind: 'number',
    min: 1,
    max: 50_000,
    isOptional: true,
    isFolded: !common.includes(each),
  }));
}

/** @param {FormValues} answers */
function newBins(answers) {
  const bins = (materials().value ?? [])
    .map(({ code }) => ({ materialCode: code, volumeLitres: Number(answers[`bin ${code}`]) }))
    .filter(bin => bin.volumeLitres);
  if (!bins.length) throw new UserError(texts.needsABin);
  return bins;
}

/**
 * The switch that makes a platform a chain too, or the reverse.
 * @param {any} [organisation] omitted for a new one
 * @returns {Field[]}
 */
const bothRoles = organisation =>
  (organisation ? organisation.kind === 'fleet' : urlState().view === 'fleets')
    ? []
    : [
        {
          name: 'platformAndChain',
          kind: 'tick',
          label: texts.platformAndChain,
          hint: texts.platformAndChainMeans,
          value: organisation?.platformAndChain,
        },
      ];
/**
 * @param {FormValues} answers
 * @param {any} [organisation]
 */
const changedBothRoles = ({ platformAndChain }, organisation) =>
  Boolean(platformAndChain) === Boolean(organisation?.platformAndChain)
    ? {}
    : { platformAndChain: Boolean(platformAndChain) };

/** @type {Record<'stores' | 'couriers' | 'points' | 'facilities' | 'organisations', Kind>} */
export const KINDS = {
  stores: {
    list: stores,
    id: store => store.id,
    name: nameOf,
    isRetired: () => false,
    point: store => store.point,
    fields: store => [
      { ...name(store), max: 100 },
      ...secondName(store),
      address(store),
      ...secondNameFields('secondAddress', 200, store?.secondAddress),
      { name: 'phone', label: texts.phone, kind: 'tel', value: store?.phone, isOptional: true },
      {
        name: 'chainId',
        label: texts.chain,
        hint: store?.chainId ? texts.leavingChain : undefined,
        kind: 'choice',
        value: store?.chainId,
        options: [['', texts.itsOwn], ...chains(store?.chainId)],
        isOptional: true,
      },
      ...(isMachine(store)
        ? []
        : [
            /** @type {Field} */ ({
              name: 'minutes',
              label: texts.packsIn,
              isFolded: true,
              kind: 'number',
              value: minutesOf(store),
              min: 0,
              max: 120,
            }),
          ]),
      {
        name: 'cap',
        label: texts.ordersAtOnce,
        isFolded: true,
        kind: 'number',
        value: store?.loadCap ?? (isMachine(store) ? 50 : 10),
        min: 1,
        max: 1000,
      },
      { ...zone('timeZone', store?.timeZone), isFolded: true },
      ...(store ? [] : isMachine() ? NEW_MACHINE : NEW_STORE),
    ],
    read: id => sendRequest('GET', `/v1/stores/${id}`),
    add: (answers, point) =>
      requestWithRetry('POST', '/v1/stores', {
        ...storeFields(answers, point),
        ...(isMachine() && MACHINE),
        hours: { weekly: DAYS.map(day => ({ day, opens: answers.opens, closes: answers.closes })) },
        reach: { radiusMetres: Number(answers.radius) },
      }),
    change: (store, answers, match, point) => changeStore(store, storeFields(answers, point, store), match),
  },
  couriers: {
    list: allCouriers,
    id: courier => courier.courierId,
    name: courier => courier.name,
    isRetired: courier => Boolean(courier.retired),
    fields: courier => [
      { ...name(courier), label: texts.personName },
      { name: 'phone', label: texts.phone, kind: 'tel', value: courier?.phone, isOptional: true },
      { name: 'capacity', label: texts.bagsAtOnce, kind: 'number', value: courier?.capacity ?? 3, min: 1, max: 5 },
      ...(courier
        ? []
        : [
            /** @type {Field} */ ({
              name: 'fleetId',
              label: texts.fleet,
              kind: 'choice',
              options: [['', texts.none], ...organisationOptions('fleet')],
              isOptional: true,
            }),
          ]),
    ],
    read: id => sendRequest('GET', `/v1/couriers/${id}`),
    add: ({ capacity, phone, fleetId, ...values }) =>
      requestWithRetry('POST', '/v1/couriers', {
        ...values,
        fleetId: fleetId || undefined,
        phone: phone || undefined,
        capacity: Number(capacity),
      }),
    change: (courier, { capacity, phone, ...values }, match) =>
      requestWithRetry(
        'PUT',
        `/v1/couriers/${courier.courierId}`,
        { ...values, phone: phone || undefined, capacity: Number(capacity), retired: courier.retired },
        { match },
      ),
    retire: (courier, match, isRetired) =>
      requestWithRetry(
        'PUT',
        `/v1/couriers/${courier.courierId}`,
        { ...pick(courier, ['name', 'phone', 'capacity']), retired: isRetired },
        { match },
      ),
  },
  points: {
    list: () => editedPoints,
    id: point => point.pointId,
    name: nameOf,
    isRetired: point => Boolean(point.retiredAt),
    point: point => point.place,
    isRetiredPermanently: true,
    fields: point => [
      name(point),
      ...secondName(point),
      ...(point ? [] : newBinFields()),
      {
        name: 'residentsOnly',
        label: texts.residentsOnly,
        hint: texts.residentsOnlyMeans,
        kind: 'tick',
        value: point?.residentsOnly,
        isOptional: true,
      },
    ],
    read: id => sendRequest('GET', `/v1/recycling-points/${id}`),
    add: (answers, place) =>
      requestWithRetry('POST', '/v1/recycling-points', {
        name: answers.name,
        ...changedSecondName(answers),
        place,
        streams: [],
        bins: newBins(answers),
        residentsOnly: Boolean(answers.residentsOnly),
      }),
    change: (point, answers, match, place) =>
      requestWithRetry(
        'PUT',
        `/v1/recycling-points/${point.pointId}`,
        {
          name: answers.name,
          ...changedSecondName(answers, point),
          place: place ?? point.place,
          hours: point.hours,
          residentsOnly: Boolean(answers.residentsOnly),
        },
        { match },
      ),
    retire: point => requestWithRetry('POST', `/v1/recycling-points/${point.pointId}/retire`),
  },
  facilities: {
    list: facilities,
    id: facility => facility.facilityId,
    name: nameOf,
    isRetired: facility => Boolean(facility.retired),
    point: facility => facility.location,
    fields: facility => [
      name(facility),
      ...secondName(facility),
      { ...address(facility), isOptional: true },
      ...secondNameFields('secondAddress', 300, facility?.secondAddress),
      zone('zone', facility?.zone),
    ],
    read: id => sendRequest('GET', `/v1/facilities/${id}`),
    add: (values, location) =>
      requestWithRetry('POST', '/v1/facilities', {
        name: values.name,
        ...changedSecondName(values),
        address: values.address || undefined,
        secondAddress: values.secondAddress,
        location,
        zone: values.zone,
        hours: { weekly: DAYS.map(day => ({ day, from: '08:00', to: '22:00' })), exceptions: [] },
      }),
    change: (facility, values, match, location) =>
      requestWithRetry(
        'PUT',
        `/v1/facilities/${facility.facilityId}`,
        {
          ...pick(facility, ['location', 'hours', 'fairUse', 'retired']),
          name: values.name,
          ...changedSecondName(values, facility),
          address: values.address || undefined,
          secondAddress: values.secondAddress,
          zone: values.zone,
          ...(location && { location }),
        },
        { match },
      ),
    retire: (facility, match, isRetired, cancelsAtMost) =>
      requestWithRetry(
        'PUT',
        `/v1/facilities/${facility.facilityId}`,
        {
          ...pick(facility, ['name', 'address', 'location', 'zone', 'hours', 'fairUse']),
          retired: isRetired,
          cancelsAtMost,
        },
        { match },
      ),
  },
  organisations: {
    list: organisations,
    id: organisation => organisation.id,
    name: nameOf,
    isRetired: organisation => Boolean(organisation.retiredAt),
    fields: organisation => [name(organisation), ...secondName(organisation), ...bothRoles(organisation)],
    read: id => sendRequest('GET', `/v1/organisations/${id}`),
    // The views are named `chains`, `fleets` and `platforms`.
    add: values =>
      requestWithRetry('POST', '/v1/organisations', {
        kind: urlState().view?.slice(0, -1),
        name: values.name,
        ...changedSecondName(values),
        ...changedBothRoles(values),
      }),
    change: (organisation, values, match) =>
      requestWithRetry(
        'PUT',
        `/v1/organisations/${organisation.id}`,
        {
          name: values.name,
          ...changedSecondName(values, organisation),
          ...changedBothRoles(values, organisation),
          parties: organisation.parties,
        },
        { match },
      ),
    retire: (organisation, match, isRetired) =>
      requestWithRetry(
        'PUT',
        `/v1/organisations/${organisation.id}`,
        { ...pick(organisation, ['name', 'parties']), retired: isRetired },
        { match },
      ),
  },
};
