/// A form's place input: chosen in the address form, or typed as coordinates. The fields show it in the chosen datum;
/// everything else is WGS 84.
import { city } from '../shared/city.js';
import { linePlaceholder, lazyView } from '../shared/lazy.js';
import { cityCheck, isInCity } from '../shared/place/bounds.js';
import { fromWgs84, toWgs84 } from '../shared/place/datum.js';
import { texts as placeTexts } from '../shared/place/texts.js';
import { UserError } from '../shared/i18n.js';
import { stores } from './lists.js';
import { texts } from './frame/texts.js';

/** @typedef {import('../shared/map/map.js').Point} Point */
/** @typedef {import('../shared/forms.js').Field} Field */
/** @typedef {import('../shared/address-form/form.js').AddressForm} AddressForm */

const addressForms = lazyView(() => import('../shared/address-form/form.js'), linePlaceholder);
const AXES = /** @type {const} */ (['lat', 'lng']);

/**
 * The stored or tapped place, until other coordinates are typed.
 * @type {Point | undefined}
 */
let picked;
/** @type {AddressForm | undefined} */
let form;
/** The text that was last put into the form's address field. */
let filledIn = '';
let check = cityCheck();

/**
 * Finds a form field by name in the open dialog, or else on the page.
 * @param {string} name
 * @returns {HTMLInputElement | null}
 */
const input = name => (document.querySelector('dialog') ?? document).querySelector(`[name=${name}]`);

/** @param {Point} at */
function pick(at) {
  picked = at;
  const shown = fromWgs84(at, input('datum')?.value ?? 'wgs84');
  for (const name of AXES) /** @type {HTMLInputElement} */ (input(name)).value = shown[name].toFixed(6);
}

/**
 * Copies the address form's pin into the coordinate fields, and its address too unless the operator has typed another.
 * A chosen suggestion replaces a stored address, unless that only adds to it, as a postcode does.
 * @param {AddressForm} from
 */
function copyFromForm(from) {
  const point = from.point();
  if (point) pick(point);
  const address = input('address');
  if (!address || !from.text()) return;
  const hasMoved = from.isChosen() && address.value === address.defaultValue && !address.value.includes(from.text());
  if (!address.value || address.value === filledIn || hasMoved) address.value = filledIn = from.text().slice(0, 200);
}

/**
 * Returns the typed place in WGS 84; undefined unless both coordinates are valid.
 * @param {{lat?: string, lng?: string, datum?: string}} answers
 */
function parsePlace({ lat, lng, datum = input('datum')?.value ?? 'wgs84' }) {
  const typed = { lat: Number(lat || NaN), lng: Number(lng || NaN) };
  if (!(Math.abs(typed.lat) <= 90 && Math.abs(typed.lng) <= 180)) return undefined;
  // Unedited coordinates keep the exact point, because converting between datums would move it a little at every save.
  const shown = picked && fromWgs84(picked, datum);
  return shown && AXES.every(name => Number(shown[name].toFixed(6)) === typed[name]) ? picked : toWgs84(typed, datum);
}

// Changing the datum converts the displayed coordinates of a picked place, but moves the pin of a typed one.
// A `change` event would come as the user presses the form's button, and closing the suggestions would move it away.
addEventListener('input', ({ target }) => {
  if (!input('lat') || ![...AXES, 'datum'].some(name => input(name) === target)) return;
  if (picked && target === input('datum')) {
    pick(picked);
    return;
  }
  const at = parsePlace({ lat: input('lat')?.value, lng: input('lng')?.value });
  if (at !== picked) picked = undefined;
  form?.reset(at && isInCity(at) ? { point: at, address: '' } : undefined);
});

/**
 * Creates the place input of a form. Call it once for each form.
 * @param {Point} [initial] the current place
 * @param {string} [address] an address to search for at once
 */
export function placeInput(initial, address) {
  picked = initial && { lat: initial.lat, lng: initial.lng };
  /**
   * The points that the map shows for a new place: the stores, or the city if it has none.
   * @type {Point[] | undefined}
   */
  let around;
  /** @type {AddressForm | undefined} */
  let ownForm;
  form = undefined;
  const part = () =>
    addressForms(module => {
      if (!ownForm) {
        form = ownForm = new module.AddressForm({
          initial: picked && { point: picked, address: '' },
          isInline: true,
          coverage: null,
          onChange: () => ownForm && copyFromForm(ownForm),
          around: () =>
            (around ??= stores()
              .value?.map(store => store.point)
              .filter(isInCity)),
        });
        if (address) ownForm.search(address);
      }
      return ownForm.view();
    });
  check = cityCheck();
  const hasDatums = city.country === 'CN';
  const shown = initial && fromWgs84(initial, hasDatums ? city.datum : 'wgs84');
  /**
   * @param {'lat' | 'lng'} name
   * @param {string} label
   * @param {number} most
   * @returns {Field}
   */
  const field = (name, label, most) => ({
    name,
    label,
    kind: 'number',
    step: /** @type {any} */ ('any'),
    min: -most,
    max: most,
    value: shown?.[name].toFixed(6),
  });
  /** @type {Field} */
  const datum = {
    name: 'datum',
    label: placeTexts.datum,
    kind: 'choice',
    value: city.datum,
    options: Object.entries(placeTexts.datums),
  };
  return {
    part,
    fields: [field('lat', texts.latitude, 90), field('lng', texts.longitude, 180), ...(hasDatums ? [datum] : [])],
  };
}

/**
 * Returns the entered place. Throws a UserError if a coordinate is missing, and once as a warning if the place is
 * outside the city.
 * @param {Record<string, string>} answers
 * @returns {Point}
 */
export function placeOf(answers) {
  const at = parsePlace(answers);
  if (!at) throw new UserError(placeTexts.missing);
  check(at, { isTyped: true });
  return { lat: Number(at.lat.toFixed(7)), lng: Number(at.lng.toFixed(7)) };
}
