/// Cancels an order. The button shows the amount, and the page asks again if the fee has risen or nothing is refunded.
import { ApiError, requestWithRetry } from '../../shared/api.js';
import { redraw, html, icon, nothing } from '../../shared/render.js';
import { formatMoney } from '../../shared/i18n.js';
import { hasEnded, isUnpaid } from '../orders.js';
import { radioGroup } from '../shared/form.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { goTo } from '../shared/frame.js';
import { cachedGet, refresh, withData } from '../shared/cache.js';
import { texts } from './money/texts.js';

/** @typedef {import('../../types.js').CancellationTerms} Terms */
/** @typedef {import('../../types.js').Money} Money */

const REASONS = /** @type {const} */ (['changed_mind', 'ordered_by_mistake', 'wrong_address', 'too_slow']);
/** @type {typeof REASONS[number]} */
let reason = 'changed_mind';

/**
 * The lowest fee shown since this view was opened.
 * @type {Money | null}
 */
let lowest = null;
/**
 * The fee that the buyer is being asked to confirm, in minor units.
 * @type {number | null}
 */
let confirming = null;
addEventListener('hashchange', () => {
  lowest = null;
  confirming = null;
});

/**
 * @param {string} id
 * @param {Money} fee
 */
const cancel = (id, fee) =>
  tryAction(async () => {
    try {
      await requestWithRetry('POST', `/v1/orders/${id}/cancel`, { reason, feeAtMost: fee });
      goTo('', true);
    } catch (failure) {
      if (failure instanceof ApiError) confirming = null;
      throw failure;
    } finally {
      await refresh(id);
    }
  });

/**
 * @param {Terms} terms
 * @param {boolean} isPaid
 */
function label({ fee, refund }, isPaid) {
  if (!isPaid) return fee.amount ? texts.cancelPaying(formatMoney(fee)) : texts.cancelFree;
  return refund.amount ? texts.cancelFor(formatMoney(refund)) : texts.cancelLosing(formatMoney(fee));
}

/**
 * @param {string} id
 * @param {Terms} terms
 * @param {boolean} isPaid whether money was already taken or reserved
 */
function form(id, terms, isPaid) {
  const { fee, refund } = terms;
  if (!lowest || fee.amount < lowest.amount) lowest = fee;
  const hasRisen = fee.amount > lowest.amount;
  const mustConfirm = hasRisen || (fee.amount > 0 && !refund.amount);
  const keep = html`<a class="button" href="#/">${texts.keepIt}</a>`;
  return html` ${radioGroup(
      texts.whyCancel,
      'reason',
      REASONS.map(each => /** @type {const} */ ([each, texts.cancelReasons[each]])),
      reason,
      next => {
        reason = next;
        redraw();
      },
      'stack',
    )}
    <section class="card">
      <dl class="bill">
        <div class="sum">
          <dt>${isPaid ? texts.comesBack : texts.notPaid}</dt>
          <dd>${formatMoney(refund)}</dd>
        </div>
        ${
          fee.amount
            ? html`<div>
                <dt>${isPaid ? texts.youLose : texts.youOwe}</dt>
                <dd>${formatMoney(fee)}</dd>
              </div>`
            : nothing
        }
      </dl>
      <p class="soft">${!fee.amount ? texts.free : refund.amount ? texts.whyFee : texts.whyFullPrice}</p>
    </section>
    ${
      hasRisen
        ? html`<p class="note hot" role="alert">
            ${icon('warn')}<span>${texts.feeRose(formatMoney(lowest), formatMoney(fee))}</span>
          </p>`
        : actionError()
    }
    ${
      hasRisen && !(actionState.error instanceof ApiError && actionState.error.code === 'terms_changed')
        ? actionError()
        : nothing
    }
    ${
      confirming === fee.amount
        ? html`<section class="card warn" role="alert">
            <p><b>${texts.sure(formatMoney(fee))}</b></p>
            ${keep}
            <button class="hot" ?disabled=${actionState.isBusy} @click=${() => cancel(id, fee)}>
              ${texts.confirm(formatMoney(fee))}
            </button>
          </section>`
        : html`<button
              class="hot"
              ?disabled=${actionState.isBusy}
              @click=${() => {
                if (mustConfirm) {
                  confirming = fee.amount;
                  redraw();
                } else cancel(id, fee);
              }}
            >
              ${label(terms, isPaid)}</button
            >${keep}`
    }`;
}

/**
 * @param {string} id
 * @returns {import('../shared/frame.js').View}
 */
export function cancelView(id) {
  const order = cachedGet(`/v1/orders/${id}`);
  return {
    title: texts.cancel,
    back: '#/',
    content: withData(`/v1/orders/${id}/cancellation-terms?reason=${reason}`, (/** @type {Terms} */ terms) =>
      !terms.allowed
        ? html`<p class="note">${order?.unattended && !hasEnded(order) ? texts.dispensing : texts.tooLate}</p>
            <a class="button" href="#/">${texts.toOrder}</a>`
        : order
          ? form(id, terms, ['provider', 'credit'].includes(order.payment?.method) && !isUnpaid(order))
          : withData(`/v1/orders/${id}`, () => nothing),
    ),
  };
}
