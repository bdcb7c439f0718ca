/// A store's delivery area: a radius, or a polygon whose corners are tapped on the map.
import { METRES_PER_DEGREE } from '../../shared/distance.js';
import { ApiError } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { redraw, html, live, nothing, showToast } from '../../shared/render.js';
import { map } from '../../shared/map/map.js';
import { errorMessage, commonTexts } from '../../shared/i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/map/map.js').Point} Point */
/** @typedef {import('./cards.js').Editor} Editor */

const DEFAULT_RADIUS = 3000;
/** The API's limits for the radius in metres and for the number of corners. */
const RADIUS = { least: 50, most: 20_000 };
const MOST_CORNERS = 200;

/** The form's state. `of` identifies the saved area that it started from. */
let draft = { of: '', isDrawn: false, radius: '', corners: /** @type {Point[]} */ ([]), error: '' };
/**
 * The map's content. It is replaced only when the draft changes, because the map redraws for every new array.
 * @type {import('../../shared/map/map.js').MapContent}
 */
let picture = {};

/**
 * @param {Point} centre
 * @param {number} metres
 * @returns {Point[]}
 */
const circle = ({ lat, lng }, metres) =>
  Array.from({ length: 72 }, (_, step) => {
    const angle = (step * Math.PI) / 36;
    return {
      lat: lat + (metres * Math.cos(angle)) / METRES_PER_DEGREE,
      lng: lng + (metres * Math.sin(angle)) / METRES_PER_DEGREE / Math.cos((lat * Math.PI) / 180),
    };
  });

/**
 * @param {Point} at the store's location
 * @param {Partial<typeof draft>} change
 * @param {boolean} [isFitted] whether the map moves to show the area
 */
function update(at, change, isFitted = false) {
  draft = { ...draft, error: '', ...change };
  const radiusOutline = circle(
    at,
    Math.min(Math.max(Number(draft.radius) || DEFAULT_RADIUS, RADIUS.least), RADIUS.most),
  );
  const outline = draft.isDrawn ? draft.corners : radiusOutline;
  picture = {
    lines: outline.length > 1 ? [{ points: [...outline, ...outline.slice(0, 1)], colour: 'go', width: 3 }] : [],
    spots: [{ at, icon: 'shop' }, ...(draft.isDrawn ? draft.corners.map(corner => ({ at: corner })) : [])],
    fit: isFitted ? [at, ...(outline.length ? outline : radiusOutline)] : picture.fit,
    onTap: ({ lat, lng }) => {
      if (draft.isDrawn && draft.corners.length < MOST_CORNERS)
        update(at, { corners: [...draft.corners, { lat: Number(lat.toFixed(6)), lng: Number(lng.toFixed(6)) }] });
    },
  };
  redraw();
}

/** @param {Editor} editor */
async function save({ edit }) {
  try {
    await edit({
      reach: draft.isDrawn
        ? { polygon: draft.corners.map(({ lat, lng }) => ({ lat, lng, datum: 'wgs84' })) }
        : { radiusMetres: Number(draft.radius) },
    });
    showToast(commonTexts.saved);
  } catch (failure) {
    draft.error =
      failure instanceof ApiError && failure.code === 'reach_invalid' ? texts.badArea : errorMessage(failure);
  }
}

/** @param {Editor} editor */
export function areaCard(editor) {
  const { id, point, reach } = editor.store;
  const areaKey = JSON.stringify([id, point, reach]);
  if (draft.of !== areaKey)
    update(
      point,
      {
        of: areaKey,
        isDrawn: !reach.radiusMetres,
        radius: String(reach.radiusMetres ?? DEFAULT_RADIUS),
        corners: reach.polygon ?? [],
      },
      true,
    );
  const { isDrawn, radius, corners, error } = draft;
  return html`<form
    class="card"
    aria-labelledby="area"
    @submit=${(/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      runAction('area', () => save(editor));
    }}
  >
    <h3 id="area">${texts.area}</h3>
    <fieldset class="row wrap">
      <legend class="sr">${texts.area}</legend>
      ${[false, true].map(
        each =>
          html` <label class="pick"
            ><input
              type="radio"
              name="shape"
              .checked=${live(isDrawn === each)}
              @change=${() => update(point, { isDrawn: each }, true)}
            /><span>${each ? texts.byDrawing : texts.byRadius}</span></label
          >`,
      )}
    </fieldset>
    ${
      isDrawn
        ? html`<p class="soft" role="status">${texts.tapCorners(corners.length)}</p>`
        : html`<label class="field"
            >${texts.radius}<input
              type="number"
              required
              min=${RADIUS.least}
              max=${RADIUS.most}
              .value=${live(radius)}
              @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
                update(point, { radius: event.target.value }, true)}
          /></label>`
    }
    ${map(texts.areaMap, picture, 'low')}
    ${
      isDrawn
        ? html`<div class="pair">
            <button
              type="button"
              ?disabled=${!corners.length}
              @click=${() => update(point, { corners: corners.slice(0, -1) })}
            >
              ${texts.undoCorner}
            </button>
            <button type="button" ?disabled=${!corners.length} @click=${() => update(point, { corners: [] })}>
              ${texts.clearCorners}
            </button>
          </div>`
        : nothing
    }
    <p class="wrong" role="alert">${error}</p>
    <button ?disabled=${editor.isLocked || isRunning('area') || (isDrawn && corners.length < 3)}>
      ${texts.saveArea}
    </button>
  </form>`;
}
