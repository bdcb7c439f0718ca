/// Saves an edit that began on a copy which may be out of date, without undoing what was saved since.
import { ApiError, errorMessages, sendRequest } from './api.js';

const ATTEMPTS = 3;

/** @param {any} value */
const isRecord = value => value?.constructor === Object;

/** @type {(...records: any[]) => string[]} */
const fieldsOf = (...records) => [...new Set(records.flatMap(record => Object.keys(record ?? {})))];

/** @type {(one: any, other: any) => boolean} */
const isSame = (one, other) =>
  one && other && typeof one === 'object' && typeof other === 'object'
    ? fieldsOf(one, other).every(name => isSame(one[name], other[name]))
    : (one ?? null) === (other ?? null);

const conflict = () => new ApiError(412, { code: 'stale' });

/**
 * Returns `latest` with what the user changed from `seen` to `wanted`. Throws if both changed the same field or list.
 * @type {(seen: any, wanted: any, latest: any) => any}
 */
export function merged(seen, wanted, latest) {
  if (isSame(seen, latest) || isSame(wanted, latest)) return wanted;
  if (isSame(seen, wanted)) return latest;
  if (!isRecord(wanted) || !isRecord(latest)) throw conflict();
  return Object.fromEntries(
    fieldsOf(seen, wanted, latest).map(name => [name, merged(seen?.[name], wanted[name], latest[name])]),
  );
}

/**
 * Reads the latest version, applies the user's change to it, and writes with the ETag of that same read.
 * @template T
 * @param {string} path
 * @param {T} seen the copy from which the user's form was filled
 * @param {Partial<T>} change
 * @param {(latest: T, change: Partial<T>, match: string) => Promise<any>} write
 * @param {(keyof T)[]} [reliesOn] further fields that must still be as the user saw them
 */
export async function saveChange(path, seen, change, write, reliesOn = []) {
  for (let attempt = 1; ; attempt++) {
    const response = await sendRequest('GET', path);
    /** @type {T} */
    const latest = await response.json();
    /** @type {Partial<T>} */
    const rebased = {};
    try {
      if (!reliesOn.every(name => isSame(seen[name], latest[name]))) throw conflict();
      for (const name of /** @type {(keyof T)[]} */ (Object.keys(change)))
        rebased[name] = merged(seen[name], change[name], latest[name]);
    } catch (failure) {
      await errorMessages.load();
      throw failure;
    }
    try {
      return await write(latest, rebased, response.headers.get('ETag') ?? '');
    } catch (failure) {
      if (attempt === ATTEMPTS || !(failure instanceof ApiError && failure.status === 412)) throw failure;
    }
  }
}
