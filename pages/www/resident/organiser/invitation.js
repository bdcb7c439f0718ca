/// A store's invitation to organise a pickup point.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { formField, formValuesOf } from '../../shared/forms.js';
import { errorMessage } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon } from '../../shared/render.js';
import { actionError, actionState, tryAction } from '../shared/action.js';
import { cachedFullList, refresh } from '../shared/cache.js';
import { goTo, me } from '../shared/frame.js';
import { termsText } from './points.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').PickupPoint} Point */

const invitations = polledByKey(key => {
  const [id, token] = key.split('/');
  return /** @type {Promise<Point>} */ (
    requestJson('POST', `/v1/pickup-points/${id}/invitation-lookups`, { body: { token } })
  );
}, 60);

/**
 * @param {Point} point
 * @param {string} token
 */
function form(point, token) {
  const accept = (/** @type {SubmitEvent} */ event) => {
    const { name, directions } = formValuesOf(event);
    tryAction(async () => {
      await requestWithRetry('POST', `/v1/pickup-points/${point.pickupPointId}/acceptance`, {
        token,
        name,
        directions: directions || undefined,
      });
      await refresh();
      goTo('', true);
    });
  };
  return html`<form class="card" @submit=${accept}>
    <h2>${nameOf(point)}<small>${termsText(point)}</small></h2>
    <p>${texts.invitationMeans}</p>
    ${formField({ name: 'name', label: texts.yourName, hint: texts.yourNameHint, value: me.name, max: 80 })}
    ${formField({ name: 'directions', label: texts.directions, hint: texts.directionsHint, max: 200, isOptional: true })}
    ${actionError()}
    <button class="go big" ?disabled=${actionState.isBusy}>${texts.accept}</button>
  </form>`;
}

/**
 * @param {string} id
 * @param {string} token
 * @returns {import('../shared/frame.js').View}
 */
export function invitationView(id, token) {
  const { value, error } = invitations(`${encodeURIComponent(id)}/${token}`);
  // A used link leads its organiser to her point.
  if (cachedFullList('/v1/pickup-points').some(point => point.pickupPointId === id && point.organiser)) goTo('', true);
  return {
    title: texts.invitation,
    back: '#/',
    content: value
      ? form(value, token)
      : error
        ? html`<p class="note hot" role="alert">${icon('warn')}<span>${errorMessage(error)}</span></p>`
        : html`<div class="card late"><p class="ghost"></p></div>`,
  };
}
