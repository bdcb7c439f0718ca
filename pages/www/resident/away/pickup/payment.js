/// The choice of how to pay for a pickup, and the confirmation that books it.
import { requestWithRetry } from '../../../shared/api.js';
import { html, live, nothing } from '../../../shared/render.js';
import { formatMoney } from '../../../shared/i18n.js';
import { cachedGet, refresh, setCached } from '../../shared/cache.js';
import { canPayOnline, onlinePayment, operatorWays, payingPage } from '../../shared/wallet.js';
import { creditPath } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {'at_door' | 'credit' | 'provider'} Payment */
/** @typedef {import('../../../types.js').Money} Money */
/** @typedef {import('../../../types.js').Pickup} Pickup */

/**
 * @param {Money} price
 * @returns {{way: Payment, detail: string, isDisabled?: boolean}[]} empty if there is nothing to choose
 */
function options(price) {
  const path = creditPath();
  if (!path || !price.amount) return [];
  /** @type {Money | undefined} */
  const balance = cachedGet(path)?.balance;
  const isEnough = Boolean(balance && balance.amount >= price.amount);
  const credit = {
    way: /** @type {Payment} */ ('credit'),
    detail: balance ? (isEnough ? texts.balance : texts.notEnough)(formatMoney(balance)) : '',
    isDisabled: !isEnough,
  };
  return [
    { way: 'at_door', detail: texts.atThePickup },
    ...(balance?.amount === 0 ? [] : [credit]),
    ...(canPayOnline(operatorWays()) ? [{ way: /** @type {Payment} */ ('provider'), detail: texts.inAdvance }] : []),
  ];
}

/**
 * Returns the chosen payment if it is possible at this price, or else payment at the door.
 * @param {Payment} chosen
 * @param {Money} price
 * @returns {Payment}
 */
export const possiblePayment = (chosen, price) =>
  options(price).some(({ way, isDisabled }) => way === chosen && !isDisabled) ? chosen : 'at_door';

/**
 * @param {Money} price
 * @param {Payment} chosen
 * @param {(way: Payment) => void} choose
 */
export const paymentChoice = (price, chosen, choose) =>
  options(price).length
    ? html`<fieldset>
        <legend>${texts.howPay(formatMoney(price))}</legend>
        <ul class="card list ways">
          ${options(price).map(
            ({ way, detail, isDisabled }) =>
              html`<li>
                <label class="tick"
                  ><b class="grow">${texts.pays[way]}</b><small>${detail}</small
                  ><input
                    type="radio"
                    name="payment"
                    .checked=${live(way === chosen)}
                    ?disabled=${isDisabled}
                    @change=${() => choose(way)}
                /></label>
              </li>`,
          )}
        </ul>
      </fieldset>`
    : nothing;

/**
 * @param {Payment} payment
 * @param {Money} price
 */
export const bookLabel = (payment, price) =>
  payment === 'provider' ? texts.payAndBook(formatMoney(price)) : texts.book;

/** @param {Pickup} pickup */
export function cachePickup(pickup) {
  setCached(`/v1/pickups/${pickup.pickupId}`, pickup);
  refresh('/v1/pickups?');
}

/**
 * Books a held pickup. It stays held until a payment online has been made.
 * @param {Pickup} held
 * @param {Payment} payment
 */
export async function confirmPickup({ pickupId }, payment) {
  /** @type {Pickup} */
  const next = await requestWithRetry('POST', `/v1/pickups/${pickupId}/confirm`, {
    payment,
    ...(payment === 'provider' ? onlinePayment(operatorWays()) : {}),
  });
  cachePickup(next);
  return next;
}

/**
 * Opens the paying page if the pickup waits for a checkout.
 * @param {Pickup} pickup
 */
export function leaveForCheckout({ pickupId, state, checkoutAmount }) {
  if (state === 'held' && checkoutAmount) location.assign(payingPage('pickup', pickupId));
}
