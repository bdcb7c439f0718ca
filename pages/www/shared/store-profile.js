/// Saves a change to a store's profile, for the store's app and the console.
import { requestWithRetry } from './api.js';

/** The fields that the API requires, or resets if they are absent. It keeps all others. */
const REPLACED_FIELDS = [
  'name',
  'chainId',
  'address',
  'point',
  'timeZone',
  'hours',
  'capabilities',
  'reach',
  'licences',
  'preparationSeconds',
  'loadCap',
  'autoAccept',
  'safetyStock',
];

/**
 * @param {any} store
 * @param {object} change
 * @param {string} match the ETag of `store`
 */
export const changeStore = (store, change, match) =>
  requestWithRetry(
    'PUT',
    `/v1/stores/${store.id}`,
    { ...Object.fromEntries(REPLACED_FIELDS.map(name => [name, store[name]])), ...change },
    { match },
  );
