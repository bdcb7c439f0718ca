/// The work at the current stop: the arrival and the result.
import { loadDraft, saveDraft, fromDataUrl, toDataUrl } from '../shared/draft.js';
import { TOAST_MS, redraw, html, icon, live, modal, nothing, showToast } from '../shared/render.js';
import { city } from '../shared/city.js';
import { lazyView, linePlaceholder } from '../shared/lazy.js';
import { nameOf } from '../shared/names.js';
import { blockedActions, enqueue, undoAction } from '../shared/outbox.js';
import { cameraButton } from '../shared/photo.js';
import { commonTexts, formatMoney, formatTime } from '../shared/i18n.js';
import { acknowledgeChanges, isTooEarlyFor, loadedKilograms, route, stateOf } from './route.js';
import { placeOf, stopCard } from './stop-card.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Stop} Stop */
/** @typedef {'partly' | 'refused' | 'no_access'} Trouble */

const TROUBLES = /** @type {const} */ (['partly', 'refused', 'no_access']);
const corrections = lazyView(() => import('./corrections.js'), linePlaceholder);

/**
 * @typedef {{
 *   stopId: string,
 *   weight: string,
 *   trouble: Trouble | '',
 *   why: string,
 *   photo: string,
 *   taken?: Record<number, number>,
 *   extras?: import('./corrections.js').Extra[],
 *   cash?: number,
 *   isInTrouble: boolean,
 *   collectsAnyway?: boolean,
 *   paid?: number,
 * }} StopForm `taken` has the collected number by line, `cash` an amount other than the one due, and `paid` the
 *   amount that the crew has confirmed
 */

/** @returns {StopForm} */
const emptyForm = () => ({ stopId: '', weight: '', trouble: '', why: '', photo: '', isInTrouble: false });
/** The current stop's form; it survives a reload. */
let form = emptyForm();

/**
 * @param {Partial<StopForm>} next
 * @param {StopForm} [target]
 */
function updateForm(next, target = form) {
  Object.assign(target, next);
  saveDraft(`stop ${target.stopId}`, target);
  redraw();
}

/** @param {{line: number, quantity: number}} item */
const takenOf = ({ line, quantity }) => form.taken?.[line] ?? quantity;

/**
 * What the resident pays the crew, with extra items and without those that stay behind, in minor units.
 * @param {Stop} stop
 */
function amountDue({ dueAtDoor, items = [] }) {
  const trouble = form.isInTrouble ? form.trouble : '';
  if (trouble && trouble !== 'partly') return 0;
  const left = (trouble ? items : []).reduce(
    (sum, item) => sum + ((item.price?.amount ?? 0) / item.quantity) * (item.quantity - takenOf(item)),
    0,
  );
  const extra = (form.extras ?? []).reduce((sum, each) => sum + each.price * each.quantity, 0);
  return form.cash ?? Math.max(0, (dueAtDoor?.amount ?? 0) + extra - left);
}

const hasExtras = () => Boolean(form.extras?.length) || form.cash !== undefined;

/**
 * The part of the report that differs from the booking.
 * @param {Stop} stop
 */
const extrasBody = stop =>
  hasExtras() && {
    extraItems: form.extras?.map(({ code, condition, quantity }) => ({ code, condition, quantity })),
    cashReceived: { amount: amountDue(stop), currency: city.currency },
  };

const extrasPart = () =>
  html`${form.extras?.map(({ label, quantity }) => html`<p>${quantity} × ${label}</p>`)}${corrections(module =>
    module.extrasButton((extra, cash) =>
      updateForm({ extras: [...(form.extras ?? []), ...(extra ? [extra] : [])], cash }),
    ),
  )}${
    hasExtras()
      ? html`<button class="plain" @click=${() => updateForm({ extras: [], cash: undefined })}>
          ${texts.removeExtras}
        </button>`
      : nothing
  }`;

/** @param {NonNullable<Stop['items']>[number]} item */
const takenField = item =>
  html`<label class="field"
    >${texts.collectedOf(nameOf(item))}<select
      @change=${(/** @type {Event & {target: HTMLSelectElement}} */ { target }) =>
        updateForm({ taken: { ...form.taken, [item.line]: Number(target.value) } })}
    >
      ${Array.from({ length: item.quantity + 1 }, (_, count) => html`<option .selected=${count === takenOf(item)}>${count}</option>`)}
    </select></label
  >`;

/**
 * A confirmation does not count for another amount.
 * @param {Stop} stop
 */
const isPaid = stop => !amountDue(stop) || form.paid === amountDue(stop);

