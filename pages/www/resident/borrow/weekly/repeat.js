/// Booking the chosen time every week until a date.
import { now, requestWithRetry } from '../../../shared/api.js';
import { addDays, commonTexts, formatLongDay, formatMoney, localDate } from '../../../shared/i18n.js';
import { html, nothing, redraw } from '../../../shared/render.js';
import { weeklyCount, weeklyRule } from '../../../shared/weekly.js';
import { actionState, tryAction } from '../../shared/action.js';
import { refresh } from '../../shared/cache.js';
import { consentNote, recordConsent } from '../../shared/consent.js';
import { goTo, me } from '../../shared/frame.js';
import { bookingRequest, costs } from '../book.js';
import { texts } from './texts.js';

/** @typedef {import('../book.js').Wish} Wish */
/** @typedef {import('../../../types.js').BookingSeries} Series */

const USUAL_WEEKS = 4;

/** The last day that the resident chose for a resource; empty while the booking does not repeat. */
const choice = { resourceId: '', until: '', weeks: 1 };

/** @type {Map<string, Series['occurrences']>} the dates that could not be booked, by series; only its creation lists them */
export const skippedDates = new Map();

/** @param {Wish} wish */
const lastDay = ({ resource }) => addDays(localDate(now()), resource.rules.horizonDays ?? 60);

/** @param {Wish} wish */
export function datesOf(wish) {
  const until = choice.resourceId === wish.resource.resourceId && wish.time.isFree ? choice.until : '';
  return weeklyCount(localDate(wish.time.start), until < lastDay(wish) ? until : lastDay(wish), choice.weeks);
}

/** @param {Wish} wish */
export function repeatPart(wish) {
  const { resourceId } = wish.resource;
  const first = localDate(wish.time.start);
  const last = lastDay(wish);
  if (!me.id || !wish.time.isFree || addDays(first, 7) > last) return nothing;
  const isOn = choice.resourceId === resourceId;
  const usual = addDays(first, 7 * (USUAL_WEEKS - 1));
  const choose = (/** @type {Partial<typeof choice>} */ next) => {
    Object.assign(choice, next);
    redraw();
  };
  return html`<label class="tick"
      ><input
        type="checkbox"
        .checked=${isOn}
        @change=${() => choose({ resourceId: isOn ? '' : resourceId, until: usual < last ? usual : last, weeks: 1 })}
      /><span>${texts.repeat}</span></label
    >
    ${isOn && addDays(first, 14) <= last ? html`<label class="tick"><input type="checkbox" .checked=${choice.weeks > 1} @change=${() => choose({ weeks: choice.weeks > 1 ? 1 : 2 })} /><span>${texts.fortnightly}</span></label>` : nothing}
    ${isOn ? html`<label class="field">${texts.until}<small>${texts.latest(formatLongDay(last))}</small><input type="date" min=${addDays(first, 7)} max=${last} .value=${choice.until} @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => choose({ resourceId, until: target.value })} /></label>` : nothing}`;
}

/** @param {Wish} wish */
const hold = wish =>
  tryAction(async () => {
    await recordConsent();
    /** @type {Series} */
    const { seriesId, occurrences } = await requestWithRetry('POST', '/v1/booking-series', {
      booking: bookingRequest(wish),
      recurrence: weeklyRule(datesOf(wish), choice.weeks),
    });
    skippedDates.set(
      seriesId,
      occurrences.filter(each => each.refused),
    );
    choice.resourceId = '';
    refresh('/v1/bookings?');
    goTo(`series/${seriesId}`);
  });

/** @param {Wish} wish */
export function seriesButton(wish) {
  const { total } = costs(wish, datesOf(wish));
  const label = actionState.isBusy ? commonTexts.sending : (total.amount ? texts.hold : texts.book)(datesOf(wish));
  return html`<button class="go big" ?disabled=${actionState.isBusy} @click=${() => hold(wish)}>
      <span class=${total.amount ? 'grow' : ''}>${label}</span> ${total.amount ? formatMoney(total) : ''}</button
    >${consentNote()}`;
}
