/// Cancels one booking. It loads when the keeper first asks for that.
import { requestWithRetry } from '../shared/api.js';
import { askToCancel } from '../shared/desk/cancellation.js';
import { bookingLabel, replaceBooking } from './facility.js';
import { texts } from './texts.js';
import { spanText } from './times.js';

export { dialogView } from '../shared/forms.js';

/**
 * @param {import('../types.js').Booking} booking
 * @param {() => void} afterwards
 */
export const askToCancelBooking = (booking, afterwards) =>
  askToCancel(
    `${texts.cancel} · ${bookingLabel(booking)} · ${spanText(booking)}`,
    [booking.bookingId],
    async request => {
      replaceBooking(await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/cancel`, request));
      afterwards();
    },
  );
