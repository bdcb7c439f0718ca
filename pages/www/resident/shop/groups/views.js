/// The cart's lines, its groups by store, and the lines that cannot be ordered. The cart and checkout share them.
import { itemPicture } from '../../../shared/goods.js';
import { formatMoney } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { html, nothing, repeat } from '../../../shared/render.js';
import { storePage } from '../../../shared/store-page.js';
import { cachedGet } from '../../shared/cache.js';
import { chooseFulfilment, costOf, lineKey, saveBasket, setQuantity, supplyOf } from '../basket.js';
import { sumsOf, totalToPay } from '../cart-total.js';
import { timeText } from '../catalogue.js';
import { priceTag, stepper } from '../controls.js';
import { texts as shopTexts } from '../texts.js';
import { laterGroups, unavailableLines } from './plan.js';
import { formerCost, priceChange, quotedCost } from './prices.js';
import { texts } from './texts.js';

/** @typedef {import('../basket.js').Line} Line */
/** @typedef {import('./plan.js').Group} Group */
/** @typedef {import('./prices.js').Quote} Quote */

const REASONS = {
  sold_out: shopTexts.soldOut,
  not_sold: texts.notSold,
  out_of_reach: texts.outOfReach,
  store_closed: texts.storeClosed,
};

/**
 * @param {Line} line
 * @param {boolean} isPinned
 */
function pin(line, isPinned) {
  line.isPinned = isPinned;
  saveBasket();
}

/**
 * @param {Line} line
 * @param {Quote} [quote]
 */
function lineRow(line, quote) {
  const quoted = quotedCost(line, quote);
  const total = quoted ? { ...quoted, amount: quoted.amount * line.quantity } : costOf(line);
  return html`<li>
    ${itemPicture(line)}<span class="grow"
      ><b>${nameOf(line)}</b
      >${line.grams ? html`<small>${shopTexts.byWeight}</small>` : nothing}${total ? priceTag(total, '', '', formerCost(line, quote)) : nothing}</span
    >${stepper(line, Boolean(line.grams))}
  </li>`;
}

/**
 * The lines of one order, and each price that has changed. A line that moved to a more expensive store to join the others can go
 * back.
 * @param {Line[]} lines
 * @param {Quote} [quote]
 */
export const cartLines = (lines, quote) =>
  html`<ul class="list lines">
      ${repeat(lines, lineKey, line => lineRow(line, quote))}
    </ul>
    ${lines.map(line => {
      const change = priceChange(line, quote);
      if (!change) return nothing;
      const canKeep = change.isMoved && change.isHigher && lines.length > 1 && !line.isPinned;
      return html`<p class="note price-change ${change.isHigher ? 'hot' : ''}" role="status">
        <span>${change.text}</span
        >${canKeep ? html`<button @click=${() => pin(line, true)}>${texts.keepPrice(formatMoney(change.was))}</button>` : nothing}
      </p>`;
    })}`;

/**
 * @param {Line[]} lines
 * @param {import('../../../types.js').Quote} quote
 */
export function savingsNote(lines, quote) {
  const amount = lines.reduce(
    (sum, line) => sum + Math.max(0, (formerCost(line, quote)?.amount ?? 0) - (costOf(line)?.amount ?? 0)),
    0,
  );
  return amount
    ? html`<small class="saving">${texts.youSave(formatMoney({ ...quote.goodsTotal, amount }))}</small>`
    : nothing;
}

/**
 * @param {Group} group
 * @param {{label: string, run: (storeId: string) => void}} [action]
 */
export function groupCard(group, action) {
  const { storeId = '', seller, lines } = group;
  const { fee, total, lacking } = sumsOf(group);
  const store = seller ?? (storeId && cachedGet(`/v1/sellers/${storeId}`));
  const facts = [
    seller && timeText(seller),
    fee && (fee.amount ? shopTexts.fee(formatMoney(fee)) : shopTexts.freeDelivery),
  ];
  return html`<section class="card cart-group">
    <div class="row">
      <h3 class="grow">
        ${store ? html`<a href=${storePage(storeId)}>${nameOf(store)}</a>` : nothing}<small class="line"
          >${facts.filter(Boolean).join(' · ')}</small
        >
      </h3>
      ${total ? priceTag(total) : nothing}
    </div>
    ${cartLines(lines)}
    ${lacking ? html`<p class="note hot">${shopTexts.addForDelivery(formatMoney(lacking))}</p>` : nothing}
    ${action ? html`<button @click=${() => action.run(storeId)}>${action.label}</button>` : nothing}
  </section>`;
}

/** The sum of all orders with their fees. */
export function groupsTotal() {
  const total = totalToPay();
  return total
    ? html`<dl class="bill">
        <div class="sum">
          <dt>${texts.totalOf(laterGroups().length + 1)}</dt>
          <dd>${formatMoney(total)}</dd>
        </div>
      </dl>`
    : nothing;
}

/** @param {Line} line */
function unavailableRow(line) {
  const { reason = 'not_sold' } = supplyOf(line);
  const pickUp = () => {
    pin(line, true);
    chooseFulfilment('pickup');
  };
  return html`<li>
    ${itemPicture(line)}
    <div class="grow">
      <b>${nameOf(line)}</b><small>${REASONS[reason]}</small>
      <div class="row wrap">
        ${reason === 'out_of_reach' ? html`<button class="plain" @click=${pickUp}>${shopTexts.pickUpInstead}</button>` : nothing}
        ${line.isPinned ? html`<button class="plain" @click=${() => pin(line, false)}>${texts.tryOtherStores}</button>` : nothing}
        <button class="plain" @click=${() => setQuantity(line, 0)}>
          ${texts.remove}<span class="sr"> ${nameOf(line)}</span>
        </button>
      </div>
    </div>
  </li>`;
}

/** These lines stay in the cart until the buyer removes them. */
export const unavailableCard = () =>
  unavailableLines().length
    ? html`<section class="card unavailable">
        <h3>${texts.unavailable}</h3>
        <ul class="list">
          ${repeat(unavailableLines(), lineKey, unavailableRow)}
        </ul>
      </section>`
    : nothing;
