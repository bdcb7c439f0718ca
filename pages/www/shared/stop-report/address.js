/// A pickup has one address field, which some callers fill with an address and its translation.
import { inLanguage } from '../names.js';

/** @param {string} text */
const numbersIn = text => String(text.match(/\d+/g)?.sort() ?? '');

/**
 * Picks the reader's half of `Chinese · Latin`. The halves must have the same numbers, so that a flat or a remark
 * after the dot is not lost.
 * @param {string} address
 */
export function inOneLanguage(address) {
  const [, chinese = '', latin = ''] = /^([^·]*\p{sc=Han}[^·]*) · ([^·\p{sc=Han}]{12,})$/u.exec(address) ?? [];
  return numbersIn(chinese) && numbersIn(chinese) === numbersIn(latin) ? inLanguage(chinese, latin) : address;
}
