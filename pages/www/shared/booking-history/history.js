/// What staff corrected, refunded or waived on a booking. Residents, keepers and operators see the same list.
import { formatDay, formatMoney, formatTime, localDate } from '../i18n.js';
import { html, nothing } from '../render.js';
import { texts } from './texts.js';

/** @type {(names: Record<string, string>, key: string, otherwise: string) => string} */
const nameIn = (names, key, otherwise) => names[key] ?? otherwise;

/** @param {string} reason */
export const refundReason = reason => nameIn({ ...texts.kinds, ...texts.reasons }, reason, '');

/**
 * Renders the card; nothing if there is no entry.
 * @param {import('../../types.js').BookingCorrections | null | undefined} history
 * @param {(bookingId: string) => string} linkTo
 */
export function historyCard(history, linkTo) {
  const entries = [
    ...(history?.items ?? []).map(({ kind, note, otherBookingId, at }) => ({
      at,
      title: nameIn(texts.kinds, kind, texts.corrected),
      note,
      end: otherBookingId ? html`<a href=${linkTo(otherBookingId)}>${texts.otherBooking}</a>` : nothing,
    })),
    ...(history?.refunds ?? []).map(({ to, status, amount, reason, at }) => ({
      at,
      title: nameIn(texts.to, to, texts.to.original_payment),
      note: [refundReason(reason), status !== 'done' && texts[status]].filter(Boolean).join(' · '),
      end: html`<b>${formatMoney(amount)}</b>`,
    })),
  ].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
  return entries.length
    ? html`<section class="card">
        <h2>${texts.title}</h2>
        <ul class="list">
          ${entries.map(
            ({ at, title, note, end }) =>
              html`<li>
                <span class="grow"
                  ><b>${title}</b
                  ><small>${formatDay(localDate(at))} ${formatTime(at)}${note ? ` · ${note}` : ''}</small></span
                >${end}
              </li>`,
          )}
        </ul>
      </section>`
    : nothing;
}
