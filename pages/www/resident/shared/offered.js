/// What the city has set up. Residents are not offered the rest.
import { Refused } from '../../shared/api.js';
import { keep, recall } from '../offline.js';
import { known, whyNot } from './known.js';

/** @typedef {'rooms' | 'tools' | 'medicine' | 'lockers' | 'markets' | 'care' | 'points' | 'pickups'} Kind */

/**
 * Uses the last response until the next one arrives. Without any, a failure hides nothing.
 * @param {string} path @param {Kind[]} kinds
 * @returns {boolean | undefined} undefined during the first request
 */
function hasAny(path, kinds) {
  const fresh = known(path);
  if (fresh) keep(path, fresh);
  const failure = whyNot(path);
  const services = fresh ?? (failure instanceof Refused ? null : recall(path));
  if (services) return kinds.some(kind => services[kind]);
  return failure ? true : undefined;
}

/** @param {Kind[]} kinds */
export const canBorrow = (kinds = ['rooms', 'tools', 'medicine', 'lockers', 'markets', 'care']) => hasAny('/v1/booking-services', kinds);

/** @param {Kind[]} kinds */
export const canRecycle = (kinds = ['points', 'pickups']) => hasAny('/v1/recycling-services', kinds);