/** @param {Stop} stop */
const paymentTick = stop =>
  amountDue(stop)
    ? html`<label class="tick card row snug"
        ><input
          type="checkbox"
          .checked=${live(isPaid(stop))}
          @change=${() => updateForm({ paid: isPaid(stop) ? 0 : amountDue(stop) })}
        /><b
          >${texts.gotMoney(formatMoney({ currency: stop.dueAtDoor?.currency ?? city.currency, amount: amountDue(stop) }))}</b
        ></label
      >`
    : nothing;

/**
 * @param {Stop} stop
 * @param {string} name
 * @param {string} title
 * @param {Record<string, unknown>} [body]
 * @param {{photo?: Blob}} [more]
 * @param {number} [undoMs]
 */
function recordAction(stop, name, title, body = {}, more = {}, undoMs = 0) {
  navigator.vibrate?.(50);
  const undoable = blockedActions(stop.stopId).length ? 0 : undoMs;
  if (undoable) showToast(title, () => undoAction(stop.stopId, name));
  return enqueue(
    {
      about: stop.stopId,
      name,
      title: `${title}${commonTexts.comma}${placeOf(stop)}`,
      path: `/v1/stops/${stop.stopId}/${name}`,
      body,
      isTimed: true,
      ...more,
      ...(more.photo && { photoPath: '/v1/photos' }),
    },
    undoable,
  );
}

/**
 * Explains why the server rejected this step.
 * @param {Stop} stop
 */
function rejectionNote(stop) {
  const error = blockedActions(stop.stopId)[0]?.wrong;
  /** @type {Record<string, string>} */
  const messages = commonTexts.problems;
  return error
    ? html`<p class="wrong" role="alert">${icon('warn')}${messages[error] ?? commonTexts.problems.internal_error}</p>`
    : nothing;
}

/** @param {string} kilograms the typed weight, with a decimal point or comma */
export const gramsOf = kilograms => Math.round(Number(kilograms.replace(',', '.')) * 1000);
const grams = () => gramsOf(form.weight);

const isTooHeavy = () => grams() / 1000 > (route.crew?.maxKilograms ?? Infinity) - loadedKilograms();

const weightField = () =>
  html`<label class="field weight"
      >${texts.weight}<input
        class="digits mid"
        inputmode="decimal"
        autocomplete="off"
        maxlength="7"
        .value=${form.weight}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => updateForm({ weight: event.target.value })} /></label
    >${isTooHeavy() ? html`<p class="wrong" role="alert">${icon('warn')}${texts.tooHeavy}</p>` : nothing}`;

const isWeighed = () => grams() >= 0 && form.weight.trim() !== '' && !isTooHeavy();

/**
 * @param {Stop} stop
 * @param {Record<string, unknown>} body
 * @param {string} title
 */
async function finish(stop, body, title) {
  const { minLikelyGrams = 0, maxLikelyGrams = Infinity } = stop;
  const weight = Number(body.weightGrams);
  if (weight > maxLikelyGrams || (body.outcome === 'collected' && weight < minLikelyGrams))
    queryWeight(() => sendReport(stop, body, title));
  else await sendReport(stop, body, title);
}

/** @type {(() => unknown) | undefined} sends the report whose weight is being queried */
let sendQueried;

/** @param {() => unknown} [send] closes the question if it is left out */
function queryWeight(send) {
  sendQueried = send;
  redraw();
}

/** @param {Stop} stop */
const weightQuestion = ({ minLikelyGrams = 0, maxLikelyGrams = 0 }) =>
  sendQueried
    ? modal(
        texts.isWeightRight(form.weight),
        html`<p>${texts.likelyWeight(Math.ceil(minLikelyGrams / 1000), Math.floor(maxLikelyGrams / 1000))}</p>
          <button class="go big" @click=${() => queryWeight()}>${texts.changeWeight}</button>
          <button @click=${sendQueried}>${texts.weightIsRight}</button>`,
        () => queryWeight(),
      )
    : nothing;

/**
 * @param {Stop} stop
 * @param {Record<string, unknown>} body
 * @param {string} title
 */
async function sendReport(stop, body, title) {
  queryWeight();
  const { photo } = form;
  form = emptyForm();
  await recordAction(stop, 'finish', title, body, photo ? { photo: fromDataUrl(photo) } : {});
  saveDraft(`stop ${stop.stopId}`, null);
  acknowledgeChanges();
  scrollTo(0, 0);
  redraw();
}

/**
 * The form for a partial or failed collection: the items, the reason and a photo.
 * @param {Stop} stop
 */
