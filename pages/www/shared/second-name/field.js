/// The form field for a name or address in a second language.
import { city } from '../city.js';
import { texts } from './texts.js';

/** @type {Record<string, string>} */
const LABELS = { secondPlace: texts.place, secondAddress: texts.address };

/**
 * Returns the field as a list, which is empty in a city with one language.
 * @param {string} name
 * @param {number} max
 * @param {string} [value]
 * @returns {import('../forms.js').Field[]}
 */
export const secondNameFields = (name, max, value) =>
  city.languages.length > 1 || value ? [{ name, label: LABELS[name] ?? texts.name, value, max, isOptional: true }] : [];
