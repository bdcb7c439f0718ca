/// The shortest way along the city's streets, computed on the device from the tiles around the trip.
import { PATHS, STREETS, streetsOf, tilesOf } from './streets.js';

/** @typedef {import('./map.js').Point} Point */
/** @typedef {{at: Point, beside: Map<Node, number>}} Node a crossing, or a bend, and how far the next ones are */

/** Who stands farther from any street is somewhere else: then there is no line. In metres. */
const NEAR = 300;
/** Metres around the ends of a trip that are searched. The second is for a detour, such as to a bridge. */
const MARGINS = [400, 2000];
const MAX_TILES = 16;
/** A network of fewer nodes is a path in a yard that is joined to no street. */
const MIN_NODES = 50;
const KEPT_NETWORKS = 3;

/** @param {Point} one @param {Point} other */
const metres = (one, other) => Math.hypot((one.lat - other.lat) * 111_195, (one.lng - other.lng) * 111_195 * Math.cos((one.lat * Math.PI) / 180));

/** @param {Node} one @param {Node} other */
function join(one, other) {
  const far = metres(one.at, other.at);
  one.beside.set(other, far);
  other.beside.set(one, far);
}

/** Each piece of a street, from one point to the next. Streets meet where they share a point. @param {import('./streets.js').Street[]} streets */
function piecesOf(streets) {
  /** @type {Map<string, Node>} */
  const nodes = new Map();
  const nodeAt = (/** @type {[number, number]} */ [lat, lng]) => {
    const key = `${lat} ${lng}`;
    const node = nodes.get(key) ?? { at: { lat, lng }, beside: new Map() };
    nodes.set(key, node);
    return node;
  };
  const pieces = streets.filter(({ kind }) => kind !== 'motorway').flatMap(({ points }) => points.slice(1).map((point, before) => {
    const piece = /** @type {[Node, Node]} */ ([nodeAt(/** @type {[number, number]} */ (points[before])), nodeAt(point)]);
    join(...piece);
    return piece;
  }));
  /** The number of nodes that each node is connected to. @type {Map<Node, number>} */
  const sizes = new Map();
  let largest = 0;
  for (const start of nodes.values()) {
    if (sizes.has(start)) continue;
    const connected = new Set([start]);
    for (const node of connected) for (const next of node.beside.keys()) connected.add(next);
    for (const node of connected) sizes.set(node, connected.size);
    largest = Math.max(largest, connected.size);
  }
  return pieces.filter(([node]) => (sizes.get(node) ?? 0) >= Math.min(MIN_NODES, largest));
}

/** By their tiles, the oldest first. @type {Map<string, [Node, Node][]>} */
const networks = new Map();

/** A long trip uses streets only, without paths. @param {Point} from @param {Point} to @param {number} margin */
async function networkAround(from, to, margin) {
  const north = margin / 111_195;
  const east = north / Math.cos((from.lat * Math.PI) / 180);
  const box = { south: Math.min(from.lat, to.lat) - north, north: Math.max(from.lat, to.lat) + north, west: Math.min(from.lng, to.lng) - east, east: Math.max(from.lng, to.lng) + east };
  const tiles = metres(from, to) < 50_000 && [PATHS, STREETS].map(level => tilesOf(box, level)).find(each => each.length <= MAX_TILES);
  if (!tiles) return [];
  const { streets, isComplete } = await streetsOf(tiles);
  const pieces = networks.get(tiles.join()) ?? piecesOf(streets);
  if (isComplete) networks.set(tiles.join(), pieces);
  for (const old of [...networks.keys()].slice(0, -KEPT_NETWORKS)) networks.delete(old);
  return pieces;
}

/** Where a line from a place meets a piece. @param {Point} place @param {[Node, Node]} piece @returns {Point} */
function foot(place, [{ at: from }, { at: to }]) {
  const shrink = Math.cos((place.lat * Math.PI) / 180) ** 2;
  const along = [to.lat - from.lat, to.lng - from.lng];
  const [north = 0, east = 0] = along;
  const part = ((place.lat - from.lat) * north + (place.lng - from.lng) * east * shrink) / (north * north + east * east * shrink || 1);
  const within = Math.max(0, Math.min(1, part));
  return { lat: from.lat + north * within, lng: from.lng + east * within };
}

/** The nearest place on a street. @param {Point} place @param {[Node, Node][]} all */
function onto(place, all) {
  let best = { at: place, far: NEAR, piece: /** @type {[Node, Node] | null} */ (null) };
  for (const piece of all) {
    const at = foot(place, piece);
    const far = metres(place, at);
    if (far < best.far) best = { at, far, piece };
  }
  return best;
}

/**
 * @param {Point} from
 * @param {Point} to
 * @returns {Promise<Point[]>} empty where the streets are not known
 */
export async function wayAlong(from, to) {
  for (const margin of MARGINS) {
    const way = shortest(from, to, await networkAround(from, to, margin));
    if (way.length) return way;
  }
  return [];
}

/** @param {Point} from @param {Point} to @param {[Node, Node][]} all @returns {Point[]} */
function shortest(from, to, all) {
  const begin = onto(from, all);
  const end = onto(to, all);
  if (!begin.piece || !end.piece) return [];
  if (begin.piece === end.piece) return [from, begin.at, end.at, to];
  /** What is left from each to the end: searched from there, it is read off in the right order. @type {Map<Node, {far: number, next: Node | null}>} */
  const left = new Map(end.piece.map(node => [node, { far: metres(node.at, end.at), next: null }]));
  /** @type {Set<Node>} */
  const open = new Set(end.piece);
  const guess = (/** @type {Node} */ node) => (left.get(node)?.far ?? 0) + metres(node.at, begin.at);
  for (const done = new Set(); open.size && !begin.piece.every(node => done.has(node));) {
    const node = [...open].reduce((best, each) => (guess(each) < guess(best) ? each : best));
    open.delete(node);
    done.add(node);
    const far = left.get(node)?.far ?? 0;
    for (const [next, length] of node.beside) {
      if (far + length >= (left.get(next)?.far ?? Infinity)) continue;
      left.set(next, { far: far + length, next: node });
      open.add(next);
    }
  }
  const [first] = begin.piece.filter(node => left.has(node)).sort((one, other) => guess(one) - guess(other));
  if (!first) return [];
  const way = [from, begin.at];
  for (let node = /** @type {Node | null} */ (first); node; node = left.get(node)?.next ?? null) way.push(node.at);
  return [...way, end.at, to];
}
