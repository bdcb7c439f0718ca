/// Why an item is not sold although the store has put it on sale.
import { say } from '../../shared/words.js';
import { words } from './words.js';

/** @param {import('../../types.js').Item} item @param {import('../../types.js').Store | null} store @returns {string} empty if nothing prevents its sale */
export function obstacleOf({ missingLicences: missing = [], capability }, store) {
  if (store?.unattended && missing.some(kind => ['tobacco', 'alcohol', 'medicine'].includes(kind))) return words.notAtMachine;
  if (missing.length) {
    const areAllIn = (/** @type {{licence: string}[]} */ list = []) => missing.every(kind => list.some(each => each.licence === kind));
    const isWaiting = store?.proposed?.state === 'waiting' && areAllIn(store.proposed.licences);
    const sentence = isWaiting ? words.awaitsLicence : areAllIn(store?.licences) ? words.expiredLicence : words.lacksLicence;
    return sentence(missing.map(kind => words.kinds[kind]).join(say.comma));
  }
  return capability && store && !store.capabilities.some(each => each.capability === capability) ? words.lacksService(words.capabilities[capability]) : '';
}
