/// The work at the current stop: the arrival and the result.
import { loadDraft, saveDraft, fromDataUrl, toDataUrl } from '../shared/draft.js';
import { TOAST_MS, redraw, html, icon, live, modal, nothing, showToast } from '../shared/render.js';
import { city } from '../shared/city.js';
import { lazyView, linePlaceholder } from '../shared/lazy.js';
import { pickupLineName } from '../shared/names.js';
import { blockedActions, enqueue, flushOutbox, undoAction } from '../shared/outbox.js';
import { cameraButton } from '../shared/photo.js';
import { commonTexts, formatMoney, formatTime } from '../shared/i18n.js';
import { acknowledgeChanges, isTooEarlyFor, loadedKilograms, route, stateOf } from './route.js';
import { loadSummary, placeOf, stopCard } from './stop-card.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Stop} Stop */
/** @typedef {'collected' | 'partly' | 'refused' | 'no_access'} Trouble */

const TROUBLES = /** @type {const} */ (['partly', 'refused', 'no_access']);
/** The API's name for each of `texts.binReasons`. */
const BIN_PROBLEMS = ['access_blocked', 'wrong_waste', 'damaged', 'vehicle_full', 'hazardous'];

const corrections = lazyView(() => import('./corrections.js'), linePlaceholder);

/**
 * @typedef {{
 *   stopId: string,
 *   weights?: Record<string, string>,
 *   trouble: Trouble | '',
 *   why: string,
 *   detail?: string,
 *   photo: string,
 *   taken?: Record<number, number>,
 *   extras?: import('./corrections.js').Extra[],
 *   cash?: number,
 *   isInTrouble: boolean,
 *   collectsAnyway?: boolean,
 *   paid?: number,
 * }} StopForm `weights` has the typed kilograms by stop, `taken` has the collected number by line, `cash` an amount other than the one due, and `paid` the
 *   amount that the crew has confirmed
 */

/** @returns {StopForm} */
const emptyForm = () => ({ stopId: '', trouble: '', why: '', photo: '', isInTrouble: false });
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
    >${texts.collectedOf(pickupLineName(item))}<select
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
 * @param {number} [delayMs] with any delay, it returns once the action is stored, and does not wait for the network
 */
function recordAction(stop, name, title, body = {}, more = {}, delayMs = 1) {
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
    delayMs,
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

/**
 * Whether the stop's weight is still the expected one. A partial load has no estimate.
 * @param {Stop} stop
 */
const isEstimate = ({ stopId, expectedGrams }) =>
  form.weights?.[stopId] === undefined &&
  expectedGrams !== undefined &&
  !(form.isInTrouble && form.trouble === 'partly');

/** @param {Stop} stop */
const weightOf = stop =>
  isEstimate(stop) ? String(Math.ceil((stop.expectedGrams ?? 0) / 1000)) : (form.weights?.[stop.stopId] ?? '');

/** @param {Stop} stop */
const weightBody = stop => ({ weightGrams: gramsOf(weightOf(stop)), weightEstimated: isEstimate(stop) || undefined });

/** @param {Stop[]} stops */
const isTooHeavy = stops =>
  stops.reduce((sum, stop) => sum + gramsOf(weightOf(stop)) / 1000, loadedKilograms()) >
  (route.crew?.maxKilograms ?? Infinity);

/** @param {Stop[]} stops */
const areWeighed = stops =>
  stops.every(stop => weightOf(stop).trim() !== '' && gramsOf(weightOf(stop)) >= 0) && !isTooHeavy(stops);

/** @param {Stop[]} stops */
const weightFields = stops =>
  html`${stops.map(
    stop =>
      html`<label class="field weight"
        >${stops.length > 1 ? texts.weightOf(loadSummary([stop])) : texts.weight}<input
          class="digits mid"
          inputmode="decimal"
          autocomplete="off"
          maxlength="7"
          .value=${live(weightOf(stop))}
          @focus=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => isEstimate(stop) && target.select()}
          @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) =>
            updateForm({ weights: { ...form.weights, [stop.stopId]: target.value } })}
        />${isEstimate(stop) ? html`<small>${texts.isEstimate}</small>` : nothing}</label
      >`,
  )}${isTooHeavy(stops) ? html`<p class="wrong" role="alert">${icon('warn')}${texts.tooHeavy}</p>` : nothing}`;

