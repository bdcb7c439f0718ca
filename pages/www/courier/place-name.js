/// Names a point after the estate or street that the city's map has there.
import { distance as metres } from '../shared/distance.js';
import { snapToStreet } from '../shared/map/street-route.js';
import { PATHS, loadTile, tilesOf } from '../shared/map/streets.js';

/** @typedef {import('../shared/map/map.js').Point} Point */

/** Names are searched this far around the point, in degrees: about 300 m. */
const MARGIN = 0.003;

/** @type {(at: [number, number]) => Point} */
const pointOf = ([lat, lng]) => ({ lat, lng });

/** @param {{name: string, distance: number}[]} found */
const nearest = found => found.filter(({ name }) => name).sort((one, other) => one.distance - other.distance)[0]?.name;

/**
 * @param {Point} point
 * @param {import('../shared/map/streets.js').Street} street
 */
function distanceTo(point, { points }) {
  const nodes = points.map(at => ({ at: pointOf(at), neighbours: new Map() }));
  const { piece, distance } = snapToStreet(
    point,
    nodes.slice(1).map((node, before) => [nodes[before] ?? node, node]),
  );
  return piece ? distance : Infinity;
}

/**
 * @param {Point} point
 * @returns {Promise<string>} empty if the map has no name there
 */
export async function nameNear(point) {
  const { lat, lng } = point;
  const box = { south: lat - MARGIN, north: lat + MARGIN, west: lng - MARGIN, east: lng + MARGIN };
  const tiles = (await Promise.all(tilesOf(box, PATHS).map(loadTile))).flatMap(tile => tile ?? []);
  const estates = tiles
    .flatMap(({ labels }) => labels.filter(({ kind }) => kind === 'block'))
    .map(({ name, at, metres: width }) => ({ name, width, distance: metres(point, pointOf(at)) }))
    .filter(({ width, distance }) => distance <= width / 2);
  const streets = tiles
    .flatMap(tile => tile.streets.filter(({ name, kind }) => name && kind !== 'motorway'))
    .map(street => ({ name: street.name, distance: distanceTo(point, street) }))
    .filter(({ distance }) => distance < Infinity);
  return nearest(estates) ?? nearest(streets) ?? '';
}
