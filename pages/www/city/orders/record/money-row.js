/// A row of an order's bill.
import { formatMoney } from '../../../shared/i18n.js';
import { html } from '../../../shared/render.js';

/**
 * @param {string} label
 * @param {import('../../../types.js').Money} amount
 * @param {string} [more] additional CSS classes
 */
export const moneyRow = (label, amount, more = '') =>
  html`<div class=${more}>
    <dt>${label}</dt>
    <dd>${formatMoney(amount)}</dd>
  </div>`;
