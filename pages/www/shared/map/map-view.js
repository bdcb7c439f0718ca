/// The part of the world that a map shows, in the Web Mercator projection.

/**
 * @typedef {import('./map.js').Point} Point
 * @typedef {[number, number]} Pixel
 * @typedef {{to: (point: Point) => Point, from: (point: Point) => Point}} Datum converts between WGS 84 and the datum
 *   of the tiles
 */

export const MIN_ZOOM = 10;
export const MAX_ZOOM = 19;
/** The side of a tile, and so of the world at zoom 0, in pixels. */
export const TILE_SIZE = 256;
const MAX_LATITUDE = 85.0511;
const RADIANS = Math.PI / 180;

/**
 * @param {number} value
 * @param {number} least
 * @param {number} most
 */
export const clamp = (value, least, most) => Math.min(most, Math.max(least, value));

export class MapView {
  zoom = MIN_ZOOM;
  width = 0;
  height = 0;
  /** The centre, as shares of the world's width and height. */
  #x = 0.5;
  #y = 0.5;
  #datum;

  /** @param {Datum} [datum] */
  constructor(datum) {
    this.#datum = datum;
  }

  /**
   * Returns the pixel of a point, counted from the world's north-west corner.
   * @param {Point} point
   * @returns {Pixel}
   */
  project(point, zoom = this.zoom) {
    const { lat, lng } = this.#datum?.to(point) ?? point;
    const size = TILE_SIZE * 2 ** zoom;
    const north = Math.asinh(Math.tan(clamp(lat, -MAX_LATITUDE, MAX_LATITUDE) * RADIANS));
    return [size * (0.5 + lng / 360), size * (0.5 - north / (2 * Math.PI))];
  }

  get #worldSize() {
    return TILE_SIZE * 2 ** this.zoom;
  }

  /**
   * The view's top left corner in the pixels of `project`.
   * @returns {Pixel}
   */
  get corner() {
    return [this.#x * this.#worldSize - this.width / 2, this.#y * this.#worldSize - this.height / 2];
  }

  /** @returns {Pixel} */
  get middle() {
    return [this.width / 2, this.height / 2];
  }

  get centre() {
    return this.toPoint(this.middle);
  }

  /** @returns {import('./streets.js').Box} */
  get bounds() {
    const [first, last] = [this.toPoint([0, 0]), this.toPoint([this.width, this.height])];
    return { north: first.lat, west: first.lng, south: last.lat, east: last.lng };
  }

  /**
   * Returns the pixel of a point, counted from the view's top left corner.
   * @param {Point} point
   * @returns {Pixel}
   */
  toPixel(point) {
    const [[x, y], [left, top]] = [this.project(point), this.corner];
    return [x - left, y - top];
  }

  /**
   * The inverse of `toPixel`.
   * @param {Pixel} pixel
   * @returns {Point}
   */
  toPoint([x, y]) {
    const [left, top] = this.corner;
    const point = {
      lat: Math.atan(Math.sinh(2 * Math.PI * (0.5 - (top + y) / this.#worldSize))) / RADIANS,
      lng: 360 * ((left + x) / this.#worldSize - 0.5),
    };
    return this.#datum?.from(point) ?? point;
  }

  /** @param {Pixel} offset the movement of the view, which is opposite to that of a dragging finger */
  panBy([x, y]) {
    this.#x = clamp(this.#x + x / this.#worldSize, 0, 1);
    this.#y = clamp(this.#y + y / this.#worldSize, 0, 1);
  }

  /**
   * @param {number} zoom
   * @param {Pixel} anchor shows the same place before and after
   */
  zoomTo(zoom, [x, y]) {
    const [right, down] = [x - this.width / 2, y - this.height / 2];
    this.panBy([right, down]);
    this.zoom = clamp(zoom, MIN_ZOOM, MAX_ZOOM);
    this.panBy([-right, -down]);
  }

  /**
   * Centres the view on the points, at the closest quarter zoom that shows them all.
   * @param {Point[]} points at least one
   * @param {number} closest the highest zoom
   * @param {Pixel} padding kept free on each side
   */
  fit(points, closest, [sideways, vertical] = [0, 0]) {
    let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
    for (const [x, y] of points.map(point => this.project(point, 0)))
      [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x), Math.max(bottom, y)];
    const scale = Math.min(
      Math.max(1, this.width - 2 * sideways) / (right - left),
      Math.max(1, this.height - 2 * vertical) / (bottom - top),
    );
    this.zoom = clamp(Math.floor(4 * Math.log2(scale)) / 4, MIN_ZOOM, closest);
    this.#x = (left + right) / 2 / TILE_SIZE;
    this.#y = (top + bottom) / 2 / TILE_SIZE;
  }
}
