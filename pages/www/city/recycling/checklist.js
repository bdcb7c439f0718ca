/// Lists the setup steps that bulky pickups and drop-offs need before residents are offered them.
import { viewLink } from '../../shared/url-state.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadingOrError } from '../parts.js';
import { linkTo } from './parts.js';
import { services } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('./sources.js').Services['missing'][number]} Step */

/** @type {Record<Step, string>} */
const LINKS = {
  plant: linkTo('plants'),
  crew: linkTo('crews'),
  item: linkTo('items'),
  slot: linkTo('slots'),
  point: viewLink({ view: 'points' }, {}),
  device: linkTo('devices'),
  price: linkTo('prices'),
};

/**
 * @param {string} title
 * @param {boolean} isOffered
 * @param {Step[]} steps
 * @param {Step[]} missing
 */
const card = (title, isOffered, steps, missing) =>
  html`<section class="card" aria-label=${title}>
    <div class="row wrap">
      <h2 class="grow">${title}</h2>
      <span class="chip ${isOffered ? '' : 'off'}">${isOffered ? texts.offered : texts.notOffered}</span>
    </div>
    ${
      isOffered && !steps.some(step => missing.includes(step))
        ? nothing
        : html`<ol class="list">
            ${steps.map(
              step =>
                html`<li>
                  ${icon(missing.includes(step) ? 'plus' : 'check')}
                  <span class="grow"
                    ><a href=${LINKS[step]}>${texts.steps[step]}</a><small>${texts.stepHints[step]}</small></span
                  >
                  <span class="chip ${missing.includes(step) ? 'hot' : ''}"
                    >${missing.includes(step) ? texts.toDo : texts.done}</span
                  >
                </li>`,
            )}
          </ol>`
    }
  </section>`;

export function checklist() {
  const source = services();
  if (!source.value) return loadingOrError(source);
  const { pickups, dropOffs, missing } = source.value;
  return html`${card(texts.pickups, pickups, ['plant', 'crew', 'item', 'slot'], missing)}
  ${card(texts.dropOffs, dropOffs, ['point', 'device', 'price'], missing)}`;
}
