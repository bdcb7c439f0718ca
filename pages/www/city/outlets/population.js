/// Imports the population file, which the coverage map needs.
import { requestJson } from '../../shared/api.js';
import { showToast } from '../../shared/render.js';
import { importCard } from './file.js';
import { texts } from './texts.js';

/** @typedef {import('../../../target/types/city-service').components['schemas']['Population']} Population */

const card = importCard({
  title: texts.people,
  name: 'population',
  columns: texts.peopleMeans,
  send: (query, upload) =>
    /** @type {Promise<Population>} */ (requestJson('POST', `/v1/population-imports?${query}`, upload)),
  count: ({ places }) => places,
  changes: ({ people, places }) => texts.peopleKnown(people, places, 0),
  importText: () => texts.usePeople,
});

export const populationPart = () =>
  card(({ people, places, skipped = 0 }) => showToast(texts.peopleKnown(people, places, skipped)));
