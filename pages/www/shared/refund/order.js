/// What staff can do with the money of an ended order: refund it, pay a cash refund, and collect or forgive a debt.
import { requestWithRetry } from '../api.js';
import { openFormDialog, runAction } from '../forms.js';
import { formatMoney } from '../i18n.js';
import { queueImport } from '../lazy.js';
import { html, nothing } from '../render.js';
import { openRefund } from './refund.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').OrderMoney} OrderMoney */
/** @typedef {() => Promise<unknown>} Reload */

/**
 * Opens the refund dialog for an order, or shows why it cannot be refunded.
 * @param {Pick<Order, 'orderId' | 'number' | 'platformId'>} order
 * @param {Reload} reload
 * @param {Partial<import('./refund.js').Options>} [options]
 */
export const refundOrder = ({ orderId, number, platformId }, reload, options) =>
  runAction('refund', () =>
    openRefund({
      path: `/v1/orders/${orderId}`,
      title: number ? texts.refundOrder(number) : undefined,
      reasons: texts.orderReasons,
      platformId,
      reload,
      ...options,
    }),
  );

/**
 * @param {OrderMoney} money
 * @param {Reload} reload
 */
const recordDebtPayment = ({ orderId, unpaid }, reload) =>
  openFormDialog({
    title: texts.debtQuestion,
    text: () => html`<p>${texts.owes(formatMoney(unpaid))} ${texts.cannotUndo}</p>`,
    button: texts.debtReceived(formatMoney(unpaid)),
    successText: texts.recorded,
    run: () => requestWithRetry('POST', `/v1/orders/${orderId}/debt-payment`, { amount: unpaid }).finally(reload),
  });

/**
 * Renders the buttons that the order's money allows. The page must render `dialogView`.
 * @param {Order} order
 * @param {OrderMoney} money
 * @param {Reload} reload
 * @param {import('./parties.js').PartyName} [partyName]
 */
export function orderMoneyButtons(order, money, reload, partyName) {
  /** @type {(label: string, action: () => unknown) => unknown} */
  const button = (label, action) => html`<button @click=${action}>${label}</button>`;
  const pending = money.refunds.filter(refund => refund.status === 'pending');
  const payCash = pending
    .filter(refund => refund.to === 'cash')
    .map(refund =>
      button(texts.payCash(formatMoney(refund.amount)), () =>
        runAction('refund', async () =>
          (await queueImport(() => import('../statement/cash-refunds.js'))).recordCashRefund(
            { ...refund, orderId: order.orderId },
            reload,
          ),
        ),
      ),
    );
  // A platform's or a counter's debt is settled in its statement.
  if (money.unpaid.amount && (money.debtPayable || (order.kind === 'routed' && !order.platformId)))
    return html`${money.debtPayable ? button(texts.recordDebt, () => recordDebtPayment(money, reload)) : nothing}
    ${button(texts.forgive, () =>
      refundOrder(order, reload, { title: texts.forgive, reason: 'goodwill', isTicked: () => true, partyName }),
    )}`;
  const isSubsidised = order.programmeId && order.state === 'completed';
  const isWaiting = pending.some(refund => refund.cause !== 'overpayment');
  return html`${payCash}${
    (money.kept.amount || isSubsidised) && !isWaiting
      ? button(texts.refund, () => refundOrder(order, reload, { partyName }))
      : nothing
  }`;
}

/**
 * Says what the buyer owes, if anything.
 * @param {OrderMoney} money
 */
export const debtNote = ({ unpaid }) =>
  unpaid.amount ? html`<p class="note hot">${texts.owes(formatMoney(unpaid))}</p>` : nothing;
