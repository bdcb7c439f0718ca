/// The editor for opening hours: weekly, today, and on special days. The caller holds the state.
import { now } from './api.js';
import { html, icon, live, nothing } from './render.js';
import { localDate, formatDay, addDays, commonTexts, formatClock } from './i18n.js';
import { texts } from './hours/texts.js';

/** @typedef {{opens: string, closes: string}} Opening */
/** @typedef {'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday'} Day */
/**
 * @typedef {{
 *   weekly: (Opening & {day: Day})[],
 *   exceptions?: {date: string, openings: Opening[], reason?: string}[],
 *   followsHolidays?: boolean,
 *   holidays?: string[],
 * }} Hours
 */

const MAX_HOLIDAYS_SHOWN = 4;
export const DAYS = /** @type {const} */ ([
  'monday',
  'tuesday',
  'wednesday',
  'thursday',
  'friday',
  'saturday',
  'sunday',
]);

/**
 * A time input does not accept 24:00, so it is shown as 00:00.
 * @param {string} time
 */
const toInputTime = time => (time === '24:00' ? '00:00' : time);

/**
 * @param {Opening} opening
 * @param {string} name
 * @param {(next: Opening | null) => void} set
 */
const openingRow = (opening, name, set) =>
  html`<span class="row span">
    <input
      type="time"
      aria-label=${texts.opensOn(name)}
      .value=${toInputTime(opening.opens)}
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
        event.target.value && set({ ...opening, opens: event.target.value })}
    />–<input
      type="time"
      aria-label=${texts.closesOn(name)}
      .value=${toInputTime(opening.closes)}
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
        event.target.value && set({ ...opening, closes: event.target.value })}
    />
    <button class="plain square" aria-label=${texts.removeTime(name)} @click=${() => set(null)}>
      ${icon('close')}
    </button></span
  >`;

/**
 * @param {string} name
 * @param {Opening[]} openings
 * @param {(next: Opening[]) => void} set
 */
const openingRows = (name, openings, set) =>
  html` <span class="stack times"
      >${openings.map((opening, index) =>
        openingRow(opening, name, next =>
          set(openings.flatMap((each, at) => (at !== index ? [each] : next ? [next] : []))),
        ),
      )}
      ${openings.length ? nothing : html`<span class="soft">${texts.closedThen}</span>`}</span
    >
    <button
      class="plain square"
      aria-label=${texts.addTime(name)}
      @click=${() =>
        set([...openings, openings.length ? { opens: '17:00', closes: '22:00' } : { opens: '07:00', closes: '22:00' }])}
    >
      ${icon('plus')}
    </button>`;

/**
 * @param {Hours} hours
 * @param {string} day
 * @returns {Opening[]} the opening times on that date, including exceptions
 */
export function openingsOn(hours, day) {
  const exception = hours.exceptions?.find(each => each.date === day);
  if (!exception && hours.followsHolidays !== false && hours.holidays?.includes(day)) return [];
  const name = DAYS[(new Date(`${day}T12:00:00Z`).getUTCDay() + 6) % 7];
  return exception
    ? exception.openings
    : hours.weekly.filter(each => each.day === name).map(({ opens, closes }) => ({ opens, closes }));
}

/**
 * Three cards: each week, today, and special days.
 * @param {Hours} hours
 * @param {(next: Hours) => void} change
 * @param {boolean} [asksHolidays] whether it offers the choice to follow the city's holidays
 */
