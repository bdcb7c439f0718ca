/// What a carrier can put right: a wrong tap, the way of paying, and a customer who comes after all.
import { now, requestJson, requestWithRetry } from '../shared/api.js';
import { outbox, undoAction } from '../shared/outbox.js';
import { html, modal, nothing, showToast } from '../shared/render.js';
import { closeStepDialog, form, openStepDialog, runStepAction } from './step.js';
import { stateOf, trip } from './trip-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Delivery} Delivery */

/**
 * @param {Delivery} delivery
 * @param {string} label
 * @param {() => unknown} act
 */
const button = ({ number }, label, act) =>
  html`<button ?disabled=${form.isBusy} @click=${act}>${number ? `#${number} ` : ''}${label}</button>`;

/**
 * A correction is never queued, because its time would run out unnoticed.
 * @param {() => Promise<Delivery>} send
 */
const correct = send =>
  runStepAction(async () => {
    const delivery = await send();
    Object.assign(form, { openDialog: '', digits: '' });
    await trip.onCorrected(delivery);
    showToast(texts.corrected);
  });

/** @param {Delivery} delivery */
const isCorrectable = ({ deliveryId, correctableUntil = '' }) =>
  Date.parse(correctableUntil) > now() && !outbox.actions.some(action => action.about === deliveryId && !action.wrong);

/** @param {Delivery} delivery */
const undo = ({ deliveryId, state }) =>
  correct(() => requestWithRetry('POST', `/v1/deliveries/${deliveryId}/undo`, { state }));

/**
 * Undoes the failure. If that is too late or the phone is offline, the recipient's code still completes the delivery.
 * @param {Delivery} delivery
 */
const deliverAfterAll = delivery =>
  runStepAction(async () => {
    const { deliveryId: id, state } = delivery;
    const undone = isCorrectable(delivery)
      ? await requestJson('POST', `/v1/deliveries/${id}/undo`, { body: { state }, timeoutMs: 5000 }).catch(() => null)
      : null;
    Object.assign(form, { lateId: undone ? '' : id, returningId: '', openDialog: '', digits: '' });
    if (undone) await trip.onCorrected(undone);
  });

/**
 * The button that takes an arrival back, whether it is still queued or was sent.
 * @param {import('./trip-state.js').Step} step
 */
export function notThereButton({ id, delivery, state }) {
  const queued = outbox.actions.find(action => action.about === id && action.due > Date.now());
  const takeBack = queued
    ? () => undoAction(id, queued.name)
    : delivery && isCorrectable(delivery) && (() => undo(delivery));
  return takeBack && (state === 'at_pickup' || state === 'at_dropoff')
    ? html`<button class="plain" ?disabled=${form.isBusy} @click=${takeBack}>${texts.undoStep[state]}</button>`
    : nothing;
}

/**
 * The buttons that correct a delivery now.
 * @param {Delivery | undefined} delivery
 */
export function correctionsOf(delivery) {
  if (!delivery) return [];
  const { deliveryId: id, state, collected } = delivery;
  // A failure that is still queued has left the order open.
  if (stateOf(id) === 'returning' && (delivery.resumable || state !== 'returning') && !delivery.cell)
    return [button(delivery, texts.undoStep.returning, () => deliverAfterAll(delivery))];
  if (!isCorrectable(delivery)) return [];
  const buttons = [];
  const undoLabel = /** @type {Record<string, string>} */ (texts.undoStep)[state];
  if (undoLabel) buttons.push(button(delivery, undoLabel, () => undo(delivery)));
  const method = collected?.method === 'cash' ? 'card_at_door' : 'cash';
  if (collected && (method === 'cash' || delivery.cardPossible))
    buttons.push(
      button(delivery, texts.wasPaid[method], () =>
        correct(() => requestWithRetry('POST', `/v1/deliveries/${id}/correct-payment`, { method })),
      ),
    );
  return buttons;
}

/** The corrections of the whole trip, with those of the bag that was handed over last. */
export const tripCorrections = () => [...Object.values(trip.deliveries), ...trip.handedOver].flatMap(correctionsOf);

/** The button and the sheet for a page that has no other sheet for problems. */
export function correctionsPart() {
  const buttons = tripCorrections();
  if (!buttons.length) return nothing;
  return html`<button class="plain" @click=${() => openStepDialog('correct')}>${texts.fixStep}</button>
    ${form.openDialog === 'correct' ? modal(texts.fixStep, html`${buttons}`, closeStepDialog) : nothing}`;
}
