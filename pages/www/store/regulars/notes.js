/// Warns of regulars who did not get their meal, or who will not get one.
import { now } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { DAYS, openingsOn } from '../../shared/hours.js';
import { addDays, commonTexts, formatDay, localDate } from '../../shared/i18n.js';
import { startPolling } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { storeState } from '../store-state.js';
import { missingOrders, placeOrders, refusals, regularList } from './list.js';
import { texts } from './texts.js';

/** @typedef {import('./list.js').Regular} Regular */

startPolling();

/** @param {Regular} regular */
export const notReceived = ({ meals }) => meals.filter(meal => meal.notReceived);

/**
 * @param {Regular} regular
 * @param {string} day
 */
export const isPausedOn = ({ pause }, day) => Boolean(pause && pause.from <= day && day <= (pause.until ?? day));

/** Returns the next open day after today, and the regulars who have no order on it. */
function unfed() {
  const hours = storeState.profile?.hours;
  const day = DAYS.map((_, at) => addDays(localDate(now()), at + 1)).find(
    each => !hours || openingsOn(hours, each).length,
  );
  const weekday = day && DAYS[(new Date(day).getUTCDay() + 6) % 7];
  const regulars = (regularList().value ?? []).filter(
    regular =>
      weekday &&
      regular.weekdays.includes(weekday) &&
      !isPausedOn(regular, day) &&
      !regular.meals.some(meal => meal.orderId && meal.state !== 'unfulfilled' && localDate(meal.start) === day),
  );
  return { day, regulars };
}

/**
 * @param {string} view
 * @param {string} text
 */
const note = (view, text) =>
  html`<a class="note hot" href="#/${view}">${icon('warn')}<span>${text}</span>${icon('go')}</a>`;

/** @param {Regular[]} regulars */
const namesOf = regulars =>
  regulars
    .slice(0, 5)
    .map(({ name }) => name)
    .join(commonTexts.comma) + (regulars.length > 5 ? '…' : '');

export function boardNotes() {
  const missed = (regularList().value ?? []).filter(regular => notReceived(regular).length);
  const { day, regulars } = unfed();
  return html`${missed.length ? note('regulars', texts.checkOn(namesOf(missed))) : nothing}${
    day && regulars.length
      ? note(`menu/${day}`, texts.unfed(formatDay(day), regulars.length, namesOf(regulars)))
      : nothing
  }`;
}

/** Lists the standing orders that an open meal lacks, each with its reason. */
export function missingNote() {
  const missing = missingOrders();
  /** @type {Record<string, string>} */
  const reasons = { ...commonTexts.problems, ...texts.reasons };
  const row = (/** @type {Regular} */ regular) => {
    const meals = missing.filter(each => each.regular === regular).map(({ meal }) => meal);
    const codes = new Set(
      meals.flatMap(({ roundId }) =>
        regular.memberRemoved ? 'member_removed' : (refusals.get(roundId + regular.standingOrderId) ?? []),
      ),
    );
    return html`<li>
      <span class="grow"
        ><a href="#/regulars/${regular.standingOrderId}"><b>${regular.name}</b></a
        ><small
          >${meals
            .slice(0, 3)
            .map(({ start }) => formatDay(localDate(start)))
            .join(' · ')}${meals.length > 3 ? ' …' : ''}</small
        >${[...codes].map(code => html`<small class="hot">${reasons[code] ?? reasons.validation_failed}</small>`)}</span
      >
    </li>`;
  };
  return missing.length
    ? html`<section class="card warn">
        <h2>${texts.missing}</h2>
        <ul class="list">
          ${[...new Set(missing.map(({ regular }) => regular))].map(row)}
        </ul>
        <button ?disabled=${isRunning('regulars')} @click=${() => runAction('regulars', placeOrders)}>
          ${isRunning('regulars') ? commonTexts.sending : texts.place}
        </button>
      </section>`
    : nothing;
}
