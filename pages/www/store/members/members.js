/// A sale under a programme at the counter: scan the card, choose the goods, and hand them over with one tap.
/// The card's field also takes a coupon's code, for the counter's order.
import { ApiError, requestJson, requestWithRetry, newIdempotencyKey, now, retryLater } from '../../shared/api.js';
import { dialogView, formValuesOf } from '../../shared/forms.js';
import { redraw, html, icon, nothing, showToast } from '../../shared/render.js';
import { scanButton } from '../../shared/camera-scan.js';
import { appliesOn, lessSubsidy } from '../../shared/subsidy.js';
import { formatDay, formatMoney, localDate, errorMessage, commonTexts } from '../../shared/i18n.js';
import { itemsWithSkus } from '../../shared/store-items.js';
import { acceptCoupon, hasCampaigns, isCouponCode } from '../coupons/counter.js';
import { texts as couponTexts } from '../coupons/texts.js';
import { itemName } from '../goods/search.js';
import { sellingPrice } from '../special/price.js';
import { itemOf, storeState, replaceItem } from '../store-state.js';
import { lookUpItem } from '../item-search.js';
import { texts as storeTexts } from '../texts.js';
import { comingPart, isOrderingAhead, todaysOrders, todaysPart } from './meals.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Allowance} Allowance */
/** @typedef {Allowance['goods'][number]} Good */
/**
 * @typedef {{
 *   card: string,
 *   allowance: Allowance,
 *   goods: Good[],
 *   pieces: Map<string, number>,
 *   quote: import('../../types.js').Quote | null,
 *   requests: number,
 * }} Sale
 */

/** @type {Sale | null} */
let sale = null;
let error = '';
let isSending = false;
/** Counts card lookups, so that the response to an outdated one is dropped. */
let lookups = 0;

/** @param {string} text */
const digitsIn = text => text.normalize('NFKC').replace(/[\s-]/g, '');
/** @param {string} text */
const isCard = text => /^\d{16}$/.test(digitsIn(text));

/** @param {Good} good */
function isTooExpensive({ sku, priceAtMost }) {
  const item = itemOf(sku);
  return Boolean(item && priceAtMost && sellingPrice(item).amount > priceAtMost.amount);
}

/**
 * The goods that this store sells by the piece, at today's prices.
 * @param {Allowance} allowance
 */
async function goodsOf({ goods }) {
  const items = await itemsWithSkus(
    storeState.id,
    goods.map(({ sku }) => sku),
  );
  items.forEach(replaceItem);
  return goods.filter(({ sku }) => items.some(item => item.sku === sku && item.unit !== 'weight'));
}

/** @param {string} text */
async function open(text) {
  const requestNumber = (lookups += 1);
  sale = null;
  const card = digitsIn(text);
  error = isCard(card) || isCouponCode(card) ? '' : hasCampaigns() ? couponTexts.wrongLength : texts.sixteenDigits;
  redraw();
  if (error) return;
  try {
    if (isCouponCode(card)) {
      await acceptCoupon(card);
      return;
    }
    const allowance = await requestJson('POST', '/v1/card-lookups', { body: { storeId: storeState.id, card } });
    const goods = await goodsOf(allowance);
    if (requestNumber !== lookups) return;
    sale = { card, allowance, goods, pieces: new Map(), quote: null, requests: 0 };
    const [only, other] = goods;
    const isSimple = !other && !todaysOrders(sale).length && appliesOn(allowance, localDate(now()));
    if (only && isSimple && only.piecesLeft !== 0 && !isTooExpensive(only)) add(sale, only.sku, 1);
  } catch (failure) {
    if (requestNumber === lookups) error = errorMessage(failure);
  }
  redraw();
}

/** @param {Sale} current */
const orderRequest = current => ({
  kind: 'counter',
  storeId: storeState.id,
  fulfilment: 'pickup',
  programmeId: current.allowance.programmeId,
  card: current.card,
  lines: [...current.pieces].map(([sku, quantity]) => ({
    sku,
    quantity,
    name: itemOf(sku)?.fullName ?? itemOf(sku)?.name,
  })),
});

/** @param {Sale} current */
async function refreshQuote(current) {
  const requestNumber = (current.requests += 1);
  current.quote = null;
  redraw();
  if (!current.pieces.size) return;
  try {
    const quote = await requestJson('POST', '/v1/quotes', { key: newIdempotencyKey(), body: orderRequest(current) });
    if (requestNumber === current.requests) current.quote = quote;
  } catch (failure) {
    if (requestNumber === current.requests && current === sale) error = errorMessage(failure);
    retryLater(failure, () => {
      if (requestNumber !== current.requests || current !== sale) return;
      error = '';
      refreshQuote(current);
    });
  }
  redraw();
}

/**
 * @param {Sale} current
 * @param {string} sku
 * @param {number} delta
 */
function add(current, sku, delta) {
  const count = (current.pieces.get(sku) ?? 0) + delta;
  if (count > 0) current.pieces.set(sku, count);
  else current.pieces.delete(sku);
  error = '';
  refreshQuote(current);
}

/**
 * A card starts the next sale, and an item's barcode adds a piece.
 * @param {string} code
 */
export function scanned(code) {
  const current = sale;
  if (isSending) return;
  location.hash = '#/members';
  if (!current || isCard(code)) open(code);
  else
    lookUpItem(code).then(
      item => (item ? add(current, item.sku, 1) : showToast(storeTexts.noItems)),
      failure => showToast(errorMessage(failure)),
    );
}

