/// Formats and parses phone numbers.
import { requestJson, ApiError } from './api.js';
import { city } from './city.js';
import { commonTexts, UserError } from './i18n.js';

/**
 * Formats a phone number: as `138 0013 8000` or `010-62780001` in China, `(410) 555-0100` in the US and Canada, and
 * with its country code elsewhere.
 * @param {string} number
 */
export const formatPhone = number =>
  city.country === 'CN'
    ? number
        .replace(/^\+86(1[3-9]\d)(\d{4})(\d{4})$/, '$1 $2 $3')
        .replace(/^\+86([48]00)(\d{3})(\d{4})$/, '$1-$2-$3')
        .replace(/^\+86(10|2\d|[3-9]\d{2})(\d{7,8})$/, '0$1-$2')
    : /US|CA/.test(city.country)
      ? number.replace(/^\+1(\d{3})(\d{3})(\d{4})$/, '($1) $2-$3')
      : number;

/**
 * The gateway parses the number, so that pages and services accept the same ones.
 * @param {string} text
 * @param {string} [label] the field's label, for the error message
 * @returns {Promise<string>} E.164. Throws a UserError if the text is not a phone number, and an UnavailableError
 *   when offline.
 */
export async function readPhone(text, label) {
  try {
    return (await requestJson('POST', '/phone-numbers', { body: { text } })).e164;
  } catch (failure) {
    if (!(failure instanceof ApiError && failure.status === 422)) throw failure;
    const message = commonTexts.notAPhone(city.phoneExample);
    throw new UserError(label ? commonTexts.inField(label, message) : message);
  }
}
