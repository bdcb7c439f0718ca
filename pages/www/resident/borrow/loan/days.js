/// The picker for a loan that counts in days. The resident chooses only the day, and the service gives times and prices.
import { now } from '../../../shared/api.js';
import { commonTexts, localDate } from '../../../shared/i18n.js';
import { html, icon, live, nothing } from '../../../shared/render.js';
import { cachedGet, loadErrorOf, withData } from '../../shared/cache.js';
import { addDays, dayAndEnd, weekday } from '../../shared/time-text.js';
import { texts as borrowTexts } from '../texts.js';
import { useFacilityClock } from '../time-picker.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').LoanDay} LoanDay */

const WEEK = 7;
const DAY_MS = 86_400_000;

/**
 * @param {string} day
 * @param {LoanDay | undefined} loan undefined if the facility is closed
 * @param {boolean} isChosen
 * @param {() => void} choose
 */
const dayChoice = (day, loan, isChosen, choose) =>
  html`<label class="pick ${loan?.free ? '' : 'none'}"
    ><input type="radio" name="day" .checked=${live(isChosen)} ?disabled=${!loan?.free} @change=${choose} /><span
      ><small>${day === localDate(now()) ? commonTexts.today : weekday(day)}</small>${Number(day.slice(8))}${
        loan?.free ? nothing : html`<small>${loan ? borrowTexts.dayFull : borrowTexts.dayClosed}</small>`
      }</span
    ></label
  >`;

/**
 * @param {import('../time-picker.js').PickerOptions} options
 * @returns {ReturnType<typeof import('../time-picker.js').timePicker>}
 */
export function dayPicker({ resource, facility, selection, quantity, moving }) {
  useFacilityClock(facility);
  const today = localDate(now());
  const lastDay = addDays(today, resource.rules.horizonDays ?? 60);
  const wanted = selection.day || (moving ? localDate(moving.start) : '');
  const asked = wanted >= today && wanted <= lastDay ? wanted : today;
  const first = addDays(today, Math.floor((Date.parse(asked) - Date.parse(today)) / DAY_MS / WEEK) * WEEK);
  const days = Array.from({ length: WEEK }, (_, at) => addDays(first, at)).filter(day => day <= lastDay);
  const path = moving
    ? `/v1/bookings/${moving.bookingId}/loan-days?from=${first}`
    : `/v1/resources/${resource.resourceId}/loan-days?from=${first}&quantity=${quantity}`;
  const turnTo = (/** @type {string} */ day) => selection.set({ day });
  const section = (/** @type {import('../../../shared/render.js').Template} */ content) =>
    html`<section class="stack picker" aria-labelledby="times">
      <div class="title">
        <h2 id="times" class="grow">${texts.pickUpDay}</h2>
        ${first > today ? html`<button class="plain" @click=${() => turnTo(addDays(first, -WEEK))}>${borrowTexts.earlier}</button>` : nothing}
        ${addDays(first, WEEK) <= lastDay ? html`<button class="plain" @click=${() => turnTo(addDays(first, WEEK))}>${borrowTexts.later}</button>` : nothing}
      </div>
      ${content}
    </section>`;
  /** @type {LoanDay[] | undefined} */
  const loans = cachedGet(path)?.items;
  if (!loans) return { view: section(withData(path, () => nothing)), isLoading: !loadErrorOf(path) };

  const free = loans.filter(each => each.free && days.includes(each.day));
  const loan = free.find(each => each.day >= asked) ?? free[0];
  return {
    isLoading: false,
    time: loan && { start: Date.parse(loan.start), end: Date.parse(loan.end), isFree: true, loan },
    choice: loan && { day: loan.day, minutes: (resource.rules.loanDays ?? 0) * 1440, start: 0, count: selection.count },
    view: section(
      html`<fieldset>
          <legend class="sr">${borrowTexts.whichDay}</legend>
          <div class="strip">
            ${days.map(day =>
              dayChoice(
                day,
                loans.find(each => each.day === day),
                day === loan?.day,
                () => turnTo(day),
              ),
            )}
          </div>
        </fieldset>
        ${loan ? html`<p>${texts.plan(dayAndEnd(loan.end))}</p>` : html`<p class="note">${icon('clock')}<span>${texts.noDay}</span></p>`}`,
    ),
  };
}
