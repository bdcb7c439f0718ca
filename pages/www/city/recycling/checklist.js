/// What bulky pickups and drop-offs still lack before residents are offered them.
import { link } from '../../shared/address.js';
import { html, icon } from '../../shared/draw.js';
import { waiting } from '../parts.js';
import { linkTo } from './parts.js';
import { services } from './sources.js';
import { words } from './words.js';

/** @typedef {import('./sources.js').Services['missing'][number]} Step */

/** @type {Record<Step, string>} */
const LINKS = {
  plant: linkTo('plants'), crew: linkTo('crews'), item: linkTo('items'), slot: linkTo('slots'),
  point: link({ view: 'book', kind: 'points' }, {}), device: linkTo('devices'), price: linkTo('prices'),
};

/** @param {string} title @param {boolean} isOffered @param {Step[]} steps @param {Step[]} missing */
const card = (title, isOffered, steps, missing) => html`<section class="card" aria-label=${title}>
  <div class="row wrap"><h2 class="grow">${title}</h2><span class="chip ${isOffered ? '' : 'off'}">${isOffered ? words.offered : words.notOffered}</span></div>
  <ol class="list">${steps.map(step => html`<li>${icon(missing.includes(step) ? 'plus' : 'check')}
    <span class="grow"><a href=${LINKS[step]}>${words.steps[step]}</a><small>${words.stepHints[step]}</small></span>
    <span class="chip ${missing.includes(step) ? 'hot' : ''}">${missing.includes(step) ? words.toDo : words.done}</span></li>`)}</ol></section>`;

export function checklist() {
  const source = services();
  if (!source.value) return waiting(source);
  const { pickups, dropOffs, missing } = source.value;
  return html`${card(words.pickups, pickups, ['plant', 'crew', 'item', 'slot'], missing)}
    ${card(words.dropOffs, dropOffs, ['point', 'device', 'price'], missing)}`;
}
