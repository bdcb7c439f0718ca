/// Adds numbered units to a tool or a kind of stall, and saves changes to a unit.
import { requestWithRetry } from '../shared/api.js';
import { facilityState, refresh } from './facility.js';

/** @typedef {import('../types.js').Unit} Unit */

/**
 * Saves a change. A unit has no ETag, so its other fields come from a fresh read.
 * @param {Unit} unit
 * @param {{condition?: Unit['condition'], retired?: boolean, lost?: boolean}} change
 */
export async function saveUnit(unit, change) {
  await refresh();
  const { condition, retired } = facilityState.units.get(unit.unitId) ?? unit;
  await requestWithRetry('PUT', `/v1/units/${unit.unitId}`, { condition, retired, ...change });
  await refresh();
}

/**
 * Adds units with the lowest numbers that the facility does not use yet.
 * @param {string} resourceId
 * @param {number} count
 * @param {(added: number) => void} [onProgress]
 */
export async function addNumberedUnits(resourceId, count, onProgress) {
  const taken = new Set([...facilityState.units.values()].map(unit => unit.code));
  for (let added = 0, code = 1; added < count; code++) {
    if (taken.has(String(code))) continue;
    await requestWithRetry('POST', `/v1/resources/${resourceId}/units`, { code: String(code) });
    added++;
    onProgress?.(added);
  }
}
