/// Saves changes to the store's profile.
import { requestWithRetry } from '../shared/api.js';
import { saveChange } from '../shared/save-change.js';
import { changeStore } from '../shared/store-profile.js';
import { readProfile, storeState } from './store-state.js';

/** @typedef {import('../types.js').Store} Store */

/**
 * An operator's edit also decides on the store's proposal, so that must be the one that the operator saw.
 * @param {Store | null} seen the profile from which the user's edit began
 * @param {Partial<Store>} change
 * @param {number} [cancelsAtMost]
 */
export async function editProfile(seen, change, cancelsAtMost) {
  if (!seen) return;
  await saveChange(
    `/v1/stores/${seen.id}`,
    seen,
    change,
    (latest, rebased, match) => changeStore(latest, rebased, match, cancelsAtMost),
    storeState.isOperator ? ['proposed', 'confirmed'] : [],
  ).finally(readProfile);
}

/**
 * Submits all of the store's licences for an operator's review.
 * @param {Store} seen
 * @param {Store['licences']} licences
 */
export const proposeLicences = (seen, licences) =>
  saveChange(
    `/v1/stores/${seen.id}`,
    seen,
    {},
    ({ id }, _, match) => requestWithRetry('PUT', `/v1/stores/${id}/licence-proposal`, { licences }, { match }),
    ['licences', 'proposed'],
  ).finally(readProfile);
