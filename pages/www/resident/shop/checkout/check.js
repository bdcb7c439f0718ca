/// Checkout: address, time, goods, total and payment on one screen, each to be changed here.
import { html, icon, live, nothing } from '../../../shared/render.js';
import { reducedText } from '../../../shared/coupons/terms.js';
import { addressOf, nameOf } from '../../../shared/names.js';
import { formatPhone } from '../../../shared/phone.js';
import { UserError, formatTime, formatMoney, commonTexts } from '../../../shared/i18n.js';
import { unserviceableText } from '../../orders.js';
import { tryAction, actionState, actionError } from '../../shared/action.js';
import { consentNote, recordConsent } from '../../shared/consent.js';
import { agentScript } from '../../shared/frame.js';
import { cachedGet, errorNote } from '../../shared/cache.js';
import { basket, saveBasket, isPrepaid, pieceCount, scope } from '../basket.js';
import { orderSku } from '../groups/prices.js';
import { emptyCart, fulfilmentSwitch } from '../cart.js';
import { quotedStoreName } from '../catalogue.js';
import { currentAddress, deliveryPlace } from '../addresses.js';
import { fixedStoreId, orderLines } from '../groups/plan.js';
import { cartLines, savingsNote, unavailableCard } from '../groups/views.js';
import {
  chosenProgramme,
  programmeChoice,
  programmeName,
  programmeRuleText,
  subsidyRow,
} from '../programmes/allowances.js';
import { sellerCard } from '../seller/seller.js';
import { openSheet, sheetOf, sheetWithClose } from '../sheets.js';
import { minimumOrderPart, minimumOrderScript, noCarrierCard } from './alternatives.js';
import { couponBillRow, couponRow, couponSheet, couponStoreLacksGoods, couponWarning } from './coupon.js';
import { appliedCoupon, totalOf } from './coupon-choice.js';
import { invoiceSheet, note, noteSheet, substitutesName, substitutesSheet } from './extras.js';
import { handOverName, handOverSheet, hasHandOverChoice } from './hand-over.js';
import { isAtMachine } from './machines.js';
import { hasPaymentOptions, noPaymentText, paymentNotes, paymentSheet, selected } from './payment.js';
import { isQuoteWorse, quoteState, placeOrder, ensureQuote, retryQuote } from './quote.js';
import { isSplit, laterOrders, placeOrderText, splitNote } from './second-order.js';
import { closedText, hasNoCarrier, isClosedNow, preselectSlot, slotName, timeSheet } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Quote} Quote */
/** @typedef {import('../../../shared/render.js').Template} Template */

/** @type {Record<string, (value: any) => Template>} */
const SHEETS = {
  time: timeSheet,
  payment: paymentSheet,
  coupon: couponSheet,
  handOver: handOverSheet,
  substitutes: substitutesSheet,
  note: noteSheet,
  invoice: invoiceSheet,
  seller: id =>
    sheetWithClose(
      texts.seller,
      html`<h2>${texts.seller}</h2>
        ${sellerCard(id)}`,
    ),
};

/**
 * Whether the last priced quote had age-restricted goods. It is kept so that the rows stay while the next quote loads.
 */
let isAgeRestricted = false;

/** @param {string} text */
const warning = text => html`<p class="note hot" role="alert">${icon('warn')}<span>${text}</span></p>`;

/**
 * @param {string} iconName
 * @param {string} text
 * @param {string} detail
 */
const rowContent = (iconName, text, detail) =>
  html`<span class="badge">${icon(iconName)}</span><span class="grow"><b>${text}</b><small>${detail}</small></span
    >${icon('go')}`;

/** @param {Quote | null} quote */
function placeRow(quote) {
  const address = currentAddress();
  if (basket.fulfilment === 'delivery')
    return html`<li>
      <a class="grow row" href="#/door"
        >${rowContent('pin', address?.address ?? '', `${address?.name} ${formatPhone(address?.phone ?? '').replaceAll(' ', '\u00a0')}`)}</a
      >
    </li>`;
  const store = quote?.storeId ?? fixedStoreId() ?? scope.machineId;
  return html`<li>
    <button class="entry" ?disabled=${!store} @click=${() => openSheet('seller', store)}>
      ${rowContent(
        'shop',
        store ? texts.pickUpAt(quotedStoreName(quote, store)) : texts.nearestStore,
        isAtMachine(quote)
          ? texts.atMachine
          : fixedStoreId()
            ? addressOf(cachedGet(`/v1/sellers/${store}`))
            : texts.near(deliveryPlace()?.address ?? ''),
      )}
    </button>
  </li>`;
}

