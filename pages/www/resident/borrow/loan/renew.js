/// Renewing a loan that counts in days, with the new due day and the price shown first.
import { requestWithRetry } from '../../../shared/api.js';
import { formatMoney } from '../../../shared/i18n.js';
import { refusalText } from '../../../shared/refusal.js';
import { html, icon, nothing, showToast } from '../../../shared/render.js';
import { actionState, tryAction } from '../../shared/action.js';
import { cachedGet, refresh } from '../../shared/cache.js';
import { dayAndEnd } from '../../shared/time-text.js';
import { canPayFor, needsOtherBrowser, payment, showOrPay } from '../book.js';
import { paymentsOf } from '../booking-facts.js';
import { texts as borrowTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Booking} Booking */

/**
 * @param {Booking} booking
 * @param {string} end
 * @param {import('../../../types.js').Money} fee
 */
const renew = (booking, end, fee) =>
  tryAction(async () => {
    try {
      /** @type {Booking} */
      const next = await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/renew`, {
        end,
        ...(fee.amount > 0 && { payment: payment(booking), costsAtMost: fee }),
      });
      showOrPay(next);
      if (Date.parse(next.end) === Date.parse(end)) showToast(texts.renewed);
    } finally {
      await refresh('/renewal-terms');
    }
  });

/** @param {Booking} booking */
export function renewPart(booking) {
  /** @type {import('../../../types.js').RenewalTerms | undefined} */
  const terms = ['in_use', 'overdue'].includes(booking.state)
    ? cachedGet(`/v1/bookings/${booking.bookingId}/renewal-terms`)
    : undefined;
  if (!terms?.end) return nothing;
  const { end, fee, refusal } = terms;
  if (refusal) return html`<p class="soft">${refusal === 'unit_needed' ? texts.needed : refusalText(refusal)}</p>`;
  if (fee.amount && !canPayFor(booking))
    return html`<p class="soft">
      ${needsOtherBrowser(booking) ? borrowTexts.payElsewhere : texts.renewAtDesk(formatMoney(fee))}
    </p>`;
  const { isPaying, isRefused } = paymentsOf(booking, each => Date.parse(each.until ?? '') > Date.parse(booking.end));
  const label = `${texts.renewUntil(dayAndEnd(end))}${fee.amount ? ` · ${formatMoney(fee)}` : ''}`;
  return html`${isRefused ? html`<p class="wrong" role="alert">${icon('warn')}${borrowTexts.notPaid}</p>` : nothing}
    <button ?disabled=${actionState.isBusy || isPaying} @click=${() => renew(booking, end, fee)}>
      ${isPaying ? borrowTexts.paying : label}
    </button>`;
}
