/// The parts of a confirmed or running booking's page: its header, its one code, and what to do next.
import { ApiError, requestWithRetry, now } from '../../shared/api.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { isCareSlot, isStall } from '../../shared/features.js';
import { mapAppDialog, directionsButton } from '../../shared/directions.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { sign } from '../../shared/signs.js';
import { addDays, localDate, startOfDay, formatCode, formatMoney, commonTexts } from '../../shared/i18n.js';
import { tryAction, actionState } from '../shared/action.js';
import { me } from '../shared/frame.js';
import { cachedGet, refresh, loadErrorOf, withData } from '../shared/cache.js';
import { dayAndSpan, dayAndEnd, dayAndTime } from '../shared/time-text.js';
import { withWalk } from './about.js';
import { saveCalendarFile } from './calendar-file.js';
import { mayHaveKeypad, opensLock } from './code-kind.js';
import { pictureOf } from './listing/listing.js';
import { bookingSummary, stateText } from './my-bookings.js';
import { useFacilityClock } from './time-picker.js';
import { MINUTE, openings } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Facility} Facility */
/** @typedef {import('../../types.js').AccessCode} AccessCode */

/** @param {Booking} booking */
const accessPath = booking => `/v1/bookings/${booking.bookingId}/access-code`;

/**
 * A booking that is paid at the counter has no code until it is paid, and not every visit needs one.
 * @param {Booking} booking
 */
const hasAccess = ({ visit, dueAtCounter }) => (visit ? visit.needsCode : !dueAtCounter);

/**
 * @param {Booking} booking
 * @returns {AccessCode | undefined} undefined while loading, and if there is no code
 */
export const accessOf = booking => (hasAccess(booking) ? cachedGet(accessPath(booking)) : undefined);

/**
 * @param {Booking} booking
 * @returns {(import('../../types.js').Resource | undefined)[]}
 */
const resourcesOf = booking => booking.lines.map(line => cachedGet(`/v1/resources/${line.resourceId}`));

/** @param {Booking} booking */
const isLoan = booking => resourcesOf(booking).some(resource => resource?.kind === 'items' && !isStall(resource));

/**
 * Whether the rooms are used without staff, so that the booking starts by itself.
 * @param {Booking} booking
 */
const isUnstaffed = booking =>
  resourcesOf(booking).every(resource => resource?.kind === 'room' && resource.rules.selfService);

/**
 * Whether every request for these parts has ended. The page waits for that, so that it does not jump.
 * @param {Booking} booking
 */
export const hasLoaded = booking =>
  [
    `/v1/facilities/${booking.facilityId}`,
    ...booking.lines.map(line => `/v1/resources/${line.resourceId}`),
    ...(hasAccess(booking) ? [accessPath(booking)] : []),
  ]
    .map(path => cachedGet(path) ?? loadErrorOf(path))
    .every(Boolean);

/** @param {Booking} booking */
export function bookedHeader(booking) {
  const [resource] = resourcesOf(booking);
  const people = booking.people > 1 ? ` · ${texts.people(booking.people)}` : '';
  return html`<header class="done-head">
    <div class="row">
      <span class="badge">${icon('check')}</span>
      <h1 class="grow" tabindex="-1">${stateText(booking)}</h1>
      <a class="button plain" href="#/">${texts.done}</a>
    </div>
    <div class="row">
      ${resource ? pictureOf(resource, 'medium') : nothing}<span class="grow"
        ><b class="cost">${dayAndSpan(booking.start, booking.end)}</b
        ><span class="line">${bookingSummary(booking)}${people}</span></span
      >
    </div>
  </header>`;
}

