/// Taking items back: their condition, missing parts, a photo, and the deposit.
import { toMajor, toMinor } from '../shared/amounts.js';
import { redraw, html, icon, nothing, showToast } from '../shared/render.js';
import { cameraButton, uploadPhoto } from '../shared/photo.js';
import { formatMoney, errorMessage, commonTexts } from '../shared/i18n.js';
import { residentLabel } from './holder.js';
import {
  heldDepositOf,
  isCashDeposit,
  isRunning,
  runAction,
  reportDamage,
  settleDeposit,
  takeBack,
} from './actions.js';
import { bookingOf, facilityState, isToolBooking, goToDayList, bookingLabel } from './facility.js';
import { dropPendingReturn, unitsOut } from './quick-return.js';
import { relativeEnd } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {'good' | 'worn' | 'damaged'} Condition */

const CONDITIONS = /** @type {const} */ (['good', 'worn', 'damaged', 'lost']);

/** The keeper's entries for one booking. */
const emptyForm = () => ({
  id: '',
  /** @type {Map<string, Condition | 'lost' | 'later'>} by unit; `later`: it has not come back yet */
  conditions: new Map(),
  /** Whether the fields for damage are shown. */
  hasProblem: false,
  missing: '',
  note: '',
  /** @type {Blob | null} */
  photo: null,
  photoId: '',
  keeps: '',
  /** Set once the take-back has succeeded, so that a retry after a later failure skips it. */
  isBack: false,
  damageId: '',
  error: '',
});
let form = emptyForm();

/**
 * The part of the deposit to keep, in minor units; undefined if the text is not an amount.
 * @param {string} [currency]
 */
const keptAmount = currency => toMinor(form.keeps.trim() || '0', currency);

/**
 * The keeper's choice for a unit. By default it keeps its condition.
 * @param {string} unitId
 */
const conditionOf = unitId => form.conditions.get(unitId) ?? facilityState.units.get(unitId)?.condition ?? 'good';

/** @param {Booking} booking */
async function finish(booking) {
  const deposit = heldDepositOf(booking);
  const units = unitsOut(booking).filter(unit => form.conditions.get(unit.unitId) !== 'later');
  const isLast = units.length === unitsOut(booking).length;
  const missingParts = form.missing
    .split(/[,，、;；\n]/)
    .map(part => part.trim())
    .filter(Boolean);
  // After the return, only the deposit is left to settle.
  if (!form.isBack && booking.state !== 'completed') {
    await takeBack(
      booking,
      units.map(({ unitId }) => ({
        unitId,
        ...(conditionOf(unitId) === 'lost'
          ? { condition: /** @type {Condition} */ ('damaged'), lost: true }
          : { condition: /** @type {Condition} */ (conditionOf(unitId)) }),
        ...(missingParts.length && { missingParts }),
        ...(form.note && { note: form.note }),
      })),
    );
    form.isBack = true;
  }
  const amountToKeep = isLast ? (keptAmount(deposit?.currency) ?? 0) : 0;
  const lost = units.find(({ unitId }) => conditionOf(unitId) === 'lost');
  const text = [
    lost ? texts.conditions.lost : '',
    missingParts.length ? texts.missing(missingParts.join(', ')) : '',
    form.note,
  ]
    .filter(Boolean)
    .join('. ');
  if (form.photo && !form.photoId) form.photoId = await uploadPhoto(form.photo);
  if (!form.damageId && (text || form.photoId || amountToKeep)) {
    const broken = lost ?? units.find(({ unitId }) => form.conditions.get(unitId) === 'damaged') ?? units[0];
    form.damageId = await reportDamage(booking, {
      description: text || (form.photoId ? texts.seePhoto : texts.damageOrProblem),
      ...(broken && { unitId: broken.unitId }),
      ...(form.photoId && { photoIds: [form.photoId] }),
    });
  }
  if (deposit && isLast)
    await settleDeposit(
      booking,
      { amount: amountToKeep, currency: deposit.currency },
      amountToKeep ? form.damageId : undefined,
    );
  showToast(isToolBooking(booking) ? texts.isBack(bookingLabel(booking)) : texts.isFree(bookingLabel(booking)));
  form = emptyForm();
  goToDayList();
}

/**
 * @param {import('../types.js').Booking['lines'][number]['units'][number]} unit
 * @param {boolean} isOne
 */
function unitCard({ unitId }, isOne) {
  const unit = facilityState.units.get(unitId);
  const condition = conditionOf(unitId);
  const choices = isOne ? CONDITIONS : /** @type {const} */ ([...CONDITIONS, 'later']);
  return html`<fieldset class="row wrap">
    <legend>${unit?.code}</legend>
    ${choices.map(
      each =>
        html` <label class="pick"
          ><input
            type="radio"
            name=${unitId}
            .checked=${condition === each}
            @change=${() => {
              form.conditions.set(unitId, each);
              form.hasProblem = true;
              redraw();
            }}
          /><span>${texts.conditions[each]}</span></label
        >`,
    )}
  </fieldset>`;
}

