/// Paints the areas and streets of map tiles on a canvas, in the colours of map.css.

/**
 * @typedef {import('./map-view.js').Pixel} Pixel
 * @typedef {{kind: string, name: string, points: Pixel[]}} NamedLine
 * @typedef {{
 *   origin: Pixel,
 *   paths: Map<string, Path2D>,
 *   lines: NamedLine[],
 *   labels: (import('./streets.js').Label & {pixel: Pixel})[],
 * }} Projected in pixels at ZOOM; paths count from `origin`, because canvas has only single precision
 */

export const ZOOM = 17;
/** Kinds and their colours, in drawing order. */
const AREAS = {
  block: 'block',
  square: 'land',
  park: 'park',
  wood: 'tree',
  pitch: 'tree',
  water: 'water',
  tree: 'tree',
  building: 'house',
};
/**
 * The style of each kind of line, in drawing order: width in pixels at ZOOM, minimum width, colour and edge colour.
 * @type {Record<string, [number, number, string, string?]>}
 */
const LINES = {
  stream: [3, 1, 'water'],
  river: [9, 1.5, 'water'],
  tunnel: [5, 1, 'wall'],
  path: [2, 0.8, 'road'],
  service: [4, 1, 'road'],
  lane: [5, 1, 'road'],
  rail: [2, 1, 'rail'],
  street: [9, 1, 'road', 'wall'],
  secondary: [13, 1.6, 'road', 'wall'],
  primary: [18, 2.2, 'main', 'main-edge'],
  motorway: [18, 2.6, 'main', 'main-edge'],
};
/** @type {Record<string, number[]>} */
const DASHES = { tunnel: [5, 5], rail: [9, 4] };

/** @type {WeakMap<import('./streets.js').Tile, Projected>} */
const cache = new WeakMap();

/**
 * @param {import('./streets.js').Tile} tile
 * @param {import('./map-view.js').MapView} view
 * @returns {Projected}
 */
export function project(tile, view) {
  const known = cache.get(tile);
  if (known) return known;
  const pixelOf = (/** @type {[number, number]} */ [lat, lng]) => view.project({ lat, lng }, ZOOM);
  const origin = pixelOf([tile.box.north, tile.box.west]);
  /** @type {Projected} */
  const projected = {
    origin,
    paths: new Map(),
    lines: [],
    labels: tile.labels.map(label => ({ ...label, pixel: pixelOf(label.at) })),
  };
  for (const { kind, name, style = kind, points: places } of [...tile.shapes, ...tile.streets]) {
    const isTunnel = style === 'tunnel';
    if (isTunnel && (kind === 'path' || kind === 'service')) continue;
    const path = projected.paths.get(style) ?? new Path2D();
    const points = places.map(pixelOf);
    points.forEach(([x, y], number) => path[number ? 'lineTo' : 'moveTo'](x - origin[0], y - origin[1]));
    const [x = 0, y = 0] = points[0] ?? [];
    if (kind === 'tree') path.arc(x - origin[0], y - origin[1], 3.5 + (Math.abs(x * 7) % 2), 0, 2 * Math.PI);
    // Closes the outline with `lineTo`, because `closePath` gets slower as the whole path grows.
    if (kind === 'building') path.lineTo(x - origin[0], y - origin[1]);
    projected.paths.set(style, path);
    if (name && !isTunnel) projected.lines.push({ kind, name, points });
  }
  cache.set(tile, projected);
  return projected;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Projected[]} tiles
 * @param {import('./map-view.js').MapView} view
 * @param {(name: string) => string} colour
 */
export function paint(context, tiles, view, colour) {
  const { zoom, corner } = view;
  const scale = 2 ** (zoom - ZOOM);
  /**
   * @param {string} kind
   * @param {string} fill
   * @param {string} [stroke]
   * @param {number} [width] in pixels on the screen
   */
  const draw = (kind, fill, stroke = '', width = 0) => {
    const style = {
      fillStyle: colour(`m-${fill}`),
      strokeStyle: colour(`m-${stroke}`),
      lineWidth: width / scale,
      lineJoin: 'round',
      lineCap: DASHES[kind] ? 'butt' : 'round',
    };
    for (const {
      origin: [x, y],
      paths,
    } of tiles) {
      const path = paths.get(kind);
      if (!path) continue;
      context.save();
      context.transform(scale, 0, 0, scale, x * scale - corner[0], y * scale - corner[1]);
      Object.assign(context, style).setLineDash(DASHES[kind]?.map(dash => dash / scale) ?? []);
      if (fill) context.fill(path);
      if (width) context.stroke(path);
      context.restore();
    }
  };
  // Streets shrink more slowly than the map, so that they stay visible.
  const lines = Object.entries(LINES).map(([kind, [width, least, inside, edge]]) => ({
    kind,
    inside,
    edge,
    width: Math.max(least, width * scale ** 0.72),
  }));
  for (const [kind, fill] of Object.entries(AREAS))
    draw(kind, fill, 'wall', kind === 'building' && zoom >= 16 ? 0.8 : 0);
  for (const { kind, inside, edge, width } of lines) if (!edge) draw(kind, '', inside, width);
  for (const { kind, edge, width } of lines) if (edge) draw(kind, '', edge, width + Math.min(2, width / 2.5));
  for (const { kind, inside, edge, width } of lines) if (edge) draw(kind, '', inside, width);
}
