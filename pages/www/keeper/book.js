/// Booking a room, tool, care slot or visit for a resident, with the resident's consent.
import { WallClock, allTimes, defaultDuration, timeAt } from '../resident/borrow/times.js';
import { freeLengths } from '../resident/borrow/slots.js';
import { ApiError, requestJson, requestWithRetry, now } from '../shared/api.js';
import { texts } from '../shared/care/texts.js';
import { isHomeService } from '../shared/features.js';
import { formValuesOf, formField } from '../shared/forms.js';
import { redraw, html, nothing, repeat, modal, showToast } from '../shared/render.js';
import { lazyView, linePlaceholder } from '../shared/lazy.js';
import { polledByKey } from '../shared/polling.js';
import { nameOf } from '../shared/names.js';
import { formatTime, addDays, errorMessage, commonTexts } from '../shared/i18n.js';
import { isRunning, runAction } from './actions.js';
import { facilityState, refresh } from './facility.js';
import { memberName } from './care/members.js';
import { texts as deskTexts } from './desk/texts.js';
import { texts as keeperTexts } from './texts.js';
import { weeklyCount, weeklyRule } from '../shared/weekly.js';
import { texts as seriesTexts } from './series/texts.js';
import { relativeTime } from './times.js';

/** @typedef {{residentId: string, name?: string, number?: string}} Resident */
/** @typedef {import('../types.js').Resource} Resource */
/** @typedef {{residents: Resident[], takesNew?: boolean, isNew?: boolean, find?: import('../shared/forms.js').FindOptions, resources: Resource[], resourceId: string, day: string, start: string, isUnlimited: boolean, error: string, visit?: ReturnType<typeof import('./visits/address.js').visitFields>}} Draft */

const read = polledByKey(path => requestJson('GET', path), 15);
const visitAddress = lazyView(() => import('./visits/address.js'), linePlaceholder);

/** @type {Draft | null} */
let draft = null;
addEventListener('hashchange', () => {
  draft = null;
});

/** @param {Pick<Draft, 'residents' | 'takesNew' | 'find' | 'resources' | 'day'> & {resourceId?: string}} choices */
export function beginBooking(choices) {
  draft = { isNew: !choices.residents.length, resourceId: '', start: '', isUnlimited: false, error: '', ...choices };
  redraw();
}

const iso = (/** @type {number} */ at) => new Date(at).toISOString();

/**
 * @param {object} booking the first date
 * @param {number} dates
 * @param {number} weeks between two dates
 */
async function bookSeries(booking, dates, weeks) {
  /** @type {import('../types.js').BookingSeries} */
  const { seriesId, occurrences } = await requestWithRetry('POST', '/v1/booking-series', {
    booking,
    recurrence: weeklyRule(dates, weeks),
  });
  await requestWithRetry('POST', `/v1/booking-series/${seriesId}/confirm`, { payAtCounter: true });
  const skipped = occurrences.filter(each => each.refused).length;
  if (skipped) showToast(seriesTexts.skipped(skipped));
  refresh().catch(() => {});
  location.hash = `#/series/${seriesId}`;
}

/**
 * Adds a borrower, who stays chosen if the booking is refused.
 * @param {Draft} current
 * @param {import('../shared/forms.js').FormValues} answers
 * @returns {Promise<Resident>}
 */
