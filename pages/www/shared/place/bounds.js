/// Warns about a place outside the city, which is usually a mistake.
import { city } from '../city.js';
import { say, Sentence } from '../words.js';
import { words } from './words.js';

/** @typedef {{lat: number, lng: number}} Point WGS 84 */

/** 0 inside the city, and everywhere if the city has no bounds. @param {Point} point */
function kilometresOutside({ lat, lng }) {
  if (!city.bounds) return 0;
  const { south, west, north, east } = city.bounds;
  return 111.2 * Math.hypot(Math.max(0, south - lat, lat - north), Math.max(0, west - lng, lng - east) * Math.cos((south * Math.PI) / 180));
}

/** @param {Point} point */
export const isInCity = point => kilometresOutside(point) === 0;

/** The likely mistakes in typed coordinates. @param {Point} point */
function questions({ lat, lng }) {
  const hasWrongSign = (/** @type {number} */ y, /** @type {number} */ x) => [{ lat: -y, lng: x }, { lat: y, lng: -x }, { lat: -y, lng: -x }].some(isInCity);
  const isSwapped = isInCity({ lat: lng, lng: lat }) || hasWrongSign(lng, lat);
  return (isSwapped ? words.swapped : '') + (hasWrongSign(lat, lng) || hasWrongSign(lng, lat) ? words.unsigned : '') + (city.country === 'CN' ? words.whichDatum : words.onlyWgs84);
}

let isDoubleClick = false;
addEventListener('click', event => { isDoubleClick = event.detail > 1; }, true);

/** Makes the check for one form. Call it on submit: it throws a Sentence for a place outside the city, unless that place is submitted again. */
export function cityCheck() {
  let warned = '';
  return (/** @type {Point} */ point, { isTyped = false } = {}) => {
    const key = `${point.lat} ${point.lng}`;
    const kilometres = kilometresOutside(point);
    if (!kilometres || (warned === key && !isDoubleClick)) return;
    warned = key;
    const distance = new Intl.NumberFormat(say.language, { style: 'unit', unit: 'kilometer', maximumSignificantDigits: 2 }).format(kilometres);
    throw new Sentence(words.outside(city.name, distance) + (isTyped ? questions(point) : '') + words.confirm);
  };
}
