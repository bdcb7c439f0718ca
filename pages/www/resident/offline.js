/// The resident's data in localStorage, for offline use. It belongs to one user; an agent's data is stored per
/// resident. A guest's cart and place are stored separately, and taken over at login.
import { loadUserOrCached } from '../shared/offline-session.js';

/**
 * The resident for whom an agent acts. It is stored per tab, so a new tab starts with the choice.
 * @returns {{id: string, name: string} | null}
 */
export const actingFor = () => JSON.parse(sessionStorage.getItem('acting') ?? 'null');

const USER_PREFIX = 'kept ';
const GUEST_PREFIX = 'guest ';

let isGuest = false;

const PER_RESIDENT = /^(home|medicine|orders|codes )/;
/**
 * Returns the localStorage key for a name.
 * @param {string} name
 */
export const storageKey = name =>
  isGuest
    ? `${GUEST_PREFIX}${name}`
    : `${USER_PREFIX}${name}${PER_RESIDENT.test(name) && actingFor() ? ` ${actingFor()?.id}` : ''}`;

/**
 * @param {string} name
 * @returns {any} the stored value, or null
 */
export const loadStored = name => JSON.parse(localStorage.getItem(storageKey(name)) ?? 'null');

/**
 * Stores a value, unless the user has logged out meanwhile.
 * @param {string} name
 * @param {unknown} value null deletes it
 */
export function saveStored(name, value) {
  if (value === null) localStorage.removeItem(storageKey(name));
  else if (isGuest || loadStored('person')) localStorage.setItem(storageKey(name), JSON.stringify(value));
}

/**
 * Removes and returns what was stored before the login.
 * @param {string} name
 * @returns {any} null if there is nothing
 */
export function takeFromGuest(name) {
  const stored = localStorage.getItem(`${GUEST_PREFIX}${name}`);
  localStorage.removeItem(`${GUEST_PREFIX}${name}`);
  return JSON.parse(stored ?? 'null');
}

function clearStored() {
  for (const key of Object.keys(localStorage)) if (key.startsWith(USER_PREFIX)) localStorage.removeItem(key);
}

/** Returns the logged-in user, or the last one when offline. */
export async function loadCurrentUser() {
  const person = await loadUserOrCached(`${USER_PREFIX}person`, clearStored);
  isGuest = !person;
  return person;
}