/**
 * Reports the first stops of a visit, but first queries a typed weight that is unlikely.
 * @param {Stop[]} visit
 * @param {Record<string, unknown>[]} bodies
 * @param {string} title
 * @param {Partial<StopForm>} [next] how the form of the following stop begins
 */
async function finish(visit, bodies, title, next) {
  const send = () => sendReports(visit, bodies, title, next);
  const unlikely = visit.find(({ minLikelyGrams = 0, maxLikelyGrams = Infinity }, index) => {
    const { outcome, weightGrams, weightEstimated } = bodies[index] ?? {};
    const weight = Number(weightGrams);
    return !weightEstimated && (weight > maxLikelyGrams || (outcome === 'collected' && weight < minLikelyGrams));
  });
  if (unlikely) queryWeight({ stop: unlikely, send });
  else await send();
}

/** @typedef {{stop: Stop, send: () => unknown}} WeightQuestion */

/** @type {WeightQuestion | undefined} the stop whose weight is being queried */
let queried;

/** @param {WeightQuestion} [question] closes the question if it is left out */
function queryWeight(question) {
  queried = question;
  redraw();
}

function weightQuestion() {
  if (!queried) return nothing;
  const { minLikelyGrams = 0, maxLikelyGrams = 0 } = queried.stop;
  return modal(
    texts.isWeightRight(weightOf(queried.stop)),
    html`<p>${texts.likelyWeight(Math.ceil(minLikelyGrams / 1000), Math.floor(maxLikelyGrams / 1000))}</p>
      <button class="go big" @click=${() => queryWeight()}>${texts.changeWeight}</button>
      <button @click=${queried.send}>${texts.weightIsRight}</button>`,
    () => queryWeight(),
  );
}

/** Whether reports are being stored, so that a second tap cannot repeat one. */
let isReporting = false;

/**
 * Queues the reports. The crew is at one stop at a time, so each is followed by the arrival at the point's next stop.
 * @param {Stop[]} visit
 * @param {Record<string, unknown>[]} bodies
 * @param {string} title
 * @param {Partial<StopForm>} [next]
 */
async function sendReports(visit, bodies, title, next) {
  if (isReporting) return;
  isReporting = true;
  queryWeight();
  navigator.vibrate?.(50);
  const { photo, weights } = form;
  const following = visit[bodies.length];
  if (following) saveDraft(`stop ${following.stopId}`, { ...emptyForm(), stopId: following.stopId, weights, ...next });
  try {
    for (const [index, body] of bodies.entries()) {
      const [stop, after] = visit.slice(index);
      const proof = photo && body.reason ? { photo: fromDataUrl(photo) } : {};
      await recordAction(stop, 'finish', title, body, proof);
      if (after && stateOf(after) === 'planned') await recordAction(after, 'arrive', texts.here);
      saveDraft(`stop ${stop.stopId}`, null);
    }
  } finally {
    isReporting = false;
  }
  form = emptyForm();
  acknowledgeChanges();
  scrollTo(0, 0);
  redraw();
  await flushOutbox();
}

/**
 * The form for a partial or failed collection: the items, the reason and a photo. It is about the visit's first
 * stop, but without access, all its stops fail.
 * @param {Stop[]} visit
 */
