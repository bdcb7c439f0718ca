/// Sends a colleague to a visit, or to the rest of its series.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { isHomeService } from '../../shared/features.js';
import { formField, formValuesOf } from '../../shared/forms.js';
import { commonTexts, errorMessage, formatDay, localDate } from '../../shared/i18n.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { isRunning, runAction } from '../actions.js';
import { facilityState, refresh, resourceName } from '../facility.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

/** The visit whose colleagues are shown, and what its last attempt left undone. */
const choice = { bookingId: '', free: /** @type {string[] | undefined} */ (undefined), problem: '' };
addEventListener('hashchange', () => {
  choice.bookingId = '';
});

/**
 * @param {Booking} booking
 * @param {() => Promise<unknown>} work
 */
const act = ({ bookingId }, work) =>
  runAction(
    'substitute',
    () => {
      Object.assign(choice, { bookingId, problem: '' });
      return work();
    },
    failure => {
      choice.problem = errorMessage(failure);
    },
  );

/** @param {Booking} booking */
const findFree = booking =>
  act(booking, async () => {
    choice.free = undefined;
    const { resourceIds } = await requestJson('GET', `/v1/bookings/${booking.bookingId}/visit/substitute`);
    if (resourceIds.length) choice.free = resourceIds;
    else choice.problem = texts.noColleague;
  });

/**
 * @param {Booking} booking
 * @param {import('../../shared/forms.js').FormValues} answers
 * @param {() => Promise<unknown>} [done]
 */
const send = (booking, { resourceId = '', restOfSeries }, done) =>
  act(booking, async () => {
    choice.free = undefined;
    /** @type {{dates: {start: string, refused?: string}[]}} */
    const { dates } = await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/visit/substitute`, {
      resourceId,
      restOfSeries: Boolean(restOfSeries),
    });
    const refused = dates.filter(date => date.refused).map(({ start }) => formatDay(localDate(start)));
    const left = refused.length ? texts.cannotTake(resourceName(resourceId), refused.join(commonTexts.comma)) : '';
    choice.problem = left;
    await refresh();
    await done?.();
    // A list of affected visits no longer has this row.
    showToast((done && left) || texts.takes(resourceName(resourceId), dates.length - refused.length));
  });

/**
 * @param {Booking} booking
 * @param {() => Promise<unknown>} [done] runs after a colleague was sent
 */
export function substitutePart(booking, done) {
  const services = [...facilityState.resources.values()].filter(each => isHomeService(each) && !each.retired);
  if (!booking.visit || booking.state !== 'confirmed' || services.length < 2 || facilityState.isOperator)
    return nothing;
  const { free, problem } = choice.bookingId === booking.bookingId ? choice : { free: undefined, problem: '' };
  return html`${
    free
      ? html`<form
          class="stack substitute"
          @submit=${(/** @type {SubmitEvent} */ event) => send(booking, formValuesOf(event), done)}
        >
          ${formField({ name: 'resourceId', label: texts.colleague, hint: texts.substituteMeans, kind: 'choice', options: free.map(id => [id, resourceName(id)]) })}
          ${booking.seriesId ? formField({ name: 'restOfSeries', label: texts.restOfSeries, kind: 'tick' }) : nothing}
          <button class="go" ?disabled=${isRunning('substitute')}>${texts.send}</button>
        </form>`
      : html`<button ?disabled=${isRunning('substitute')} @click=${() => findFree(booking)}>
          ${texts.sendColleague}
        </button>`
  }${problem ? html`<p class="wrong substitute" role="alert">${icon('warn')}${problem}</p>` : nothing}`;
}
