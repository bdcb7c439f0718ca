/// Decides whether what the keeper typed identifies one borrower.

/** @typedef {import('../../types.js').Borrower} Borrower */

/** Fewer digits are a member number, even if a phone number ends with them. */
const PHONE_DIGITS = 7;

/** @param {string} text */
const fold = text =>
  text
    .normalize('NFKD')
    .replace(/[\s\u0300-\u036f]/g, '')
    .toLowerCase();

/** @param {string} text */
export const hasLetters = text => /\p{L}/u.test(text);

/** @param {Borrower[]} found */
const only = found => (found.length === 1 ? found[0] : undefined);

/**
 * A member number identifies a borrower. So does a phone number, in the name's place or with their name: a family may
 * share it.
 * @param {string} name what is typed as the name
 * @param {Borrower[]} byName the search results for it
 * @param {Borrower[]} byPhone those for the typed phone number
 */
export const identify = (name, byName, byPhone) =>
  byName.find(each => fold(each.number ?? '') === fold(name)) ??
  (!hasLetters(name) && fold(name).replace(/\D/g, '').length >= PHONE_DIGITS
    ? only(byName)
    : only(byPhone.filter(each => fold(each.name) === fold(name))));
