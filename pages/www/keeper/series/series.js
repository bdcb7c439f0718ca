/// The dates of a series, which the keeper takes cash for or cancels together.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { askToCancel } from '../../shared/desk/cancellation.js';
import { dialogView, isRunning, runAction } from '../../shared/forms.js';
import { commonTexts, errorMessage, formatMoney } from '../../shared/i18n.js';
import { linePlaceholder } from '../../shared/lazy.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { residentLabel } from '../holder.js';
import { bookingLabel, linkBooking, refresh, resourceName } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { spanText } from '../times.js';
import { texts } from './texts.js';

/** @type {(id: string) => import('../../shared/polling.js').Polled<import('../../types.js').BookingSeries>} */
const seriesOf = polledByKey(id => requestJson('GET', `/v1/booking-series/${id}`), 3);

/** @type {(id: string) => import('../../shared/polling.js').Polled<import('../../types.js').Booking>} */
const dateOf = polledByKey(id => requestJson('GET', `/v1/bookings/${id}`), 3);

/** @param {string} id */
const reload = id => Promise.all([seriesOf(id).reload(), refresh()]);

/** @param {string} id */
const takeCash = id =>
  runAction(
    'series',
    () =>
      requestWithRetry('POST', `/v1/booking-series/${id}/confirm`, { payment: { method: 'cash' } }).then(() =>
        reload(id),
      ),
    commonTexts.saved,
  );

/** @type {(id: string, bookingIds: string[]) => unknown} */
const cancel = (id, bookingIds) =>
  runAction('series', () =>
    askToCancel(texts.cancel, bookingIds, request =>
      requestWithRetry('POST', `/v1/booking-series/${id}/cancel`, request).then(() => reload(id)),
    ),
  );

/** @param {string} id */
export function seriesPage(id) {
  const { value: series, error } = seriesOf(id);
  if (!series)
    return html`<main class="narrow">
      ${error ? html`<p class="wrong" role="alert">${errorMessage(error)}</p>` : linePlaceholder()}
    </main>`;
  const next = series.occurrences.find(({ state }) => state === 'confirmed') ?? series.occurrences[0];
  const first = dateOf(next?.bookingId ?? '').value;
  const hasSubstitutes = series.occurrences.some(({ serviceId }) => serviceId !== next?.serviceId);
  // Replaces the date that was opened last, whose dialog would otherwise miss a payment or a cancellation.
  if (first) linkBooking(first);
  const openIds = series.occurrences.flatMap(({ state = '', bookingId = '' }) =>
    ['held', 'requested', 'confirmed'].includes(state) ? [bookingId] : [],
  );
  return html`<main class="narrow">
      <section class="card">
        <h2>${first ? bookingLabel(first) : texts.title}<small>${first ? residentLabel(first) : ''}</small></h2>
        <ul class="list">
          ${series.occurrences.map(
            each =>
              html`<li>
                <a class="grow" href="#/booking/${each.bookingId}"
                  ><b>${spanText(each)}</b
                  ><small class="line"
                    >${[hasSubstitutes && resourceName(each.serviceId ?? ''), each.state && keeperTexts.states[each.state]].filter(Boolean).join(' · ')}</small
                  ></a
                >${icon('go', 'faint')}
              </li>`,
          )}
        </ul>
      </section>
      ${series.due ? html`<button class="go big" ?disabled=${isRunning('series')} @click=${() => takeCash(id)}>${icon('till')}${texts.cashForAll(formatMoney(series.due))}</button>` : nothing}
      ${openIds.length ? html`<button ?disabled=${isRunning('series')} @click=${() => cancel(id, openIds)}>${texts.cancel}</button>` : nothing}
    </main>
    ${dialogView()}`;
}
