/// The picker for a booking's day, start and length. The choice is in the URL, so it survives a reload and a login.
import { now } from '../../shared/api.js';
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { localDate, setTimeZone, commonTexts } from '../../shared/i18n.js';
import { hasFee } from '../../shared/rates/fee.js';
import { radioGroup } from '../shared/form.js';
import { routeParts } from '../shared/frame.js';
import { cachedGet, loadErrorOf, withData } from '../shared/cache.js';
import { dayLabel, addDays, shortTime, formatDuration, weekday } from '../shared/time-text.js';
import { choiceAt, choiceFrom, choiceUntil, dayPlan, freeLengths, isAllowedLength } from './slots.js';
import { MINUTE, WallClock, allTimes, defaultDuration, isLoan, timeAt } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Facility} Facility */
/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('./times.js').Time} Time */
/** @typedef {import('./slots.js').Query} Query */
/** @typedef {{day: string, minutes: number, start: number, count: number}} Selection 0 or empty if not chosen */
/** @typedef {Selection & {set: (change: Partial<Selection>) => void}} UrlSelection */
/**
 * @typedef {{
 *   resource: Resource,
 *   facility: Facility,
 *   selection: UrlSelection,
 *   quantity: number,
 *   moving?: import('../../types.js').Booking,
 * }} PickerOptions `moving` is a booking whose own time counts as free
 */

const WEEK = 7;

/** @type {Map<string, WallClock>} */
const clocks = new Map();
/** @param {Facility} facility */
export function useFacilityClock({ zone }) {
  setTimeZone(zone);
  const wallClock = clocks.get(zone) ?? new WallClock(zone);
  clocks.set(zone, wallClock);
  return wallClock;
}

/**
 * Reads the selection from the URL's segments after `base`. Setting it neither scrolls nor moves the focus.
 * @param {string} base such as `thing/ID`
 * @returns {UrlSelection} `count` is the number of people or units
 */
export function selectionAfter(base) {
  const [day = '', ...numbers] = routeParts().slice(base.split('/').length);
  const [minutes = 0, start = 0, count = 0] = numbers.map(each => (/^\d{1,13}$/.test(each) ? Number(each) : 0));
  const selection = { day: /^\d{4}-\d\d-\d\d$/.test(day) && Date.parse(day) ? day : '', minutes, start, count };
  return {
    ...selection,
    set(change) {
      history.replaceState(null, '', `#/${base}/${Object.values({ ...selection, ...change }).join('/')}`);
      redraw();
    },
  };
}

/**
 * @param {Resource} resource
 * @param {number} start
 */
const isFreeToCancel = ({ pricing }, start) =>
  !hasFee(pricing) ||
  !pricing?.refunds?.length ||
  pricing.refunds.some(tier => tier.percent === 100 && start - tier.untilHoursBefore * 60 * MINUTE > now());

/** The start that the last tap chose, while the next tap may still choose the end. */
let firstTap = 0;

/**
 * @param {string} day
 * @param {ReturnType<typeof dayPlan>} plan
 * @param {boolean} isChosen
 * @param {() => void} choose
 */
function dayChoice(day, { cells, freeShare }, isChosen, choose) {
  const percent = Math.round(freeShare * 100);
  return html`<label class="pick ${freeShare ? '' : 'none'}"
    ><input type="radio" name="day" .checked=${live(isChosen)} @change=${choose} /><span
      ><small>${day === localDate(now()) ? commonTexts.today : weekday(day)}</small>${Number(day.slice(8))}${
        freeShare
          ? html`<svg class="gauge" aria-hidden="true" viewBox="0 0 100 8" preserveAspectRatio="none">
                <path d="M0 4h100" />
                <path d="M0 4h${percent}" /></svg
              ><i class="sr">${texts.percentFree(percent)}</i>`
          : html`<small>${cells.length ? texts.dayFull : texts.dayClosed}</small>`
      }</span
    ></label
  >`;
}

