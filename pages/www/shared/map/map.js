/// A map element: the city's base map if the gateway has one, with the page's layers in the page's colours.
///
/// `map(label, { ground, lines, spots, fit, onTap })` returns a template. Arrays are compared by identity: pass the
/// same array while nothing has changed, and a new one to redraw. The view moves only when `fit` is a new array, so it
/// stays put while the user pans. Without `fit`, the map opens on the city. `.map` needs a height: pass your own class
/// as the last argument.
import { city } from '../city.js';
import { html } from '../render.js';
import { queueImport } from '../lazy.js';
import { mapInfo, rasterTiles } from './map-info.js';
import { addCredit, baseMap, fetchDrawing } from './map-base.js';
import { mapCanvas, paintLine } from './map-canvas.js';
import { mapGestures } from './map-gestures.js';
import { asButton, spotLayer } from './map-marks.js';
import { MapView, MAX_ZOOM, MIN_ZOOM } from './map-view.js';
import { withoutOutliers } from '../place/outliers.js';
import { loadStyles } from '../styles.js';
import { commonTexts } from '../i18n.js';

/**
 * @typedef {{lat: number, lng: number}} Point WGS 84
 * @typedef {'ink' | 'soft' | 'go' | 'go-text' | 'now' | 'edge' | 'near' | 'walk' | 'far' | 'gap' | 'demand' | 'unmapped'} Colour a CSS variable
 * @typedef {{
 *   at: Point,
 *   colour?: Colour,
 *   pin?: import('./map-pins.js').Pin,
 *   icon?: string,
 *   text?: import('../render.js').Template,
 *   caption?: string,
 *   tag?: import('../render.js').Template,
 *   label?: string,
 *   name?: string,
 *   radius?: number,
 *   isOptional?: boolean,
 *   onTap?: () => void,
 * }} Spot a pin, an icon or a text as short as one marks what matters. Dots, and pins with a `radius`, are small:
 *   there may be thousands. A `caption` is a few words that lie below the other spots, and a `label` is a
 *   few words under a pin. A spot with `isOptional` is hidden while it would overlap a later one. A `tag` has the
 *   page's own look, and gets the class `crowded` while it would overlap an earlier one. If it still does, it is
 *   `moved` aside, with a line to its place
 * @typedef {{
 *   points: Point[],
 *   strokes?: Point[][],
 *   colour?: Colour,
 *   width?: number,
 *   isDotted?: boolean,
 *   tint?: Colour,
 * }} Line with `strokes`, all of them. With `tint`, the line is closed and its inside is tinted
 * @typedef {(context: CanvasRenderingContext2D, view: MapView, colour: (name: string) => string) => void} CustomLayer
 *   paints a layer of the page's own, which lies below all else
 * @typedef {{
 *   ground?: CustomLayer[],
 *   lines?: Line[],
 *   spots?: Spot[],
 *   isSpread?: boolean,
 *   fit?: Point[],
 *   follow?: Point,
 *   closest?: number,
 *   margin?: number,
 *   onTap?: (at: Point) => void,
 *   onMove?: (centre: Point, isByUser: boolean) => void,
 *   onView?: (view: MapView) => void,
 * }} MapContent `fit` ignores outliers and zooms in up to `closest`. `onMove` reports the middle of the view whenever
 *   it has come to rest, and `onView` the whole view.
 *   `margin` is the least space above and below `fit`, in pixels; the default leaves room for pins.
 *   `isSpread` moves spots with a text apart, so that none covers another.
 *   `follow` is a moving point: the view widens to keep it in sight, unless the user has moved the map
 */

/** Fitting zooms in no further than this, however close the points are. */
const MAX_FIT_ZOOM = 17;
/** A city that does not fit at this zoom opens on its centre, so that streets are visible. */
const CITY_ZOOM = 14;
/** In pixels: half the width of a pin, and the space between the zoom buttons and the map's edge. */
const [PIN_RADIUS, ZOOM_INSET] = [20, 12];

const stylesLoaded = loadStyles(new URL('map.css', import.meta.url));

/** Loads the rest of the map's code for offline use. */
export const preloadMap = () => Promise.all([stylesLoaded, fetchDrawing()]);

const styles = getComputedStyle(document.documentElement);
/**
 * @param {string} name
 * @returns {string}
 */
const colour = name => styles.getPropertyValue(`--${name}`).trim();

/** @type {(parent: HTMLElement, className: string) => HTMLElement} */
const addPane = (parent, className) => parent.appendChild(Object.assign(document.createElement('div'), { className }));

