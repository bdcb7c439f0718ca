/// The groups of residents to which a keeper can restrict a resource.
import { say } from '../words.js';
import { words } from './words.js';

/** An API client may have named other groups than the pages offer. @param {string} group */
const nameOf = group => /** @type {Record<string, string>} */ (words.groups)[group] ?? group.replaceAll('_', ' ');

/** @param {string[]} groups */
export const groupNames = groups => groups.map(nameOf).join(say.comma);

/** @param {string[]} ticked @param {string[]} [others] to offer besides the usual ones @returns {import('../deed.js').Field[]} */
export const groupFields = (ticked, others = []) => [...new Set([...Object.keys(words.groups), ...ticked, ...others])]
  .map(group => ({ name: `group ${group}`, label: nameOf(group), kind: 'tick', value: ticked.includes(group) }));

/** @param {import('../deed.js').Answers} answers of a form with `groupFields` */
export const tickedGroups = answers => Object.keys(answers).filter(name => name.startsWith('group ')).map(name => name.slice('group '.length));
