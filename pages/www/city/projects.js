/// The city's projects, which the gap map and the plans both show.
import { fetchAll } from '../shared/lists.js';
import { polled } from '../shared/polling.js';

/** @type {() => import('../shared/polling.js').Polled<import('../types.js').CityProject[]>} */
export const projects = polled(() => fetchAll('/v1/projects', 25), 10);

/**
 * Writes a point as the gap map's URL has it.
 * @param {import('../shared/map/map.js').Point} point
 */
export const pointParameter = ({ lat, lng }) => `${lat.toFixed(6)},${lng.toFixed(6)}`;
