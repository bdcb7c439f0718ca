/// A pickup's items and amounts. What the resident gets and what they pay are shown side by side, never netted.
import { html, nothing } from '../../../shared/render.js';
import { itemPicture } from '../../../shared/goods.js';
import { sign } from '../../../shared/signs.js';
import { loadStyles } from '../../../shared/styles.js';
import { formatMoney, commonTexts } from '../../../shared/i18n.js';
import { cost } from '../parts.js';
import { lineText } from '../pickups.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Money} Money */
/** @typedef {{price: Money, credit: Money}} Terms */
/** @typedef {import('../../../types.js').Pickup['standing']} Standing */

// Both the form and the pickup's page import this module.
await loadStyles(new URL('pickup.css', import.meta.url));

/** @param {Terms} terms of one item, which has either a price or a credit */
export function termsText({ price, credit }) {
  if (credit.amount) return texts.youGetAmount(formatMoney(credit));
  return price.amount ? texts.youPayAmount(formatMoney(price)) : texts.free;
}

/**
 * @param {Terms | undefined} terms undefined while they are not known
 * @param {string | null} creditNote null leaves the credit out, where none can be earned
 * @param {string} priceNote
 */
export const bothAmounts = (terms, creditNote, priceNote) =>
  html`<dl class="both" aria-live="polite">
    ${
      creditNote === null
        ? nothing
        : html`<div>
            <dt>${texts.youGet}</dt>
            <dd>
              <span class="gain">${terms ? cost(terms.credit) : html`<span class="cost">–</span>`}</span
              ><small>${creditNote}</small>
            </dd>
          </div>`
    }
    <div>
      <dt>${texts.youPay}</dt>
      <dd>${terms ? cost(terms.price) : html`<span class="cost">–</span>`}<small>${priceNote}</small></dd>
    </div>
  </dl>`;

/** @param {Standing} standing */
export const standingText = ({ where, floor, lift }) =>
  texts.wheres[where] + (where === 'kerbside' ? '' : commonTexts.comma + texts.floorOf(floor, lift));

/**
 * One row per item, and one for carrying.
 * @param {(Terms & {name: string, secondName?: string, quantity: number, picture?: string, detail?: string, isLeft?: boolean})[]} lines
 *   `isLeft` marks a line that the crew left behind
 * @param {Money} carrying
 * @param {Standing} standing
 */
export function linesList(lines, carrying, { where, floor, lift, assisted }) {
  const reasons = [
    where !== 'kerbside' && !lift && floor && texts.floors(Math.abs(floor)),
    assisted && texts.withoutHelp,
  ];
  return html`<ul class="list">
    ${lines.map(
      line =>
        html`<li>
          ${itemPicture({ picture: line.picture })}<span class="grow"
            ><b>${lineText(line)}</b>${line.detail ? html`<small>${line.detail}</small>` : nothing}</span
          >${
            line.isLeft
              ? html`<span class="chip off">${texts.leftBehind}</span>`
              : html`<b class="terms ${line.credit.amount ? 'gain' : ''}">${termsText(line)}</b>`
          }
        </li>`,
    )}${
      carrying.amount > 0
        ? html`<li>
            <span class="badge">${sign('stairs')}</span
            ><span class="grow"><b>${texts.carrying}</b><small>${reasons.filter(Boolean).join(' · ')}</small></span
            ><b class="terms">${texts.youPayAmount(formatMoney(carrying))}</b>
          </li>`
        : nothing
    }
  </ul>`;
}
