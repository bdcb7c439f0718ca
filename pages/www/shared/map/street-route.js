/// The shortest route along the city's streets, computed on the device from the tiles around the trip.
import { distance as metres, METRES_PER_DEGREE } from '../distance.js';
import { PATHS, STREETS, streetsOf, tilesOf } from './streets.js';

/** @typedef {import('./map.js').Point} Point */
/** @typedef {{at: Point, neighbours: Map<Node, number>}} Node a crossing or a bend, with the distances to its neighbours */

/** No route is drawn for a point that is farther than this from every street. */
const MAX_SNAP_METRES = 300;
/**
 * The margins around a trip within which streets are searched, in metres. The second is tried for detours, such as to a
 * bridge.
 */
const MARGINS = [400, 2000];
const MAX_TILES = 16;
/** The minimum size of a connected street network. A smaller one is an isolated path, such as in a yard. */
const MIN_NODES = 50;
const MAX_CACHED_NETWORKS = 3;

/**
 * @param {Node} one
 * @param {Node} other
 */
function join(one, other) {
  const distance = metres(one.at, other.at);
  one.neighbours.set(other, distance);
  other.neighbours.set(one, distance);
}

/**
 * Each piece of a street, from one point to the next. Streets meet where they share a point.
 * @param {import('./streets.js').Street[]} streets
 */
function segmentsOf(streets) {
  /** @type {Map<string, Node>} */
  const nodes = new Map();
  const nodeAt = (/** @type {[number, number]} */ [lat, lng]) => {
    const key = `${lat} ${lng}`;
    const node = nodes.get(key) ?? { at: { lat, lng }, neighbours: new Map() };
    nodes.set(key, node);
    return node;
  };
  const segments = streets
    .filter(({ kind }) => kind !== 'motorway')
    .flatMap(({ points }) =>
      points.slice(1).map((point, before) => {
        const piece = /** @type {[Node, Node]} */ ([
          nodeAt(/** @type {[number, number]} */ (points[before])),
          nodeAt(point),
        ]);
        join(...piece);
        return piece;
      }),
    );
  /**
   * The number of nodes that each node is connected to.
   * @type {Map<Node, number>}
   */
  const sizes = new Map();
  let largest = 0;
  for (const start of nodes.values()) {
    if (sizes.has(start)) continue;
    const connected = new Set([start]);
    for (const node of connected) for (const next of node.neighbours.keys()) connected.add(next);
    for (const node of connected) sizes.set(node, connected.size);
    largest = Math.max(largest, connected.size);
  }
  return segments.filter(([node]) => (sizes.get(node) ?? 0) >= Math.min(MIN_NODES, largest));
}

/**
 * Street networks by their tiles, oldest first.
 * @type {Map<string, [Node, Node][]>}
 */
const networks = new Map();

/**
 * Loads the street network around a trip. For a long trip, it leaves out footpaths.
 * @param {Point} from
 * @param {Point} to
 * @param {number} margin
 */
export async function networkAround(from, to, margin) {
  const north = margin / METRES_PER_DEGREE;
  const east = north / Math.cos((from.lat * Math.PI) / 180);
  const box = {
    south: Math.min(from.lat, to.lat) - north,
    north: Math.max(from.lat, to.lat) + north,
    west: Math.min(from.lng, to.lng) - east,
    east: Math.max(from.lng, to.lng) + east,
  };
  const tiles =
    metres(from, to) < 50_000 &&
    [PATHS, STREETS].map(level => tilesOf(box, level)).find(each => each.length <= MAX_TILES);
  if (!tiles) return [];
  const { streets, isComplete } = await streetsOf(tiles);
  const segments = networks.get(tiles.join()) ?? segmentsOf(streets);
  if (isComplete) networks.set(tiles.join(), segments);
  for (const old of [...networks.keys()].slice(0, -MAX_CACHED_NETWORKS)) networks.delete(old);
  return segments;
}

/**
 * Returns the point of a street segment that is nearest to the place.
 * @param {Point} place
 * @param {[Node, Node]} piece
 * @returns {Point}
 */
function projectOntoSegment(place, [{ at: from }, { at: to }]) {
  const shrink = Math.cos((place.lat * Math.PI) / 180) ** 2;
  const along = [to.lat - from.lat, to.lng - from.lng];
  const [north = 0, east = 0] = along;
  const part =
    ((place.lat - from.lat) * north + (place.lng - from.lng) * east * shrink) /
    (north * north + east * east * shrink || 1);
  const within = Math.max(0, Math.min(1, part));
  return { lat: from.lat + north * within, lng: from.lng + east * within };
}

/**
 * Returns the nearest point on any street.
 * @param {Point} place
 * @param {[Node, Node][]} all
 */
export function snapToStreet(place, all) {
  let best = { at: place, distance: MAX_SNAP_METRES, piece: /** @type {[Node, Node] | null} */ (null) };
  for (const piece of all) {
    const at = projectOntoSegment(place, piece);
    const distance = metres(place, at);
    if (distance < best.distance) best = { at, distance, piece };
  }
  return best;
}

/**
 * @param {Point} from
 * @param {Point} to
 * @returns {Promise<Point[]>} the route's points; empty where there is no street data
 */
export async function routeAlongStreets(from, to) {
  for (const margin of MARGINS) {
    const route = shortestRoute(from, to, await networkAround(from, to, margin));
    if (route.length) return route;
  }
  return [];
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {[Node, Node][]} all
 * @returns {Point[]}
 */
function shortestRoute(from, to, all) {
  const begin = snapToStreet(from, all);
  const end = snapToStreet(to, all);
  if (!begin.piece || !end.piece) return [];
  if (begin.piece === end.piece) return [from, begin.at, end.at, to];
  /**
   * Each node's distance to the end. A* searches from the end, so that the route can be read off in travel order.
   * @type {Map<Node, {distance: number, next: Node | null}>}
   */
  const remaining = new Map(end.piece.map(node => [node, { distance: metres(node.at, end.at), next: null }]));
  /** @type {Set<Node>} */
  const open = new Set(end.piece);
  const estimate = (/** @type {Node} */ node) => (remaining.get(node)?.distance ?? 0) + metres(node.at, begin.at);
  for (const done = new Set(); open.size && !begin.piece.every(node => done.has(node));) {
    const node = [...open].reduce((best, each) => (estimate(each) < estimate(best) ? each : best));
    open.delete(node);
    done.add(node);
    const distance = remaining.get(node)?.distance ?? 0;
    for (const [next, length] of node.neighbours) {
      if (distance + length >= (remaining.get(next)?.distance ?? Infinity)) continue;
      remaining.set(next, { distance: distance + length, next: node });
      open.add(next);
    }
  }
  const [first] = begin.piece.filter(node => remaining.has(node)).sort((one, other) => estimate(one) - estimate(other));
  if (!first) return [];
  const route = [from, begin.at];
  for (let node = /** @type {Node | null} */ (first); node; node = remaining.get(node)?.next ?? null)
    route.push(node.at);
  return [...route, end.at, to];
}
