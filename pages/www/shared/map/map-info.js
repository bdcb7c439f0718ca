/// Loads the gateway's map metadata. The formats are in docs/integrate/maps.md.

/**
 * @typedef {{lat: number, lng: number}} Point
 * @typedef {{
 *   credit: string,
 *   creditUrl?: string,
 *   bounds: import('./streets.js').Box,
 *   centre: Point,
 *   version: string,
 *   unpublished?: boolean,
 * }} MapInfo
 * @typedef {{tiles: string[], subdomains: string, credit: string, datum: string, maxZoom: number}} Raster
 */

/** @type {Promise<MapInfo | null> | undefined} */
let described;
/** Loads the map's metadata; null if the city has no street data. A failed request is retried at the next call. */
export const mapInfo = () =>
  (described ??= fetch('/map/about.json')
    .then(answer => (answer.ok ? answer.json() : answer.status === 404 ? null : Promise.reject(answer)))
    .catch(() => {
      described = undefined;
      return null;
    }));

/** @type {Promise<Raster | null> | undefined} */
let settings;
/**
 * Loads the raster tile settings; null if the city uses no raster tiles. A failed request is retried at the next call.
 */
export const rasterTiles = () =>
  (settings ??= fetch('/map/settings.json')
    .then(answer => (answer.ok ? answer.json() : null))
    .then(
      found => (found?.tiles?.length ? found : null),
      () => {
        settings = undefined;
        return null;
      },
    ));
