/// What a resident reads before booking a room or tool: photos, equipment, rules and address.
import { html, icon, nothing } from '../../shared/draw.js';
import { picture } from '../../shared/goods.js';
import { mapSheet, wayTo } from '../../shared/maps.js';
import { inLanguage, nameOf } from '../../shared/names.js';
import { known } from '../shared/known.js';
import { lasting } from '../shared/when.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Resource} Resource */

/** The capacity of a room for which none was set. */
export const NO_LIMIT = 10_000;

/** Its photo, else its illustration, else that of its kind. @param {{kind: string, photoId?: string, picture?: string}} thing @param {string} [classes] */
export const pictureOf = ({ kind, photoId, picture: named }, classes) => picture({ photoId, picture: named ?? (kind === 'room' ? 'goods/room/pine' : 'goods/box/gold') }, classes);

/** @param {Resource} resource */
function photos(resource) {
  const links = (resource.photoIds ?? []).map(id => known(`/v1/photos/${id}`)?.link).filter(Boolean);
  return links.length ? html`<div class="row wrap photos">${links.map(link => html`<a href=${link} target="_blank" rel="noreferrer"><img src=${link} alt=${nameOf(resource)}></a>`)}</div>` : nothing;
}

/** @param {Resource} resource @param {import('../../types.js').Facility} facility */
export function aboutCard(resource, facility) {
  const { rules } = resource;
  const features = resource.features.filter(each => each !== 'care').map(each => /** @type {Record<string, string>} */ (words.features)[each] ?? each.replaceAll('_', ' '));
  const details = inLanguage(resource.details, resource.secondDetails);
  const limits = [
    resource.kind === 'room' && (rules.capacity ?? NO_LIMIT) < NO_LIMIT && words.capacity(rules.capacity ?? 0),
    rules.minMinutes === rules.maxMinutes ? lasting(rules.minMinutes) : words.lasts(lasting(rules.minMinutes), lasting(rules.maxMinutes)),
    rules.leadMinutes && words.notice(lasting(rules.leadMinutes)),
    rules.perWeek && words.perWeek(rules.perWeek),
  ].filter(Boolean);
  return html`<section class="card" aria-label=${words.about}>${photos(resource)}
    <div class="row">${resource.photoIds?.length ? nothing : pictureOf(resource, 'large')}<ul class="grow soft">${limits.map(limit => html`<li>${limit}</li>`)}</ul></div>
    ${features.length ? html`<p class="row wrap">${features.map(each => html`<span class="chip">${each}</span>`)}</p>` : nothing}
    ${details ? html`<p class="written">${details}</p>` : nothing}
    <div class="row wrap">${icon('pin')}<span class="grow">${facility.address ?? facility.name}</span>${wayTo(facility.location, facility.name)}</div>
  </section>${mapSheet()}`;
}
