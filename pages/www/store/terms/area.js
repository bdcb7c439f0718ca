/// A store's delivery area: a radius, or a polygon whose corners are tapped on the map.
import { Refused } from '../../shared/api.js';
import { isUnderWay, once } from '../../shared/deed.js';
import { draw, html, live, nothing, tell } from '../../shared/draw.js';
import { map } from '../../shared/map.js';
import { reason, say } from '../../shared/words.js';
import { words } from './words.js';

/** @typedef {import('../../shared/map.js').Point} Point */
/** @typedef {import('./cards.js').Editor} Editor */

const METRES_PER_DEGREE = 111_195;
const DEFAULT_RADIUS = 3000;
/** The limits of the API. */
const RADIUS = { least: 50, most: 20_000 };
const MOST_CORNERS = 200;

/** The form's state. `of` identifies the saved area that it started from. */
let draft = { of: '', isDrawn: false, radius: '', corners: /** @type {Point[]} */ ([]), wrong: '' };
/** Replaced only when the draft changes, because the map redraws every new array. @type {import('../../shared/map.js').Picture} */
let picture = {};

/** @param {Point} centre @param {number} metres @returns {Point[]} */
const circle = ({ lat, lng }, metres) => Array.from({ length: 72 }, (_, step) => {
  const angle = step * Math.PI / 36;
  return { lat: lat + metres * Math.cos(angle) / METRES_PER_DEGREE, lng: lng + metres * Math.sin(angle) / METRES_PER_DEGREE / Math.cos(lat * Math.PI / 180) };
});

/** @param {Point} at of the store @param {Partial<typeof draft>} change @param {boolean} [isFitted] whether the map moves to show the area */
function update(at, change, isFitted = false) {
  draft = { ...draft, wrong: '', ...change };
  const round = circle(at, Math.min(Math.max(Number(draft.radius) || DEFAULT_RADIUS, RADIUS.least), RADIUS.most));
  const outline = draft.isDrawn ? draft.corners : round;
  picture = {
    lines: outline.length > 1 ? [{ points: [...outline, ...outline.slice(0, 1)], colour: 'go', width: 3 }] : [],
    spots: [{ at, icon: 'shop' }, ...(draft.isDrawn ? draft.corners.map(corner => ({ at: corner })) : [])],
    fit: isFitted ? [at, ...(outline.length ? outline : round)] : picture.fit,
    onTap: ({ lat, lng }) => {
      if (draft.isDrawn && draft.corners.length < MOST_CORNERS) update(at, { corners: [...draft.corners, { lat: Number(lat.toFixed(6)), lng: Number(lng.toFixed(6)) }] });
    },
  };
  draw();
}

/** @param {Editor} editor */
async function save({ edit }) {
  try {
    await edit({ reach: draft.isDrawn ? { polygon: draft.corners.map(({ lat, lng }) => ({ lat, lng, datum: 'wgs84' })) } : { radiusMetres: Number(draft.radius) } });
    tell(say.saved);
  } catch (failure) {
    draft.wrong = failure instanceof Refused && failure.code === 'reach_invalid' ? words.badArea : reason(failure);
  }
}

/** @param {Editor} editor */
export function areaCard(editor) {
  const { id, point, reach } = editor.store;
  const of = JSON.stringify([id, point, reach]);
  if (draft.of !== of) update(point, { of, isDrawn: !reach.radiusMetres, radius: String(reach.radiusMetres ?? DEFAULT_RADIUS), corners: reach.polygon ?? [] }, true);
  const { isDrawn, radius, corners, wrong } = draft;
  return html`<form class="card" aria-labelledby="area" @submit=${(/** @type {SubmitEvent} */ event) => { event.preventDefault(); once('area', () => save(editor)); }}>
    <h3 id="area">${words.area}</h3>
    <fieldset class="row wrap"><legend class="sr">${words.area}</legend>${[false, true].map(each => html`
      <label class="pick"><input type="radio" name="shape" .checked=${live(isDrawn === each)} @change=${() => update(point, { isDrawn: each }, true)}><span>${each ? words.byDrawing : words.byRadius}</span></label>`)}</fieldset>
    ${isDrawn ? html`<p class="soft" role="status">${words.tapCorners(corners.length)}</p>` : html`<label class="field">${words.radius}<input type="number" required min=${RADIUS.least} max=${RADIUS.most} .value=${live(radius)}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => update(point, { radius: event.target.value }, true)}></label>`}
    ${map(words.areaMap, picture, 'low')}
    ${isDrawn ? html`<div class="pair"><button type="button" ?disabled=${!corners.length} @click=${() => update(point, { corners: corners.slice(0, -1) })}>${words.undoCorner}</button>
      <button type="button" ?disabled=${!corners.length} @click=${() => update(point, { corners: [] })}>${words.clearCorners}</button></div>` : nothing}
    <p class="wrong" role="alert">${wrong}</p>
    <button ?disabled=${editor.isLocked || isUnderWay('area') || (isDrawn && corners.length < 3)}>${words.saveArea}</button></form>`;
}
