/// Shows changes by others as notices, and on the page of the changed record.
import { commonTexts } from '../../shared/i18n.js';
import { html, icon, nothing, redraw } from '../../shared/render.js';
import { bookingTitle, pickupTitle } from '../home/entries.js';
import { goodsSummary, shortNumber } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { dayAndSpan, dayAndTime } from '../shared/time-text.js';
import { explain, headline, refusalSentences } from './explain.js';
import { markRead, recordOf } from './feed.js';
import { texts } from './texts.js';

/** @typedef {import('./feed.js').Change} Change */

/** The page of a booking or pickup explains these types and reasons from the record itself. */
const ON_THE_RECORD = new Set([
  'booking.corrected.v1',
  'booking.refunded.v1',
  'booking.refused.v1',
  'booking.no_show.v1',
  'recycling.pickup_collected.v1',
  'recycling.pickup_not_collected.v1',
  'changed_by_keeper',
  'move_refused',
  'worker_absent',
  'worker_changed',
]);

/**
 * @param {Change} change
 * @returns {[string, string | undefined]} the record's page and, once it has loaded, its name
 */
function subjectOf({ data: { orderId, bookingId, pickupId, weighInId } }) {
  if (orderId) {
    const order = cachedGet(`/v1/orders/${orderId}`);
    return [`/resident/order/?id=${orderId}`, order && `${shortNumber(order)} ${goodsSummary(order)}`];
  }
  if (bookingId) {
    const booking = cachedGet(`/v1/bookings/${bookingId}`);
    return [
      `/resident/borrow/#/booking/${bookingId}`,
      booking && `${bookingTitle(booking)} · ${dayAndSpan(booking.start, booking.end)}`,
    ];
  }
  if (pickupId) {
    const pickup = cachedGet(`/v1/pickups/${pickupId}`);
    return [`/resident/away/#/pickup/${pickupId}`, pickup && pickupTitle(pickup)];
  }
  return weighInId ? ['/resident/away/#/history', texts.dropOff] : ['/resident/borrow/#/mine', texts.waitingList];
}

/**
 * @param {Change[]} changes the unread ones of one record, oldest first
 * @param {import('../../shared/render.js').Template} [after] stands at the end of the row
 * @param {boolean} [isBrief]
 */
export function notice(changes, after = nothing, isBrief = false) {
  const latest = changes[changes.length - 1];
  if (!latest) return nothing;
  const id = recordOf(latest);
  const [path, title = texts.changed] = subjectOf(latest);
  const text = (isBrief && headline(latest)) || changes.map(explain).join('\n');
  const read = () => {
    markRead(id);
    redraw();
  };
  return html`<a href=${path} @click=${() => markRead(id)}
      >${after === nothing ? icon('bell', 'faint') : nothing}
      <div class="grow" role="status">
        <p class="written">${text}</p>
        <b>${title}</b><span class="sr">${texts.details}</span>
      </div></a
    ><button class="plain" @click=${read}>${commonTexts.seen}</button>${after}`;
}

/** @param {{reason: string, note?: string}} refusal */
export const refusalLines = refusal =>
  html`${refusalSentences(refusal).map(text => (text ? html`<p>${text}</p>` : nothing))}`;

/**
 * @param {string} recordId
 * @param {Change[]} changes
 */
export function noteOnPage(recordId, changes) {
  markRead(recordId);
  return html`${changes.map(change =>
    change.data.reason !== 'available_again' &&
    (ON_THE_RECORD.has(change.type) || ON_THE_RECORD.has(change.data.reason))
      ? nothing
      : html`<p class="note">
          ${icon('bell')}<span>${explain(change)}<small class="line">${dayAndTime(change.time)}</small></span>
        </p>`,
  )}`;
}
