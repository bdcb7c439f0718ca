/// Disposal plants, where crews unload.
import { insist, send } from '../../shared/api.js';
import { askFor } from '../../shared/deed.js';
import { html, icon } from '../../shared/draw.js';
import { say } from '../../shared/words.js';
import { placeOf, placeToAsk } from '../placed.js';
import { addButton, confirmRetire, editLatest, heading, list, rowButton } from './parts.js';
import { plants, reload } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Plant} Plant */

/** @param {Plant} [plant] @param {string} [match] */
function plantForm(plant, match) {
  const place = placeToAsk(plant?.place);
  askFor({
    title: plant ? words.actionOn(words.edit, plant.name) : words.addPlant, text: place.part, button: say.save, done: say.saved,
    fields: [...place.fields, { name: 'name', label: say.name, value: plant?.name, max: 80 }],
    run: async answers => {
      const body = { name: answers.name, place: placeOf(answers) };
      await (plant ? insist('PUT', `/v1/plants/${plant.plantId}`, body, { match }) : insist('POST', '/v1/plants', body));
      await reload(plants());
    },
  });
}

/** @param {Plant} plant */
const row = ({ plantId, name, place }) => html`<li>${icon('city')}<b class="grow">${name}<small>${place.lat.toFixed(5)}, ${place.lng.toFixed(5)}</small></b>
  ${rowButton(words.edit, name, () => editLatest(() => send('GET', `/v1/plants/${plantId}`), plantForm))}
  ${rowButton(words.retire, name, () => confirmRetire(name, words.retirePlant, () => insist('POST', `/v1/plants/${plantId}/retire`).then(() => reload(plants()))))}</li>`;

export const plantsSection = () => html`${heading(words.sections.plants, words.aboutPlants, addButton(words.addPlant, () => plantForm()))}
  ${list(plants(), words.noPlants, row)}`;
