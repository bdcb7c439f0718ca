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
