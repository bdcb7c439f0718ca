/// Saves changes to the facility's profile.
import { requestWithRetry } from '../shared/api.js';
import { saveChange } from '../shared/save-change.js';
import { readProfile } from './facility.js';

/** @typedef {import('../types.js').Facility} Facility */

/**
 * @param {Facility | null} seen the profile from which the keeper's edit began
 * @param {Partial<Facility>} change other fields keep their values
 * @param {number} [cancelsAtMost] the number of bookings and waiting list entries that new hours may end
 */
export async function saveProfile(seen, change, cancelsAtMost = 0) {
  if (!seen) return;
  const path = `/v1/facilities/${seen.facilityId}`;
  try {
    await saveChange(path, seen, change, ({ name, location, zone, hours }, rebased, match) =>
      requestWithRetry('PUT', path, { name, location, zone, hours, ...rebased, cancelsAtMost }, { match }),
    );
  } finally {
    await readProfile();
  }
}
