/// The data that more than one recycling section reads.
import { ask } from '../../shared/api.js';
import { fresh } from '../../shared/fresh.js';

/** @typedef {import('../../types.js').RecyclingServices} Services */

export const services = fresh(() => /** @type {Promise<Services>} */ (ask('GET', '/v1/recycling-services')), 10);

/** @type {() => import('../../shared/fresh.js').Fresh<import('../../types.js').Plant[]>} */
export const plants = fresh(async () => (await ask('GET', '/v1/plants')).items, 30);

/** Reloads what an edit has changed, and the checklist with it. @param {...{look: () => Promise<void>}} sources */
export const reload = (...sources) => Promise.all([...sources, services()].map(source => source.look()));
