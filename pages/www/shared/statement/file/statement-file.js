/// Saves a party's statement: with plain headings for a bookkeeper, or as the API exports it.
import { sendRequest } from '../../api.js';
import { download } from '../../csv.js';
import { localDate, localTime } from '../../i18n.js';
import { pageOf } from '../../lists.js';
import { storeNameIn } from '../../names.js';
import { kindName, nameOf } from '../parts.js';
import { taxColumns } from '../tax/tax.js';
import { texts as statementTexts } from '../texts.js';
import { amountCell, BYTE_ORDER_MARK, fileName, readPage, referenceCell, sheetLine } from './sheet.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Line} Line */
/**
 * @typedef {object} Request
 * @property {string} path the account's API path
 * @property {import('../range.js').Range} range
 * @property {string} name the party's name
 * @property {(party: string) => Promise<string>} [findName] names the other party of a transfer, or a courier
 */

/**
 * Includes the end of the party's ID, because two parties can have the same name.
 * @param {Request} request
 * @param {string} [suffix]
 */
const nameOfFile = ({ path, range, name }, suffix = '') =>
  fileName([texts.statement, name, path.includes(':') ? path.slice(-6) : '', suffix], range);

/** @param {Request} request */
export async function downloadCodes(request) {
  const { path, range } = request;
  const response = await sendRequest('GET', `${path}/statement-export?from=${range.from}&to=${range.to}`, {
    accept: 'text/csv, application/problem+json',
    timeoutMs: 120_000,
  });
  download(nameOfFile(request, 'API'), await response.blob());
}

/**
 * Saves the lines, oldest first, with a running balance. Columns that are empty on every line are left out.
 * @param {Request} request
 */
export async function downloadStatement(request) {
  const { path, range, name, findName } = request;
  const query = pageOf(`${path}/statement?from=${range.from}&to=${range.to}`);
  /** @type {import('../types.js').Statement} */
  let page = await readPage(query);
  const { party, currency, opening } = page;
  const taxes = taxColumns(page.taxes ?? []);
  /** @type {Line[]} */
  const lines = [...page.lines];
  while (page.nextCursor) {
    page = await readPage(query, page.nextCursor);
    lines.push(...page.lines);
  }
  lines.reverse();

  /** @type {Map<string | undefined, string>} */
  const otherParties = new Map();
  for (const other of new Set(lines.map(line => line.transferParty ?? line.courier)))
    if (other && other !== party && findName) otherParties.set(other, await findName(other));

  const used = new Set(lines.flatMap(line => Object.keys(line.amounts)));
  const codes = [...new Set([...Object.keys(statementTexts.codes), ...used])].filter(code => used.has(code));
  /** @param {number | undefined} amount */
  const optional = amount => (amount ? amountCell(amount, currency) : '');
  /** @type {[string, (line: Line) => unknown][]} */
  const possible = [
    [texts.orderNumber, line => line.orderNumber],
    [texts.orderDay, line => line.orderPlacedAt && localDate(line.orderPlacedAt)],
    [texts.store, line => (path.includes('/store:') ? '' : storeNameIn(line))],
    [texts.courier, line => otherParties.get(line.courier)],
    [texts.otherParty, line => otherParties.get(line.transferParty)],
    [texts.reference, line => referenceCell(line.transferReference ?? line.orderReference, line.inCash)],
    [texts.adjustmentReason, line => line.adjustmentReasons?.join(' / ')],
    [statementTexts.fleetPay, line => optional(line.courierPay?.amount)],
  ];
  const details = possible.filter(([, cell]) => lines.some(cell));

  /** @type {typeof possible} */
  const ofVouchers = [
    [texts.voucher, line => line.voucherTitle],
    [texts.voucherAmount, line => optional(line.voucherAmount?.amount)],
  ];
  const vouchers = ofVouchers.filter(([, cell]) => lines.some(cell));

  let balance = opening.amount;
  const rows = [
    [
      ...[texts.day, texts.time, texts.account, texts.event],
      ...details.map(([heading]) => heading),
      ...codes.map(code => nameOf(statementTexts.codes, code)),
      ...[texts.total, texts.balance, texts.currency, texts.id],
      ...taxes.map(({ heading }) => heading),
      ...vouchers.map(([heading]) => heading),
    ],
    [
      ...[range.from, '', name, texts.opening],
      ...[...details, ...codes].map(() => ''),
      ...['', amountCell(balance, currency), currency, ''],
      ...[...taxes, ...vouchers].map(() => ''),
    ],
    ...lines.map(line => [
      ...[line.day, localTime(line.at), name, kindName(line.kind)],
      ...details.map(([, cell]) => cell(line)),
      ...codes.map(code => optional(line.amounts[code])),
      amountCell(line.net.amount, currency),
      amountCell((balance += line.net.amount), currency),
      currency,
      line.orderId ?? line.transferId ?? line.reference,
      ...taxes.map(({ amountOf }) => optional(amountOf(line.taxes))),
      ...vouchers.map(([, cell]) => cell(line)),
    ]),
  ];
  download(nameOfFile(request), BYTE_ORDER_MARK + rows.map(sheetLine).join(''));
}