/** @param {Quote | null} quote */
function timeRow(quote) {
  const isPickup = basket.fulfilment === 'pickup';
  const at = quote?.promiseAt && formatTime(quote.promiseAt);
  const text = basket.window
    ? (isPickup ? texts.pickUpIn : texts.arrivesIn)(slotName(basket.window))
    : at
      ? (isPickup ? texts.readyBy : texts.arrivesBy)(at)
      : hasNoCarrier(quote)
        ? texts.chooseTime
        : texts.asSoonAsPossible;
  const detail = hasNoCarrier(quote)
    ? ''
    : !basket.window
      ? texts.orSchedule
      : isClosedNow()
        ? closedText()
        : texts.changeTime;
  return html`<li>
    <button class="entry when" aria-haspopup="dialog" @click=${() => openSheet('time')}>
      ${rowContent('clock', text, detail)}
    </button>
  </li>`;
}

/**
 * @param {string} sheet
 * @param {string} label
 * @param {string} value
 */
const optionRow = (sheet, label, value) =>
  html`<li>
    <button class="entry" name=${sheet} aria-haspopup="dialog" @click=${() => openSheet(sheet)}>
      <b>${label}</b><small class="grow n">${value}</small>${icon('go')}
    </button>
  </li>`;

/**
 * @param {Quote} quote
 * @param {import('../../../types.js').Money} total
 */
function bill(quote, total) {
  const reduced = reducedText(appliedCoupon(quote), quote);
  return html`<dl class="bill">
      ${
        subsidyRow(quote) ??
        html`<div>
          <dt>${texts.subtotal}</dt>
          <dd>${formatMoney(quote.goodsTotal)}</dd>
        </div>`
      }
      ${couponBillRow(quote)}
      ${
        basket.fulfilment === 'delivery' && quote.deliveryFee
          ? html`<div>
              <dt>${texts.deliveryFee}</dt>
              <dd>${quote.deliveryFee.amount ? formatMoney(quote.deliveryFee) : texts.free}</dd>
            </div>`
          : nothing
      }
      <div class="sum">
        <dt>${texts.total} <small>${texts.includingTax}</small></dt>
        <dd>${formatMoney(total)}</dd>
      </div>
    </dl>
    ${savingsNote(orderLines(), quote)} ${reduced ? html`<small>${reduced}</small>` : nothing}
    ${orderLines().some(line => line.grams) ? html`<small>${texts.weighed}</small>` : nothing}`;
}

/** @param {Quote | null} quote */
function goodsCard(quote) {
  const store = quote?.storeId ?? fixedStoreId();
  const isFirstOfProgramme = isSplit() && chosenProgramme();
  const missing =
    programmeRuleText(quote) || couponStoreLacksGoods(quote)
      ? []
      : orderLines().filter(line => quote?.missing?.some(({ sku }) => sku === orderSku(line)));
  const storeName = quotedStoreName(quote, store);
  const total = totalOf(quote);
  const pieces = commonTexts.pieces(pieceCount(orderLines()));
  return html`<section class="card">
    <div class="title">
      <h2>
        ${isFirstOfProgramme ? texts.firstOrder(programmeName(chosenProgramme())) : storeName || texts.goods}<small
          >${isFirstOfProgramme && storeName ? `${storeName} · ${pieces}` : pieces}</small
        >
      </h2>
      ${
        store
          ? html`<button class="plain" aria-haspopup="dialog" @click=${() => openSheet('seller', store)}>
              ${texts.seller}
            </button>`
          : nothing
      }
    </div>
    ${cartLines(orderLines(), quote)}${missing.length ? warning(texts.lacks(missing.map(nameOf))) : nothing}${programmeChoice()}
    <div class="stack" aria-live="polite">
      ${
        quote && total
          ? bill(quote, total)
          : quote || quoteState.failure
            ? nothing
            : html`<p class="ghost"></p>
                <p class="ghost"></p>
                <p class="sr">${texts.pricing}</p>`
      }
    </div>
  </section>`;
}

async function submit() {
  if (isAgeRestricted && !basket.isAgeConfirmed) throw new UserError(texts.confirmAge);
  await recordConsent();
  await placeOrder();
}

const ageCheck = () =>
  html`<label class="tick"
    ><input
      type="checkbox"
      .checked=${live(basket.isAgeConfirmed)}
      @change=${() => {
        basket.isAgeConfirmed = !basket.isAgeConfirmed;
        actionState.error = null;
        saveBasket();
      }}
    /><span class="grow"><b>${texts.ofAge}</b><small>${texts.ofAgeWhy}</small></span></label
  >`;

/**
 * The order button, or the reason why the order cannot be placed.
 * @param {Quote | null} quote
 */
