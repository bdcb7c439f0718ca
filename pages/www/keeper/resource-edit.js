/// Saves changes to a room or tool.
import { now, requestWithRetry } from '../shared/api.js';
import { showToast } from '../shared/render.js';
import { saveChange } from '../shared/save-change.js';
import { commonTexts } from '../shared/i18n.js';
import { refresh } from './facility.js';

/** @typedef {import('../types.js').Resource} Resource */

/** Enough for the cover of a resource's page, and small enough for a list. */
export const PHOTO_SIZE = { side: 1000, bytes: 120_000 };

/** Older blackouts are dropped when one is added, because a resource may have only 100. */
const KEPT_MS = 14 * 86_400_000;

/** @type {(all: Resource['blackouts'], added: import('../types.js').Span) => Resource['blackouts']} */
export const withBlackout = (all, added) => [...all.filter(each => Date.parse(each.end) > now() - KEPT_MS), added];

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
  hours,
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
  hours,
  retired,
});

/**
 * Saves a change; other fields keep their values.
 * @param {Resource} resource the copy from which the keeper's edit began
 * @param {Partial<Resource>} change
 * @param {number} [cancelsAtMost] the number of bookings and waiting list entries that new blocked dates may end
 */
export async function edit(resource, change, cancelsAtMost = 0) {
  const path = `/v1/resources/${resource.resourceId}`;
  try {
    await saveChange(path, resource, change, (latest, rebased, match) =>
      requestWithRetry(
        'PUT',
        path,
        { ...editableFields({ ...latest, ...rebased }), parentId: rebased.parentId, cancelsAtMost },
        { match },
      ),
    );
    showToast(commonTexts.saved);
  } finally {
    await refresh();
  }
}