/**
 * @param {string} label
 * @param {'missing' | 'note' | 'keeps'} name
 * @param {string} [placeholder]
 */
const field = (label, name, placeholder = '') =>
  html`<label class="field"
    >${label}<input
      .value=${form[name]}
      placeholder=${placeholder}
      maxlength="300"
      autocomplete="off"
      inputmode=${name === 'keeps' ? 'decimal' : 'text'}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
        form[name] = event.target.value;
        redraw();
      }}
  /></label>`;

/**
 * Says what becomes of the part of the deposit that is not kept.
 * @param {Booking} booking
 * @param {import('../types.js').Money} deposit
 * @param {number} kept
 */
function refundText(booking, deposit, kept) {
  if (kept >= deposit.amount) return '';
  const rest = formatMoney({ ...deposit, amount: deposit.amount - kept });
  if (isCashDeposit(booking)) return (kept ? texts.handBackRest : texts.handBackDeposit)(rest);
  return kept ? texts.restBack(rest) : `${texts.allGoesBack} · ${rest}`;
}

/**
 * @param {string} id
 * @param {boolean} showsDamage whether the fields for damage are open from the start
 */
export function takeBackPage(id, showsDamage) {
  dropPendingReturn(id);
  const booking = bookingOf(id);
  if (!booking)
    return html`<main class="narrow">
      <div class="card">
        <p class="ghost"></p>
        <p class="ghost"></p>
      </div>
    </main>`;
  if (form.id !== id) form = { ...emptyForm(), id };
  const units = unitsOut(booking);
  const deposit = heldDepositOf(booking);
  const isBusy = isRunning(id);
  const isTool = isToolBooking(booking);
  // A completed booking is opened only to deduct from its deposit.
  const hasProblem =
    showsDamage ||
    form.hasProblem ||
    booking.state === 'completed' ||
    units.some(({ unitId }) => conditionOf(unitId) === 'damaged');
  const amountToKeep = keptAmount(deposit?.currency);
  const conditions = units.map(({ unitId }) => conditionOf(unitId));
  const isPartial = conditions.includes('later');
  const error =
    !deposit || isPartial
      ? ''
      : amountToKeep === undefined
        ? commonTexts.inField(texts.deposit, commonTexts.notAnAmount(toMajor(deposit.amount, deposit.currency)))
        : amountToKeep > deposit.amount
          ? commonTexts.problems.keep_too_large
          : '';
  return html`<main class="narrow">
    <section class="card">
      <h2>
        ${bookingLabel(booking)}<small
          >${residentLabel(booking)}${commonTexts.comma}${texts.dueBack(relativeEnd(booking.end))}</small
        >
      </h2>
      ${
        hasProblem
          ? nothing
          : html`<p>${texts.allIsWell}${deposit ? html`<small>${refundText(booking, deposit, 0)}</small>` : nothing}</p>
              <button
                @click=${() => {
                  form.hasProblem = true;
                  redraw();
                }}
              >
                ${texts.somethingWrong}
              </button>`
      }
      <a class="button plain" href="#/fix/${id}">${texts.wentWrong}</a>
    </section>
    ${
      hasProblem
        ? html`<section class="card" aria-labelledby="wrong">
            <h2 id="wrong">${texts.somethingWrong}</h2>
            ${units.map(unit => unitCard(unit, units.length === 1))}
            ${conditions.some(each => each === 'damaged' || each === 'lost') ? html`<p class="soft">${texts.notLentAgain}</p>` : nothing}
            ${isTool ? field(texts.whatIsMissing, 'missing', texts.missingExample) : nothing}
            ${field(texts.note, 'note')}
            <div class="row wrap">
              ${cameraButton(form.photo ? texts.anotherPhoto : texts.takePhoto, picture => {
                form.photo = picture;
                form.photoId = '';
                redraw();
              })}${form.photo ? html`<span class="chip">${icon('check')}${texts.hasPhoto}</span>` : nothing}
            </div>
            ${
              deposit && isPartial
                ? html`<p class="soft">${texts.depositWaits}</p>`
                : deposit
                  ? html`${field(texts.keepOfDeposit(formatMoney(deposit)), 'keeps', '0')}
                      <p class="soft">${refundText(booking, deposit, amountToKeep ?? 0)}</p>`
                  : nothing
            }
          </section>`
        : nothing
    }
    <p class="wrong" role="alert">${error || form.error}</p>
    <button
      class="go big end"
      ?disabled=${isBusy || !!error}
      @click=${() =>
        runAction(
          id,
          () => finish(booking),
          failure => {
            form.error = errorMessage(failure);
            redraw();
          },
        )}
    >
      ${isBusy ? commonTexts.sending : isTool ? texts.takeBack : texts.finish}
    </button>
  </main>`;
}
