/// The shop's checkout, with the round's place and time.
import { html, icon } from '../../shared/draw.js';
import { placeText, windowText } from '../../shared/rounds/round.js';
import { go, later } from '../shared/frame.js';
import { basket, chooseFulfilment } from '../shop/basket.js';
import { checkView } from '../shop/checkout/check.js';
import { paymentView } from '../shop/checkout/payment.js';
import { doorView } from '../shop/door.js';
import { door } from '../shop/doors.js';
import { words as shop } from '../shop/words.js';
import { words } from './words.js';

const newDoor = later(() => import('../shop/new-door.js'));

/** @param {string} picture @param {string} text @param {string} detail */
const row = (picture, text, detail) => html`<li><span class="badge">${icon(picture)}</span><span class="grow"><b>${text}</b><small>${detail}</small></span></li>`;

function pickUp() {
  chooseFulfilment('pickup');
  go('basket', true);
}

/** @param {import('../../types.js').Round} round @param {string} step @returns {import('../shared/frame.js').View} */
export function checkoutView(round, step) {
  if (step === 'new-door' || (!door() && basket.fulfilment === 'delivery')) {
    return { ...newDoor(module => module.newDoorView()), side: html`<button class="plain" @click=${pickUp}>${shop.pickUpInstead}</button>`, back: '#/' };
  }
  if (step === 'door') return doorView();
  if (step === 'payment') return paymentView();
  return checkView({ place: row('pin', placeText(round), round.title), time: row('clock', windowText(round), words.rules) });
}
