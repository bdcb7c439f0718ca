/// Cancels an order. The button shows the amount, and the page asks again if the fee has risen or nothing is refunded.
import { Refused, insist } from '../../shared/api.js';
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { money } from '../../shared/words.js';
import { isOver, isUnpaid } from '../orders.js';
import { choice } from '../shared/form.js';
import { attempt, deed, whyRefused } from '../shared/deed.js';
import { go } from '../shared/frame.js';
import { known, renew, shown } from '../shared/known.js';
import { words } from './money/words.js';

/** @typedef {import('../../types.js').CancellationTerms} Terms */
/** @typedef {import('../../types.js').Money} Money */

const REASONS = /** @type {const} */ (['changed_mind', 'ordered_by_mistake', 'wrong_address', 'too_slow']);
/** @type {typeof REASONS[number]} */
let reason = 'changed_mind';

/** The lowest fee shown since this view was opened. @type {Money | null} */
let lowest = null;
/** The fee that the buyer is being asked to confirm, in minor units. @type {number | null} */
let confirming = null;
addEventListener('hashchange', () => { lowest = null; confirming = null; });

/** @param {string} id @param {Money} fee */
const cancel = (id, fee) => attempt(async () => {
  try {
    await insist('POST', `/v1/orders/${id}/cancel`, { reason, feeAtMost: fee });
    go('', true);
  } catch (failure) {
    if (failure instanceof Refused) confirming = null;
    throw failure;
  } finally { await renew(id); }
});

/** @param {Terms} terms @param {boolean} isPaid */
function label({ fee, refund }, isPaid) {
  if (!isPaid) return fee.amount ? words.cancelPaying(money(fee)) : words.cancelFree;
  return refund.amount ? words.cancelFor(money(refund)) : words.cancelLosing(money(fee));
}

/** @param {string} id @param {Terms} terms @param {boolean} isPaid whether money was already taken or reserved */
function form(id, terms, isPaid) {
  const { fee, refund } = terms;
  if (!lowest || fee.amount < lowest.amount) lowest = fee;
  const hasRisen = fee.amount > lowest.amount;
  const mustConfirm = hasRisen || (fee.amount > 0 && !refund.amount);
  const keep = html`<a class="button" href="#/">${words.keepIt}</a>`;
  return html`
    ${choice(words.whyCancel, 'reason', REASONS.map(each => /** @type {const} */ ([each, words.cancelReasons[each]])), reason, next => { reason = next; draw(); }, 'stack')}
    <section class="card"><dl class="bill">
      <div class="sum"><dt>${isPaid ? words.comesBack : words.notPaid}</dt><dd>${money(refund)}</dd></div>
      ${fee.amount ? html`<div><dt>${isPaid ? words.youLose : words.youOwe}</dt><dd>${money(fee)}</dd></div>` : nothing}</dl>
      <p class="soft">${fee.amount ? words.whyFee : words.free}</p></section>
    ${hasRisen ? html`<p class="note hot" role="alert">${icon('warn')}<span>${words.feeRose(money(lowest), money(fee))}</span></p>` : whyRefused()}
    ${hasRisen && !(deed.refusal instanceof Refused && deed.refusal.code === 'terms_changed') ? whyRefused() : nothing}
    ${confirming === fee.amount
      ? html`<section class="card warn" role="alert"><p><b>${words.sure(money(fee))}</b></p>${keep}
        <button class="hot" ?disabled=${deed.isBusy} @click=${() => cancel(id, fee)}>${words.confirm(money(fee))}</button></section>`
      : html`<button class="hot" ?disabled=${deed.isBusy} @click=${() => { if (mustConfirm) { confirming = fee.amount; draw(); } else cancel(id, fee); }}>${label(terms, isPaid)}</button>${keep}`}`;
}

/** @param {string} id @returns {import('../shared/frame.js').View} */
export function cancelView(id) {
  const order = known(`/v1/orders/${id}`);
  return {
    title: words.cancel, back: '#/',
    content: shown(`/v1/orders/${id}/cancellation-terms?reason=${reason}`, (/** @type {Terms} */ terms) => (!terms.allowed
      ? html`<p class="note">${order?.unattended && !isOver(order) ? words.dispensing : words.tooLate}</p><a class="button" href="#/">${words.toOrder}</a>`
      : order ? form(id, terms, ['provider', 'credit'].includes(order.payment?.method) && !isUnpaid(order)) : shown(`/v1/orders/${id}`, () => nothing))),
  };
}
