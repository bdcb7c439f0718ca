/// Places the names on a map, the most important first, each where it covers no other.
import { ZOOM } from './map-paint.js';

/** @typedef {import('./map-paint.js').Pixel} Pixel */

/**
 * The zoom level from which each kind of feature is labelled, the most important kind first.
 * @type {Record<string, number>}
 */
const LABEL_MIN_ZOOM = {
  town: 0,
  district: 11,
  river: 12,
  water: 11,
  motorway: 13.5,
  primary: 13.5,
  park: 13,
  wood: 13,
  station: 14.5,
  secondary: 14.25,
  street: 15,
  square: 16,
  stream: 16,
  building: 16.5,
  block: 14.75,
  quarter: 14.5,
  service: 17.5,
  path: 17.5,
  number: 17.5,
};
/** @type {Record<string, number>} */
const LABEL_MAX_ZOOM = { town: 15, district: 15, quarter: 16.5 };
/** @type {Record<string, string>} */
const TEXT_COLOURS = { river: 'blue', water: 'blue', stream: 'blue', park: 'green', wood: 'green' };
/** @type {Record<string, string>} */
const HALOS = {
  blue: 'water',
  green: 'park',
  primary: 'main',
  motorway: 'main',
  secondary: 'road',
  street: 'road',
  building: 'house',
  number: 'house',
};
/** In pixels: the cell size of the label collision grid, and the minimum distance between two equal labels. */
const [CELL, REPEAT] = [6, 330];
const UPRIGHT = /^[\u2e80-\ud7ff]+$/;

/**
 * @param {Pixel} one
 * @param {Pixel} other
 */
const distance = (one, other) => Math.hypot(one[0] - other[0], one[1] - other[1]);
/**
 * @param {Pixel} from
 * @param {Pixel} to
 * @param {number} share
 * @returns {Pixel}
 */
const between = (from, to, share) => [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];

/**
 * Joins the pieces of a street, which may overlap at the edges of tiles. Each line gets a point every CELL pixels.
 * @param {Pixel[][]} pieces
 */
function joinPieces(pieces) {
  /** @type {Map<string, Map<string, Pixel>>} */
  const next = new Map();
  const link = (/** @type {Pixel} */ from, /** @type {Pixel} */ to) =>
    next.set(`${from}`, (next.get(`${from}`) ?? new Map()).set(`${to}`, to));
  for (const piece of pieces)
    piece.reduce((from, to) => {
      link(from, to);
      link(to, from);
      return to;
    });
  const ends = pieces.flatMap(piece => /** @type {Pixel[]} */ ([piece[0], piece[piece.length - 1]]));
  return [...ends.filter(end => next.get(`${end}`)?.size === 1), ...ends].map(start => {
    const line = [start];
    for (let from = start, ahead = CELL; ;) {
      const [to] = next.get(`${from}`)?.values() ?? [];
      if (!to) return line;
      next.get(`${from}`)?.delete(`${to}`);
      next.get(`${to}`)?.delete(`${from}`);
      const length = distance(from, to);
      for (; ahead <= length; ahead += CELL) line.push(between(from, to, ahead / length));
      [from, ahead] = [to, ahead - length];
    }
  });
}

/**
 * Splits a long name into two lines.
 * @param {string} name
 */
function wrapName(name) {
  const space = name.length > 16 ? name.indexOf(' ', name.length / 2 - 3) : -1;
  return space < 0 ? [name] : [name.slice(0, space), name.slice(space + 1)];
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import('./map-paint.js').Projected[]} tiles
 * @param {import('./map-view.js').MapView} view
 * @param {(name: string) => string} colour
 * @param {Pixel[]} pins the tips of the pins, which names avoid
 */