function troublePart(stop) {
  const isPoint = !stop.pickupId;
  const isPartly = form.trouble === 'partly';
  const lines = stop.items ?? [];
  const needsLines = isPartly && !isPoint;
  const isComplete =
    form.trouble &&
    form.why.trim().length >= 3 &&
    form.photo &&
    isPaid(stop) &&
    (!isPartly || !isPoint || isWeighed()) &&
    (!needsLines ||
      (lines.some(item => takenOf(item) < item.quantity) && (lines.some(takenOf) || form.extras?.length)));
  return html` <fieldset class="stack">
      <legend>${texts.howMuch}</legend>
      ${TROUBLES.map(
        each =>
          html`<label class="pick line"
            ><input
              type="radio"
              name="trouble"
              .checked=${form.trouble === each}
              @change=${() => updateForm({ trouble: each })}
            /><span>${texts.troubles[each]}</span></label
          >`,
      )}
    </fieldset>
    ${needsLines ? html`${lines.map(takenField)}${extrasPart()}` : nothing}
    ${isPartly && isPoint ? weightField() : nothing}
    <fieldset class="row wrap">
      <legend>${texts.why}</legend>
      ${texts.reasons.map(
        (/** @type {string} */ each) =>
          html`<label class="pick"
            ><input
              type="radio"
              name="why"
              .checked=${form.why === each}
              @change=${() => updateForm({ why: each })}
            /><span>${each}</span></label
          >`,
      )}
    </fieldset>
    <label class="field"
      >${texts.orSay}<input
        maxlength="200"
        autocomplete="off"
        .value=${texts.reasons.includes(form.why) ? '' : form.why}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => updateForm({ why: event.target.value })}
    /></label>
    <div class="row wrap">
      ${cameraButton(
        form.photo ? texts.anotherPhoto : texts.takePhoto,
        async picture => {
          const target = form;
          updateForm({ photo: await toDataUrl(picture) }, target);
        },
        'grow',
      )}${form.photo ? html`<span class="chip">${icon('check')}${texts.hasPhoto}</span>` : nothing}
    </div>
    ${paymentTick(stop)}
    <button
      class="go big end"
      ?disabled=${!isComplete}
      @click=${() =>
        finish(
          stop,
          {
            outcome: form.trouble,
            reason: form.why.trim(),
            ...(isPartly && isPoint && { weightGrams: grams() }),
            ...(needsLines && {
              collectedQuantities: lines.map(item => ({ line: item.line, quantity: takenOf(item) })),
              ...extrasBody(stop),
            }),
          },
          texts.troubles[/** @type {Trouble} */ (form.trouble)],
        )}
    >
      ${texts.done}
    </button>
    <button class="plain" @click=${() => updateForm({ isInTrouble: false })}>${commonTexts.back}</button>`;
}

/** @param {Stop} stop */
export function stopPart(stop) {
  if (form.stopId !== stop.stopId) {
    form = loadDraft(`stop ${stop.stopId}`) ?? { ...emptyForm(), stopId: stop.stopId };
    sendQueried = undefined;
  }
  if (stateOf(stop) !== 'arrived') {
    return html`${rejectionNote(stop)}${stopCard(stop, amountDue(stop))}`;
  }
  // A pickup that was only moved is still booked, so a crew that has loaded it can report that.
  if (stop.obsolete && !(stop.arriveFrom && form.collectsAnyway))
    return html`${stopCard(stop, 0)}${corrections(module => module.leaveButton(stop))}${stop.arriveFrom ? html`<button @click=${() => updateForm({ collectsAnyway: true })}>${texts.collectAnyway}</button>` : nothing}`;
  const isPoint = !stop.pickupId;
  return html`${rejectionNote(stop)}${stopCard(stop, amountDue(stop))}${weightQuestion(stop)}
  ${
    form.isInTrouble
      ? troublePart(stop)
      : html` ${isPoint ? weightField() : html`${paymentTick(stop)}${extrasPart()}`}
          <button @click=${() => updateForm({ isInTrouble: true })}>${texts.notAll}</button
          >${stop.obsolete ? html`<button @click=${() => updateForm({ collectsAnyway: false })}>${commonTexts.back}</button>` : nothing}
          <button
            class="go big end"
            ?disabled=${isPoint ? !isWeighed() : !isPaid(stop)}
            @click=${() =>
              finish(
                stop,
                { outcome: 'collected', ...(isPoint ? { weightGrams: grams() } : extrasBody(stop)) },
                texts.loaded,
              )}
          >
            ${texts.loaded}
          </button>`
  }`;
}

/**
 * The arrival button, shown while the crew is on its way.
 * @param {Stop} stop
 */
export const arriveButton = stop =>
  stop.arriveFrom && isTooEarlyFor(stop)
    ? html`<button class="big" disabled>${texts.arriveFrom(formatTime(stop.arriveFrom))}</button>`
    : html`<button
        class="go big"
        @click=${() => {
          recordAction(stop, 'arrive', texts.here, {}, {}, TOAST_MS);
          route.inHand = stop.jobId;
        }}
      >
        ${texts.here}
      </button>`;
