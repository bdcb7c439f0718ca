/// Phone numbers as people write them.
import { ask, Refused } from './api.js';
import { city } from './city.js';
import { say, Sentence } from './words.js';

/**
 * The gateway parses the number, so that pages and services accept the same ones.
 * @param {string} text
 * @param {string} [label] of the field, for the error
 * @returns {Promise<string>} E.164. Throws a Sentence if the text is not a phone number, and Away without a connection.
 */
export async function readPhone(text, label) {
  try {
    return (await ask('POST', '/phone-numbers', { body: { text } })).e164;
  } catch (failure) {
    if (!(failure instanceof Refused && failure.status === 422)) throw failure;
    const sentence = say.notAPhone(city.phoneExample);
    throw new Sentence(label ? say.inField(label, sentence) : sentence);
  }
}

/** Chinese numbers are written without their country: mobiles, landlines with the area before them, and 400. @param {string} text */
export function inFull(text) {
  const digits = text.replace(/[^\d+]/g, '');
  return /^(1\d{10}|0[1-9]\d{8,10}|[48]00\d{7})$/.test(digits) ? `+86${digits.replace(/^0/, '')}` : digits.replace(/^00/, '+');
}
