/// The ways to pay for an order taken at the counter.
import { requestJson } from '../shared/api.js';
import { redraw, html, live, nothing } from '../shared/render.js';
import { form, saveForm } from './counter-form.js';
import { texts } from './texts.js';

const counterTexts = texts.counter;
const PAYMENT_METHODS = /** @type {const} */ (['cash', 'card_at_door', 'paid']);

/** @type {{cashAtDoor?: boolean, cardAtDoor?: boolean} | undefined} */
let atTheDoor;

/** Loads the city's ways to pay at the door. If that fails, all are shown, and the server refuses a wrong one. */
export function ensurePaymentMethodsLoaded() {
  if (atTheDoor) return;
  atTheDoor = {};
  requestJson('GET', '/v1/payment-methods').then(
    offered => {
      atTheDoor = offered;
      redraw();
    },
    () => {},
  );
}

/** Returns the payment methods that fit the form. A pickup cannot be paid by card at the door. */
const offeredMethods = () =>
  PAYMENT_METHODS.filter(each => {
    if (each === 'card_at_door') return form.isBrought && atTheDoor?.cardAtDoor !== false;
    return each !== 'cash' || !form.isBrought || atTheDoor?.cashAtDoor !== false;
  });

/** Returns the chosen payment method, or else the first that is offered. */
export const method = () => (offeredMethods().includes(form.method) ? form.method : (offeredMethods()[0] ?? 'paid'));

export const paymentFields = () =>
  html`<fieldset class="row wrap">
      <legend class="sr">${counterTexts.pays}</legend>
      ${offeredMethods().map(
        each =>
          html`<label class="pick"
            ><input
              type="radio"
              name="method"
              .checked=${live(method() === each)}
              @change=${() => {
                form.method = each;
                saveForm();
                redraw();
              }}
            /><span
              >${!form.isBrought && each === 'cash' ? counterTexts.payLater : counterTexts.methods[each]}</span
            ></label
          >`,
      )}
    </fieldset>
    ${method() === 'paid' ? html`<p class="soft">${counterTexts.paidMeans}</p>` : nothing}`;
