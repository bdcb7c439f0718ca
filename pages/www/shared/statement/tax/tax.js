/// Sales and refunds by tax rate, for a statement and for the journal.
import { commonTexts, formatMoney } from '../../i18n.js';
import { html, nothing } from '../../render.js';
import { billRow, card, nameOf } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').TaxLine} TaxLine */

/** @param {TaxLine} line */
export const rateText = ({ taxRate }) =>
  taxRate === undefined ? texts.noRate : `${Number(taxRate).toLocaleString(commonTexts.language)}%`;

/** @param {TaxLine} line */
export const kindText = ({ kind }) => nameOf(texts.kinds, kind);

/**
 * Names a line's kind and rate, such as `Goods, 7%`.
 * @param {TaxLine} line
 */
const taxLabel = line => `${kindText(line)}${commonTexts.comma}${rateText(line)}`;

/** @type {(lines: TaxLine[], field: 'gross' | 'tax') => number} */
const sum = (lines, field) => lines.reduce((total, line) => total + line[field], 0);

/**
 * Renders a statement's sales, refunds and tax for each kind and rate.
 * @param {import('../types.js').Statement} statement
 */
export function taxCard({ taxes = [], totals: { amounts }, currency }) {
  const money = (/** @type {number} */ amount) => formatMoney({ amount, currency });
  // An earlier release posted sales without their rates.
  const sales = taxes.filter(line => !line.refund && ['goods', 'cancellation', 'booking'].includes(line.kind));
  const unknown = (amounts.goods ?? 0) + (amounts.booking_fee ?? 0) - sum(sales, 'gross');
  const rows = [...new Set(taxes.map(taxLabel))].map(label => {
    const lines = taxes.filter(line => taxLabel(line) === label);
    const [sold, refunded] = [false, true].map(refund =>
      sum(
        lines.filter(line => line.refund === refund),
        'gross',
      ),
    );
    const [gross, tax] = [sum(lines, 'gross'), sum(lines, 'tax')];
    return html`<div>
      <dt>
        ${label}<small>${texts.amounts(money(sold ?? 0), refunded ? money(-refunded) : '', money(gross - tax))}</small>
      </dt>
      <dd>${lines[0]?.taxRate === undefined ? '–' : money(tax)}</dd>
    </div>`;
  });
  return card(
    texts.title,
    html`<dl class="bill">${rows}${billRow(texts.taxIncluded, money(sum(taxes, 'tax')), 'sum')}</dl>
      ${unknown > 0 ? html`<p class="soft">${texts.notSplit(money(unknown))}</p>` : nothing}`,
  );
}

/**
 * The columns of a statement's file: the amount and the tax for each kind and rate, for sales and for refunds.
 * @param {TaxLine[]} totals
 * @returns {{heading: string, amountOf: (lines?: TaxLine[]) => number}[]}
 */
export const taxColumns = totals =>
  totals.flatMap(total =>
    /** @type {const} */ (['gross', 'tax'])
      .filter(field => field === 'gross' || total.taxRate !== undefined)
      .map(field => ({
        heading: `${texts.columns[total.refund ? 'refunds' : 'sales'][field]} (${taxLabel(total)})`,
        amountOf: (lines = []) =>
          sum(
            lines.filter(line => line.refund === total.refund && taxLabel(line) === taxLabel(total)),
            field,
          ),
      })),
  );