/** @param {Booking} booking */
const openDoor = booking =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/open`);
    showToast(texts.doorOpen);
    refresh();
  });

/**
 * @param {string} title
 * @param {string} code
 * @param {import('../../shared/render.js').Template} hint
 * @param {import('../../shared/render.js').Template} [more]
 */
export const card = (title, code, hint, more = nothing) =>
  html`<section class="card thecode" aria-labelledby="code">
    <h2 id="code">${title}</h2>
    <p class="digits">${code}</p>
    <small>${hint}<br />${texts.alsoInCodes}</small>${more}
  </section>`;

/**
 * @param {Booking} booking
 * @param {AccessCode} access
 */
const doorCodeCard = (booking, access) =>
  card(
    commonTexts.codes.door,
    formatCode(access.code),
    texts.valid(dayAndSpan(access.validFrom, access.validUntil)),
    html`${
      access.offlineCode
        ? html`<p><small>${texts.ifLockRefuses}</small><b class="say">${access.offlineCode}</b></p>`
        : nothing
    }${
      Date.parse(access.validFrom) <= now() && access.locks?.length && !me.isAgent
        ? html`<button class="go" ?disabled=${actionState.isBusy} @click=${() => openDoor(booking)}>
            ${icon('lock')}${texts.openDoor}
          </button>`
        : nothing
    }`,
  );

/** @param {Booking} booking */
function deskHint(booking) {
  /** @type {Facility | undefined} */
  const facility = booking.byDays && cachedGet(`/v1/facilities/${booking.facilityId}`);
  const closing = facility && openings(facility.hours, useFacilityClock(facility), localDate(booking.start)).pop()?.[1];
  if (closing && booking.state === 'confirmed')
    return texts.arriveBy(dayAndEnd(Math.min(closing, startOfDay(addDays(localDate(booking.start), 1)) - MINUTE)));
  const waits = Math.min(...resourcesOf(booking).map(resource => resource?.rules.noShowMinutes ?? 30));
  return booking.state === 'confirmed'
    ? texts.arriveBy(dayAndEnd(Math.min(Date.parse(booking.start) + waits * 60_000, Date.parse(booking.end))))
    : texts.atDesk;
}

/** @param {Booking} booking */
export function codeCard(booking) {
  if (booking.dueAtCounter) {
    const deposit = booking.charges?.deposit;
    const payHint = deposit?.amount ? texts.withDeposit(formatMoney(deposit)) : texts.payOnArrival;
    return card(
      texts.payAtCounter(formatMoney(booking.dueAtCounter)),
      booking.deskCode ?? '',
      html`${payHint}<br />${deskHint(booking)}`,
    );
  }
  const access = accessOf(booking);
  if (!access)
    return loadErrorOf(accessPath(booking)) instanceof ApiError
      ? html`<p class="note">${icon('key')}<span>${commonTexts.problems.no_access_code}</span></p>`
      : withData(accessPath(booking), () => nothing);
  if (opensLock(access) || !booking.deskCode) return doorCodeCard(booking, access);
  // The server does not know which boxes and doors have a keypad that checks the door code.
  const keypad = isLoan(booking) ? texts.selfService : mayHaveKeypad(resourcesOf(booking)) && texts.atKeypad;
  const folded = keypad
    ? html`<details class="exact">
        <summary>${keypad}</summary>
        <p><small>${commonTexts.codes.door}</small><b class="say">${formatCode(access.code)}</b></p>
      </details>`
    : nothing;
  return isUnstaffed(booking) ? folded : card(commonTexts.codes.booking, booking.deskCode, deskHint(booking), folded);
}

/**
 * @param {Booking} booking
 * @param {Facility} facility
 * @returns {[string, string][]} each step's title and detail
 */
function steps(booking, facility) {
  const access = accessOf(booking);
  const resources = resourcesOf(booking);
  const end = dayAndEnd(booking.end);
  const isAttended = resources.some(resource => isStall(resource) || isCareSlot(resource));
  /** @type {[string, string][]} */
  const all = [
    [texts.goTo(nameOf(facility)), withWalk(addressOf(facility), facility)],
    access && opensLock(access)
      ? [texts.enterCode, texts.orUnlock(dayAndTime(access.validFrom))]
      : [isUnstaffed(booking) ? '' : texts.showCode, isLoan(booking) ? texts.keeperHandsOut : ''],
    [
      isLoan(booking) ? texts.returnBy(end) : isAttended ? texts.endsAt(end) : texts.leaveBy(end),
      booking.charges?.deposit.amount ? texts.depositAfterCheck : '',
    ],
  ];
  return booking.state === 'in_use' ? all.slice(2) : all.filter(([title]) => title);
}

/** @param {Booking} booking */
export const nextSteps = booking =>
  withData(
    `/v1/facilities/${booking.facilityId}`,
    (/** @type {Facility} */ facility) =>
      html`<div class="actions">
          <button
            class="go"
            data-needs-browser
            @click=${() =>
              saveCalendarFile(
                booking,
                bookingSummary(booking),
                [nameOf(facility), addressOf(facility)].filter(Boolean).join(', '),
              )}
          >
            ${sign('calendar')}${texts.addToCalendar}</button
          >${directionsButton(facility.location, nameOf(facility))}
        </div>
        <section class="card tight" aria-labelledby="next">
          <h2 id="next">${texts.whatNext}</h2>
          <ol class="list todo">
            ${steps(booking, facility).map(
              ([title, detail], at) =>
                html`<li>
                  <span class="number" aria-hidden="true">${at + 1}</span
                  ><span class="grow"><b>${title}</b><small>${detail}</small></span>
                </li>`,
            )}
          </ol>
        </section>
        ${mapAppDialog()}`,
  );
