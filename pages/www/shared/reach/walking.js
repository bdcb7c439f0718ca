/// The areas within a walk from one place along the city's streets, computed on the device.
import { distance as metres } from '../distance.js';
import { networkAround, snapToStreet } from '../map/street-route.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {import('../map/street-route.js').Node} Node */
/** @typedef {{outline: (limit: number) => Point[]}} Walks `outline` surrounds the streets within `limit` metres */

/** An outline has one corner for each of this many directions: the farthest point that is reached. */
const DIRECTIONS = 20;
/** Streets are sampled in steps of this length, in metres. */
const STEP = 25;

/**
 * @param {Point} from
 * @param {number} farthest the longest walk, in metres
 * @returns {Promise<Walks | null>} null where there is no street data
 */
export async function walksFrom(from, farthest) {
  const segments = await networkAround(from, from, farthest);
  const start = snapToStreet(from, segments);
  if (!start.piece) return null;
  /** @type {Map<Node, number>} */
  const distances = new Map(start.piece.map(node => [node, start.distance + metres(start.at, node.at)]));
  const distanceOf = (/** @type {Node} */ node) => distances.get(node) ?? Infinity;
  for (const open = new Set(start.piece); open.size;) {
    const node = [...open].reduce((best, each) => (distanceOf(each) < distanceOf(best) ? each : best));
    open.delete(node);
    if (distanceOf(node) > farthest) break;
    for (const [next, length] of node.neighbours) {
      if (distanceOf(node) + length >= distanceOf(next)) continue;
      distances.set(next, distanceOf(node) + length);
      open.add(next);
    }
  }
  const reached = segments.filter(piece => piece.some(node => distances.has(node)));
  const along = (/** @type {[Node, Node]} */ piece, /** @type {Point} */ at) =>
    piece === start.piece
      ? start.distance + metres(start.at, at)
      : Math.min(...piece.map(node => distanceOf(node) + metres(node.at, at)));
  return {
    outline(limit) {
      /** @type {Point[]} by direction */
      const corners = [];
      const shrink = Math.cos((from.lat * Math.PI) / 180);
      for (const piece of reached) {
        const [{ at: one }, { at: other }] = piece;
        const steps = Math.ceil(metres(one, other) / STEP) || 1;
        for (let step = 0; step <= steps; step++) {
          const share = step / steps;
          const at = { lat: one.lat + (other.lat - one.lat) * share, lng: one.lng + (other.lng - one.lng) * share };
          if (along(piece, at) > limit) continue;
          const angle = Math.atan2(at.lat - from.lat, (at.lng - from.lng) * shrink);
          const direction = Math.floor((angle / (2 * Math.PI) + 1) * DIRECTIONS) % DIRECTIONS;
          if (metres(from, at) >= metres(from, corners[direction] ?? from)) corners[direction] = at;
        }
      }
      return corners.filter(Boolean);
    },
  };
}
