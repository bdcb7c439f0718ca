/// A new door: the address and who opens, and then where that is, since couriers ride to a place on the map.
import { city } from '../../shared/city.js';
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { cornersOf, map } from '../../shared/map.js';
import { cityCheck } from '../../shared/place/bounds.js';
import { about } from '../../shared/streets.js';
import { go, me } from '../shared/frame.js';
import { pieces } from './basket.js';
import { door, doors, home, useDoor } from './doors.js';
import { readPhone } from '../../shared/phone.js';
import { reason } from '../../shared/words.js';
import { known } from '../shared/known.js';
import { isOneByOne, next } from './steps.js';
import { words } from './words.js';

/** @typedef {import('../../shared/map.js').Point} Point */
/** @typedef {'address' | 'name' | 'phone' | 'note'} Name */
/** @typedef {Event & {target: HTMLInputElement}} Input */

/** @type {readonly {name: Name, type: string, complete: string, most: number, isWanted: boolean}[]} */
const FIELDS = [
  { name: 'address', type: 'text', complete: 'street-address', most: 300, isWanted: true },
  { name: 'name', type: 'text', complete: 'name', most: 80, isWanted: true },
  { name: 'phone', type: 'tel', complete: 'tel', most: 20, isWanted: true },
  { name: 'note', type: 'text', complete: 'off', most: 200, isWanted: false },
];

/** Survives a reload, not the tab. `e164` is the phone number once it is checked. @type {Record<Name | 'e164', string>} */
const draft = { address: '', name: '', phone: '', note: '', e164: '', ...JSON.parse(sessionStorage.getItem('door') ?? '{}') };
let isChecked = false;
let isPhoneEdited = false;
let phoneError = '';

const keepDraft = () => sessionStorage.setItem('door', JSON.stringify(draft));

/** Of the last order, else the number that the resident signed up with. @returns {string} */
const usualPhone = () => door()?.phone ?? (me.isAgent ? undefined : known(`/v1/users/${me.subject}`)?.phone) ?? '';

async function checkPhone() {
  const typed = draft.phone;
  try {
    const e164 = await readPhone(typed);
    if (typed === draft.phone) draft.e164 = e164;
    phoneError = '';
  } catch (failure) {
    phoneError = reason(failure);
  }
}

/** @param {Name} name @param {string} text */
function edit(name, text) {
  draft[name] = text;
  if (name === 'phone') {
    isPhoneEdited = true;
    draft.e164 = phoneError = '';
  }
  keepDraft();
  if (isChecked) draw();
}

/** @param {Name} name */
function wrong(name) {
  if (name === 'phone') return phoneError;
  return name === 'note' || draft[name].trim() ? '' : words.wrong[name];
}

/** @param {typeof FIELDS[number]} field */
const part = ({ name, type, complete, most, isWanted }) => {
  const fault = isChecked ? wrong(name) : '';
  return html`<label class="field">${words.fields[name]}${isWanted ? nothing : html`<small>${words.ifYouLike}</small>`}
    <input type=${type} name=${name} autocomplete=${complete} maxlength=${most} .value=${draft[name]} placeholder=${name === 'phone' ? city.phoneExample : words.examples[name]} aria-invalid=${fault ? 'true' : nothing} aria-describedby=${fault ? `wrong-${name}` : nothing}
      @input=${(/** @type {Input} */ event) => edit(name, event.target.value)}>
    ${fault ? html`<span class="wrong" id="wrong-${name}" role="alert">${icon('warn')}${fault}</span>` : nothing}</label>`;
};

