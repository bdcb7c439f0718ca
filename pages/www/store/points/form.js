/// The form that adds or changes a pickup point.
import { AddressForm } from '../../shared/address-form/form.js';
import { requestWithRetry } from '../../shared/api.js';
import { explainFailure, formField, formValuesOf, isRunning, runAction } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { saveChange } from '../../shared/save-change.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { storeState } from '../store-state.js';
import { pointList } from './list.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').PickupPoint} Point */

const aroundStore = storeState.profile ? [storeState.profile.point] : undefined;
const position = new AddressForm({
  around: () => aroundStore,
  isInline: true,
  coverage: null,
  near: () => storeState.profile?.point,
  spots: storeState.profile ? [{ at: storeState.profile.point, icon: 'shop' }] : [],
});

/**
 * The point as it was when the form opened; null for a new one, and undefined while the form is closed.
 * @type {Point | null | undefined}
 */
let seen;
let error = '';
// The page is drawn before this listener runs, so a form that has just opened must stay.
let openedAt = '';
addEventListener('hashchange', () => {
  if (location.hash !== openedAt) [seen, error] = [undefined, ''];
});

/** A new point starts with the share of the last one. */
const usualShare = () =>
  [...(pointList().value ?? [])].sort((one, other) => Date.parse(other.createdAt) - Date.parse(one.createdAt))[0]
    ?.shareBasisPoints ?? 0;

/** @returns {import('../../shared/forms.js').Field[]} */
const fields = () => [
  {
    name: 'name',
    label: texts.name,
    hint: texts.nameHint,
    value: seen?.name ?? (position.isChosen() ? position.text() : ''),
    max: 120,
  },
  ...secondNameFields('secondName', 120, seen?.secondName),
  {
    name: 'share',
    label: texts.share,
    hint: texts.shareHint,
    kind: 'number',
    value: (seen?.shareBasisPoints ?? usualShare()) / 100,
    min: 0,
    max: 50,
    step: 0.01,
  },
  {
    name: 'directions',
    label: texts.directions,
    hint: texts.directionsHint,
    value: seen?.directions,
    max: 200,
    isOptional: true,
  },
];

/** @param {SubmitEvent} event */
function submit(event) {
  const { name = '', secondName, share, directions } = formValuesOf(event);
  runAction('point', async () => {
    try {
      const { lat, lng } = position.confirmPoint();
      const terms = {
        name,
        secondName: secondName || undefined,
        point: { lat, lng, datum: /** @type {const} */ ('wgs84') },
        directions: directions || undefined,
        shareBasisPoints: Math.round(Number(share) * 100),
      };
      const path = `/v1/pickup-points/${seen?.pickupPointId}`;
      const saved = await (seen
        ? saveChange(path, seen, terms, (_, change, match) => requestWithRetry('PUT', path, change, { match }))
        : requestWithRetry('POST', '/v1/pickup-points', { ...terms, storeId: storeState.id }));
      await pointList().reload();
      location.replace(`#/points/${saved.pickupPointId}`);
    } catch (failure) {
      error = explainFailure(failure, fields());
    }
  });
}

/** @param {Point | null} point null for a new one */
export function formPage(point) {
  if (seen === undefined || openedAt !== location.hash) {
    [seen, openedAt] = [point, location.hash];
    position.reset(point ? { point: point.point, address: point.name } : undefined);
  }
  return repeat(
    [point?.pickupPointId],
    String,
    () =>
      html`<form class="card" @submit=${submit}>
        <h2>${point ? texts.edit : texts.add}<small>${texts.positionHint}</small></h2>
        ${position.view()}${fields().map(formField)}
        <p class="wrong" role="alert">${error ? html`${icon('warn')}${error}` : nothing}</p>
        <button class="go big" ?disabled=${isRunning('point')}>
          ${isRunning('point') ? commonTexts.sending : commonTexts.save}
        </button>
      </form>`,
  );
}