/**
 * @param {Time} cell
 * @param {Time | undefined} chosen
 * @param {boolean} isStartOnly marks only the first cell, because a loan would cover all later ones
 * @param {boolean} mayWait
 * @param {() => void} tap
 */
function cellButton(cell, chosen, isStartOnly, mayWait, tap) {
  const isChosen =
    !!chosen && chosen.start < cell.end && (isStartOnly ? cell.start <= chosen.start : cell.start < chosen.end);
  const note = !isChosen
    ? !cell.isFree && (mayWait ? texts.mayWait : texts.full)
    : chosen.end <= cell.end && !isStartOnly
      ? texts.untilThen(shortTime(chosen.end))
      : chosen.start >= cell.start && texts.start;
  return html`<button
    class=${cell.isFree || isChosen ? '' : 'taken'}
    aria-pressed=${isChosen}
    ?disabled=${!cell.isFree && !mayWait}
    @click=${tap}
  >
    ${shortTime(isChosen ? Math.max(cell.start, chosen.start) : cell.start)}${
      note ? html`<small>${note}</small>` : nothing
    }
  </button>`;
}

/**
 * @param {string} label
 * @param {[number, string][]} options
 * @param {number} chosen
 * @param {(value: number) => void} choose
 */
const numberSelect = (label, options, chosen, choose) =>
  html`<label class="field"
    >${label}<select
      ?disabled=${!options.length}
      @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => choose(Number(event.target.value))}
    >
      <option disabled .selected=${live(!options.some(([value]) => value === chosen))}>${texts.chooseOne}</option>
      ${options.map(
        ([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`,
      )}
    </select></label
  >`;

/**
 * The controls for what the cells cannot express: a loan's length, and starts and lengths between the hours.
 * @param {Query} query
 * @param {string} day
 * @param {Time | undefined} time
 * @param {number} minutes
 * @param {(choice?: import('./slots.js').Choice) => void} choose
 */
function fineControls(query, day, time, minutes, choose) {
  const start = time?.start ?? 0;
  /** @type {[number, string][]} */
  const lengths = (time ? freeLengths(query, start, minutes) : []).map(each => [each, formatDuration(each)]);
  const setLength = (/** @type {number} */ next) => choose({ start, minutes: next });
  const starts = allTimes({ ...query, minutes: query.rules.minMinutes }, day);
  return html`${
    isLoan(query.rules) && lengths.length > 1
      ? radioGroup(texts.howLong, 'length', lengths, minutes, setLength)
      : nothing
  }${
    starts.length
      ? html`<details class="exact">
          <summary>${texts.exactTimes}</summary>
          <div class="pair">
            ${numberSelect(
              texts.start,
              starts.map(each => [each.start, shortTime(each.start)]),
              start,
              next => choose(choiceFrom(query, next, minutes)),
            )}${isLoan(query.rules) ? nothing : numberSelect(texts.howLong, lengths, minutes, setLength)}
          </div>
        </details>`
      : nothing
  }`;
}

/**
 * @param {PickerOptions} options
 * @returns {{view: import('../../shared/render.js').Template, isLoading: boolean, time?: Time, choice?: Selection, day?: string}}
 *   `choice` is the selection that `time` comes from. For a tool it is the earliest free time until the resident
 *   chooses another, if that time can be cancelled for free
 */
export function timePicker({ resource, facility, selection, quantity, moving }) {
  const { rules } = resource;
  const wall = useFacilityClock(facility);
  const today = localDate(now());
  const lastDay = addDays(today, rules.horizonDays ?? 60);
  const asked = selection.day || (moving ? localDate(moving.start) : '');
  const askedDay = asked >= today && asked <= lastDay ? asked : '';
  const first = addDays(
    today,
    Math.floor((Date.parse(askedDay || today) - Date.parse(today)) / 86_400_000 / WEEK) * WEEK,
  );
  const days = Array.from({ length: WEEK }, (_, at) => addDays(first, at)).filter(day => day <= lastDay);
  const last = addDays(first, WEEK + 1 + Math.ceil(rules.maxMinutes / 1440));
  const range = `from=${new Date(wall.at(first)).toISOString()}&until=${new Date(wall.at(last)).toISOString()}`;
  const path = moving
    ? `/v1/bookings/${moving.bookingId}/free-times?${range}`
    : `/v1/resources/${resource.resourceId}/availability?${range}&quantity=${quantity}`;
  const turnTo = (/** @type {string} */ day) => selection.set({ day, start: 0 });
  const section = (/** @type {import('../../shared/render.js').Template} */ content) =>
    html`<section class="stack picker" aria-labelledby="times">
      <div class="title">
        <h2 id="times" class="grow">${texts.chooseTime}</h2>
        ${first > today ? html`<button class="plain" @click=${() => turnTo(addDays(first, -WEEK))}>${texts.earlier}</button>` : nothing}
        ${addDays(first, WEEK) <= lastDay ? html`<button class="plain" @click=${() => turnTo(addDays(first, WEEK))}>${texts.later}</button>` : nothing}
      </div>
      ${content}
    </section>`;
  const free = cachedGet(path)?.free;
  if (!free) return { view: section(withData(path, () => nothing)), isLoading: !loadErrorOf(path) };

  /** @type {Query} */
  const query = { rules, hours: facility.hours, wall, free, blackouts: resource.blackouts ?? [], now: now() };
  const plans = days.map(day => ({ day, ...dayPlan(query, day) }));
  const { day, cells } = plans.find(each => (askedDay ? each.day === askedDay : each.freeShare)) ??
    plans[0] ?? { day: today, cells: [] };
  const movingMinutes = moving && Math.round((Date.parse(moving.end) - Date.parse(moving.start)) / MINUTE);
  const wanted = [selection.minutes, movingMinutes].find(each => each && isAllowedLength(rules, each));
  // A first tap on a room begins a new range. A loan and a move keep their length.
  const preferred = ((moving ?? isLoan(rules)) && wanted) || defaultDuration(rules);
  const firstFree = resource.kind === 'items' && !rules.visitMetres && !moving && cells.find(cell => cell.isFree);
  const earliest = firstFree && isFreeToCancel(resource, firstFree.start) && firstFree;
  const chosen =
    wanted && selection.start >= now() + (rules.leadMinutes ?? 0) * MINUTE
      ? { start: selection.start, minutes: wanted }
      : earliest
        ? choiceAt(query, earliest, preferred)
        : undefined;
  const time = chosen && timeAt(query, chosen.start, chosen.minutes);
  const choose = (/** @type {import('./slots.js').Choice | undefined} */ choice) => selection.set({ day, ...choice });
  const hasRange = !isLoan(rules) && rules.minMinutes < rules.maxMinutes;
  const tap = (/** @type {Time} */ cell) => {
    const extended = hasRange && time?.start === firstTap ? choiceUntil(query, time, cell) : undefined;
    const choice = extended ?? choiceAt(query, cell, preferred);
    firstTap = extended ? 0 : choice.start;
    choose(choice);
  };
  return {
    isLoading: false,
    time,
    day,
    choice: chosen && { day, count: selection.count, ...chosen },
    view: section(
      html`<fieldset>
          <legend class="sr">${texts.whichDay}</legend>
          <div class="strip">
            ${plans.map(plan => dayChoice(plan.day, plan, plan.day === day, () => turnTo(plan.day)))}
          </div>
        </fieldset>
        ${
          cells.length
            ? html`<div class="hours" role="group" aria-label=${texts.whichTime(dayLabel(day))}>
                  ${cells.map(cell => cellButton(cell, time, isLoan(rules), !moving && !rules.visitMetres, () => tap(cell)))}
                </div>
                <small>${dayLabel(day)} · ${hasRange ? texts.tapTwice : texts.tapOnce}</small>`
            : html`<p class="note">${icon('clock')}<span>${texts.closedThen(dayLabel(day))}</span></p>`
        }${fineControls(query, day, time, chosen?.minutes ?? preferred, choose)}`,
    ),
  };
}
