/// Links the tax file to the journal. The ledger credits a delivery fee straight to the carrier, although it is the
/// seller's sale, and credits a store in full for goods that a voucher pays in part.
import { amountCell } from '../../../shared/statement/file/sheet.js';
import { nameOf } from '../../../shared/statement/parts.js';
import { texts as statementTexts } from '../../../shared/statement/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../shared/statement/types.js').Posting} Posting */
/** @typedef {import('../../../shared/statement/types.js').TaxLine} TaxLine */

/** The entries with these codes add up to what the buyer paid or got back for the delivery. */
const DELIVERY = ['delivery_fee', 'delivery_charge', 'free_delivery', 'delivery_refund'];
const VOUCHER = ['coupon', 'coupon_refund'];

/**
 * Names the voucher or the delivery sale of an entry with this code, if it has one.
 * @param {Posting} posting
 * @param {string} code
 * @param {Map<string, string>} names
 */
export function entryNote({ voucherTitle, taxes = [] }, code, names) {
  if (VOUCHER.includes(code)) return voucherTitle;
  const sale = DELIVERY.includes(code) ? taxes.find(line => line.kind === 'delivery') : undefined;
  return sale && texts.ofDeliverySale(amountCell(sale.gross, sale.currency), names.get(sale.account ?? '') ?? '');
}

/**
 * Returns a tax row's voucher, the voucher's amount, and the entries of its delivery fee. The amount is only on the
 * posting's first row of goods, so that the column can be summed.
 * @param {Posting} posting
 * @param {TaxLine} line
 * @param {Map<string, string>} names
 */
export function traceCells({ voucherTitle, entries, taxes = [] }, line, names) {
  if (line.kind === 'delivery') {
    const parts = entries
      .filter(({ code }) => DELIVERY.includes(code))
      .map(
        ({ account, code, amount }) =>
          `${names.get(account)} · ${nameOf(statementTexts.codes, code)} ${amountCell(amount, line.currency)}`,
      );
    return ['', '', parts.join(' / ')];
  }
  if (!voucherTitle || line.kind !== 'goods') return ['', '', ''];
  const paid = entries.filter(({ code }) => VOUCHER.includes(code)).reduce((sum, { amount }) => sum - amount, 0);
  return [voucherTitle, line === taxes.find(({ kind }) => kind === 'goods') ? amountCell(paid, line.currency) : '', ''];
}