async function addBorrower(current, { name, phone }) {
  const borrower = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/borrowers`, {
    name,
    phone: phone || undefined,
  });
  Object.assign(current, { residents: [borrower], isNew: false, takesNew: false });
  return borrower;
}

const newBorrowerFields = () =>
  html`<div class="pair">
    ${formField({ name: 'name', label: commonTexts.name, max: 120 })}${formField({ name: 'phone', label: deskTexts.phone, kind: 'tel', max: 40, isOptional: true })}
  </div>`;

/** The keeper types any times, instead of choosing from those that residents may book. */
const anyTimeFields = () =>
  html`<div class="pair">
      ${formField({ name: 'from', label: keeperTexts.moveStart, kind: 'time' })}${formField({ name: 'to', label: keeperTexts.moveEnd, kind: 'time' })}
    </div>
    ${formField({ name: 'lastDay', label: seriesTexts.endDay, kind: 'date', isOptional: true })}`;

/**
 * @param {Draft} current
 * @param {Resource} slot
 * @param {import('../shared/forms.js').FormValues} answers
 * @param {string} freeTimes the API path of the slot's free times
 */
const book = (current, slot, answers, freeTimes) =>
  runAction(
    'care',
    async () => {
      const { residentId, start, end, from, lastDay, to, until = '', by } = answers;
      const isVisit = isHomeService(slot);
      const resident = current.isNew
        ? await addBorrower(current, answers)
        : (current.residents.find(each => each.residentId === residentId) ?? current.residents[0]);
      const wall = new WallClock(facilityState.profile?.zone ?? 'UTC');
      const request = {
        residentId: resident?.residentId,
        residentName: resident?.name,
        consent: { by, at: iso(now()) },
        start: iso(current.isUnlimited ? wall.at(current.day, from) : Number(start)),
        end: iso(current.isUnlimited ? wall.at(lastDay || current.day, to) : Number(end)),
        lines: [{ resourceId: slot.resourceId }],
        overrideLimits: current.isUnlimited || undefined,
        visit: isVisit ? await current.visit?.read(answers) : undefined,
      };
      const weeks = answers.fortnightly ? 2 : 1;
      const dates = weeklyCount(current.day, until, weeks);
      if (dates > 1) return bookSeries(request, dates, weeks);
      const { bookingId, charges } = await requestWithRetry('POST', '/v1/bookings', request);
      read(freeTimes).reload();
      const booking = await requestWithRetry(
        'POST',
        `/v1/bookings/${bookingId}/confirm`,
        charges ? { payAtCounter: true } : {},
      );
      refresh().catch(() => {});
      draft = null;
      // A resident who stands at the desk can pay at once.
      if (charges && !isVisit && by === 'in_person') location.hash = `#/booking/${bookingId}`;
      else if (booking.state === 'requested') location.hash = `#/ask/${bookingId}`;
      else {
        showToast(texts.booked(booking.deskCode));
        if (!facilityState.week) location.hash = `#/day/${current.day}`;
      }
    },
    failure => {
      current.error =
        failure instanceof ApiError && failure.code === 'weekly_limit_reached'
          ? texts.limitReached
          : errorMessage(failure);
      read(freeTimes).reload();
    },
  );

/**
 * @param {string} label
 * @param {string} name
 * @param {[number, string][]} options
 * @param {number} chosen
 */
const timeSelect = (label, name, options, chosen) =>
  html`<label class="field"
    >${label}<select name=${name}>
      ${repeat(
        options,
        ([value]) => value,
        ([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
      )}
    </select></label
  >`;

/**
 * The free starts of a day, and the free ends for the chosen start.
 * @param {Draft} current
 * @param {import('../resident/borrow/slots.js').Query} query
 * @returns {import('../shared/render.js').Template | undefined} undefined if nothing is free
 */
function timeFields(current, query) {
  const starts = allTimes({ ...query, minutes: query.rules.minMinutes }, current.day).map(time => time.start);
  const start = starts.find(each => each === Number(current.start)) ?? starts[0];
  if (!start) return undefined;
  const usual = defaultDuration(query.rules);
  const endOf = (/** @type {number} */ minutes) => timeAt(query, start, minutes).end;
  const ends = freeLengths(query, start, usual).map(endOf);
  return html`<div class="pair">
    ${timeSelect(
      keeperTexts.moveStart,
      'start',
      starts.map(each => [each, formatTime(each)]),
      start,
    )}${timeSelect(
      keeperTexts.moveEnd,
      'end',
      ends.map(each => [each, relativeTime(iso(each), current.day)]),
      endOf(usual),
    )}
  </div>`;
}

