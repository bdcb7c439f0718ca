/// Where people live, as a file: without it there is no map of what is missing.
import { ask } from '../../shared/api.js';
import { html, tell } from '../../shared/draw.js';
import { importCard } from './file.js';
import { words } from './words.js';

/** @typedef {import('../../../target/types/city-service').components['schemas']['Population']} Population */

const card = importCard({
  title: words.people,
  help: words.peopleMeans,
  // Population grids are published in WGS 84, also for China.
  datum: 'wgs84',
  send: (query, upload) => /** @type {Promise<Population>} */ (ask('POST', `/v1/population-imports?${query}`, upload)),
  summary: ({ people, places }, name) => html`<h3>${name}</h3><p>${words.peopleKnown(people, places, 0)}</p>`,
  button: ({ places }) => (places ? words.usePeople : ''),
});

export const peoplePart = () => card(({ people, places, skipped = 0 }) => tell(words.peopleKnown(people, places, skipped)));
