/// Adds numbered units to a tool or a kind of stall.
import { requestWithRetry } from '../shared/api.js';
import { facilityState } from './facility.js';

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