/** @param {string} step */
export function newDoorView(step) {
  const at = Number(step || 0);
  const screens = isOneByOne() ? FIELDS.map(field => [field]) : [FIELDS];
  const fields = screens[at] ?? FIELDS;
  draft.name ||= me.name;
  if (!isPhoneEdited && !draft.phone) draft.phone = draft.e164 = usualPhone();
  // Who is at home somewhere need not write it again.
  if (!door()) draft.address ||= home()?.address ?? '';
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!draft.e164 && fields.some(({ name }) => name === 'phone')) await checkPhone();
    keepDraft();
    isChecked = fields.some(({ name }) => wrong(name));
    if (isChecked) {
      draw();
      setTimeout(() => /** @type {HTMLElement | null} */ (document.querySelector('[aria-invalid]'))?.focus());
    } else go(at + 1 < screens.length ? `new-door/${at + 1}` : 'place');
  };
  return {
    title: doors().length ? words.newDoor : words.whichDoor, back: at ? `#/new-door/${at - 1}` : doors().length ? '#/door' : home() ? '#/' : '/resident/',
    content: html`<form class="stack fill" novalidate @submit=${submit}>${home() || at ? nothing : html`<p class="soft">${words.firstDoor}</p>`}${fields.map(part)}<button class="go big end">${words.onward}</button></form>`,
  };
}

const where = {
  /** Of the view, which is the door. @type {Point | null} */
  middle: null,
  /** @type {Point[] | undefined} */
  fit: undefined,
  /** The address for which a place was looked for. */
  of: '',
  /** @type {import('../../shared/map.js').Corner[]} */
  corners: [],
  isSearching: false,
  warning: '',
  isLocating: false,
  isHidden: false,
};

/** Looks at a place from near. @param {Point} point */
function lookAt(point) {
  where.fit = [{ lat: point.lat - 0.0009, lng: point.lng - 0.0009 }, { lat: point.lat + 0.0009, lng: point.lng + 0.0009 }];
  where.middle = point;
  where.warning = '';
  draw();
}

/** A corner is a place without a map, and where the map begins. */
async function findStreet() {
  where.of = draft.address;
  where.isSearching = true;
  where.corners = await cornersOf(draft.address);
  where.isSearching = false;
  const middle = home()?.address === draft.address ? home()?.point : where.corners[Math.floor(where.corners.length / 2)]?.point ?? door()?.point;
  if (middle) lookAt(middle);
  else if (await about()) draw();
  else locate();
}

function locate() {
  where.isLocating = true;
  draw();
  const end = () => { where.isLocating = false; draw(); };
  if (!navigator.geolocation) { where.isHidden = true; end(); return; }
  navigator.geolocation.getCurrentPosition(({ coords }) => { end(); lookAt({ lat: coords.latitude, lng: coords.longitude }); }, () => { where.isHidden = true; end(); }, { enableHighAccuracy: true, timeout: 10_000 });
}

const checkInCity = cityCheck();

function here() {
  if (!where.middle) return;
  try {
    checkInCity(where.middle);
  } catch (failure) {
    where.warning = reason(failure);
    draw();
    return;
  }
  where.warning = '';
  useDoor({ point: where.middle, address: draft.address.trim(), name: draft.name.trim(), phone: draft.e164, note: draft.note.trim() });
  Object.assign(draft, { address: '', phone: '', note: '', e164: '' });
  isPhoneEdited = false;
  sessionStorage.removeItem('door');
  if (pieces()) next('door'); else go('');
}

export function placeView() {
  if (!draft.address || !draft.e164) go('new-door', true);
  else if (where.of !== draft.address) findStreet();
  return {
    title: words.whereIsIt, small: draft.address, back: '#/new-door',
    content: html`
      <div class="aim">${map(words.mapOfDoor, { fit: where.fit, onTap: lookAt, onMove: point => { const isFirst = !where.middle; where.middle = point; if (isFirst) draw(); } }, 'tall')}<span class="target">${icon('home')}</span></div>
      <p>${words.aim}</p>
      <div class="row wrap"><button ?disabled=${where.isLocating} @click=${locate}>${icon('pin')}${where.isLocating ? words.locating : words.iAmThere}</button>
        ${where.corners.length ? html`<label class="field corners"><span class="sr">${words.corner}</span><select @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => { const corner = where.corners[Number(event.target.value)]; if (corner) lookAt(corner.point); }}>
          <option value="">${words.corner}</option>${where.corners.map(({ name }, number) => html`<option value=${number}>${name}</option>`)}</select></label>` : nothing}</div>
      ${where.isHidden ? html`<p class="soft" role="status">${words.noLocation}</p>` : nothing}
      <p class="wrong" role="alert">${where.warning}</p>
      <button class="go big end" ?disabled=${!where.middle || where.isSearching} @click=${here}>${words.here}</button>`,
  };
}
