/// The homes in the map's view: loads them, and paints them in the colour of their walk.
import { requestJson } from '../../shared/api.js';
import { redraw } from '../../shared/render.js';
import { memoized } from '../parts.js';
import { pointsOf, toneOf } from './figures.js';

/** @typedef {import('../../types.js').HomeMap} HomeMap */
/** @typedef {import('../../shared/map/map-view.js').MapView} MapView */
/** @typedef {import('./figures.js').Colouring} Colouring */

/** The loaded box extends beyond each edge by this share of the view, like the map's canvas. */
const MARGIN = 0.15;
const RETRY_MS = 5000;

/** @type {{south: number, west: number, north: number, east: number, zoom: number} | undefined} */
let box;
/** @type {{query: string, version?: unknown, box?: typeof box, value: HomeMap | null, error?: unknown}} */
let loaded = { query: '', value: null };
let isLoading = false;

/**
 * Chooses another box if the view has left the loaded one, or is near enough to show more than its cells.
 * @param {MapView} view
 */
export function followView({ bounds: { south, west, north, east }, zoom }) {
  const isInside = box && south >= box.south && north <= box.north && west >= box.west && east <= box.east;
  const isCoarse = !loaded.value || loaded.value.homes.some(home => home.shape === 'cell');
  if (box && isInside && zoom < box.zoom + (isCoarse ? 0.75 : 2)) return;
  const [height, width] = [MARGIN * (north - south), MARGIN * (east - west)];
  box = {
    south: Math.max(-90, south - height),
    west: Math.max(-180, west - width),
    north: Math.min(90, north + height),
    east: Math.min(180, east + width),
    zoom,
  };
}

/**
 * @param {string} query
 * @param {unknown} version
 * @param {NonNullable<typeof box>} wanted
 */
async function load(query, version, wanted) {
  isLoading = true;
  const bbox = [wanted.west, wanted.south, wanted.east, wanted.north].map(degrees => degrees.toFixed(5)).join();
  try {
    loaded = { query, version, box: wanted, value: await requestJson('GET', `/v1/homes?bbox=${bbox}&${query}`) };
  } catch (error) {
    loaded = { ...loaded, error };
    redraw();
    await new Promise(done => setTimeout(done, RETRY_MS));
  }
  isLoading = false;
  redraw();
}

/**
 * Returns the homes in view. It keeps only the last response, which stays on the map until the next one arrives.
 * @param {string} query
 * @param {unknown} version the homes are loaded again when this changes; undefined while it is not known
 */
export function homesInView(query, version) {
  if (query === loaded.query) loaded.version ??= version;
  const isOutdated = version !== undefined && version !== loaded.version;
  if (box && !isLoading && (query !== loaded.query || isOutdated || box !== loaded.box)) load(query, version, box);
  return { value: loaded.value, error: loaded.error, isCurrent: Boolean(loaded.value) && query === loaded.query };
}

/** The zoom in whose pixels the paths are kept. */
const PATH_ZOOM = 17;
/** In pixels at that zoom: the width of a street along which people live. */
const STREET_WIDTH = 22;
const OUTLINE_BELOW_ZOOM = 14;
/** The colours in drawing order. */
const TONES = ['unknown', 'served', 'within', 'near', 'gained', 'beyond', 'left', 'far'];
/** Homes that are too far get a halo, so that they differ from the others by more than their colour. */
const TOO_FAR = ['beyond', 'left', 'far'];
/** A path's cost grows faster than its size, so a large one is split. */
const SHAPES_PER_PATH = 100;

/** @typedef {{tone: string, shape: string, path: Path2D, count: number}} Batch */

/**
 * @param {{tone: string, shape: string, outline: number[]}[]} shapes
 * @param {MapView} view
 * @param {[number, number]} origin paths count from it, because canvas has only single precision
 */
function batchesOf(shapes, view, [left, top]) {
  /** @type {Batch[]} */
  const batches = [];
  /** @type {Map<string, Batch>} */
  const open = new Map();
  for (const { tone, shape, outline } of shapes) {
    let batch = open.get(tone + shape);
    if (!batch || batch.count === SHAPES_PER_PATH) {
      batch = { tone, shape, path: new Path2D(), count: 0 };
      open.set(tone + shape, batch);
      batches.push(batch);
    }
    const { path } = batch;
    pointsOf(outline).forEach((point, at) => {
      const [x, y] = view.project(point, PATH_ZOOM);
      path[at ? 'lineTo' : 'moveTo'](x - left, y - top);
    });
    if (shape !== 'street') path.closePath();
    batch.count += 1;
  }
  return batches.sort((one, other) => TONES.indexOf(one.tone) - TONES.indexOf(other.tone));
}

/** The map's layer of homes. */
export const homesLayer = memoized(
  /**
   * @param {HomeMap | null} result
   * @param {Colouring} colouring
   * @returns {import('../../shared/map/map.js').CustomLayer[]}
   */
  (result, colouring) => {
    const shapes = (result?.homes ?? []).map(home => ({ ...home, tone: toneOf(home, colouring) }));
    /** @type {{origin: [number, number], batches: Batch[]} | undefined} */
    let projected;
    return [
      (context, view, colour) => {
        if (!projected) {
          const origin = view.project(view.centre, PATH_ZOOM);
          projected = { origin, batches: batchesOf(shapes, view, origin) };
        }
        const { origin, batches } = projected;
        const scale = 2 ** (view.zoom - PATH_ZOOM);
        const streetWidth = Math.max(STREET_WIDTH, 2.5 / scale);
        context.save();
        context.transform(scale, 0, 0, scale, origin[0] * scale - view.corner[0], origin[1] * scale - view.corner[1]);
        context.strokeStyle = colour('home-halo');
        for (const { tone, shape, path } of batches) {
          context.lineWidth = (shape === 'street' ? streetWidth : 0) + 7 / scale;
          if (shape !== 'cell' && TOO_FAR.includes(tone)) context.stroke(path);
        }
        for (const { tone, shape, path } of batches) {
          context.fillStyle = context.strokeStyle = colour(`home-${tone}`);
          // A cell covers its streets, which must show through.
          Object.assign(context, { globalAlpha: shape === 'cell' ? 0.7 : 1, lineWidth: streetWidth });
          context[shape === 'street' ? 'stroke' : 'fill'](path);
          // Far out, a building is smaller than a pixel, and would fade without an outline.
          if (shape === 'building' && view.zoom < OUTLINE_BELOW_ZOOM)
            Object.assign(context, { lineWidth: 0.8 / scale }).stroke(path);
        }
        context.restore();
      },
    ];
  },
);
