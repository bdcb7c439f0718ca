/// One room or tool: its free times, equipment, rules and price, above the button that books it.
import { logIn, now } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { isHomeService, isStall } from '../../shared/features.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { localDate, formatMoney, commonTexts } from '../../shared/i18n.js';
import { rateList } from '../../shared/rates/rates.js';
import { actionState, actionError } from '../shared/action.js';
import { numberStepper } from '../shared/form.js';
import { goTo, me } from '../shared/frame.js';
import { cachedGet, loadErrorOf, withData } from '../shared/cache.js';
import { dayAndSpan, dayAndTime, timeSpan } from '../shared/time-text.js';
import { NO_LIMIT, aboutParts, part, placePart, withWalk } from './about.js';
import { bookButton, costs, priceBill, refundTerms, suggestedSpans } from './book.js';
import { pictureOf, priceText } from './listing/listing.js';
import { dayPicker } from './loan/days.js';
import { selectionAfter, timePicker, useFacilityClock } from './time-picker.js';
import { MINUTE, defaultDuration, openings } from './times.js';
import { datesOf, repeatPart, seriesButton } from './weekly/repeat.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Facility} Facility */
/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('./time-picker.js').UrlSelection} Selection */
/** @typedef {import('../shared/frame.js').View} View */

const MAX_UNITS = 20;

