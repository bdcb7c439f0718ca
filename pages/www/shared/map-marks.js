/// What lies on a map: pins, dots and the names of streets. Names are text, whatever people have written.
import { render } from '../lib/lit/lit-html.js';
import { icon } from './draw.js';

/** Names stand in the way when the streets are finer than this. */
const NAMES_FROM = 15;

/** @param {string} text */
function named(text) {
  const part = document.createElement('span');
  part.textContent = text;
  return part;
}

/** @param {any} layer @param {{name?: string, onTap?: () => void}} thing */
export function tappable(layer, { name, onTap }) {
  if (name) layer.bindTooltip(named(name));
  return onTap ? layer.on('click', onTap) : layer;
}

/** @param {string} name */
function picture(name) {
  const part = document.createElement('span');
  render(icon(name), part);
  return part;
}

/**
 * @param {any} L
 * @param {import('./map.js').Spot} spot
 * @param {(name: string) => string} colour
 */
export function spotLayer(L, spot, colour) {
  const { at, icon: drawn, text, name, onTap } = spot;
  const own = spot.colour ?? 'go';
  if (!drawn && !text) {
    return tappable(L.circleMarker([at.lat, at.lng], { radius: spot.radius ?? 6, color: colour('paper'), weight: 2, fillColor: colour(own), fillOpacity: 1, interactive: Boolean(name ?? onTap), bubblingMouseEvents: false }), spot);
  }
  const isPressed = Boolean(onTap);
  const pin = L.marker([at.lat, at.lng], { icon: L.divIcon({ className: `pinned pinned-${own}`, html: drawn ? picture(drawn) : named(text ?? ''), iconSize: null }), interactive: isPressed, keyboard: isPressed });
  pin.on('add', () => {
    const part = pin.getElement();
    if (name) part.setAttribute('aria-label', name);
    if (!isPressed) part.setAttribute('role', 'img');
    if (!name) part.setAttribute('aria-hidden', 'true');
  });
  return onTap ? pin.on('click', onTap).on('keypress', (/** @type {any} */ { originalEvent }) => { if (originalEvent.key === 'Enter') onTap(); }) : pin;
}

/**
 * Each street's name once, where it is seen best.
 * @param {any} L
 * @param {any} map
 * @param {any} names a group for them
 * @param {import('./streets.js').Street[]} streets
 */
export function nameStreets(L, map, names, streets) {
  names.clearLayers();
  if (map.getZoom() < NAMES_FROM) return;
  const size = map.getSize();
  const middle = size.divideBy(2);
  const seen = L.bounds([30, 20], size.subtract([30, 20]));
  /** @type {Map<string, {at: any, far: number}>} */
  const best = new Map();
  for (const { name, points } of streets) {
    if (!name) continue;
    for (const [number, from] of points.slice(0, -1).entries()) {
      const to = points[number + 1];
      if (!to) continue;
      const at = map.latLngToContainerPoint(from).add(map.latLngToContainerPoint(to)).divideBy(2);
      const far = at.distanceTo(middle);
      if (seen.contains(at) && far < (best.get(name)?.far ?? Infinity)) best.set(name, { at, far });
    }
  }
  /** @type {any[]} */
  const taken = [];
  for (const [name, { at }] of [...best].sort(([, one], [, other]) => one.far - other.far)) {
    const half = L.point(name.length * (/[\u2e80-\uffff]/.test(name) ? 8 : 4) + 6, map.getZoom() < 16.5 ? 32 : 16);
    const room = L.bounds(at.subtract(half), at.add(half));
    // The nearer to the middle, the more it is wanted.
    if (taken.some(other => other.intersects(room))) continue;
    taken.push(room);
    names.addLayer(L.marker(map.containerPointToLatLng(at), { icon: L.divIcon({ className: 'street', html: named(name), iconSize: null }), interactive: false, keyboard: false, zIndexOffset: -10_000 }));
  }
}
