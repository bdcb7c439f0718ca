/// The journal's sales and refunds by tax rate: their totals, and a file with one row for each.
import { formatMoney, localDate, localTime } from '../../../shared/i18n.js';
import { nothing } from '../../../shared/render.js';
import { amountCell, BYTE_ORDER_MARK, sheetLine } from '../../../shared/statement/file/sheet.js';
import { texts as fileTexts } from '../../../shared/statement/file/texts.js';
import { kindName, nameOf } from '../../../shared/statement/parts.js';
import { kindText, rateText } from '../../../shared/statement/tax/tax.js';
import { texts as taxTexts } from '../../../shared/statement/tax/texts.js';
import { texts as statementTexts } from '../../../shared/statement/texts.js';
import { dataTable, noValue } from '../../../shared/table/table.js';
import { kindOf } from '../ledgers.js';
import { texts as accountTexts } from '../texts.js';
import { texts } from './texts.js';
import { traceCells } from './trace.js';

/** @typedef {import('../../../shared/statement/types.js').TaxLine} TaxLine */

/** @param {TaxLine} line */
const sellerKind = ({ account = '' }) => nameOf(accountTexts.parties, kindOf(account));

/** @param {TaxLine} line */
const side = ({ refund }) => taxTexts.columns[refund ? 'refunds' : 'sales'].gross;

/** @type {import('./journal-file.js').Layout} */
export const TAX_LAYOUT = {
  header:
    BYTE_ORDER_MARK +
    sheetLine([
      ...[fileTexts.day, fileTexts.time, texts.posting, texts.ledger, fileTexts.event],
      ...[fileTexts.orderNumber, fileTexts.orderDay, texts.accountKind, fileTexts.account, texts.code, texts.kind],
      ...[texts.taxRate, texts.gross, texts.tax, texts.net, fileTexts.currency, fileTexts.id],
      ...[fileTexts.voucher, fileTexts.voucherAmount, texts.deliveryEntries],
    ]),
  rowsOf(posting, number, ledger, names) {
    const { day, at, kind, orderNumber, orderPlacedAt, subjectId, taxes = [] } = posting;
    return taxes.map(line =>
      sheetLine([
        ...[day, localTime(at), number, texts.ledgers[ledger.name], kindName(kind)],
        ...[orderNumber, orderPlacedAt && localDate(orderPlacedAt), sellerKind(line), names.get(line.account ?? '')],
        ...[kindText(line), side(line), rateText(line)],
        ...[line.gross, line.tax, line.gross - line.tax].map(amount => amountCell(amount, line.currency)),
        ...[line.currency, subjectId],
        ...traceCells(posting, line, names),
      ]),
    );
  },
};

/**
 * @param {string} label
 * @param {(line: TaxLine) => number} amountOf
 * @returns {import('../../../shared/table/table.js').Column<TaxLine>}
 */
const amountColumn = (label, amountOf) => ({
  label,
  isNumber: true,
  cell: line => (amountOf(line) ? formatMoney({ amount: amountOf(line), currency: line.currency }) : noValue),
});

/**
 * @param {TaxLine[]} totals
 * @param {Parameters<typeof dataTable>[0]['source']} source
 */
export const taxTable = (totals, source) =>
  totals.length
    ? dataTable({
        label: taxTexts.title,
        title: taxTexts.title,
        isPlain: true,
        source,
        rows: totals,
        key: line => [line.account, line.kind, line.taxRate, line.refund, line.currency].join(),
        columns: [
          { label: texts.accountKind, cell: sellerKind },
          { label: texts.code, cell: kindText },
          { label: texts.taxRate, cell: rateText },
          { label: texts.kind, cell: side },
          amountColumn(texts.gross, line => line.gross),
          amountColumn(texts.tax, line => line.tax),
          amountColumn(texts.net, line => line.gross - line.tax),
        ],
        empty: { icon: 'till', text: statementTexts.noLines },
      })
    : nothing;
