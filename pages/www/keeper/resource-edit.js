/// Saves changes to a room or tool, against the version that the keeper saw.
import { requestWithRetry, sendRequest } from '../shared/api.js';
import { redraw, showToast } from '../shared/render.js';
import { commonTexts } from '../shared/i18n.js';
import { facilityState, refresh } from './facility.js';

/** @typedef {import('../types.js').Resource} Resource */

/** Enough for the cover of a resource's page, and small enough for a list. */
export const PHOTO_SIZE = { side: 1000, bytes: 120_000 };

/** @type {Map<string, string>} by resource ID */
const etags = new Map();

/**
 * @param {string} id
 * @returns {Promise<Resource>}
 */
export async function readWithEtag(id) {
  const response = await sendRequest('GET', `/v1/resources/${id}`);
  const resource = await response.json();
  etags.set(id, response.headers.get('ETag') ?? '');
  // Shows the version that the ETag belongs to; otherwise an edit would silently undo another user's change.
  facilityState.resources.set(id, resource);
  redraw();
  return resource;
}

/**
 * Returns the fields that an edit must send to keep their values.
 * @param {Resource} resource
 */
export const editableFields = ({
  name,
  secondName,
  details,
  secondDetails,
  categories,
  features,
  photoIds,
  rules,
  blackouts,
  pricing,
  lockId,
  retired,
}) => ({
  name,
  secondName,
  details,
  secondDetails,
  categories,
  features,
  photoIds,
  rules,
  blackouts,
  pricing,
  lockId,
  retired,
});

/**
 * Saves a change; other fields keep their values.
 * @param {Resource} resource
 * @param {Partial<Resource>} change
 * @param {number} [cancelsAtMost] the number of bookings and waiting list entries that new blocked dates may end
 */
export async function edit(resource, change, cancelsAtMost = 0) {
  try {
    await requestWithRetry(
      'PUT',
      `/v1/resources/${resource.resourceId}`,
      { ...editableFields({ ...resource, ...change }), parentId: change.parentId, cancelsAtMost },
      { match: etags.get(resource.resourceId) },
    );
    showToast(commonTexts.saved);
  } finally {
    // Reloads the profile, so that the next attempt starts from the current version.
    await Promise.all([readWithEtag(resource.resourceId), refresh()]);
  }
}