function close() {
  sale = null;
  error = '';
  redraw();
  requestAnimationFrame(() =>
    /** @type {HTMLInputElement | null} */ (document.querySelector('input[name=card]'))?.focus(),
  );
}

/** @param {Sale} current */
async function handOver(current) {
  const { quote } = current;
  if (!quote?.total || isSending) return;
  isSending = true;
  redraw();
  try {
    const order = await requestWithRetry('POST', '/v1/orders', {
      ...orderRequest(current),
      quoteId: quote.quoteId,
      totalAtMost: quote.total,
      payment: { method: 'cash' },
      handedOver: true,
    });
    showToast(texts.done(current.allowance.memberName, formatMoney(order.total)));
    close();
  } catch (failure) {
    const code = failure instanceof ApiError ? failure.code : '';
    error = code === 'terms_changed' || code === 'quote_expired' ? texts.changed : errorMessage(failure);
    refreshQuote(current);
  }
  isSending = false;
  redraw();
}

/**
 * @param {Sale} current
 * @param {Good} good
 */
function goodRow(current, good) {
  const item = itemOf(good.sku);
  const name = itemName(item ?? { name: good.sku });
  const count = current.pieces.get(good.sku) ?? 0;
  return html`<li>
    <span class="grow"
      ><b>${name}</b
      ><small
        >${[item && formatMoney(sellingPrice(item)), good.piecesLeft !== undefined && texts.piecesLeft(good.piecesLeft)]
          .filter(Boolean)
          .join(' · ')}</small
      >
      ${
        good.priceAtMost && isTooExpensive(good)
          ? html`<small class="hot">${texts.ceiling(formatMoney(good.priceAtMost))}</small>`
          : nothing
      }</span
    >
    <span class="count"
      ><button
        aria-label=${storeTexts.oneLess(name)}
        ?disabled=${!count || isSending}
        @click=${() => add(current, good.sku, -1)}
      >
        −</button
      ><output>${count}</output
      ><button
        aria-label=${storeTexts.oneMore(name)}
        ?disabled=${count >= (good.piecesLeft ?? Infinity) || isTooExpensive(good) || isSending}
        @click=${() => add(current, good.sku, 1)}
      >
        +
      </button></span
    >
  </li>`;
}

/** @param {string} text */
const warning = text => html`<p class="wrong" role="alert">${text ? html`${icon('warn')}${text}` : nothing}</p>`;

/** @param {Sale} current */
function salePart(current) {
  const { allowance, quote } = current;
  const next = html`<button class="plain" ?disabled=${isSending} @click=${close}>${texts.next}</button>`;
  if (isOrderingAhead(current))
    return html`<h2>${allowance.memberName}</h2>
      ${comingPart(current)}${next}`;
  const total = quote?.total;
  const refusal =
    quote && !quote.serviceable
      ? (/** @type {Record<string, string>} */ (storeTexts.counter.reasons)[quote.reason ?? ''] ??
        storeTexts.counter.cannot)
      : '';
  return html`<h2>
      ${allowance.memberName}<small
        >${[
          allowance.subsidy.amount && texts.subsidyLeft(formatMoney(allowance.subsidyLeft)),
          allowance.renewsOn && texts.moreOn(formatDay(allowance.renewsOn)),
        ]
          .filter(Boolean)
          .join(' · ')}</small
      >
    </h2>
    ${todaysPart(current, close)}${appliesOn(allowance, localDate(now())) ? nothing : html`<p class="note hot">${texts.notToday}</p>`}
    ${
      current.goods.length
        ? html`<ul class="card list">
            ${current.goods.map(good => goodRow(current, good))}
          </ul>`
        : html`<p class="note">${texts.noGoods}</p>`
    }
    <p class="say" role="status">
      ${!total ? html`&nbsp;` : quote.subsidy?.amount ? lessSubsidy(total, quote.subsidy) : formatMoney(total)}
    </p>
    ${warning(error || refusal)}
    <button class="go big" ?disabled=${!total || isSending} @click=${() => handOver(current)}>
      ${
        isSending
          ? commonTexts.sending
          : total?.amount
            ? texts.take(formatMoney(total))
            : current.pieces.size
              ? texts.handOver
              : texts.choose
      }
    </button>
    ${comingPart(current)}${next}`;
}

const cardForm = () =>
  html`<h2>
      ${hasCampaigns() ? couponTexts.cardOrCoupon : texts.title}<small
        >${(hasCampaigns() ? couponTexts : texts).begin}</small
      >
    </h2>
    <form class="row" @submit=${(/** @type {SubmitEvent} */ event) => open(formValuesOf(event).card ?? '')}>
      <div class="find grow">
        <input
          name="card"
          inputmode="numeric"
          autocomplete="off"
          maxlength="24"
          required
          autofocus
          aria-label=${hasCampaigns() ? couponTexts.number : texts.card}
          placeholder=${hasCampaigns() ? couponTexts.number : texts.card}
        />${scanButton(open)}
      </div>
      <button class="go">${texts.find}</button>
    </form>
    ${warning(error)}`;

export const membersPage = () =>
  html`<main class="narrow">${sale ? salePart(sale) : cardForm()}</main>
    ${dialogView()}`;
