/// One day as a list: first what needs the keeper's action, then the bookings in time order.
import { now } from '../shared/api.js';
import { redraw, html, icon, live, loading, nothing, repeat } from '../shared/render.js';
import { linePlaceholder, lazyView } from '../shared/lazy.js';
import { scanButton } from '../shared/camera-scan.js';
import { isHomeService } from '../shared/features.js';
import { formatTime, localDate, formatDay, addDays, startOfDay, formatMoney, commonTexts } from '../shared/i18n.js';
import { resourceIllustration } from '../shared/resource-picture.js';
import { topDown } from '../shared/top-down.js';
import { heldDepositOf, isCashDeposit, isRunning } from './actions.js';
import { addToLoan, draft } from './desk/draft.js';
import { isLendable, isRenewable, normalizeText, unitsMatching, unitWithLabel } from './desk/shelf.js';
import { facilityState, isToolBooking, today, selectDay, bookingLabel } from './facility.js';
import { residentLabel } from './holder.js';
import { hasDamagedUnit, isReturnPending, toggleReturn } from './quick-return.js';
import { shortDay, relativeEnd, relativeTime } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */

const MAX_SHOWN = 60;
/** Loans that are due later need no action, and the search finds them. */
const MAX_SHOWN_LOANS = 20;
const HOUR = 3_600_000;
const ENDED_STATES = ['completed', 'expired', 'refused', 'cancelled', 'no_show'];

const lock = lazyView(() => import('./lock/lock.js'), linePlaceholder);
const desk = lazyView(() => import('./desk/loan.js'), linePlaceholder);
const visitCards = lazyView(() => import('./visits/card.js'), linePlaceholder);
const sections = topDown();

let search = '';
/** @type {Set<string>} the IDs of the long sections that the keeper has unfolded */
const unfolded = new Set();
let areEndedShown = false;

/**
 * The time of a booking's next event: its start, or its end once it has begun.
 * @param {Booking} booking
 */
const nextAt = booking =>
  Date.parse(
    ['in_use', 'overdue'].includes(booking.state) || ENDED_STATES.includes(booking.state) ? booking.end : booking.start,
  );

/** @param {number} at */
const timeOf = at =>
  localDate(at) === facilityState.day
    ? formatTime(at)
    : html`${shortDay(localDate(at))}<small class="line">${formatTime(at)}</small>`;

/**
 * Whether the booking is a visit for which a worker still has something to do.
 * @param {Booking} booking
 */
export const isOpenVisit = ({ visit, state, end }) =>
  Boolean(visit) &&
  (['confirmed', 'in_use', 'overdue'].includes(state) ||
    (state === 'no_show' && Boolean(visit?.assignedToCaller) && Date.parse(end) > now()));

/**
 * Returns the keeper's next action on a booking, and the view for it.
 * @param {Booking} booking
 * @returns {{path: string, text: string, isDue: boolean} | null}
 */
export function nextActionOf(booking) {
  const isTool = isToolBooking(booking);
  if (booking.state === 'requested') return { path: 'ask', text: texts.look, isDue: false };
  if (booking.visit) return isOpenVisit(booking) ? { path: 'visit', text: texts.look, isDue: false } : null;
  if (booking.state === 'overdue' || booking.state === 'in_use')
    return { path: 'back', text: isTool ? texts.takeBack : texts.finish, isDue: false };
  if (booking.state === 'no_show' && Date.parse(booking.end) > now())
    return { path: 'out', text: texts.revive, isDue: false };
  if (booking.state === 'confirmed')
    return Date.parse(booking.start) - now() < HOUR
      ? { path: 'out', text: isTool ? texts.handOut : texts.letInByKey, isDue: true }
      : { path: 'booking', text: texts.look, isDue: false };
  return null;
}

/**
 * Says what a pending return will do, or else links to the form for a return with a problem.
 * @param {Booking} booking
 */
