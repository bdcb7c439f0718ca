/// The lists that several pages read, and the names of the records in them.
import { requestJson } from '../shared/api.js';
import { fetchAll } from '../shared/lists.js';
import { nameOf } from '../shared/names.js';
import { polled, polledByKey } from '../shared/polling.js';
import { urlState, viewLink } from '../shared/url-state.js';

/**
 * @template T
 * @typedef {() => import('../shared/polling.js').Polled<T[]>} List
 */
/** @typedef {import('../../target/types/identity-service').components['schemas']['Organisation']} Organisation */

/** Lists load at most this many pages of 200; the page then says that it is incomplete. */
export const MAX_PAGES = 25;
export const MAX_RECORDS = MAX_PAGES * 200;

/** @type {List<import('../types.js').StoreSummary>} */
export const stores = polled(() => fetchAll('/v1/stores'), 60);
/** @type {List<import('../types.js').Courier>} */
export const allCouriers = polled(() => fetchAll('/v1/couriers', MAX_PAGES), 30);
/** @type {List<import('../types.js').CityMaterial>} */
export const materials = polled(async () => (await requestJson('GET', '/v1/materials')).items, 60);
/** @type {List<import('../types.js').Facility>} */
export const facilities = polled(() => fetchAll('/v1/facilities', MAX_PAGES), 60);
/** @type {List<Organisation>} */
export const organisations = polled(() => fetchAll('/v1/organisations', MAX_PAGES), 60);

/** @type {(day: string) => import('../shared/polling.js').Polled<import('../shared/statement/types.js').Overview>} */
export const overviewOf = polledByKey(
  day => requestJson('GET', `/v1/daily-overviews/${encodeURIComponent(day)}`),
  // Other views show only the count of Needs attention.
  () => (/^(|orders|stuck|refunds|accounts|stores)$/.test(urlState().view ?? '') ? 20 : 120),
);

/**
 * @param {string} view
 * @param {string} id
 */
export const recordLink = (view, id) => viewLink({ view, id }, {});

/** @param {string} id */
export const residentLink = id => recordLink('people', `resident:${id}`);

/** @param {string} [id] */
export const findStore = id => stores().value?.find(store => store.id === id);

/**
 * A store's name in the reader's language. Orders store the name in one language only.
 * @param {{storeId?: string, storeName?: string}} copy
 */
export const storeNameOf = ({ storeId, storeName = '' }) =>
  nameOf(
    (storeId ? findStore(storeId) : stores().value?.find(store => store.name === storeName)) ?? { name: storeName },
  );

/** @param {string} [id] */
export const courierName = id => (id && allCouriers().value?.find(courier => courier.courierId === id)?.name) || '';

/** @param {string} [id] */
export const organisationName = id =>
  id ? nameOf(organisations().value?.find(each => each.id === id) ?? { name: '' }) : '';

/**
 * The options of a choice between the active organisations of one kind.
 * @param {string} kind
 * @returns {[string, string][]}
 */
export const organisationOptions = kind =>
  (organisations().value ?? [])
    .filter(each => actsAs(each, kind) && !each.retiredAt)
    .map(each => [each.id, nameOf(each)]);

/**
 * Whether an organisation is of this kind, or is both a platform and a chain.
 * @param {{kind: string, platformAndChain?: boolean}} organisation
 * @param {string} kind
 */
export const actsAs = (organisation, kind) =>
  organisation.kind === kind || (Boolean(organisation.platformAndChain) && ['platform', 'chain'].includes(kind));
