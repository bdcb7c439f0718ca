/// The trip's map: the route from the courier through each stop. The map code is loaded lazily.
import { distance } from '../shared/distance.js';
import { redraw, html, nothing } from '../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../shared/map/map.js').Point} Point */
/**
 * @typedef {{at: Point, icon: string, colour: 'go' | 'now' | 'edge' | 'ink', isDotted?: boolean}} Place `isDotted` is
 *   for the route to it
 */

/** @type {[typeof import('../shared/map/map.js'), typeof import('../shared/map/street-route.js'), typeof import('./place-name.js')] | null} */
let modules = null;

/**
 * Loads the map code, also for later offline use.
 * @returns {Promise<void>}
 */
export const fetchMap = () =>
  Promise.all([import('../shared/map/map.js'), import('../shared/map/street-route.js'), import('./place-name.js')])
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

/** @type {number | undefined} */
let firstLeg;

/** The length of the drawn route from the courier to the first stop, in metres; undefined while it is unknown. */
export const firstLegMetres = () => firstLeg;

/** @param {Point[]} points */
const lengthOf = points => points.reduce((sum, point, at) => sum + distance(points[at - 1] ?? point, point), 0);

/** @param {Place[]} places */
async function computeRoute(places) {
  if (!modules) return;
  const keyAtStart = current.places;
  const [, { routeAlongStreets }] = modules;
  const legs = await Promise.all(
    places.slice(1).map(({ at }, before) => routeAlongStreets(/** @type {Place} */ (places[before]).at, at)),
  );
  if (keyAtStart !== current.places) return;
  // Where the map has no streets, the straight line counts.
  if (places[1]?.isDotted) firstLeg = lengthOf(legs[0]?.length ? legs[0] : places.slice(0, 2).map(({ at }) => at));
  /** @type {import('../shared/map/map.js').Line[]} */
  const lines = legs.map((points, before) =>
    places[before + 1]?.isDotted ? { points, isDotted: true, colour: 'ink' } : { points, colour: 'go' },
  );
  current.picture = { ...current.picture, lines: lines.filter(({ points }) => points.length) };
  redraw();
}

const named = { key: '', name: '' };

/**
 * Returns the estate or street at a point; empty until the map has loaded, and where it has no name.
 * @param {Point} at
 */
export function placeName(at) {
  const key = positionKey(at);
  if (modules && key !== named.key) {
    Object.assign(named, { key, name: '' });
    modules[2].nameNear(at).then(name => {
      if (named.key === key) named.name = name;
      redraw();
    });
  }
  return key === named.key ? named.name : '';
}

/**
 * Adds a point to the north, so that a button at the map's top covers none of the others.
 * @param {Point[]} points
 */
function withHeadroom(points) {
  const latitudes = points.map(({ lat }) => lat);
  const north = Math.max(...latitudes);
  return [...points, { lat: north + (north - Math.min(...latitudes)) / 5, lng: points[0]?.lng ?? 0 }];
}

/**
 * @param {Place[]} places the last one is the destination
 * @param {boolean} [hasButton] whether a button lies on the map's top
 */
export function tripMap(places, hasButton = false) {
  if (!modules || !places.length) return nothing;
  const key = places.map(({ at, icon }) => icon + positionKey(at)).join();
  if (key !== current.places) {
    const ends = places
      .slice(places.length > 1 ? 1 : 0)
      .map(({ at }) => positionKey(at))
      .join();
    if (ends !== current.ends) firstLeg = undefined;
    // Refits only for a new destination, so that the view does not move while the courier pans.
    const points = places.map(({ at }) => at);
    const fit = ends === current.ends ? current.picture.fit : hasButton ? withHeadroom(points) : points;
    Object.assign(current, {
      places: key,
      ends,
      picture: { lines: ends === current.ends ? current.picture.lines : [], spots: places, fit },
    });
    computeRoute(places);
  }
  return html`${modules[0].map(texts.wayOnMap, current.picture, 'flush')}`;
}
