/// The receipt of a recycling pickup. Items that the crew refused are neither charged nor credited.
import { city } from '../../shared/city.js';
import { cityName, formatMoney } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { checkoutRows, fullTime, joined, sum } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Pickup} Pickup */

/**
 * @param {Pickup} pickup
 * @param {number} total
 * @param {import('../../types.js').Checkout[]} checkouts
 * @returns {Pick<import('./parts.js').Receipt, 'payments' | 'refunds'>}
 */
function paymentRows({ payment, paymentState, price, checkoutAmount }, total, checkouts) {
  if (payment === 'provider' && checkoutAmount) return checkoutRows(checkouts);
  if (payment === 'credit') {
    const back = price.amount - total;
    return {
      payments: [{ label: texts.methods.credit, amount: price.amount }],
      refunds: back ? [{ label: texts.refund, note: texts.refundedTo.credit, amount: back }] : [],
    };
  }
  const label = payment === 'at_door' ? texts.paidToCrew : texts.methods.provider;
  return { payments: total && paymentState !== 'capture_refused' ? [{ label, amount: total }] : [], refunds: [] };
}

/**
 * @param {Pickup} pickup
 * @param {import('../../types.js').Checkout[]} checkouts
 * @returns {import('./parts.js').Receipt}
 */
export function pickupReceipt(pickup, checkouts) {
  const { pickupId, lines, price, address, endedAt = pickup.window.end } = pickup;
  const carrying = price.amount - sum(lines.map(line => line.price));
  const rows = [
    ...lines.map(line => ({
      label: nameOf(line),
      note: joined(`× ${line.quantity}`, line.state === 'refused' && texts.notCollected),
      amount: line.state === 'refused' ? 0 : line.price.amount,
    })),
    ...(carrying ? [{ label: texts.carrying, amount: carrying }] : []),
  ];
  const earned = sum(lines.filter(({ state }) => state !== 'refused').map(line => line.credit));
  const { payments, refunds } = paymentRows(pickup, sum(rows), checkouts);
  const unpaid = pickup.paymentState === 'capture_refused' ? sum(rows) : 0;
  return {
    currency: price.currency,
    seller: { name: city.operator?.legalName || cityName || texts.recycling },
    facts: [
      [texts.pickup, address],
      [texts.date, fullTime(endedAt)],
      [texts.reference, pickupId],
    ],
    rows,
    payments,
    refunds,
    unpaid,
    notes: [earned ? texts.earned(formatMoney({ ...price, amount: earned })) : ''],
    isSettling: sum(rows) !== sum(payments) - sum(refunds) + unpaid,
  };
}
