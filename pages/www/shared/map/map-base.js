// The base map below a page's lines and pins: a provider's raster tiles, or the city's own map data (the extract) drawn
// on a canvas.
import { commonTexts } from '../i18n.js';
import { mapInfo } from './map-info.js';

/** @typedef {import('./map-info.js').Raster} Raster */
/** @typedef {import('./map-paint.js').Projected} Tile */
/** @typedef {import('./map-view.js').Pixel} Pixel */

/** @type {typeof import('./map-drawing.js') | undefined} */
let drawing;
export const fetchDrawing = () =>
  import('./map-drawing.js').then(
    module => {
      drawing = module;
    },
    () => {},
  );

/**
 * @param {HTMLElement} element
 * @param {Raster | null} raster
 */
export async function addCredit(element, raster) {
  const { credit, creditUrl, unpublished } = (await mapInfo()) ?? {};
  if (!(credit || raster) || !element.firstChild || element.querySelector('.credit')) return;
  const line = Object.assign(document.createElement('small'), {
    className: 'credit',
    textContent: raster ? `${raster.credit} ` : '',
  });
  // Credits the source of the city's map data even on raster tiles, because routes and address search use that data.
  if (credit && !raster?.credit.includes(credit))
    line.append(
      unpublished ? commonTexts.addressesBy : '',
      Object.assign(
        document.createElement('a'),
        { textContent: credit },
        creditUrl && { href: creditUrl, target: '_blank', rel: 'noreferrer' },
      ),
    );
  element.append(line);
}

/**
 * @param {import('./map-view.js').MapView} view
 * @param {((onLoad: (hasFailed: boolean) => void) => {place: () => void, update: () => void}) | undefined} addRaster
 * @param {() => void} onChange called when the extract must be painted again
 */
export function baseMap(view, addRaster, onChange) {
  /** @type {Tile[]} */
  let shown = [];
  let isDrawn = !addRaster;
  let generation = 0;
  // While the tile provider fails, the city's own map data is drawn in place of the missing tiles.
  const raster = addRaster?.(hasFailed => {
    isDrawn = hasFailed;
    loadExtract();
  });

  async function loadExtract() {
    const ownGeneration = (generation += 1);
    if (isDrawn && (await mapInfo())) await fetchDrawing();
    const tiles = isDrawn && drawing && ownGeneration === generation ? await drawing.tilesInView(view) : [];
    const isSame = tiles.length === shown.length && tiles.every((tile, at) => tile === shown[at]);
    if (ownGeneration !== generation || isSame) return;
    shown = tiles;
    onChange();
  }

  return {
    /** Loads the tiles in view. */
    update: () => (raster ? raster.update() : loadExtract()),
    /** Moves the raster tiles with the view. */
    place: () => raster?.place(),
    /** @type {(context: CanvasRenderingContext2D, colour: (name: string) => string) => void} */
    paint: (context, colour) => drawing?.paint(context, shown, view, colour),
    /** @type {(context: CanvasRenderingContext2D, colour: (name: string) => string, pins: Pixel[]) => void} */
    paintNames: (context, colour, pins) => drawing?.drawLabels(context, shown, view, colour, pins),
  };
}
