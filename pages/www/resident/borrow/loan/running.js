/// Shows the resident's loans that are due first, and the facilities' records that have their phone number.
import { nameOf } from '../../../shared/names.js';
import { html, nothing } from '../../../shared/render.js';
import { resourceIllustration } from '../../../shared/resource-picture.js';
import { cachedFullList, cachedGet } from '../../shared/cache.js';
import { me } from '../../shared/frame.js';
import { dayAndEnd } from '../../shared/time-text.js';
import { openBookingsPath } from '../../shared/under-way.js';
import { linkCards } from './link.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Booking} Booking */

const SHOWN_LOANS = 2;

/** @param {Booking} loan */
function card({ bookingId, lines, state, end }) {
  const toolId = lines[0]?.resourceId;
  /** @type {import('../../../types.js').Resource | undefined} */
  const tool = cachedGet(`/v1/resources/${toolId}`);
  if (!tool) return nothing;
  const isRenewable = state === 'in_use' && Boolean(tool.rules.renewals);
  return html`<section class="card snug row">
    ${resourceIllustration(tool)}<span class="grow"
      ><b>${texts.borrowed(nameOf(tool))}</b
      ><small class="line ${state === 'overdue' ? 'hot' : ''}">${texts.due(dayAndEnd(end))}</small></span
    ><a class="button" href="#/booking/${bookingId}">${isRenewable ? texts.renew : texts.look}</a>
  </section>`;
}

export function loansPart() {
  const links = me.isAgent ? [] : (cachedGet('/v1/borrower-links')?.items ?? []);
  /** @type {Booking[]} */
  const bookings = cachedFullList(openBookingsPath());
  const loans = bookings
    .filter(({ byDays, state }) => byDays && ['in_use', 'overdue'].includes(state))
    .sort((a, b) => a.end.localeCompare(b.end));
  return html`${links.length ? linkCards(links) : nothing}${loans.slice(0, SHOWN_LOANS).map(card)}`;
}
