/// At the store: picking a bag up, giving the delivery up, or returning a bag.
import { html, icon, nothing, modal, redraw, showToast } from '../shared/render.js';
import { blockedActions, removeActions } from '../shared/outbox.js';
import { weight } from '../shared/weights.js';
import { formatTime, commonTexts } from '../shared/i18n.js';
import { lineNameOf } from '../shared/names.js';
import { notThereButton, tripCorrections } from './corrections.js';
import { openStepDialog, codePad, recordStep, form, numberOf, outboxStatus, closeStepDialog, storeOf } from './step.js';
import { texts as courierTexts } from './texts.js';

/** @typedef {import('./trip-state.js').Step} Step */

const WITHDRAW_REASONS = /** @type {const} */ ([
  'store_takes_too_long',
  'vehicle_broken',
  'accident',
  'unwell',
  'other',
]);

/** @param {'withdraw' | 'fail'} sheet */
export const problemButton = sheet =>
  html`<button class="plain" @click=${() => openStepDialog(sheet)}>${courierTexts.cannot}</button>`;

/**
 * @param {Step} step
 * @param {typeof WITHDRAW_REASONS[number]} reasonCode
 */
function withdraw(step, reasonCode) {
  showToast(courierTexts.withdrawn);
  return recordStep(step, 'withdraw', courierTexts.withdrawn, { reason: reasonCode }, { isTimed: false });
}

/** @param {Step} step */
export function problemSheet(step) {
  const { phone } = storeOf(step.stop.storeId);
  return form.openDialog === 'withdraw'
    ? modal(
        courierTexts.cannot,
        html` ${
            phone
              ? html`<a class="button go" href="tel:${phone}">${icon('call')}${courierTexts.callStore}</a>`
              : nothing
          }
          ${tripCorrections()}
          <p class="soft">${courierTexts.withdrawMeans}</p>
          <div class="pair">
            ${WITHDRAW_REASONS.map(
              reasonCode =>
                html`<button @click=${() => withdraw(step, reasonCode)}>${courierTexts.withdraws[reasonCode]}</button>`,
            )}
          </div>`,
        closeStepDialog,
      )
    : nothing;
}

/**
 * Identifies the bag by its number and contents.
 * @param {Step} step
 * @param {string} status
 */
function bagCard(step, status) {
  const items = step.delivery?.items ?? [];
  return html`<section class="card">
    <p class="row wrap"><b class="digits mid grow">${numberOf(step)}</b><span class="chip">${status}</span></p>
    ${
      items.length
        ? html`<p>
            <b>${commonTexts.pieces(items.reduce((sum, item) => sum + item.quantity, 0))}</b> ·
            ${items
              .map(item => `${lineNameOf(item)} ${item.weightGrams ? weight(item.weightGrams) : `×${item.quantity}`}`)
              .join(commonTexts.comma)}
          </p>`
        : nothing
    }
    ${step.delivery?.load?.cold ? html`<p class="hot">${courierTexts.keepCold}</p>` : nothing}
  </section>`;
}

/** @param {Step} step */
export const pickUpPage = step =>
  html`<header class="bar">
      ${outboxStatus(false, [step])}
      <h1>${storeOf(step.stop.storeId).name}</h1>
      ${problemButton('withdraw')}
    </header>
    <main class="snug">
      ${bagCard(
        step,
        step.delivery?.ready
          ? courierTexts.bagReady
          : courierTexts.readyAt(formatTime(step.delivery?.readyAt ?? step.stop.arrivalEta)),
      )}
      <h2>${commonTexts.codes.bag}<small>${courierTexts.whereBagCode}</small></h2>
      ${codePad(
        step,
        commonTexts.codes.bag,
        bagCode => recordStep(step, 'pick-up', courierTexts.pickedUp, { bagCode }),
        notThereButton(step),
      )}
    </main>
    ${problemSheet(step)}`;

/** @param {Step} step */
function leaveReturnPage({ id }) {
  Object.assign(form, { returningId: '', digits: '' });
  removeActions(blockedActions(id).filter(action => action.name === 'return'));
  redraw();
}

/** @param {Step} step */
export const returnPage = step =>
  html`<header class="bar">
      ${outboxStatus(false, [step])}
      <h1>${courierTexts.bringBack} ${numberOf(step)}<small>${storeOf(step.delivery?.storeId).name}</small></h1>
    </header>
    <main class="snug">
      <h2>${commonTexts.codes.return}<small>${courierTexts.whereReturnCode}</small></h2>
      ${codePad(
        step,
        commonTexts.codes.return,
        bagCode => recordStep(step, 'return', courierTexts.broughtBack, { bagCode }),
        html`<button class="plain" @click=${() => leaveReturnPage(step)}>${courierTexts.undoStep.at_pickup}</button>`,
      )}
    </main>`;