function returnLine(booking) {
  const id = booking.bookingId;
  const deposit = heldDepositOf(booking);
  const isCash = isCashDeposit(booking);
  const describeRefund = isCash ? texts.handBackDeposit : texts.refunding;
  return isReturnPending(id) || isRunning(id)
    ? html`<small class="return-line ${isCash ? 'hot' : ''}" role="alert"
        >${deposit ? describeRefund(formatMoney(deposit)) : texts.allIsWell}</small
      >`
    : html`<span class="row-links"
        >${isRenewable(booking) ? html`<a class="return-line" href="#/renew/${id}">${texts.renew}</a>` : nothing}${
          booking.state === 'overdue' ? html`<a class="return-line" href="#/call/${id}">${texts.call}</a>` : nothing
        }<a class="return-line" href="#/damage/${id}">${texts.damageOrProblem}</a></span
      >`;
}

/**
 * @param {Booking} booking
 * @param {string} text
 */
const returnButton = (booking, text) =>
  html`<button class="button" ?disabled=${isRunning(booking.bookingId)} @click=${() => toggleReturn(booking)}>
    ${isRunning(booking.bookingId) ? commonTexts.sending : isReturnPending(booking.bookingId) ? commonTexts.undo : text}
  </button>`;

/** @param {Booking} booking */
function row(booking) {
  const next = nextActionOf(booking);
  const late = Math.max(1, Math.floor((now() - Date.parse(booking.end)) / 60_000));
  const detail =
    booking.state === 'overdue'
      ? html`<small class="hot">${residentLabel(booking)}${commonTexts.comma}${texts.late(late)}</small>`
      : booking.state === 'requested'
        ? html`<small
            >${booking.residentName ?? texts.resident}${commonTexts.comma}${relativeTime(booking.start)}${
              booking.decideBy ? html`<br />${texts.answerBy(relativeEnd(booking.decideBy))}` : nothing
            }</small
          >`
        : html`<small
            >${residentLabel(booking)}${
              isToolBooking(booking)
                ? ''
                : `${commonTexts.comma}${texts.until(relativeEnd(booking.end, facilityState.day))}`
            }</small
          >`;
  const isQuickReturn = next?.path === 'back' && !hasDamagedUnit(booking);
  const isWaiting = booking.state === 'overdue' || booking.state === 'requested';
  const resource = facilityState.resources.get(booking.lines[0]?.resourceId ?? '');
  return html`<li>
    ${isWaiting ? nothing : html`<time>${timeOf(nextAt(booking))}</time>`}${isWaiting && resource ? resourceIllustration(resource) : nothing}<span
      class="grow"
      ><b>${bookingLabel(booking)}</b>${detail}${
        booking.sign ? html`<small class="sign">${booking.sign}</small>` : nothing
      }${booking.delayed && !booking.visit ? html`<small class="hot">${texts.noUnitYet}</small>` : nothing}${
        booking.dueAtCounter
          ? html`<small class="hot">${texts.toPay(formatMoney(booking.dueAtCounter))}</small>`
          : nothing
      }${isQuickReturn ? returnLine(booking) : nothing}</span
    >
    ${
      isQuickReturn
        ? returnButton(booking, next.text)
        : next
          ? html`<a
              class="button ${next.isDue ? 'go' : ''}"
              href="#/${next.path}/${booking.bookingId}"
              aria-disabled=${isRunning(booking.bookingId) || nothing}
              >${isRunning(booking.bookingId) ? commonTexts.sending : next.text}</a
            >`
          : html`<a href="#/booking/${booking.bookingId}">${texts.states[booking.state]}</a>`
    }
  </li>`;
}

/** @param {Booking} booking */
const endedRow = booking =>
  html`<li class="over">
    <time>${timeOf(nextAt(booking))}</time
    ><span class="grow"><b>${bookingLabel(booking)}</b><small>${residentLabel(booking)}</small></span
    ><a href="#/booking/${booking.bookingId}">${texts.states[booking.state]}</a>
  </li>`;

/**
 * Matches the booking code, the resident's name or a unit's code.
 * @param {Booking} booking
 * @param {string} query
 */
const matchesSearch = (booking, query) =>
  normalizeText(booking.deskCode ?? '').startsWith(query) ||
  normalizeText(booking.residentName ?? '').includes(query) ||
  normalizeText(bookingLabel(booking)).includes(query);

/**
 * Whether a booking that can be handed out now is planned with this unit.
 * @param {Booking} booking
 * @param {string} unitId
 */
const isAboutToGet = (booking, unitId) =>
  Boolean(nextActionOf(booking)?.isDue) && booking.lines.some(line => line.units.some(unit => unit.unitId === unitId));