export function drawLabels(context, tiles, view, colour, pins) {
  const { zoom, corner, width, height } = view;
  const scale = 2 ** (zoom - ZOOM);
  const onScreen = (/** @type {Pixel} */ [x, y]) =>
    /** @type {Pixel} */ ([x * scale - corner[0], y * scale - corner[1]]);
  const metresPerPixel = (156_543 * Math.cos((view.centre.lat * Math.PI) / 180)) / 2 ** zoom;
  const rem = Math.min(22, parseFloat(getComputedStyle(document.documentElement).fontSize));
  const font = getComputedStyle(context.canvas).fontFamily;
  /** @type {Set<number>} */
  const taken = new Set();
  /** @type {{name: string, at: Pixel}[]} */
  const placed = [];

  /**
   * Occupies a band along a line, if it is free and in view.
   * @param {Pixel} from
   * @param {Pixel} to
   * @param {number} half half of the band's width
   */
  function occupy(from, to, half, isForced = false) {
    const cells = [];
    for (let along = 0, length = distance(from, to); along <= length; along += CELL) {
      const [x, y] = between(from, to, along / (length || 1));
      if (!isForced && (x < half || y < half || x > width - half || y > height - half)) return false;
      for (let column = Math.floor((x - half) / CELL); column * CELL <= x + half; column += 1) {
        for (let row = Math.floor((y - half) / CELL); row * CELL <= y + half; row += 1) cells.push(column * 4096 + row);
      }
    }
    if (!isForced && cells.some(cell => taken.has(cell))) return false;
    for (const cell of cells) taken.add(cell);
    return true;
  }

  /**
   * @param {string} text
   * @param {Pixel} at
   */
  function write(text, [x, y], angle = 0) {
    context.save();
    context.translate(x, y);
    context.rotate(angle);
    context.strokeText(text, 0, 0);
    context.fillText(text, 0, 0);
    context.restore();
  }

  const isRepeated = (/** @type {string} */ name, /** @type {Pixel} */ at) =>
    placed.some(other => other.name === name && distance(other.at, at) < REPEAT);

  /**
   * @param {string} name
   * @param {Pixel[][]} pieces
   * @param {number} size
   */
  function alongLine(name, pieces, size) {
    const steps = Math.ceil(context.measureText(name).width / CELL) + 1;
    const stretches = joinPieces(pieces)
      .flatMap(line =>
        line.slice(steps).map((to, start) => ({
          from: /** @type {Pixel} */ (line[start]),
          to,
          at: /** @type {Pixel} */ (line[start + (steps >> 1)]),
        })),
      )
      .filter(
        ({ from, to, at }) =>
          distance(from, to) > 0.98 * steps * CELL && distance(at, between(from, to, (steps >> 1) / steps)) < 3,
      );
    // Prefers label positions a third of the map's size from its centre, clear of the central pins and the controls at
    // the edges.
    const rank = (/** @type {Pixel} */ at) =>
      Math.abs(distance(at, [width / 2, height / 2]) - Math.min(width, height) / 3);
    for (const { from, to, at } of stretches.sort((one, other) => rank(one.at) - rank(other.at))) {
      if (isRepeated(name, at) || !occupy(from, to, size / 2 + 1)) continue;
      placed.push({ name, at });
      const angle = Math.atan((to[1] - from[1]) / (to[0] - from[0]));
      const [top, bottom] = from[1] < to[1] ? [from, to] : [to, from];
      // Chinese names run down a steep street character by character.
      if (Math.abs(angle) > 1 && UPRIGHT.test(name))
        [...name].forEach((character, number) => write(character, between(top, bottom, (number + 0.5) / name.length)));
      else write(name, between(from, to, 0.5), angle);
    }
  }

  /**
   * @param {string} name
   * @param {Pixel} at
   * @param {number} size
   * @param {boolean} mayRepeat
   * @param {number} room how far the label may move up or down, in pixels
   */
  function atPoint(name, at, size, mayRepeat, room) {
    const lines = wrapName(name);
    const half = (lines.length * size) / 2 + 1;
    const reach = Math.max(0, Math.max(...lines.map(line => context.measureText(line).width)) / 2 - half + 3);
    // The vertical offsets to try. The second is below the point, for a building that has a pin on it.
    const shifts = [0, half + 6, ...[-12, 20, -20, 28, -28, 36, -36].filter(shift => Math.abs(shift) < room)];
    const y =
      (mayRepeat || !isRepeated(name, at)) &&
      shifts.map(shift => at[1] + shift).find(each => occupy([at[0] - reach, each], [at[0] + reach, each], half));
    if (!y) return;
    if (!mayRepeat) placed.push({ name, at });
    lines.forEach((line, number) => write(line, [at[0], y + (number - (lines.length - 1) / 2) * size * 1.1]));
  }

  for (const [x, y] of pins) occupy([x, y - 30], [x, y - 18], 16, true);
  // Keeps labels clear of the zoom buttons and the attribution.
  occupy([width - 34, height - 90], [width - 34, height], 26, true);
  occupy([0, height - 10], [200, height - 10], 12, true);
  context.save();
  for (const [kind, from] of Object.entries(LABEL_MIN_ZOOM)) {
    const isPlace = kind === 'town' || kind === 'district';
    if (zoom < from || zoom > (LABEL_MAX_ZOOM[kind] ?? zoom)) continue;
    const isSmall = kind === 'building' || kind === 'number';
    const size = rem * (isPlace ? 0.875 : isSmall ? 0.6875 : 0.75);
    const ink = TEXT_COLOURS[kind] ?? 'text';
    Object.assign(context, {
      font: `${isPlace || kind === 'block' || kind === 'station' ? 600 : 400} ${size}px ${font}`,
      textAlign: 'center',
      textBaseline: 'middle',
      lineJoin: 'round',
      lineWidth: 3,
      fillStyle: colour(`m-${ink}`),
      strokeStyle: colour(`m-${HALOS[ink] ?? HALOS[kind] ?? 'land'}`),
    });
    /** @type {Map<string, Pixel[][]>} */
    const streets = new Map();
    for (const line of tiles.flatMap(tile => tile.lines))
      if (line.kind === kind) streets.set(line.name, [...(streets.get(line.name) ?? []), line.points.map(onScreen)]);
    for (const [name, pieces] of streets) alongLine(name, pieces, size);
    for (const { name: fullName, metres, pixel } of tiles
      .flatMap(tile => tile.labels)
      .filter(label => label.kind === kind)
      .sort((one, other) => other.metres - one.metres)) {
      // "Building 3" becomes "3" where it is longer than the building.
      const name =
        isSmall && context.measureText(fullName).width > (metres / metresPerPixel) * 0.8
          ? fullName.replace(/^\S+ (\d+\w?)$/, '$1')
          : fullName;
      // An area is named once it is about as large as its name.
      if (!metres || metres / metresPerPixel > Math.min(90, context.measureText(name).width) * (isSmall ? 0.75 : 1.2))
        atPoint(name, onScreen(pixel), size, isSmall, metres / metresPerPixel / 6);
    }
  }
  context.restore();
}
