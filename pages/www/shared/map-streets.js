/// The streets below everything else on a map, with their names and the credit for their data.
import { nameStreets } from './map-marks.js';
import { about, keptStreets, PATHS, STREETS, streetsOf, tilesOf } from './streets.js';

/** Line widths in pixels at zoom 16, in drawing order. */
const WIDTHS = { path: 1.5, service: 3, street: 6, secondary: 8, primary: 10, motorway: 10 };

/** @param {number} zoom */
const levelFor = zoom => (zoom >= 15.5 ? PATHS : zoom >= 13.5 ? STREETS : zoom >= 11.5 ? 11 : 9);

/** @param {HTMLElement} element */
export async function addCredit(element) {
  const { credit, creditUrl } = await about() ?? {};
  if (!credit || !element.firstChild || element.querySelector('.credit')) return;
  element.append(Object.assign(document.createElement('a'), { className: 'credit', textContent: credit }, creditUrl && { href: creditUrl, target: '_blank', rel: 'noreferrer' }));
}

/** @param {any} L @param {any} map @param {any} renderer @param {(name: string) => string} colour */
export function streetLayer(L, map, renderer, colour) {
  const lines = Object.entries(WIDTHS).map(([kind, width]) => ({ kind, width, line: L.polyline([], { interactive: false, renderer }).addTo(map) }));
  const names = L.layerGroup().addTo(map);
  let shown = '';
  let turn = 0;
  map.on('unload', () => { turn += 1; });

  function paint() {
    const scale = Math.min(2.3, 2 ** (map.getZoom() - 16));
    for (const { width, line } of lines) line.setStyle({ color: colour('road'), weight: Math.max(1, width / 4, width * scale) });
  }

  /** Loads the streets in view. */
  async function update() {
    const own = turn += 1;
    const view = map.getBounds();
    const tiles = tilesOf({ south: view.getSouth(), west: view.getWest(), north: view.getNorth(), east: view.getEast() }, levelFor(map.getZoom()));
    paint();
    const loaded = await streetsOf(tiles);
    const streets = loaded.isComplete ? loaded.streets : await keptStreets();
    if (own !== turn) return;
    if (shown !== tiles.join()) for (const { kind, line } of lines) line.setLatLngs(streets.filter(street => street.kind === kind).map(street => street.points));
    shown = loaded.isComplete ? tiles.join() : '';
    nameStreets(L, map, names, streets);
  }

  return { paint, update };
}
