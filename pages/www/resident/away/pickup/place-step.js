/// The second step: the address, where the items stand, and the time.
import { errorMessages } from '../../../shared/api.js';
import { html, icon, live, nothing, redraw } from '../../../shared/render.js';
import { formatPhone } from '../../../shared/phone.js';
import { commonTexts, formatMoney } from '../../../shared/i18n.js';
import { withData } from '../../shared/cache.js';
import { services } from '../services.js';
import { placeholder } from '../parts.js';
import { choices, stepper } from './controls.js';
import {
  chosenSlot,
  contactName,
  knownPhone,
  pickupDraft,
  pickupPlace,
  quoteState,
  suitableSlots,
  updateDraft,
} from './draft.js';
import { slotPicker } from './slots.js';
import { texts } from './texts.js';

const LOWEST_FLOOR = -5;
const HIGHEST_FLOOR = 150;

function addressRow() {
  const place = pickupPlace();
  const contact = [contactName(), formatPhone(pickupDraft().phone ?? knownPhone())].filter(Boolean).join(' · ');
  return html`<a class="row quiet" id="address" href="#/fetch/address"
    ><span class="badge ${place ? '' : 'hot'}">${icon('pin')}</span
    ><span class="grow"
      ><b>${place?.address ?? texts.addAddress}</b>${place && contact ? html`<small>${contact}</small>` : nothing}</span
    >${icon('go')}</a
  >`;
}

/** @param {number} floor NaN if the field is empty */
const setFloor = floor =>
  updateDraft({
    floor: Number.isNaN(floor) ? undefined : Math.max(LOWEST_FLOOR, Math.min(HIGHEST_FLOOR, Math.round(floor))),
  });

function stairsQuestions() {
  const { floor, lift } = pickupDraft();
  const perFloor = services()?.carryingPerFloor;
  return html`<div class="row wrap">
      <label class="grow" for="floor"><b>${texts.floor}</b><small>${texts.groundIsZero}</small></label>
      ${stepper(
        texts.floor,
        html`<input
          id="floor"
          type="number"
          inputmode="numeric"
          placeholder="?"
          min=${LOWEST_FLOOR}
          max=${HIGHEST_FLOOR}
          .value=${String(floor ?? '')}
          @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
            // A lone minus sign is not a number yet, and must stay in the field.
            if (!event.target.validity.badInput) setFloor(event.target.valueAsNumber);
          }}
          @blur=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
            event.target.value = String(floor ?? '');
          }}
        />`,
        floor !== LOWEST_FLOOR && (() => setFloor((floor ?? 1) - 1)),
        floor !== HIGHEST_FLOOR && (() => setFloor((floor ?? 0) + 1)),
      )}
    </div>
    ${
      floor === 0
        ? nothing
        : choices(
            { legend: texts.isThereALift, name: 'lift', hidesLegend: true },
            [
              { value: true, label: texts.lift, detail: perFloor?.amount ? texts.noCarryingFee : '' },
              {
                value: false,
                label: texts.stairsOnly,
                detail: !perFloor?.amount
                  ? ''
                  : floor
                    ? `${texts.floors(Math.abs(floor))} × ${formatMoney(perFloor)}`
                    : texts.perFloor(formatMoney(perFloor)),
              },
            ],
            lift,
            next => updateDraft({ lift: next }),
          )
    }`;
}

/** @returns {import('./form.js').OpenQuestion | undefined} */
export function openPlaceQuestion() {
  const { where, floor, lift } = pickupDraft();
  if (!pickupPlace()) return { text: texts.chooseAddress, field: '#address' };
  if (!where) return { text: texts.whereExactly, field: '[name=where]' };
  if (where !== 'kerbside' && floor === undefined) return { text: texts.chooseFloor, field: '#floor' };
  if (where !== 'kerbside' && floor && lift === undefined) return { text: texts.isThereALift, field: '[name=lift]' };
  return chosenSlot() ? undefined : { text: refusalText() ?? texts.chooseTime, field: '[name=slot]:enabled' };
}

// A quote's refusal is a problem code.
errorMessages.load().then(redraw);

/** Why no crew can do this pickup at any time; undefined if one can. */
function refusalText() {
  const refusal = quoteState().quote?.refusal;
  /** @type {Record<string, string>} */
  const messages = commonTexts.problems;
  return refusal && (messages[refusal] ?? texts.noSlots);
}

function slotsCard() {
  const { quote, failure } = quoteState();
  if (!quote) return failure ? nothing : placeholder();
  return refusalText()
    ? html`<p class="note hot" role="alert">${icon('warn')}<span>${refusalText()}</span></p>`
    : html`<section class="card snug">
        ${slotPicker(suitableSlots(), pickupDraft().slotId, slotId => updateDraft({ slotId }))}
      </section>`;
}

export function placeStep() {
  const { where, assisted } = pickupDraft();
  const assistedFee = services()?.assistedFee;
  return html`<section class="card snug">
      ${addressRow()}${choices(
        { legend: texts.whereExactly, name: 'where' },
        /** @type {const} */ (['inside', 'door', 'kerbside']).map(value => ({ value, label: texts.wheres[value] })),
        where,
        next => updateDraft({ where: next }),
      )}${where && where !== 'kerbside' ? stairsQuestions() : nothing}
      <label class="tick"
        ><input type="checkbox" .checked=${live(assisted)} @change=${() => updateDraft({ assisted: !assisted })} /><span
          class="grow"
          >${texts.cannotHelp}</span
        >${assistedFee?.amount ? html`<small>+${formatMoney(assistedFee)}</small>` : nothing}</label
      >
    </section>
    ${withData('/v1/pickup-slots', slotsCard)}`;
}
