/// What a free cancellation pays back, and where to. Staff read it beforehand, and the resident afterwards.
import { formatMoney } from '../i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

/** @param {Booking} booking */
export const paymentsToReturn = ({ state, payments = [] }) =>
  payments.filter(
    payment =>
      payment.state === 'authorised' ||
      (state === 'cancelled' && ['releasing', 'released'].includes(payment.state) && !payment.neverPaid),
  );

/**
 * Returns one sentence for each destination; none if nothing was paid.
 * @param {Booking[]} bookings
 * @param {import('../../types.js').CheckoutList} [checkouts] they name the provider
 */
export function paidBack(bookings, checkouts) {
  const providers = new Set(
    checkouts?.items.filter(({ state }) => state === 'paid').map(({ way }) => way.split('_')[0]),
  );
  const online =
    (providers.size === 1 && /** @type {const} */ (['alipay', 'wechat']).find(name => providers.has(name))) || 'online';
  /** @type {Map<keyof typeof texts.paidBack, import('../../types.js').Money>} */
  const sums = new Map();
  for (const { method, checkout, amount } of bookings.flatMap(paymentsToReturn)) {
    const to = method === 'cash' ? 'cash' : checkout ? online : 'hold';
    sums.set(to, { ...amount, amount: amount.amount + (sums.get(to)?.amount ?? 0) });
  }
  return [...sums].map(([to, sum]) => texts.paidBack[to](formatMoney(sum)));
}
