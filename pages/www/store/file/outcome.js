/// Shows the first goods of a file as residents will see them, and how many will be on sale.
import { itemPicture } from '../../shared/goods.js';
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { html, nothing } from '../../shared/render.js';
import { pricePerWeight } from '../../shared/weights.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {NonNullable<NonNullable<ItemImport['changes']>['outcome']>} Outcome */

const GOODS_SHOWN = 3;
const MOVES_SHOWN = 5;

/**
 * The number of items that the import stores.
 * @param {ItemImport} dryRun
 */
export const itemCount = ({ accepted, changes }) => accepted - (changes?.outcome?.repeated ?? 0);

/**
 * @param {Outcome} outcome
 * @param {number} rejected
 */
function sentence(outcome, rejected) {
  const counts = { ...outcome, invalid: rejected - outcome.withoutPrice };
  const reasons = /** @type {(keyof typeof texts.reasons)[]} */ (Object.keys(texts.reasons)).filter(key => counts[key]);
  const total = reasons.reduce((sum, key) => sum + counts[key], 0);
  const why = reasons.map(key => texts.reasons[key](counts[key])).join(commonTexts.comma);
  return html`<p class="note ${total > outcome.onSale ? 'hot' : ''}">
    <span
      ><b class="line">${texts.willBeOnSale(outcome.onSale)}</b>
      ${total ? texts.cannotBeOrdered(total, why) : nothing}</span
    >
  </p>`;
}

/** @param {Outcome['firstGoods'][number]} goods */
const goodsRow = goods =>
  html`<li>
    ${itemPicture(goods)}
    <div class="grow">${goods.name}<small>${[goods.size, goods.category].filter(Boolean).join(' · ')}</small></div>
    <b>${goods.unit === 'weight' ? pricePerWeight(goods.price) : formatMoney(goods.price)}</b>
  </li>`;

/**
 * @param {ItemImport} dryRun
 * @param {boolean} isBrief whether to leave out the goods
 */
export function outcomePart(dryRun, isBrief) {
  const outcome = dryRun.changes?.outcome;
  if (outcome && isBrief) return sentence(outcome, dryRun.rejected);
  return html`${outcome ? sentence(outcome, dryRun.rejected) : nothing}
  ${
    outcome?.firstGoods.length
      ? html`<ul class="list import-goods" aria-label=${texts.firstGoods}>
          ${outcome.firstGoods.slice(0, GOODS_SHOWN).map(goodsRow)}
        </ul>`
      : nothing
  }
  ${dryRun.accepted && !outcome ? html`<p class="soft">${texts.wouldChange(itemCount(dryRun), dryRun.changes?.added ?? 0)}</p>` : nothing}
  ${outcome?.repeated ? html`<p class="soft">${texts.repeatedRows(outcome.repeated)}</p>` : nothing}`;
}

/** @param {ItemImport} found */
export const priceMoves = ({ changes: found }) =>
  html`${
    found?.priceMoves
      ? html`<p class="hot">${texts.pricesMove(found.priceMoves)}</p>
          <ul class="list">
            ${found.prices.slice(0, MOVES_SHOWN).map(
              move =>
                html`<li>
                  <span class="grow">${move.name}</span
                  ><span>${formatMoney(move.before)} → <b>${formatMoney(move.after)}</b></span>
                </li>`,
            )}
          </ul>`
      : nothing
  }
  ${found?.absent && !found.differences ? html`<p class="soft">${texts.notInFile(found.absent)}</p>` : nothing}`;
