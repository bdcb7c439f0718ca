/// The money of an ended order: paid, kept and why, refunded, where to and when. All amounts come from the ledger.
import { requestWithRetry } from '../../../shared/api.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { formatTime, localDate, formatDay, formatMoney } from '../../../shared/i18n.js';
import { lineNameOf, storeNameIn } from '../../../shared/names.js';
import { refundSubject } from '../../../shared/refund-subject.js';
import { tryAction, actionState, actionError } from '../../shared/action.js';
import { me } from '../../shared/frame.js';
import { refresh, withData } from '../../shared/cache.js';
import { refundedFor } from './refunded.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */
/** @typedef {import('../../../types.js').OrderMoney} OrderMoney */
/** @typedef {OrderMoney['refunds'][number]} Refund */

/** The polling interval for an open refund, in ms. Not every step of a refund publishes an event. */
const POLL_MS = 5000;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @param {string} orderId */
function pollSoon(orderId) {
  timer ??= setTimeout(() => {
    timer = undefined;
    if (!document.hidden) refresh(orderId);
  }, POLL_MS);
}

/** @param {string} at */
const dayAndTime = at => `${formatDay(localDate(at))} ${formatTime(at)}`;

/**
 * @param {Order} order
 * @param {Refund} refund
 */
const takeAsCredit = ({ orderId }, { refundId }) =>
  tryAction(async () => {
    try {
      await requestWithRetry('POST', `/v1/cash-refunds/${refundId}/credit`);
    } finally {
      await refresh(orderId);
    }
  });

/**
 * @param {Order} order
 * @param {Refund} refund
 */
function refundNote(order, refund) {
  const { amount, status, to, requestedAt, settledAt, creditPossible } = refund;
  const isCashDue = status === 'pending' && to === 'cash';
  const title =
    status === 'refused'
      ? texts.refundRefused
      : status === 'done'
        ? texts.refundDone
        : isCashDue
          ? texts.cashDue
          : texts.refundPending;
  return html`<p class="note ${status === 'refused' ? 'hot' : ''}">
      ${icon(to === 'original_payment' ? 'card' : 'till')}<span
        ><b>${title(formatMoney(amount))}</b> <br />${
          isCashDue && order.storeName ? texts.cashAt(storeNameIn(order)) : texts.to[to]
        }
        · ${settledAt ? dayAndTime(settledAt) : texts.since(dayAndTime(requestedAt))}
        ${isCashDue ? html`<br /><b>${refundSubject(order, refund.lines)}</b>` : nothing}
        ${to === 'original_payment' && status !== 'refused' ? html`<br />${texts.bankTime}` : nothing}</span
      >
    </p>
    ${
      isCashDue && creditPossible && !me.isAgent
        ? html`<button class="go" ?disabled=${actionState.isBusy} @click=${() => takeAsCredit(order, refund)}>
            ${texts.takeCredit(formatMoney(amount))}
          </button>`
        : nothing
    }`;
}

/**
 * @param {Order} order
 * @param {OrderMoney} account
 */
const keptFor = ({ lines }, { kept, unpaid, keptFor: parts }) =>
  html`<h3>${texts.keptTitle(formatMoney({ ...kept, amount: kept.amount + unpaid.amount }))}</h3>
    <dl class="bill">
      ${parts.map(({ reason, amount, line }) => {
        const item = lines.find(each => each.line === line);
        return html`<div>
          <dt>
            ${
              item
                ? html`${lineNameOf(item.filled?.outcome === 'substituted' ? item.filled : item)}
                    <small>${texts.keptFor[reason]}</small>`
                : texts.keptFor[reason]
            }
          </dt>
          <dd>${formatMoney(amount)}</dd>
        </div>`;
      })}
    </dl>`;

/**
 * @param {Order} order
 * @param {Refund[]} refunds
 */
const refundedList = (order, refunds) =>
  refunds.length
    ? html`<dl class="bill refunded">
        ${refunds.map(
          refund =>
            html`<div>
              <dt>${refundedFor(order, refund)}</dt>
              <dd>${formatMoney(refund.amount)}</dd>
            </div>`,
        )}
      </dl>`
    : nothing;

/**
 * @param {Order} order
 * @param {OrderMoney} money
 */
function sums(order, money) {
  const account = order.payment?.checkout ? paidFirst(money) : money;
  const { paid, kept, refunded, refundDue, released, unpaid, refunds, resalePossible } = account;
  const returned = { ...refunded, amount: refunded.amount + refundDue.amount };
  if (resalePossible || refundDue.amount) pollSoon(order.orderId);
  const isPaidInFull = order.state === 'completed' && !returned.amount;
  return html`${
    !paid.amount
      ? html`<p><b>${texts.nothingTaken}</b></p>`
      : isPaidInFull
        ? html`<p>${texts.paid} <b>${formatMoney(paid)}</b></p>`
        : html`<dl class="split-sum">
            <div>
              <dt>${texts.paid}</dt>
              <dd>${formatMoney(paid)}</dd>
            </div>
            <div>
              <dt>${texts.kept}</dt>
              <dd>${formatMoney(kept)}</dd>
            </div>
            <div>
              <dt>${texts.back}</dt>
              <dd>${formatMoney(returned)}</dd>
            </div>
          </dl>`
  }
  ${
    unpaid.amount
      ? html`<p class="note hot">
          ${icon('warn')}<span
            >${texts.unpaid(formatMoney(unpaid))} ${account.debtPayable ? texts.payDebt(storeNameIn(order)) : ''}</span
          >
        </p>`
      : nothing
  }
  ${account.forgiven ? html`<p>${texts.forgiven(formatMoney(account.forgiven))}</p>` : nothing}
  ${order.state !== 'completed' && account.keptFor.length ? keptFor(order, account) : nothing}
  ${resalePossible ? html`<p class="soft">${texts.resale}</p>` : nothing}
  ${released.amount ? html`<p class="soft">${texts.released(formatMoney(released))}</p>` : nothing}
  ${refundedList(
    order,
    money.refunds.filter(({ status }) => status !== 'refused'),
  )}${refunds.map(refund => refundNote(order, refund))}${actionState.error ? actionError() : nothing}`;
}

/**
 * Adjusts the totals for an online checkout, where the buyer pays everything first: a released amount counts as paid
 * and refunded. The checkout lists its own refunds.
 * @param {OrderMoney} account
 * @returns {OrderMoney}
 */
function paidFirst(account) {
  const { paid, refunded, released, refunds } = account;
  return {
    ...account,
    paid: { ...paid, amount: paid.amount + released.amount },
    refunded: { ...refunded, amount: refunded.amount + released.amount },
    released: { ...released, amount: 0 },
    refunds: refunds.filter(({ to }) => to !== 'original_payment'),
  };
}

/**
 * Renders what was paid and refunded. A test order shows nothing, because it is in no ledger.
 * @param {Order} order
 */
export const outcome = order =>
  order.payment && !order.sandbox
    ? withData(`/v1/orders/${order.orderId}/money`, account => sums(order, account))
    : nothing;
