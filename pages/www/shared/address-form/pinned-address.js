/// An address and its pin, kept consistent: the pin is set only by the user, and the text follows a pin that moves
/// away.
import { requestJson } from '../api.js';
import { distance } from '../distance.js';
import { language } from '../i18n.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {import('./suggestions.js').Place} Place */
/**
 * @typedef {{point: Point, address: string, detail?: string}} Address `address` is the whole text, and ends in
 *   `detail`
 */

/** How far the pin may move from a chosen place while its text stays, in metres. */
const REACH = { estate: 300, other: 60 };

/**
 * Joins the parts of an address. Chinese addresses go from large to small.
 * @param {string[]} parts smallest first
 */
const join = parts =>
  /\p{Script=Han}/u.test(parts[0] ?? '') ? parts.filter(Boolean).reverse().join(' ') : parts.filter(Boolean).join(', ');

export const emptyAddress = () => ({
  /**
   * The pin; null until the user has chosen a place or moved the pin.
   * @type {Point | null}
   */
  point: null,
  name: '',
  /** Street address of a named place. */
  street: '',
  detail: '',
  /**
   * Where the text came from. A typed text is never replaced.
   * @type {'chosen' | 'found' | 'typed'}
   */
  origin: 'found',
  /**
   * The place that a chosen text belongs to, and how far the pin may move from it.
   * @type {{at: Point, reach: number} | null}
   */
  anchor: null,
  /** The address found at the pin, shown beside a typed text. */
  nearby: '',
});

/** @typedef {ReturnType<typeof emptyAddress>} PinnedAddress */

/**
 * @param {Place} place
 * @param {string} detail the flat or unit that was typed earlier
 * @returns {PinnedAddress}
 */
export function fromPlace(place, detail) {
  const point = { lat: place.point.lat, lng: place.point.lng };
  const text = { ...emptyAddress(), name: place.name, detail: place.detail ?? detail };
  // Choosing a street sets no pin, because a street does not locate the entrance.
  if (place.kind === 'street') return { ...text, origin: /\d/.test(place.name) ? 'typed' : 'found' };
  return {
    ...text,
    point,
    street: place.address ?? '',
    origin: 'chosen',
    anchor: { at: point, reach: place.kind === 'estate' ? REACH.estate : REACH.other },
  };
}

/**
 * @param {Address} saved
 * @returns {PinnedAddress}
 */
export function fromSaved({ point: { lat, lng }, address, detail = '' }) {
  const hasDetail = Boolean(detail) && address.endsWith(detail) && address !== detail;
  const name = hasDetail ? address.slice(0, -detail.length).replace(/[, ]+$/, '') : address;
  const point = { lat, lng };
  return {
    ...emptyAddress(),
    point,
    name,
    detail: hasDetail ? detail : '',
    origin: name ? 'chosen' : 'found',
    anchor: name ? { at: point, reach: REACH.other } : null,
  };
}

/**
 * Returns the address without the flat or unit.
 * @param {PinnedAddress} state
 */
export const textOf = state => join([state.name.trim(), state.street]);

/**
 * @param {PinnedAddress} state
 * @returns {Address | undefined}
 */
export function valueOf(state) {
  const text = textOf(state);
  const detail = state.detail.trim();
  if (!state.point || !state.name.trim()) return undefined;
  return {
    point: state.point,
    address: [text, detail]
      .filter(Boolean)
      .join(/\p{Script=Han}/u.test(text) ? ' ' : ', ')
      .slice(0, 300),
    detail,
  };
}

/**
 * Moves the pin, and looks up the address there unless the pin is still near the chosen place.
 * @param {PinnedAddress} state
 * @param {Point} point
 * @param {() => void} changed
 */
export async function movePin(state, point, changed) {
  state.point = point;
  if (state.anchor && distance(state.anchor.at, point) <= state.anchor.reach) {
    changed();
    return;
  }
  // The old text must not be saved with the new pin while the lookup is under way.
  if (state.origin !== 'typed') Object.assign(state, { name: '', street: '', origin: 'found', anchor: null });
  state.nearby = '';
  changed();
  /** @type {Place | undefined} */
  const found = await requestJson('POST', '/v1/place-lookups', { body: { point, language }, timeoutMs: 10_000 }).then(
    ({ items }) => items[0],
    () => undefined,
  );
  if (state.point !== point || !found) return;
  if (state.origin === 'typed') state.nearby = found.name;
  else state.name = join([found.name, found.address ?? '']);
  changed();
}
