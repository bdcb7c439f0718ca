/// The rest of a cart that splits into several orders: a programme's goods are ordered on their own, and so are each
/// store's.
import { newIdempotencyKey, requestJson, retryLater } from '../../../shared/api.js';
import { redraw, html, nothing } from '../../../shared/render.js';
import { formatMoney } from '../../../shared/i18n.js';
import { formatMoment, unserviceableText } from '../../orders.js';
import { basket } from '../basket.js';
import { quotedStoreName } from '../catalogue.js';
import { laterGroups, storeGroups } from '../groups/plan.js';
import { texts as groupTexts } from '../groups/texts.js';
import { cartLines, groupCard } from '../groups/views.js';
import { orderFirst } from '../steps.js';
import { chosenProgramme, programmeName } from '../programmes/allowances.js';
import { laterQuoteRequest } from './quote.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Quote} Quote */

/**
 * The last quote of the second order, and its request. It is a preview: that order's own checkout requests another.
 * @type {{key: string, quote?: Quote}}
 */
let preview = { key: '' };

/** @param {import('../groups/plan.js').Group} group */
function previewQuote(group) {
  const body = laterQuoteRequest(group);
  const key = JSON.stringify(body);
  if (key !== preview.key) {
    const requested = (preview = /** @type {typeof preview} */ ({ key }));
    requestJson('POST', '/v1/quotes', { key: newIdempotencyKey(), body }).then(
      quote => {
        requested.quote = quote;
        redraw();
      },
      failure =>
        retryLater(failure, () => {
          requested.key = '';
          redraw();
        }),
    );
  }
  return preview.quote;
}

export const isSplit = () => laterGroups().length > 0;

export const placeOrderText = () =>
  laterGroups().length > 1
    ? groupTexts.placeFirstOf(laterGroups().length + 1)
    : isSplit()
      ? texts.placeFirstOrder
      : texts.placeOrder;

export const splitNote = () =>
  storeGroups().length > 1
    ? html`<p class="note">${groupTexts.severalStores(storeGroups().length)}</p>`
    : isSplit()
      ? html`<p class="note">
          <span
            ><b class="line">${texts.twoOrders}</b>${(basket.fulfilment === 'delivery'
              ? texts.twoFees
              : texts.ownOrder)(programmeName(chosenProgramme()))}</span
          >
        </p>`
      : nothing;

/** @param {Quote | undefined} quote */
function summary(quote) {
  // The rest may hold another programme's goods, which a quote without that programme lacks.
  if (!quote || quote.missing?.length || quote.reason?.startsWith('item_'))
    return html`<small>${texts.pricedNext}</small>`;
  if (!quote.serviceable || !quote.total) return html`<small>${unserviceableText(quote.reason)}</small>`;
  return html`<dl class="bill">
    ${
      quote.deliveryFee?.amount
        ? html`<div>
            <dt>${texts.deliveryFee}</dt>
            <dd>${formatMoney(quote.deliveryFee)}</dd>
          </div>`
        : nothing
    }
    <div class="sum">
      <dt>${texts.payNext}</dt>
      <dd>${formatMoney(quote.total)}</dd>
    </div>
  </dl>`;
}

/** @param {string} storeId */
function switchTo(storeId) {
  orderFirst(storeId);
  scrollTo(0, 0);
}

export function laterOrders() {
  const [group] = laterGroups();
  if (!group) return nothing;
  if (storeGroups().length > 1) {
    const action = chosenProgramme() ? undefined : { label: groupTexts.orderFirst, run: switchTo };
    return html`<h2>${groupTexts.orderedNext}</h2>
      ${laterGroups().map(each => groupCard(each, action))}`;
  }
  const quote = previewQuote(group);
  const facts = [quotedStoreName(quote), quote?.promiseAt && formatMoment(quote.promiseAt)];
  return html`<section class="card second">
    <h2>${texts.secondOrder}<small>${facts.filter(Boolean).join(' · ')}</small></h2>
    ${cartLines(group.lines)}${summary(quote)}<small>${texts.restStays}</small>
  </section>`;
}