export function hoursCards(hours, change, asksHolidays = true) {
  /**
   * @param {string} day
   * @param {Opening[] | null} openings null restores the weekly hours
   */
  function setException(day, openings) {
    const others = (hours.exceptions ?? []).filter(each => each.date !== day);
    const next = openings
      ? [...others, { ...hours.exceptions?.find(each => each.date === day), date: day, openings }]
      : others;
    change({ ...hours, exceptions: next.sort((a, b) => a.date.localeCompare(b.date)) });
  }

  /**
   * @param {typeof DAYS[number]} day
   * @param {number} index
   */
  function weekRow(day, index) {
    const name = commonTexts.days[index] ?? day;
    const openings = hours.weekly.filter(each => each.day === day);
    return html`<li>
      <b class="day">${name}</b>${openingRows(name, openings, next =>
        change({
          ...hours,
          weekly: [
            ...hours.weekly.filter(each => each.day !== day),
            ...next.map(({ opens, closes }) => ({ day, opens, closes })),
          ],
        }),
      )}
    </li>`;
  }

  function todayCard() {
    const today = localDate(now());
    const openings = openingsOn(hours, today);
    const last = openings[openings.length - 1];
    return html`<section class="card" aria-labelledby="today">
      <h2 id="today">
        ${commonTexts.today}<small
          >${
            last
              ? texts.openToday(
                  openings
                    .map(each => `${formatClock(each.opens)}–${formatClock(each.closes)}`)
                    .join(commonTexts.comma),
                )
              : texts.closedToday
          }</small
        >
      </h2>
      <div class="row wrap">
        ${
          last
            ? html`<label class="row"
                  >${texts.todayUntil}<input
                    type="time"
                    .value=${toInputTime(last.closes)}
                    @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
                      event.target.value &&
                      setException(today, [...openings.slice(0, -1), { ...last, closes: event.target.value }])}
                /></label>
                <button @click=${() => setException(today, [])}>${texts.closeToday}</button>`
            : html`<button @click=${() => setException(today, [{ opens: '07:00', closes: '22:00' }])}>
                ${texts.openTodayAfterAll}
              </button>`
        }
      </div>
    </section>`;
  }

  function holidaysField() {
    const isFollowed = hours.followsHolidays !== false;
    const next = (hours.holidays ?? []).filter(day => day >= localDate(now())).slice(0, MAX_HOLIDAYS_SHOWN);
    return html`<label class="tick"
      ><input
        type="checkbox"
        .checked=${live(isFollowed)}
        @change=${() => change({ ...hours, followsHolidays: !isFollowed })}
      /><span class="grow"
        >${texts.followsHolidays}<small>${next.map(formatDay).join(' · ')}</small>${isFollowed && next.length ? html`<small>${texts.followsHolidaysHint}</small>` : nothing}</span
      ></label
    >`;
  }

  function exceptionsCard() {
    const today = localDate(now());
    const upcoming = (hours.exceptions ?? []).filter(each => each.date >= today);
    return html`<section class="card" aria-labelledby="special">
      <h2 id="special">${texts.specialDays}<small>${texts.specialDaysToo}</small></h2>
      ${asksHolidays ? holidaysField() : nothing}
      ${
        upcoming.length
          ? html`<ul class="list week">
              ${upcoming.map(
                each =>
                  html`<li>
                    <b class="day"
                      >${formatDay(each.date)}${each.reason ? html`<small>${each.reason}</small>` : nothing}</b
                    >${openingRows(formatDay(each.date), each.openings, next => setException(each.date, next))}<button
                      class="plain"
                      @click=${() => setException(each.date, null)}
                    >
                      ${texts.asUsual}
                    </button>
                    ${
                      upcoming.some(other => other.date === addDays(each.date, 1))
                        ? nothing
                        : html`<button class="plain" @click=${() => setException(addDays(each.date, 1), each.openings)}>
                            ${texts.nextDayToo}
                          </button>`
                    }
                  </li>`,
              )}
            </ul>`
          : nothing
      }
      <label class="row wrap"
        >${texts.addDay}<input
          type="date"
          min=${today}
          @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
            if (event.target.value) setException(event.target.value, []);
            event.target.value = '';
          }}
      /></label>
    </section>`;
  }

  /** @param {typeof DAYS[number]} day */
  const timesOf = day => hours.weekly.filter(each => each.day === day).map(({ opens, closes }) => ({ opens, closes }));
  const first = timesOf(DAYS[0]);
  const areAllDaysEqual = DAYS.every(day => JSON.stringify(timesOf(day)) === JSON.stringify(first));
  const week = html`<section class="card" aria-labelledby="week">
    <div class="row wrap">
      <h2 id="week" class="grow">${texts.eachWeek}</h2>
      <button
        class="plain"
        ?disabled=${areAllDaysEqual}
        @click=${() => change({ ...hours, weekly: DAYS.flatMap(day => first.map(times => ({ day, ...times }))) })}
      >
        ${texts.likeFirstDay}
      </button>
    </div>
    <ul class="list week">
      ${DAYS.map(weekRow)}
    </ul>
  </section>`;
  return { week, today: todayCard(), special: exceptionsCard() };
}