const membership = lazyView(
  () => import('./membership.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** @typedef {ReturnType<typeof import('./visit/form.js').visitForm>} VisitForm */

const visitForms = lazyView(
  () => import('./visit/form.js'),
  () => /** @type {VisitForm | undefined} */ (undefined),
);

/** The resource whose free times have loaded once. Until then nothing is drawn below them, so that nothing jumps. */
let settledId = '';

/**
 * The most people in a room, or the most units of a tool.
 * @param {Resource} resource
 */
const maxCount = ({ kind, rules, units }) =>
  kind === 'items'
    ? Math.min(rules.perResident ?? MAX_UNITS, units.filter(unit => !unit.retired).length)
    : (rules.capacity ?? NO_LIMIT);

/**
 * @param {Resource} resource
 * @param {Facility} facility
 */
function heading(resource, facility) {
  const open = openings(facility.hours, useFacilityClock(facility), localDate(now()));
  const facts = [
    resource.kind === 'room' && maxCount(resource) < NO_LIMIT && texts.capacity(maxCount(resource)),
    open.length
      ? texts.openToday(open.map(([from, until]) => timeSpan(from, until)).join(texts.comma))
      : texts.closedToday,
  ];
  return html`<div>
    <div class="title">
      <h1 class="say" tabindex="-1">${nameOf(resource)}</h1>
      <span class="cost">${priceText(resource)}</span>
    </div>
    <p class="soft">${isHomeService(resource) ? nameOf(facility) : withWalk(nameOf(facility), facility)}</p>
    <p class="soft">${facts.filter(Boolean).join(' · ')}</p>
  </div>`;
}

/**
 * Offers the next free times after another resident took the chosen one.
 * @param {Selection} selection
 */
const nextFreeTimes = selection =>
  suggestedSpans().length
    ? html`<div class="pair times">
        ${suggestedSpans().map(
          ([start = 0, end = 0]) =>
            html`<button
              @click=${() => {
                actionState.error = null;
                selection.set({ day: localDate(start), start, minutes: (end - start) / MINUTE });
              }}
            >
              ${dayAndSpan(start, end)}
            </button>`,
        )}
      </div>`
    : nothing;

/**
 * @param {import('./book.js').Wish} wish
 * @param {Selection} selection
 * @param {() => void} beforeLogin
 * @param {import('../../shared/render.js').Template} [firstStep] replaces the button that books
 */
function dock(wish, selection, beforeLogin, firstStep) {
  const { deposit } = costs(wish, datesOf(wish));
  const [terms] = wish.time.isFree ? refundTerms(wish.resource, wish.time.start) : [];
  return html`<footer class="dock">
    <p class="title" role="status">
      <b>${dayAndSpan(wish.time.start, wish.time.end)}</b>${
        deposit.amount && wish.time.isFree ? html`<small>${texts.inclDeposit(formatMoney(deposit))}</small>` : nothing
      }
    </p>
    ${terms ? html`<p class="soft">${terms}</p>` : nothing}${actionError()}${wish.time.loan ? nothing : nextFreeTimes(selection)}${firstStep ?? (datesOf(wish) > 1 ? seriesButton(wish) : bookButton(wish, beforeLogin))}
  </footer>`;
}

/** @param {Resource} tool */
function overdueNote({ units }) {
  const times = units.flatMap(unit => unit.bookableFrom ?? []);
  return times[0]
    ? html`<p class="note">${icon('clock')}<span>${texts.unitsOverdue(times.length, dayAndTime(times[0]))}</span></p>`
    : nothing;
}

/**
 * @param {Resource} resource
 * @param {Facility} facility
 * @returns {Pick<View, 'content' | 'footer'>}
 */
function bookingForm(resource, facility) {
  const selection = selectionAfter(`thing/${resource.resourceId}`);
  const most = maxCount(resource);
  const count = Math.max(1, Math.min(most, selection.count));
  const [people, quantity] = resource.kind === 'items' ? [1, count] : [count, 1];
  const { view, isLoading, time, choice, day } = (resource.rules.loanDays ? dayPicker : timePicker)({
    resource,
    facility,
    selection,
    quantity,
  });
  const isVisit = isHomeService(resource);
  const home = isVisit ? visitForms(({ visitForm }) => visitForm(resource, facility)) : undefined;
  const isReady = !isVisit || Boolean(home);
  if (!isLoading && isReady) settledId = resource.resourceId;
  const wish = {
    resource,
    people,
    quantity,
    visit: home?.request,
    minutes: choice?.minutes ?? defaultDuration(resource.rules),
  };
  const bill = priceBill({ ...wish, time, day }, time && datesOf({ ...wish, time }));
  const below = () =>
    html`${home?.view ?? nothing}${
      most > 1 && most < NO_LIMIT
        ? numberStepper(
            home?.countLabel ?? texts.howMany[resource.kind === 'items' ? 'quantity' : 'people'],
            count,
            1,
            most,
            next => selection.set({ count: next }),
            { less: texts.oneLess, more: texts.oneMore },
          )
        : nothing
    }${time && !time.loan ? repeatPart({ ...wish, time }) : nothing}${aboutParts(resource)}${bill === nothing && !resource.pricing?.rates ? nothing : part(texts.price, html`${rateList(resource.pricing)}${bill}`)}${home?.provider ?? placePart(facility)}`;
  return {
    content: html`${heading(resource, facility)}${
      resource.rules.groups?.length ? membership(loaded => loaded.membershipCard(resource)) : nothing
    }${overdueNote(resource)}${view}${settledId === resource.resourceId ? below() : nothing}`,
    // A visit has no waiting list.
    footer:
      time && isReady && (time.isFree || !isVisit)
        ? dock({ ...wish, time }, selection, () => selection.set({ ...choice }), home?.firstStep)
        : nothing,
  };
}

/**
 * @param {string} id
 * @returns {View}
 */
export function resourceView(id) {
  const path = `/v1/resources/${id}`;
  /** @type {Resource | undefined} */
  const resource = cachedGet(path);
  const facilityPath = resource && `/v1/facilities/${resource.facilityId}`;
  /** @type {Facility | undefined} */
  const facility = facilityPath && cachedGet(facilityPath);
  // A stall is booked for a whole date of its market.
  if (resource && isStall(resource)) goTo(`market/${resource.facilityId}`, true);
  const title = resource ? nameOf(resource) : texts.borrow;
  if (resource?.retired)
    return {
      title,
      back: '#/',
      content: html`<p class="note">${icon('lock')}<span>${commonTexts.problems.resource_retired}</span></p>`,
    };
  if (!resource || !facility) {
    const missing = facilityPath ?? path;
    return {
      title,
      back: '#/',
      key: 'blank',
      header: loadErrorOf(missing) ? undefined : nothing,
      content: html`${withData(missing, () => nothing)}${
        loadErrorOf(path) && !me.id
          ? html`<button @click=${() => logIn(true)}>${texts.logInForGroups}</button>`
          : nothing
      }`,
    };
  }
  return {
    title,
    header: html`<header class="cover">
      ${pictureOf(resource, 'scene')}<a
        class="button square"
        href=${isHomeService(resource) ? '#/visits' : '#/'}
        aria-label=${commonTexts.back}
        >${icon('back')}</a
      >${helpLink()}
    </header>`,
    ...bookingForm(resource, facility),
  };
}
