/// The trip's map: the route from the courier through each stop. The map code is loaded lazily.
import { redraw, html, nothing } from '../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../shared/map/map.js').Point} Point */
/** @typedef {{at: Point, icon: string, colour: 'go' | 'now' | 'edge'}} Place */

/** @type {[typeof import('../shared/map/map.js'), typeof import('../shared/map/street-route.js')] | null} */
let modules = null;

/**
 * Loads the map code, also for later offline use.
 * @returns {Promise<void>}
 */
export const fetchMap = () =>
  Promise.all([import('../shared/map/map.js'), import('../shared/map/street-route.js')])
    .then(async found => {
      await found[0].preloadMap();
      modules = found;
      redraw();
    })
    .catch(() => {});

/**
 * Rounds to about ten metres, so that a courier who waits at a light does not count as moving.
 * @param {Point} at
 */
const positionKey = ({ lat, lng }) => `${lat.toFixed(4)} ${lng.toFixed(4)}`;

/** The map's content, cached until a position changes. */
const current = { places: '', ends: '', picture: /** @type {import('../shared/map/map.js').MapContent} */ ({}) };

/** @param {Place[]} places */
async function computeRoute(places) {
  if (!modules) return;
  const keyAtStart = current.places;
  const [, { routeAlongStreets }] = modules;
  const legs = await Promise.all(
    places.slice(1).map(({ at }, before) => routeAlongStreets(/** @type {Place} */ (places[before]).at, at)),
  );
  if (keyAtStart !== current.places) return;
  current.picture = { ...current.picture, lines: legs.filter(points => points.length).map(points => ({ points })) };
  redraw();
}

/**
 * @param {Place[]} places the last one is the destination
 * @param {string} [more] additional CSS classes
 */
export function tripMap(places, more = '') {
  if (!modules || !places.length) return nothing;
  const key = places.map(({ at }) => positionKey(at)).join();
  if (key !== current.places) {
    const ends = places
      .slice(places.length > 1 ? 1 : 0)
      .map(({ at }) => positionKey(at))
      .join();
    // Refits only for a new destination, so that the view does not move while the courier pans.
    const fit = ends === current.ends ? current.picture.fit : places.map(({ at }) => at);
    Object.assign(current, {
      places: key,
      ends,
      picture: { lines: ends === current.ends ? current.picture.lines : [], spots: places, fit },
    });
    computeRoute(places);
  }
  return html`${modules[0].map(texts.wayOnMap, current.picture, `flush ${more}`)}`;
}
