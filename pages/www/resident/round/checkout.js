/// The shop's checkout, with the round's place and time.
import { html, icon, nothing } from '../../shared/render.js';
import { placeText, windowText, titleOf } from '../../shared/rounds/round.js';
import { loadStored, saveStored } from '../offline.js';
import { goTo, lazyPage } from '../shared/frame.js';
import { basket, chooseFulfilment } from '../shop/basket.js';
import { checkView } from '../shop/checkout/check.js';
import { paymentView } from '../shop/checkout/payment.js';
import { addressListView } from '../shop/address-list.js';
import { currentAddress } from '../shop/addresses.js';
import { texts as shopTexts } from '../shop/texts.js';
import { rulesOf, texts } from './texts.js';

const newDoor = lazyPage(() => import('../shop/new-address.js'));

/**
 * @param {string} picture
 * @param {string} text
 * @param {string} detail
 */
const row = (picture, text, detail) =>
  html`<li>
    <span class="badge">${icon(picture)}</span><span class="grow"><b>${text}</b><small>${detail}</small></span>
  </li>`;

const bagNameRow = () =>
  html`<li>
    <label class="field grow"
      >${texts.bagName}<small>${texts.bagNameHint}</small
      ><input
        maxlength="40"
        autocomplete="off"
        placeholder=${texts.bagNameExample}
        .value=${loadStored('bag name') ?? ''}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => saveStored('bag name', target.value)}
    /></label>
  </li>`;

function pickUp() {
  chooseFulfilment('pickup');
  goTo('basket', true);
}

/**
 * @param {import('../../types.js').Round} round
 * @param {string} step
 * @returns {import('../shared/frame.js').View}
 */
export function checkoutView(round, step) {
  if (step === 'new-door' || (!currentAddress() && basket.fulfilment === 'delivery')) {
    return {
      ...newDoor(module => module.newAddressView()),
      side: html`<button class="plain" @click=${pickUp}>${shopTexts.pickUpInstead}</button>`,
      back: '#/',
    };
  }
  if (step === 'door') return addressListView();
  if (step === 'payment') return paymentView();
  return checkView({
    place: html`${row('pin', placeText(round), titleOf(round))}${round.pickupPointId ? bagNameRow() : nothing}`,
    time: row('clock', windowText(round), rulesOf(round)),
  });
}
