/// The fields with which a keeper describes a room or tool to residents.
import { city } from '../shared/city.js';
import { html, nothing } from '../shared/render.js';
import { folded } from '../shared/forms.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Resource} Resource */

const FEATURES = /** @type {const} */ ([
  'step_free',
  'hearing_loop',
  'projector',
  'hob',
  'oven',
  'pots',
  'tableware',
  'fridge',
]);
const isBilingual = city.languages.length > 1;

/**
 * @param {string} label
 * @param {string} name
 * @param {string} [value]
 */
const textArea = (label, name, value = '') =>
  html`<label class="field"
    >${label}<textarea name=${name} rows="3" maxlength="2000" .value=${value}></textarea>
  </label>`;

/** @param {Resource} resource */
export const descriptionField = resource => textArea(texts.details, 'details', resource.details);

/** @param {Resource} resource */
export const moreDescriptionFields = resource =>
  html` ${
    isBilingual
      ? folded(
          texts.secondLanguage,
          html`<label class="field"
              >${texts.secondName}<input
                name="secondName"
                maxlength="120"
                autocomplete="off"
                .value=${resource.secondName ?? ''} /></label
            >${textArea(texts.secondDetails, 'secondDetails', resource.secondDetails)}`,
        )
      : nothing
  }
  ${
    resource.kind === 'room'
      ? folded(
          texts.equipment,
          html`<div class="row wrap">
            ${FEATURES.map(
              feature =>
                html`<label class="tick"
                  ><input
                    type="checkbox"
                    name=${feature}
                    value="1"
                    .checked=${resource.features.includes(feature)}
                  /><span>${texts.features[feature]}</span></label
                >`,
            )}
          </div>`,
        )
      : nothing
  }`;

/**
 * Returns the entered values. Features that the form does not offer are kept.
 * @param {Resource} resource
 * @param {(name: string) => string} text
 * @returns {Partial<Resource>}
 */
export const descriptionOf = (resource, text) => ({
  details: text('details'),
  ...(isBilingual && { secondName: text('secondName'), secondDetails: text('secondDetails') }),
  ...(resource.kind === 'room' && {
    features: [
      ...resource.features.filter(each => !FEATURES.some(offered => offered === each)),
      ...FEATURES.filter(text),
    ],
  }),
});
