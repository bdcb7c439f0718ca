/// The receipt of an order. Payments, refunds and tax come from the order's money, which follows the ledger.
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { addressOf, inLanguage, lineNameOf, storeNameIn } from '../../shared/names.js';
import { priceOfWeight, pricePerWeight, weight } from '../../shared/weights.js';
import { fullTime, joined, sum } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').OrderMoney} OrderMoney */
/** @typedef {import('./parts.js').Receipt} Receipt */

/**
 * Shows the store's price only if the amount follows from it. A platform's price or the ordered weight may set another.
 * @param {number} grams
 * @param {number} amount
 * @param {import('../../types.js').Money} [pricePerKg]
 */
const weighed = (grams, amount, pricePerKg) =>
  weight(grams) +
  (pricePerKg && priceOfWeight(pricePerKg, grams).amount === amount ? ` × ${pricePerWeight(pricePerKg)}` : '');

/**
 * @param {Order['lines'][number]} line
 * @param {boolean} hasDiscount line totals include a discount, which gets a row of its own
 * @returns {import('./parts.js').Row[]}
 */
const lineRows = (line, hasDiscount) =>
  [line.filled, line.substitute].flatMap(part => {
    if (!part?.quantity) return [];
    const { quantity, unitPrice, total, weightGrams, taxRate } = part;
    const isSubstitute = part.outcome === 'substituted';
    const amount = total && !hasDiscount ? total.amount : unitPrice.amount * quantity;
    const pieces = amount === unitPrice.amount * quantity ? `${quantity} × ${formatMoney(unitPrice)}` : `× ${quantity}`;
    return {
      label: lineNameOf(isSubstitute ? part : line),
      note: joined(
        weightGrams ? weighed(weightGrams, amount, part.storePricePerKg) : pieces,
        isSubstitute && texts.insteadOf(lineNameOf(line)),
        taxRate && texts.taxAt(texts.percent(Number(taxRate))),
      ),
      amount,
    };
  });

/** @param {Order} order */
const discountName = ({ coupon, programmeId }) =>
  coupon
    ? { label: coupon.voucher ? texts.voucher : texts.coupon, note: inLanguage(coupon.title, coupon.secondTitle) }
    : { label: programmeId ? texts.subsidy : texts.discount };

/**
 * Says why the order cost less than was paid: its missing goods, or else a lower price or weight.
 * @param {Order} order
 */
function differenceText({ lines }) {
  const missing = lines.filter(
    ({ filled, substitute }) => !substitute && ['dropped', 'reduced'].includes(filled?.outcome ?? ''),
  );
  return missing.length ? texts.missing(missing.map(lineNameOf).join(commonTexts.comma)) : texts.difference;
}

/**
 * @param {Order} order
 * @param {OrderMoney} money
 * @returns {Receipt['refunds']}
 */
function refundRows(order, { refunds, released, refundDue }) {
  const { payment } = order;
  const rows = refunds
    .filter(({ status }) => status !== 'refused')
    .map(({ reason, cause, amount, status, to, settledAt }) => ({
      label: joined(texts.refund, cause === 'overpayment' ? differenceText(order) : reason && texts.reasons[reason]),
      note: joined(texts.refundedTo[to], status === 'done' && settledAt ? fullTime(settledAt) : texts.pending),
      amount: amount.amount,
      isPending: status === 'pending',
    }));
  if (!payment?.checkout || !released.amount) return rows;
  // A checkout is paid in full before packing, so the price of missing goods comes back as a refund.
  const isPending = (payment.refunding?.amount ?? 0) > refundDue.amount;
  const note = joined(texts.refundedTo.original_payment, isPending && texts.pending);
  return [{ label: joined(texts.refund, differenceText(order)), note, amount: released.amount, isPending }, ...rows];
}

/**
 * @param {Order} order
 * @param {OrderMoney} money
 * @param {import('../../types.js').Seller} [store] as it was when it accepted the order; absent if the store is no longer listed
 * @returns {Receipt}
 */
export function orderReceipt(order, money, store) {
  const goods = order.lines.flatMap(line => lineRows(line, Boolean(order.discount)));
  const discount = order.goodsTotal.amount - sum(goods);
  const paid = money.paid.amount + (order.payment?.checkout ? money.released.amount : 0);
  return {
    currency: order.total.currency,
    seller: {
      name: storeNameIn(order) || storeNameIn({ storeName: store?.name, storeSecondName: store?.secondName }),
      details: [
        store?.legalName,
        addressOf(store),
        store?.registrationNumber && texts.registration(store.registrationNumber),
      ],
    },
    facts: [
      [texts.order, joined(Boolean(order.number) && `#${order.number}`, texts.fulfilments[order.fulfilment])],
      [texts.date, fullTime(order.endedAt ?? order.updatedAt)],
      [texts.reference, order.orderId],
    ],
    rows: [
      ...goods,
      ...(discount ? [{ ...discountName(order), amount: discount }] : []),
      ...(order.deliveryFee.amount ? [{ label: texts.deliveryFee, amount: order.deliveryFee.amount }] : []),
    ],
    payments: paid
      ? [{ label: money.paidAlready ? texts.paidAlready : texts.methods[money.method], amount: paid }]
      : [],
    refunds: refundRows(order, money),
    unpaid: money.unpaid.amount,
    taxes: money.taxes,
    notes: [order.sandbox ? texts.testOrder : '', order.platformId && !order.programmeId ? texts.viaPlatform : ''],
  };
}