/**
 * Opens the next action of the booking that the search identifies, or lends the tool on the shelf that it names. A
 * scanner triggers it with Enter.
 */
function openSearchResult() {
  const query = normalizeText(search);
  if (!query) return;
  const active = [...facilityState.overdue, ...facilityState.requested, ...(facilityState.bookings ?? [])].filter(
    each => each.state === 'held' || nextActionOf(each),
  );
  const unit = unitWithLabel(search);
  if (unit?.holder) {
    search = '';
    const isWorker = isHomeService(facilityState.resources.get(unit.resourceId));
    location.hash = `#/${isWorker ? 'visit' : 'back'}/${unit.holder.bookingId}`;
    return;
  }
  const hits = active.filter(each => matchesSearch(each, query));
  const booking =
    active.find(each => normalizeText(each.deskCode ?? '') === query) ??
    (unit && isLendable(unit)
      ? active.find(each => !draft.units.length && isAboutToGet(each, unit.unitId))
      : hits.length === 1
        ? hits[0]
        : undefined);
  if (!booking && unit && isLendable(unit)) {
    search = '';
    addToLoan(unit.unitId);
  }
  const next = booking && nextActionOf(booking);
  if (!next) return;
  search = '';
  location.hash = `#/${next.path}/${booking.bookingId}`;
}

const searchForm = () =>
  html`<form
    class="find"
    role="search"
    @submit=${(/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
      event.preventDefault();
      openSearchResult();
      // The next scan replaces a code that found nothing.
      if (search) event.target.querySelector('input')?.select();
    }}
  >
    ${icon('key')}
    <input
      type="search"
      aria-label=${texts.find}
      placeholder=${texts.find}
      autocomplete="off"
      autocapitalize="characters"
      enterkeyhint="go"
      .value=${live(search)}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
        search = event.target.value;
        redraw();
      }}
    />${scanButton(code => {
      search = code;
      openSearchResult();
      redraw();
    })}
  </form>`;

