/// Shows a provider's raster tiles.
import { TILE_SIZE } from './map-view.js';
import { fromWgs84, toWgs84 } from '../place/datum.js';

/** @typedef {import('./map-info.js').Raster} Raster */

/**
 * Returns the conversion for tiles in a shifted datum. It is part of the view, so all other code works in WGS 84.
 * @param {Raster} raster
 * @returns {import('./map-view.js').Datum | undefined}
 */
export const datumOf = ({ datum }) =>
  datum === 'gcj02' ? { to: point => fromWgs84(point, datum), from: point => toWgs84(point, datum) } : undefined;

/**
 * @param {HTMLElement} pane
 * @param {import('./map-view.js').MapView} view
 * @param {Raster} raster
 * @param {(hasFailed: boolean) => void} onLoad called when each tile of the lowest layer has loaded or failed
 */
export function rasterLayers(pane, view, raster, onLoad) {
  const layers = raster.tiles.map((template, at) => tileLayer(pane, view, template, raster, at ? undefined : onLoad));
  return {
    /** Moves the tiles with the view. */
    place: () => layers.forEach(layer => layer.place()),
    /** Loads the tiles in view. */
    update: () => layers.forEach(layer => layer.update()),
  };
}

/**
 * @param {HTMLElement} pane
 * @param {import('./map-view.js').MapView} view
 * @param {string} template
 * @param {Raster} raster
 * @param {(hasFailed: boolean) => void} [onLoad]
 */
function tileLayer(pane, view, template, { subdomains, maxZoom }, onLoad) {
  const layer = pane.appendChild(document.createElement('div'));
  /** @typedef {{x: number, y: number, z: number, image: HTMLImageElement, state: string, isWanted: boolean}} Tile */
  /** @type {Map<string, Tile>} */
  const tiles = new Map();

  /** @type {(x: number, y: number, z: number) => Tile} */
  function request(x, y, z) {
    /** @type {Record<string, string | number | undefined>} */
    const values = {
      x,
      y,
      z,
      '-y': 2 ** z - 1 - y,
      s: subdomains[(x + y) % subdomains.length],
      r: globalThis.devicePixelRatio > 1 ? '@2x' : '',
    };
    const image = layer.appendChild(document.createElement('img'));
    const tile = { x, y, z, image, state: 'loading', isWanted: true };
    image.onload = image.onerror = event => {
      tile.state = image.className = /** @type {Event} */ (event).type === 'load' ? 'shown' : 'failed';
      finishIfLoaded();
    };
    // Pages send no referrer, but providers check the origin.
    Object.assign(image, { alt: '', referrerPolicy: 'origin' });
    image.src = template.replace(/\{(-?\w)\}/g, (all, name) => String(values[name] ?? all));
    return tile;
  }

  /** @param {(tile: Tile) => boolean} test */
  function removeIf(test) {
    for (const [key, tile] of tiles)
      if (test(tile)) {
        tile.image.onload = tile.image.onerror = null;
        tile.image.removeAttribute('src');
        tile.image.remove();
        tiles.delete(key);
      }
  }

  /** The tiles of an earlier view stay until those of the current one have loaded. */
  function finishIfLoaded() {
    if ([...tiles.values()].some(tile => tile.state === 'loading')) return;
    removeIf(tile => !tile.isWanted);
    onLoad?.([...tiles.values()].some(tile => tile.state === 'failed'));
  }

  function place() {
    const [left, top] = view.corner;
    for (const { x, y, z, image } of tiles.values()) {
      const size = TILE_SIZE * 2 ** (view.zoom - z);
      // Neighbours share each rounded edge, so that no seam shows.
      const edge = (/** @type {number} */ index, /** @type {number} */ start) => Math.round(index * size - start);
      Object.assign(image.style, {
        transform: `translate(${edge(x, left)}px, ${edge(y, top)}px)`,
        width: `${edge(x + 1, left) - edge(x, left)}px`,
        height: `${edge(y + 1, top) - edge(y, top)}px`,
      });
    }
  }

  function update() {
    const z = Math.min(maxZoom, Math.round(view.zoom));
    const size = TILE_SIZE * 2 ** (view.zoom - z);
    const [left, top] = view.corner;
    removeIf(tile => tile.state === 'failed');
    for (const tile of tiles.values()) tile.isWanted = false;
    for (let x = Math.max(0, Math.floor(left / size)); x < Math.min(2 ** z, (left + view.width) / size); x++)
      for (let y = Math.max(0, Math.floor(top / size)); y < Math.min(2 ** z, (top + view.height) / size); y++) {
        const key = `${z}/${x}/${y}`;
        tiles.set(key, Object.assign(tiles.get(key) ?? request(x, y, z), { isWanted: true }));
      }
    removeIf(tile => !tile.isWanted && tile.state === 'loading');
    place();
    finishIfLoaded();
  }

  return { place, update };
}
