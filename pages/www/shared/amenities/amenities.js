/// The skills of an outlet that the pages show and edit: counter services, and what a courier station has.
import { html, nothing } from '../draw.js';
import { words } from './words.js';

export const AMENITIES = Object.keys(words);

/** @param {string} skill */
const nameOf = skill => /** @type {Record<string, string>} */ (words)[skill] ?? skill;

/** @param {string[]} skills */
export function amenityChips(skills = []) {
  const present = AMENITIES.filter(skill => skills.includes(skill));
  return present.length ? html`<p class="row wrap">${present.map(skill => html`<span class="chip">${nameOf(skill)}</span>`)}</p>` : nothing;
}

/** A checkbox for each, named by its skill. @param {string[]} offered @param {string[]} [ticked] @returns {import('../deed.js').Field[]} */
export const amenityFields = (offered, ticked = []) => offered.map(skill => ({ name: skill, label: nameOf(skill), kind: 'tick', value: ticked.includes(skill) }));
