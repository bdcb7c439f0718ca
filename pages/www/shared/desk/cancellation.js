/// The dialog in which a keeper or an operator cancels bookings, with a reason and the amount that goes back.
import { requestJson } from '../api.js';
import { paidBack, paymentsToReturn } from '../booking-history/paid-back.js';
import { texts as historyTexts } from '../booking-history/texts.js';
import { openFormDialog } from '../forms.js';
import { html } from '../render.js';
import { texts } from './texts.js';

/**
 * Reads the bookings' current payments, and then asks. The page must render `dialogView`.
 * @param {string} title
 * @param {string[]} bookingIds
 * @param {(request: {reason?: string}) => Promise<unknown>} cancel
 */
export async function askToCancel(title, bookingIds, cancel) {
  /** @type {import('../../types.js').Booking[]} */
  const bookings = await Promise.all(bookingIds.map(id => requestJson('GET', `/v1/bookings/${id}`)));
  const paidOnline = bookings.find(booking => paymentsToReturn(booking).some(payment => payment.checkout));
  // Without the checkouts, only the provider's name is missing.
  const checkouts =
    paidOnline && (await requestJson('GET', `/v1/bookings/${paidOnline.bookingId}/checkouts`).catch(() => undefined));
  // A room is its own unit.
  const hasRoom = bookings.some(({ lines }) =>
    lines.some(line => line.units.some(unit => unit.unitId === line.resourceId)),
  );
  const hasCash = bookings.flatMap(paymentsToReturn).some(payment => payment.method === 'cash');
  openFormDialog({
    title,
    text: () =>
      html`${paidBack(bookings, checkouts).map(sentence => html`<p><b>${sentence}</b></p>`)}
        <p class="soft">${texts.cancelMeans} ${hasCash ? texts.cashIsListed : ''}</p>`,
    fields: [
      {
        name: 'reason',
        label: texts.note,
        hint: hasRoom ? texts.roomStaysBlocked : undefined,
        kind: 'choice',
        options: [['', ''], ...Object.entries(historyTexts.cancellationReasons)],
      },
    ],
    button: texts.cancelNow,
    isDestructive: true,
    successText: texts.cancelled,
    run: ({ reason }) => cancel({ reason }),
  });
}