/** @param {Draft} current */
const slotOf = ({ resources, resourceId }) => resources.find(each => each.resourceId === resourceId) ?? resources[0];

/**
 * @param {Draft} current
 * @param {{lat: number, lng: number}} centre the facility
 */
const addressFields = (current, centre) =>
  visitAddress(({ visitFields }) => {
    current.visit ??= visitFields(() => ({ centre, metres: slotOf(current)?.rules.visitMetres ?? 0 }));
    return current.visit.view();
  });

function close() {
  draft = null;
  redraw();
}

export function bookingSheet() {
  const current = draft;
  const slot = current && slotOf(current);
  if (!current || !slot || !facilityState.profile) return nothing;
  const [first, second] = current.residents;
  const hasChoice = Boolean(second ?? current.takesNew);
  const wall = new WallClock(facilityState.profile.zone);
  const until = addDays(current.day, 2 + Math.ceil(slot.rules.maxMinutes / 1440));
  const path = `/v1/resources/${slot.resourceId}/availability?from=${iso(wall.at(current.day))}&until=${iso(wall.at(until))}`;
  const { value, error } = read(path);
  const { rules, blackouts } = slot;
  const { hours } = facilityState.profile;
  const times = current.isUnlimited
    ? anyTimeFields()
    : value && timeFields(current, { rules, blackouts, hours, wall, free: value.free, now: now() });
  /** @param {Event & {target: HTMLInputElement}} event */
  const change = ({ target: { name, value: typed, checked } }) => {
    if (name === 'isUnlimited' || name === 'isNew') current[name] = checked;
    if (name === 'resourceId' || name === 'start' || (name === 'day' && /^2\d{3}-/.test(typed))) current[name] = typed;
    current.error = '';
    redraw();
  };
  return modal(
    hasChoice || !first ? keeperTexts.bookFor : texts.bookFor(memberName(first)),
    html`<form
      class="stack"
      @change=${change}
      @submit=${(/** @type {SubmitEvent} */ event) => book(current, slot, formValuesOf(event), path)}
    >
      ${
        current.isNew
          ? newBorrowerFields()
          : hasChoice
            ? formField({
                name: 'residentId',
                label: keeperTexts.resident,
                hint: keeperTexts.knownResidents,
                kind: 'choice',
                find: current.find,
                value: second ? '' : first?.residentId,
                options: [
                  ['', ''],
                  ...current.residents.map(
                    each =>
                      /** @type {const} */ ([
                        each.residentId,
                        [memberName(each), each.number].filter(Boolean).join(' · '),
                      ]),
                  ),
                ],
              })
            : nothing
      }
      ${current.takesNew && first ? formField({ name: 'isNew', label: deskTexts.newBorrower, kind: 'tick' }) : nothing}
      ${formField({
        name: 'resourceId',
        label: keeperTexts.what,
        kind: 'choice',
        value: slot.resourceId,
        options: current.resources.map(each => [each.resourceId, nameOf(each)]),
      })}
      ${formField({ name: 'day', label: texts.day, kind: 'date', value: current.day })}
      ${
        times ??
        (value || error
          ? html`<p class="soft">${value ? texts.nothingFree : errorMessage(error)}</p>`
          : html`<p class="ghost"></p>`)
      }
      ${isHomeService(slot) ? addressFields(current, facilityState.profile.location) : nothing}
      ${formField({ name: 'isUnlimited', label: seriesTexts.override, kind: 'tick' })}
      ${formField({ name: 'until', label: seriesTexts.until, kind: 'date', isOptional: true })}
      ${formField({ name: 'fortnightly', label: seriesTexts.fortnightly, kind: 'tick' })}
      ${formField({ name: 'by', label: texts.consent, kind: 'choice', options: Object.entries(texts.consents) })}
      <p class="wrong" role="alert">${current.error}</p>
      <button class="go big" ?disabled=${!times || isRunning('care')}>
        ${isRunning('care') ? commonTexts.sending : texts.confirm}
      </button>
    </form>`,
    close,
  );
}