function orderButton(quote) {
  const before = quoteState.before;
  const [total, totalBefore] = [totalOf(quote), totalOf(before)];
  if (quoteState.failure) return errorNote(quoteState.failure, retryQuote);
  if (programmeRuleText(quote)) return warning(programmeRuleText(quote));
  if (hasNoCarrier(quote) || couponStoreLacksGoods(quote)) return nothing;
  if (quote?.reason === 'below_minimum_order') return minimumOrderPart(quote);
  if (quote && !quote.serviceable) return warning(unserviceableText(quote.reason));
  if (quote && !selected()) return warning(hasPaymentOptions() ? texts.choosePayment : noPaymentText());
  if (isAtMachine(quote) && !isPrepaid()) return warning(texts.machineNeedsPayment);
  return html`${
      isQuoteWorse() && totalBefore
        ? warning(texts.hasChanged(formatMoney(totalBefore), formatTime(before?.promiseAt ?? '')))
        : nothing
    }${isAgeRestricted ? ageCheck() : nothing}${actionError()}
    <button class="go big" ?disabled=${actionState.isBusy || !quote?.total} @click=${() => tryAction(submit)}>
      <span class="grow">${actionState.isBusy ? texts.placing : placeOrderText()}</span
      >${total ? html`<b>${formatMoney(total)}</b>` : nothing}
    </button>`;
}

/**
 * @param {Quote} quote
 * @param {import('../../../types.js').Money} total
 */
const agentSummary = (quote, total) =>
  agentScript(voice =>
    voice.basketScript(
      orderLines().map(line => ({ ...line, name: nameOf(line) })),
      total,
      basket.window?.end ?? quote.promiseAt ?? quote.createdAt,
      basket.fulfilment === 'pickup' ? '' : (basket.locker?.name ?? currentAddress()?.address),
    ),
  );

/**
 * @param {{place: Template, time: Template}} [fixed] the rows of a round, whose pickup place and time are given
 * @returns {import('../../shared/frame.js').View}
 */
export function checkView(fixed) {
  if (!basket.lines.length)
    return {
      title: texts.checkout,
      back: '#/',
      content: html`<div class="card">${emptyCart()}<a class="button go" href="#/">${texts.keepShopping}</a></div>`,
    };
  ensureQuote();
  if (!orderLines().length)
    return {
      title: texts.checkout,
      back: '#/',
      content: html`${fulfilmentSwitch()}${
          basket.fulfilment === 'delivery'
            ? html`<ul class="card list">
                ${placeRow(null)}
              </ul>`
            : nothing
        }${unavailableCard()}<a class="button go" href="#/">${texts.addItems}</a>`,
    };
  if (!fixed && !scope.machineId) preselectSlot();
  const { quote } = quoteState;
  if (quote?.serviceable) isAgeRestricted = Boolean(quote.ageRestricted);
  // The courier must see the recipient of age-restricted goods.
  if (quote?.ageRestricted && (basket.locker || basket.isLeft)) {
    Object.assign(basket, { locker: null, isLeft: false });
    saveBasket();
  }
  const isDelivered = basket.fulfilment === 'delivery';
  const total = totalOf(quote);
  const couponNote = couponWarning(quote);
  const sheet = Object.keys(SHEETS).find(sheetOf);
  return {
    title: texts.checkout,
    back: '#/',
    layout: 'snug checkout',
    content: html`${noCarrierCard(quote, Boolean(fixed))}${splitNote()}${fulfilmentSwitch()}
      <ul class="card list">
        ${fixed && !isDelivered ? fixed.place : placeRow(quote)}${fixed?.time ?? (isAtMachine(quote) && !basket.window ? nothing : timeRow(quote))}
      </ul>`,
    aside: html`${goodsCard(quote)}${unavailableCard()}${paymentNotes()}
      <ul class="card list">
        ${hasPaymentOptions() ? optionRow('payment', texts.payment, selected()?.name ?? texts.choose) : nothing}
        ${couponRow()} ${isAtMachine(quote) ? nothing : optionRow('substitutes', texts.ifSoldOut, substitutesName())}
        ${
          isDelivered && !isAgeRestricted && hasHandOverChoice()
            ? optionRow('handOver', texts.handOver, handOverName())
            : nothing
        }
        ${isDelivered ? optionRow('note', texts.note, note() || texts.none) : nothing}
        ${optionRow('invoice', texts.invoice, basket.invoice?.title ?? texts.noInvoice)}
      </ul>
      ${laterOrders()} ${quote && total ? agentSummary(quote, total) : minimumOrderScript(quote)}${consentNote()}
      <div class="end stack">${couponNote ? warning(couponNote) : nothing}${orderButton(quote)}</div>`,
    footer: sheet ? SHEETS[sheet]?.(sheetOf(sheet)) : nothing,
  };
}