function troublePart(visit) {
  const [stop] = visit;
  const isPoint = !stop.pickupId;
  const reasons = isPoint ? texts.binReasons : texts.reasons;
  const affected = form.trouble === 'no_access' ? visit : [stop];
  const skip = () =>
    finish(visit, [{ outcome: 'collected', ...weightBody(stop) }], texts.loaded, { isInTrouble: true });
  const isPartly = form.trouble === 'partly';
  const needsWeight = isPoint && (isPartly || form.trouble === 'collected');
  const lines = stop.items ?? [];
  const needsLines = isPartly && !isPoint;
  const reason = [form.why, form.detail?.trim()].filter(Boolean).join(': ');
  const isComplete =
    form.trouble &&
    reason.length >= 3 &&
    form.photo &&
    isPaid(stop) &&
    (!needsWeight || areWeighed([stop])) &&
    (!needsLines ||
      (lines.some(item => takenOf(item) < item.quantity) && (lines.some(takenOf) || form.extras?.length)));
  return html`${
      visit.length > 1
        ? html`<h2>${texts.problemWith(loadSummary(affected))}</h2>
            ${form.trouble ? nothing : html`<button ?disabled=${!areWeighed([stop])} @click=${skip}>${texts.problemIsLater}</button>`}`
        : nothing
    }
    <fieldset class="stack">
      <legend>${texts.howMuch}</legend>
      ${[...TROUBLES, ...(isPoint ? /** @type {const} */ (['collected']) : [])].map(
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
    ${needsWeight ? weightFields([stop]) : nothing}
    <fieldset class="row wrap">
      <legend>${texts.why}</legend>
      ${reasons.map(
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
        maxlength="150"
        autocomplete="off"
        .value=${form.detail ?? ''}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => updateForm({ detail: event.target.value })}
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
          visit,
          affected.map(() => ({
            outcome: form.trouble,
            reason,
            ...(isPoint && { problem: BIN_PROBLEMS[reasons.indexOf(form.why)] ?? 'other' }),
            ...(needsWeight && weightBody(stop)),
            ...(needsLines && {
              collectedQuantities: lines.map(item => ({ line: item.line, quantity: takenOf(item) })),
              ...extrasBody(stop),
            }),
          })),
          texts.troubles[/** @type {Trouble} */ (form.trouble)],
        )}
    >
      ${texts.done}
    </button>
    <button class="plain" @click=${() => updateForm({ isInTrouble: false })}>${commonTexts.back}</button>`;
}

/** @param {Stop[]} visit a pickup, or the consecutive stops at one point */
export function stopPart(visit) {
  const [stop] = visit;
  if (form.stopId !== stop.stopId) {
    form = loadDraft(`stop ${stop.stopId}`) ?? { ...emptyForm(), stopId: stop.stopId };
    queried = undefined;
  }
  if (stateOf(stop) !== 'arrived') {
    return html`${rejectionNote(stop)}${stopCard(visit, amountDue(stop))}`;
  }
  // A pickup that was only moved is still booked, so a crew that has loaded it can report that.
  if (stop.obsolete && !(stop.arriveFrom && form.collectsAnyway))
    return html`${stopCard(visit, 0)}${corrections(module => module.leaveButton(stop))}${stop.arriveFrom ? html`<button @click=${() => updateForm({ collectsAnyway: true })}>${texts.collectAnyway}</button>` : nothing}`;
  const isPoint = !stop.pickupId;
  return html`${rejectionNote(stop)}${stopCard(visit, amountDue(stop))}${weightQuestion()}
  ${
    form.isInTrouble
      ? troublePart(visit)
      : html` ${isPoint ? weightFields(visit) : html`${paymentTick(stop)}${extrasPart()}`}
          <button @click=${() => updateForm({ isInTrouble: true })}>${texts.notAll}</button
          >${stop.obsolete ? html`<button @click=${() => updateForm({ collectsAnyway: false })}>${commonTexts.back}</button>` : nothing}
          <button
            class="go big end"
            ?disabled=${isPoint ? !areWeighed(visit) : !isPaid(stop)}
            @click=${() =>
              finish(
                visit,
                visit.map(each => ({ outcome: 'collected', ...(isPoint ? weightBody(each) : extrasBody(each)) })),
                texts.loaded,
              )}
          >
            ${texts.loaded}
          </button>`
  }`;
}

/** @param {Stop} stop */
function arrive(stop) {
  navigator.vibrate?.(50);
  const undoMs = blockedActions(stop.stopId).length ? 0 : TOAST_MS;
  if (undoMs) showToast(texts.here, () => undoAction(stop.stopId, 'arrive'));
  recordAction(stop, 'arrive', texts.here, {}, {}, undoMs);
  route.inHand = stop.jobId;
}

/**
 * The arrival button, shown while the crew is on its way.
 * @param {Stop} stop
 */
export const arriveButton = stop =>
  stop.arriveFrom && isTooEarlyFor(stop)
    ? html`<button class="big" disabled>${texts.arriveFrom(formatTime(stop.arriveFrom))}</button>`
    : html`<button class="go big" @click=${() => arrive(stop)}>${texts.here}</button>`;
