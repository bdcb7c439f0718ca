/// The form with which a borrower reports damage or a missing part, or a problem with a visit, with photos.
import { requestWithRetry } from '../../shared/api.js';
import { redraw, html, icon, nothing, showToast } from '../../shared/render.js';
import { formatMoney } from '../../shared/i18n.js';
import { actionState, submitHandler, actionError } from '../shared/action.js';
import { radioGroup } from '../shared/form.js';
import { cachedGet, refresh, withData } from '../shared/cache.js';
import { newAlbum, photoField } from '../shared/photos.js';
import { dayAndTime } from '../shared/time-text.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Damage} Damage */

let isOpen = false;
let text = '';
let unitId = '';
let photos = newAlbum();

function close() {
  isOpen = false;
  text = '';
  unitId = '';
  photos = newAlbum();
}
addEventListener('hashchange', close);

/** @param {Booking} booking */
const report = booking => async () => {
  const ids = photos.photos.map(photo => photo.id);
  await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/damages`, {
    description: text.trim(),
    ...(unitId ? { unitId } : {}),
    ...(ids.length ? { photoIds: ids } : {}),
  });
  close();
  showToast(texts.reported);
  await refresh('/damages');
};

/** @param {Booking} booking */
function form(booking) {
  const units = (booking.visit ? [] : booking.lines).flatMap(line =>
    (cachedGet(`/v1/resources/${line.resourceId}`)?.units ?? []).filter((/** @type {{unitId: string}} */ unit) =>
      line.units.some(each => each.unitId === unit.unitId),
    ),
  );
  if (units.length === 1) unitId = units[0].unitId;
  return html`<form class="card" @submit=${submitHandler(report(booking))}>
    <h2>${booking.visit ? texts.whatWentWrong : texts.whatIsBroken}</h2>
    ${
      units.length > 1
        ? radioGroup(
            texts.whichOne,
            'unit',
            units.map(unit => /** @type {const} */ ([unit.unitId, unit.code])),
            unitId,
            next => {
              unitId = next;
              redraw();
            },
          )
        : nothing
    }
    <label class="field"
      >${texts.describe}<textarea
        required
        maxlength="1000"
        rows="3"
        .value=${text}
        @input=${(/** @type {Event & {target: HTMLTextAreaElement}} */ event) => {
          text = event.target.value;
        }}
      ></textarea>
    </label>
    ${photoField(photos)}${actionError()}
    <div class="pair">
      <button
        type="button"
        @click=${() => {
          close();
          redraw();
        }}
      >
        ${texts.leaveIt}</button
      ><button class="go" ?disabled=${actionState.isBusy || photos.isSending}>${texts.report}</button>
    </div>
  </form>`;
}

/** @param {Damage} damage */
const row = damage =>
  html`<li>
    <span class="grow"
      ><b>${damage.description}</b
      ><small class="line"
        >${dayAndTime(damage.reportedAt)}${
          damage.kept?.amount ? ` · ${texts.kept(formatMoney(damage.kept))}` : ''
        }</small
      ></span
    >
    ${(damage.photoIds ?? []).map(id => {
      const link = cachedGet(`/v1/photos/${id}`)?.link;
      return link
        ? html`<a href=${link} target="_blank"><img class="small" src=${link} alt=${texts.photo} /></a>`
        : nothing;
    })}
  </li>`;

/** @param {Booking} booking */
export const damagePart = booking =>
  withData(
    `/v1/bookings/${booking.bookingId}/damages`,
    ({ items }) =>
      html` ${
        items.length
          ? html`<ul class="card list">
              ${items.map(row)}
            </ul>`
          : nothing
      }
      ${
        isOpen
          ? form(booking)
          : html`<button
              class="plain"
              @click=${() => {
                isOpen = true;
                redraw();
              }}
            >
              ${icon('camera')}${booking.visit ? texts.reportProblem : texts.somethingBroken}
            </button>`
      }`,
  );
