/// How the console names a user. A resident who signed up with a code has a generated user name, and may have no other.
import { texts } from './texts.js';

/** @typedef {import('../../types.js').User} User */

/**
 * @param {User} user
 * @returns {string} the user name, or the masked contact if the user logs in with that
 */
export const loginOf = ({ username, maskedContact = '' }) =>
  /^resident-[0-9a-f-]{36}$/.test(username) ? maskedContact : username;

/** @param {User} user */
export const userName = user => user.displayName || loginOf(user) || texts.noName;