/** The map of an element while that is in the page. */
class LiveMap {
  #host;
  #box;
  #view;
  #raster;
  #base;
  #lowerCanvas;
  #upperCanvas;
  #spots;
  #gestures;
  #zoomIn;
  #zoomOut;
  #resizeObserver = new ResizeObserver(() => this.show(this.#content));
  /** @type {MapContent} */
  #content = {};
  /**
   * The points that the view was last fitted to.
   * @type {Point[] | undefined}
   */
  #fitted;
  #landColour = '';
  /** Whether the page set the view. False once the user has moved it. */
  #isAutoFitted = false;
  /** The map has no view, and takes no taps, until a place to show is known. */
  hasView = false;
  /**
   * The city's centre and bounds: undefined while loading.
   * @type {{centre?: Point, bounds?: import('./streets.js').Box} | undefined}
   */
  city;

  /**
   * @param {HTMLElement} host
   * @param {import('./map-info.js').Raster | null} raster
   * @param {typeof import('./map-raster.js') | null} rasterCode
   */
  constructor(host, raster, rasterCode) {
    const box = addPane(host, 'map-view');
    box.setAttribute('role', 'application');
    box.setAttribute('aria-label', host.getAttribute('label') ?? '');
    Object.assign(box, { tabIndex: 0, inert: true });
    // The browser scrolls the box to show a pin that gets the focus.
    box.onscroll = () => box.scrollTo(0, 0);
    const view = new MapView(raster ? rasterCode?.datumOf(raster) : undefined);
    this.#host = host;
    this.#box = box;
    this.#view = view;
    this.#raster = raster;
    this.#lowerCanvas = mapCanvas(box, view);
    this.#base = baseMap(
      view,
      raster && rasterCode
        ? onLoad => rasterCode.rasterLayers(addPane(box, 'raster'), view, raster, onLoad)
        : undefined,
      () => this.#paint(),
    );
    this.#upperCanvas = mapCanvas(box, view);
    this.#spots = spotLayer(addPane(box, 'spots'), view, offset => this.#gestures.panBy(offset));
    this.#gestures = mapGestures(box, view, {
      onMove: () => this.#follow(),
      onRest: () => this.#rest(),
      onTap: at => {
        const dot = this.#spots.pointAt(at);
        if (dot) dot.onTap?.();
        else this.#content.onTap?.(view.toPoint(at));
      },
      onHover: at => box.classList.toggle('on-dot', Boolean(this.#spots.pointAt(at)?.onTap)),
    });
    const buttons = addPane(host, 'zoom');
    this.#zoomIn = this.#addZoomButton(buttons, '+', commonTexts.nearer, 1);
    this.#zoomOut = this.#addZoomButton(buttons, '−', commonTexts.farther, -1);
    this.#resizeObserver.observe(box);
  }

  /**
   * @param {HTMLElement} parent
   * @param {string} sign
   * @param {string} label
   * @param {number} change
   */
  #addZoomButton(parent, sign, label, change) {
    const button = Object.assign(document.createElement('span'), { textContent: sign, title: label });
    button.setAttribute('aria-label', label);
    return parent.appendChild(asButton(button, () => this.#gestures.zoomBy(change)));
  }

  close() {
    this.#resizeObserver.disconnect();
    this.#gestures.stop();
    this.#lowerCanvas.release();
    this.#upperCanvas.release();
    this.#content = {};
    this.hasView = false;
  }

  /** @param {MapContent} content */
  show(content) {
    const before = this.#content;
    this.#content = content;
    if (content.spots !== before.spots) this.#spots.set(content.spots ?? []);
    const { clientWidth: width, clientHeight: height } = this.#box;
    if (!width || !height) {
      // A hidden map is drawn anew when it reappears.
      this.#view.width = 0;
      return;
    }
    const isResized = width !== this.#view.width || height !== this.#view.height;
    Object.assign(this.#view, { width, height });
    // Refits after a resize, such as a rotation, unless the user has moved the view.
    if (isResized && this.#isAutoFitted) this.#fitted = undefined;
    if (this.#fit() || isResized) this.#rest();
    else if (colour('m-land') !== this.#landColour) this.#paint();
    else if (content.ground !== before.ground || content.lines !== before.lines || content.spots !== before.spots)
      this.#paint(false);
  }

  /** The width that the zoom buttons take at the right edge; 0 if the page hides them. */
  #zoomWidth = () => this.#zoomIn.offsetWidth;

  /** @param {Point} point */
  #isInSight(point) {
    const { width, height } = this.#view;
    const [x, y] = this.#view.toPixel(point);
    return Math.min(x, y, width - this.#zoomWidth() - ZOOM_INSET - x, height - y) >= PIN_RADIUS;
  }

  /** @returns {boolean} whether the view has changed */
  #fit() {
    const { fit, follow, spots, closest = MAX_FIT_ZOOM, margin = 50 } = this.#content;
    const { centre, bounds } = this.city ?? {};
    const view = this.#view;
    // Without `fit` or a city centre, the map first fits the page's markers.
    const points = fit?.length || this.hasView || centre || !this.city ? fit : spots?.map(spot => spot.at);
    if (points?.length && (points !== this.#fitted || (this.#isAutoFitted && follow && !this.#isInSight(follow)))) {
      this.#fitted = points;
      const shown = [...withoutOutliers(points, bounds), ...(follow ? [follow] : [])];
      // A single point stays in the middle, and several keep clear of the zoom buttons.
      const shift = shown.length > 1 ? this.#zoomWidth() / 2 : 0;
      view.fit(shown, closest, [36 + shift, Math.min(margin, view.height / 4)]);
      view.panBy([shift, 0]);
    } else if (centre && !this.hasView) {
      if (bounds)
        view.fit(
          [
            { lat: bounds.south, lng: bounds.west },
            { lat: bounds.north, lng: bounds.east },
          ],
          MAX_FIT_ZOOM,
        );
      view.fit([centre], Math.max(CITY_ZOOM, view.zoom));
    } else return false;
    this.#gestures.stop();
    this.hasView = this.#isAutoFitted = true;
    this.#box.inert = false;
    this.#host.querySelector('.no-map')?.remove();
    return true;
  }

  /** Moves what is drawn with the user's gesture. */
  #follow() {
    this.#isAutoFitted = false;
    for (const layer of [this.#lowerCanvas, this.#base, this.#upperCanvas, this.#spots]) layer.place();
  }

  /** Runs when the view stops moving. */
  #rest() {
    if (!this.hasView) return;
    this.#paint();
    this.#zoomIn.setAttribute('aria-disabled', String(this.#view.zoom >= MAX_ZOOM));
    this.#zoomOut.setAttribute('aria-disabled', String(this.#view.zoom <= MIN_ZOOM));
    this.#base.update();
    addCredit(this.#host, this.#raster);
    this.#content.onMove?.(this.#view.centre, !this.#isAutoFitted);
    this.#content.onView?.(this.#view);
  }

  /** @param {boolean} [withBase] false if only the page's layers have changed */
  #paint(withBase = true) {
    if (!this.hasView) return;
    // The end of the gesture paints.
    if (this.#gestures.isMoving()) {
      this.#spots.place();
      return;
    }
    const { ground = [], lines = [], isSpread = false, onMove } = this.#content;
    const view = this.#view;
    // A page that follows the view shows a pin at its middle.
    const pins = [...this.#spots.arrange(isSpread), ...(onMove ? [view.middle] : [])];
    if (withBase) {
      this.#landColour = colour('m-land');
      const lower = this.#lowerCanvas.begin();
      if (lower) this.#base.paint(lower, colour);
      // Raster tiles have their own names, so the extract's show only where tiles are missing.
      if (lower && this.#raster) this.#base.paintNames(lower, colour, pins);
    }
    const upper = this.#upperCanvas.begin();
    if (!upper) return;
    for (const paintLayer of ground) paintLayer(upper, view, colour);
    for (const line of lines) paintLine(upper, view, line, colour);
    if (!this.#raster) this.#base.paintNames(upper, colour, pins);
    this.#spots.paint(upper, colour);
  }
}

class MapElement extends HTMLElement {
  /** @type {MapContent} */
  #picture = {};
  /** @type {LiveMap | undefined} */
  #map;

  /** @param {MapContent} next */
  set picture(next) {
    this.#picture = next;
    this.repaint();
  }

  /** Redraws what has changed, also the theme's colours. */
  repaint() {
    // The copy keeps the comparison correct for a page that changes its content in place.
    this.#map?.show({ ...this.#picture });
  }

  async connectedCallback() {
    const [raster] = await Promise.all([rasterTiles(), stylesLoaded]);
    const rasterCode = await (raster && import('./map-raster.js').catch(() => null));
    if (!this.isConnected || this.#map) return;
    const live = (this.#map = new LiveMap(this, rasterCode && raster, rasterCode));
    this.repaint();
    const { centre, bounds } = city.centre ? city : ((await mapInfo()) ?? {});
    if (this.#map !== live) return;
    live.city = { centre, bounds };
    this.repaint();
    if (!centre) this.#showNoMapNotice();
  }

  async #showNoMapNotice() {
    const textModule = await queueImport(() => import('../place/texts.js')).catch(() => null);
    if (textModule && this.#map && !this.#map.hasView)
      this.append(
        Object.assign(document.createElement('p'), { className: 'no-map', textContent: textModule.texts.noMap }),
      );
  }

  disconnectedCallback() {
    this.#map?.close();
    this.#map = undefined;
    this.replaceChildren();
  }
}

customElements.define('yike-map', MapElement);
// Repaints the maps when the device switches between light and dark.
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
  for (const each of document.querySelectorAll('yike-map')) /** @type {MapElement} */ (each).repaint();
});

/**
 * @param {string} label describes the map for screen readers
 * @param {MapContent} picture
 * @param {string} [more] additional CSS classes
 */
export const map = (label, picture, more = '') =>
  html`<yike-map class="map ${more}" label=${label} .picture=${picture}></yike-map>`;
