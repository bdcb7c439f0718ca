/// One booking's refunds and corrections, and the way to reach its resident.
import { requestJson } from '../shared/api.js';
import { remediesCards, remedy } from '../shared/desk/remedies.js';
import { texts as deskTexts } from '../shared/desk/texts.js';
import { dialogView } from '../shared/forms.js';
import { commonTexts } from '../shared/i18n.js';
import { linePlaceholder } from '../shared/lazy.js';
import { html, icon } from '../shared/render.js';
import { reportDamage } from './actions.js';
import { bookingDetails } from './booking.js';
import { bookingLabel, bookingOf, facilityState, refresh, replaceBooking } from './facility.js';
import { texts } from './texts.js';

/** @param {string} id */
const linkTo = id => `#/fix/${id}`;

/** @param {string} id */
export function remediesPage(id) {
  const booking = bookingOf(id);
  if (!booking || !facilityState.profile) return html`<main class="narrow">${linePlaceholder()}</main>`;
  /** @type {import('../shared/desk/remedies.js').Desk} */
  const desk = {
    booking,
    resources: booking.lines.flatMap(line => facilityState.resources.get(line.resourceId) ?? []),
    zone: facilityState.profile.zone,
    linkTo,
    async changed(next) {
      if (next && next.bookingId !== id) location.hash = linkTo(next.bookingId);
      replaceBooking(await requestJson('GET', `/v1/bookings/${id}`));
      await refresh();
    },
  };
  const damage =
    !booking.visit &&
    ['in_use', 'overdue', 'completed'].includes(booking.state) &&
    remedy(
      desk,
      deskTexts.damage,
      deskTexts.damageMeans,
      ({ description = '' }) => reportDamage(booking, { description }).then(() => undefined),
      [{ name: 'description', label: deskTexts.description, kind: 'long', max: 1000 }],
    );
  return html`<main class="narrow">
      <p><a class="button plain" href="#/booking/${id}">${icon('back')}${commonTexts.back}</a></p>
      <section class="card">
        <h2>${bookingLabel(booking)}<small>${texts.states[booking.state]}</small></h2>
        ${bookingDetails(booking)}
      </section>
      ${remediesCards(desk, [damage])}
    </main>
    ${dialogView()}`;
}
