/// Converts the phone numbers and amounts of a submitted form. Errors name the field.
import { toMinor } from './amounts.js';
import { city } from './city.js';
import { readPhone } from './phone.js';
import { money, say, Sentence, toMajor, digitsOf } from './words.js';

/** @typedef {import('./deed.js').Field} Field */

/** @param {Field} field @param {string} text */
function readAmount({ label, currency = city.currency, min = 0, max = Infinity }, text) {
  const amount = toMinor(text, currency);
  if (amount === undefined) throw new Sentence(say.inField(label, say.notAnAmount(toMajor(12 * 10 ** digitsOf(currency), currency))));
  if (amount < min) throw new Sentence(say.inField(label, say.atLeast(money({ amount: min, currency }))));
  if (amount > max) throw new Sentence(say.inField(label, say.atMost(money({ amount: max, currency }))));
  return String(amount);
}

/** @param {Field[]} fields @param {import('./deed.js').Answers} answers */
export async function convert(fields, answers) {
  const converted = { ...answers };
  for (const field of fields) {
    const text = answers[field.name];
    if (!text) continue;
    if (field.kind === 'money') converted[field.name] = readAmount(field, text);
    // A stored number that was not edited must not block the rest of the form.
    if (field.kind === 'tel' && text !== field.value) converted[field.name] = await readPhone(text, field.label);
  }
  return converted;
}