export const dayNavigation = () =>
  html`<nav class="row days-row" aria-label=${texts.otherDays}>
    <a class="button square" href="#/day/${addDays(facilityState.day, -1)}" aria-label=${texts.dayBefore}
      >${icon('back')}</a
    >
    <input
      class="grow"
      type="date"
      aria-label=${texts.day}
      .value=${live(facilityState.day)}
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
        if (event.target.value) location.hash = `#/day/${event.target.value}`;
      }}
    />
    <a class="button square" href="#/day/${addDays(facilityState.day, 1)}" aria-label=${texts.dayAfter}
      >${icon('go')}</a
    >
    ${facilityState.day === today() ? nothing : html`<a class="button" href="#/">${commonTexts.today}</a>`}
  </nav>`;

/**
 * @param {string} title
 * @param {string} id
 * @param {Booking[]} bookings
 * @param {import('../shared/render.js').Template} [more]
 */
const section = (title, id, bookings, more = nothing) =>
  bookings.length
    ? html`<section class="stack" aria-labelledby=${id}>
        <h2 id=${id}>${title}</h2>
        <ul class="card list hours">
          ${repeat(bookings, each => each.bookingId, row)}
        </ul>
        ${more}
      </section>`
    : nothing;

/**
 * @param {string} title
 * @param {string} id
 * @param {Booking[]} bookings
 * @param {number} [most] the number of rows until the keeper asks for all
 */
function foldedSection(title, id, bookings, most = MAX_SHOWN) {
  if (unfolded.has(id) || bookings.length <= most) return section(title, id, bookings);
  const unfold = () => {
    unfolded.add(id);
    redraw();
  };
  return section(
    title,
    id,
    bookings.slice(0, most),
    html`<button @click=${unfold}>${texts.showAll(bookings.length)}</button>`,
  );
}

/**
 * Whether the deposit is still held although everything is back.
 * @param {Booking} booking
 */
const hasOpenDeposit = booking => booking.state === 'completed' && !!heldDepositOf(booking);

/**
 * @param {string} [day]
 * @param {import('../shared/render.js').Template} [links] shown below the list
 */
export function dayPage(day = today(), links = nothing) {
  selectDay(day);
  const query = normalizeText(search);
  const match = (/** @type {Booking} */ booking) => !query || matchesSearch(booking, query);
  const isToday = day === today();
  const needingAttention =
    isToday || query
      ? [
          ...facilityState.overdue.sort((a, b) => a.end.localeCompare(b.end)),
          ...facilityState.requested.sort((a, b) => (a.decideBy ?? a.start).localeCompare(b.decideBy ?? b.start)),
        ].filter(match)
      : [];
  const waiting = needingAttention.filter(each => !isOpenVisit(each));
  const ofDay = (facilityState.bookings ?? []).filter(match).sort((a, b) => nextAt(a) - nextAt(b));
  const bookings = ofDay.filter(each => !isOpenVisit(each));
  const visits = [...new Map([...needingAttention, ...ofDay].map(each => [each.bookingId, each])).values()].filter(
    isOpenVisit,
  );
  const end = startOfDay(addDays(day, 1));
  const open = bookings.filter(each => ['held', 'confirmed', 'in_use'].includes(each.state) && nextAt(each) < end);
  const toEnd = open.filter(each => each.state === 'in_use');
  const due = open.filter(each => each.state !== 'in_use');
  const out = bookings.filter(each => each.state === 'in_use' && nextAt(each) >= end);
  const withOpenDeposit = bookings.filter(hasOpenDeposit);
  const ended = bookings.filter(each => ENDED_STATES.includes(each.state) && !hasOpenDeposit(each));
  const clearSearch = () => {
    search = '';
  };
  const urgentLists = () => {
    // They load after the day's bookings, and would push those down.
    if (!facilityState.hasAllLists) loading.uses++;
    return html`${facilityState.unsent.length ? lock(({ unsentPart }) => unsentPart(facilityState.unsent)) : nothing}
    ${section(texts.waiting, 'waiting', waiting)}
    ${visits.length ? visitCards(({ visitsPart }) => visitsPart(visits)) : nothing}`;
  };
  const otherLists = () =>
    html`${
      withOpenDeposit.length
        ? html`<section class="stack" aria-labelledby="deposits">
            <h2 id="deposits">${texts.deposits}</h2>
            <ul class="card list">
              ${withOpenDeposit.map(
                each =>
                  html`<li>
                    <span class="grow"><b>${bookingLabel(each)}</b><small>${residentLabel(each)}</small></span
                    ><a class="button" href="#/booking/${each.bookingId}">${texts.look}</a>
                  </li>`,
              )}
            </ul>
          </section>`
        : nothing
    }
    ${section(toEnd.every(isToolBooking) ? texts.comingBack : texts.states.in_use, 'back', toEnd)}
    ${foldedSection(isToday ? texts.comingUp : formatDay(day), 'due', due)}
    ${
      facilityState.bookings === null || !(facilityState.hasAllLists || open.length)
        ? html`<div class="card">
            <p class="ghost"></p>
            <p class="ghost"></p>
          </div>`
        : open.length || waiting.length || visits.length || (query && (bookings.length || unitsMatching(query).length))
          ? nothing
          : html`<div class="card empty">
              ${icon(query ? 'search' : 'check')}
              <p><b>${query ? texts.nobodyFound : texts.nothingDue}</b></p>
              <p class="soft">${query ? texts.nobodyFoundWhy : texts.nothingDueYet}</p>
            </div>`
    }
    ${foldedSection(texts.outLonger, 'out', out, MAX_SHOWN_LOANS)}
    ${
      ended.length
        ? html`<details
            .open=${areEndedShown || !!query}
            @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ event) => {
              areEndedShown = event.target.open;
              redraw();
            }}
          >
            <summary>${texts.over(ended.length)}</summary>
            ${
              areEndedShown || query
                ? html`<ul class="card list hours">
                    ${repeat(ended.slice(0, 200), each => each.bookingId, endedRow)}
                  </ul>`
                : nothing
            }
          </details>`
        : nothing
    }
    ${links}${dayNavigation()}`;
  return html`<main class=${draft.units.length ? 'desk' : 'narrow'}>
    <div class="desk-column">
      ${searchForm()}${query && facilityState.units.size ? desk(({ shelfPart }) => shelfPart(query, clearSearch, [...needingAttention, ...ofDay])) : nothing}${draft.units.length ? desk(({ loanCard }) => loanCard()) : nothing}
    </div>
    <div class="desk-column">${sections(urgentLists, otherLists)}</div>
  </main>`;
}
