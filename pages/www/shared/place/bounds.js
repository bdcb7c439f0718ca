/// Warns about a place outside the city, which is usually a mistake.
import { city } from '../city.js';
import { METRES_PER_DEGREE } from '../distance.js';
import { cityName, commonTexts, UserError } from '../i18n.js';
import { texts } from './texts.js';

/** @typedef {{lat: number, lng: number}} Point WGS 84 */

/**
 * Returns how far a point lies outside the city's bounds; 0 if it is inside or the city has no bounds.
 * @param {Point} point
 */
function kilometresOutside({ lat, lng }) {
  if (!city.bounds) return 0;
  const { south, west, north, east } = city.bounds;
  return (
    (METRES_PER_DEGREE / 1000) *
    Math.hypot(
      Math.max(0, south - lat, lat - north),
      Math.max(0, west - lng, lng - east) * Math.cos((south * Math.PI) / 180),
    )
  );
}

/** @param {Point} point */
export const isInCity = point => kilometresOutside(point) === 0;

/**
 * The likely mistakes in typed coordinates.
 * @param {Point} point
 */
function mistakeHints({ lat, lng }) {
  const hasWrongSign = (/** @type {number} */ y, /** @type {number} */ x) =>
    [
      { lat: -y, lng: x },
      { lat: y, lng: -x },
      { lat: -y, lng: -x },
    ].some(isInCity);
  const isSwapped = isInCity({ lat: lng, lng: lat }) || hasWrongSign(lng, lat);
  return (
    (isSwapped ? texts.swapped : '') +
    (hasWrongSign(lat, lng) || hasWrongSign(lng, lat) ? texts.unsigned : '') +
    (city.country === 'CN' ? texts.whichDatum : texts.onlyWgs84)
  );
}

let isDoubleClick = false;
addEventListener(
  'click',
  event => {
    isDoubleClick = event.detail > 1;
  },
  true,
);

/**
 * Makes the check for one form. Call it on submit: it throws a UserError for a place outside the city, unless that
 * place is submitted again.
 */
export function cityCheck() {
  let warned = '';
  return (/** @type {Point} */ point, { isTyped = false } = {}) => {
    const key = `${point.lat} ${point.lng}`;
    const kilometres = kilometresOutside(point);
    if (!kilometres || (warned === key && !isDoubleClick)) return;
    warned = key;
    const distance = new Intl.NumberFormat(commonTexts.language, {
      style: 'unit',
      unit: 'kilometer',
      maximumSignificantDigits: 2,
    }).format(kilometres);
    throw new UserError(texts.outside(cityName, distance) + (isTyped ? mistakeHints(point) : '') + texts.confirm);
  };
}
