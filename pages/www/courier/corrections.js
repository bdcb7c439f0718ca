/// What a carrier can put right: a wrong tap, the way of paying, and a customer who comes after all.
import { now, requestWithRetry } from '../shared/api.js';
import { outbox } from '../shared/outbox.js';
import { html, modal, nothing, redraw, showToast } from '../shared/render.js';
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

/**
 * The buttons that correct a delivery now.
 * @param {Delivery | undefined} delivery
 */
export function correctionsOf(delivery) {
  if (!delivery) return [];
  const { deliveryId: id, state, collected } = delivery;
  const buttons = [];
  // A failure that is still queued has left the order open.
  if (stateOf(id) === 'returning' && (delivery.resumable || state !== 'returning') && !delivery.cell)
    buttons.push(
      button(delivery, texts.cameAfterAll, () => {
        Object.assign(form, { lateId: id, openDialog: '', digits: '' });
        redraw();
      }),
    );
  if (
    !(Date.parse(delivery.correctableUntil ?? '') > now()) ||
    outbox.actions.some(action => action.about === id && !action.wrong)
  )
    return buttons;
  const undoLabel = /** @type {Record<string, string>} */ (texts.undoStep)[state];
  if (undoLabel)
    buttons.push(
      button(delivery, undoLabel, () =>
        correct(() => requestWithRetry('POST', `/v1/deliveries/${id}/undo`, { state })),
      ),
    );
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
