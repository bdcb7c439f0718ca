/// The operator's actions on an order: cancel it, and issue a new code.
import { requestJson, requestWithRetry } from '../../../shared/api.js';
import { openFormDialog } from '../../../shared/forms.js';
import { commonTexts, errorMessage, formatCode, formatMoney, UserError } from '../../../shared/i18n.js';
import { lineNameOf } from '../../../shared/names.js';
import { polledByKey } from '../../../shared/polling.js';
import { html, live, nothing, redraw } from '../../../shared/render.js';
import { moneyRow } from './money-row.js';
import { texts } from './texts.js';

/** @typedef {import('./order.js').OrderRecord} OrderRecord */
/** @typedef {() => Promise<void>} Reload */

const FAULTS = /** @type {const} */ (['store', 'courier', 'carrier', 'platform', 'resident', 'nobody']);
const CANCEL_REASONS = /** @type {const} */ ([
  'other',
  'item_sold_out',
  'store_closed',
  'store_too_busy',
  'too_slow',
  'changed_mind',
  'ordered_by_mistake',
  'wrong_address',
]);

/** @type {(query: string) => import('../../../shared/polling.js').Polled<import('../../../types.js').CancellationTerms>} */
const termsOf = polledByKey(key => {
  const [id, query] = key.split(' ');
  return requestJson('GET', `/v1/orders/${id}/cancellation-terms?${query}`);
}, 5);

/**
 * @param {OrderRecord['order']} order
 * @param {Set<number>} soldOut the numbers of the ticked lines
 */
const soldOutChoice = ({ lines }, soldOut) =>
  html`<fieldset>
    <legend>${texts.whatIsSoldOut}</legend>
    ${lines
      .filter(({ filled }) => filled?.quantity !== 0)
      .map(
        each =>
          html`<label class="tick"
            ><input
              type="checkbox"
              .checked=${soldOut.has(each.line)}
              @change=${() => soldOut.delete(each.line) || soldOut.add(each.line)}
            /><span>${lineNameOf(each.filled?.outcome === 'substituted' ? each.filled : each)}</span></label
          >`,
      )}
    <p class="soft">${texts.goesOffSale}</p>
  </fieldset>`;

/**
 * Shows what the buyer gets back for each reason and responsible party, and never charges more than it showed.
 * @param {OrderRecord} record
 * @param {Reload} reload
 */
export function cancel({ order }, reload) {
  /** An empty `fault` leaves it to the reason. */
  const choice = { reason: 'other', fault: '' };
  const terms = () => termsOf(`${order.orderId} reason=${choice.reason}${choice.fault && `&fault=${choice.fault}`}`);
  const choose = (/** @type {Partial<typeof choice>} */ change) => {
    Object.assign(choice, change);
    redraw();
  };
  /** @type {Set<number>} */
  const soldOut = new Set();
  const asksForLines = () => choice.reason === 'item_sold_out' && Boolean(order.storeId);
  const isPaid = order.payment?.status === 'authorised' || order.payment?.status === 'captured';
  const text = () => {
    const { value, error } = terms();
    return html`${order.delivery?.state === 'picked_up' || order.delivery?.state === 'at_dropoff' ? html`<p class="soft">${texts.bagGoesBack}</p>` : nothing}
      <label class="field"
        >${texts.reason}<select
          @change=${(/** @type {Event & {target: HTMLSelectElement}} */ { target }) => choose({ reason: target.value, fault: '' })}
        >
          ${CANCEL_REASONS.map(reason => html`<option value=${reason}>${texts.reasons[reason]}</option>`)}
        </select></label
      >
      ${asksForLines() ? soldOutChoice(order, soldOut) : nothing}
      <fieldset class="row wrap">
        <legend>${texts.whoIsResponsible}</legend>
        ${FAULTS.map(
          fault =>
            html`<label class="pick"
              ><input
                type="radio"
                name="fault"
                .checked=${live(fault === (choice.fault || value?.fault))}
                @change=${() => choose({ fault })}
              /><span>${texts.faults[fault]}</span></label
            >`,
        )}
      </fieldset>
      <div class="terms" role="status">
        ${
          value
            ? html`<dl class="bill">
                ${moneyRow(isPaid ? texts.paid : texts.notPaidYet, order.total)}${moneyRow(texts.fee, value.fee)}
                ${isPaid ? moneyRow(texts.backToBuyer, value.refund, 'sum') : nothing}
              </dl>`
            : error
              ? errorMessage(error)
              : html`<p class="ghost"></p>`
        }
      </div>`;
  };
  openFormDialog({
    title: order.number ? texts.cancelNumber(order.number) : texts.cancelOrder,
    text,
    get button() {
      const refunded = isPaid && terms().value?.refund;
      return refunded && refunded.amount ? `${texts.cancelAndRefund} ${formatMoney(refunded)}` : texts.cancelOrder;
    },
    isDestructive: true,
    successText: texts.cancelled,
    async run() {
      const { value, reload: reloadTerms } = terms();
      if (!value) throw new UserError(texts.termsFirst);
      const lines = asksForLines() ? [...soldOut] : undefined;
      if (lines?.length === 0) throw new UserError(texts.tickSoldOut);
      const request = { reason: choice.reason, lines, fault: choice.fault || undefined, feeAtMost: value.fee };
      await requestWithRetry('POST', `/v1/orders/${order.orderId}/cancel`, request).finally(() =>
        Promise.all([reload(), reloadTerms()]),
      );
    },
  });
}

/**
 * Replaces a lost or locked code. An operator may read a delivery code out, but not a collection code.
 * @param {OrderRecord} record
 * @param {Reload} reload
 */
export function reissueCode({ order: { orderId, fulfilment, delivery } }, reload) {
  const title = texts.newCodes[fulfilment];
  const deliveryId = delivery?.deliveryId;
  openFormDialog({
    title,
    text: () => html`<p>${texts.newCodeMeans}</p>`,
    button: title,
    successText: texts.codeIssued,
    async run() {
      if (fulfilment === 'pickup')
        return requestWithRetry('POST', `/v1/orders/${orderId}/pickup-code/reissue`).then(reload);
      await requestWithRetry('POST', `/v1/deliveries/${deliveryId}/recipient-code/reissue`);
      const { code } = await requestJson('GET', `/v1/deliveries/${deliveryId}/recipient-code`);
      return openFormDialog({
        title: commonTexts.codes.delivery,
        text: () =>
          html`<p class="digits mid">${formatCode(code)}</p>
            <p>${texts.readCodeOut}</p>`,
        button: commonTexts.seen,
        run: async () => {},
      });
    },
  });
}
