/// Setting up a market: its stalls and its dates.
import { WallClock } from '../../resident/borrow/times.js';
import { requestJson, requestWithRetry, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { openFormDialog, dialogView } from '../../shared/forms.js';
import { redraw, html, icon, nothing, showToast } from '../../shared/render.js';
import { isStall } from '../../shared/features.js';
import { polled } from '../../shared/polling.js';
import { dateText, stallsText } from '../../shared/markets/markets.js';
import { UserError, formatDay, addDays, commonTexts } from '../../shared/i18n.js';
import { saveOrAsk } from '../closure.js';
import { facilityState, refresh, today } from '../facility.js';
import { saveProfile } from '../facility-edit.js';
import { resourceRow } from '../resources.js';
import { addNumberedUnits } from '../units.js';
import { texts as keeperTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */
/** @typedef {import('../../shared/forms.js').FormValues} FormValues */

/**
 * The booking rules of a stall: it is booked for a whole market date, up to a year ahead. The keeper has a week to
 * decide, and a stallholder two hours to arrive.
 */
const RULES = {
  stepMinutes: 5,
  minMinutes: 30,
  maxMinutes: 1440,
  horizonDays: 366,
  approvalHours: 168,
  noShowMinutes: 120,
};
const MOST_STALLS = 200;

/** @type {() => import('../../shared/polling.js').Polled<Market[]>} */
const listed = polled(async () => (await requestJson('GET', `/v1/markets?facilityId=${facilityState.id}`)).items, 15);
addEventListener('hashchange', () => {
  if (location.hash === '#/market') listed().reload();
});

const stalls = () => [...facilityState.resources.values()].filter(isStall);
const hours = () => facilityState.profile?.hours ?? { weekly: [], exceptions: [] };

let progress = '';

/**
 * Creates the stalls. After a failure, sending the form again adds only the missing ones.
 * @param {FormValues} answers
 */
async function addStalls({ name = '', count, fee, deposit }) {
  await refresh();
  if (!stalls().length && hours().weekly.length)
    await saveProfile(facilityState.profile, { hours: { ...hours(), weekly: [] } });
  const [perBooking, held] = [fee, deposit].map(amount =>
    Number(amount) ? { amount: Number(amount), currency: city.currency } : undefined,
  );
  /** @type {import('../../types.js').Resource} */
  const kind =
    stalls().find(each => each.name === name && !each.retired) ??
    (await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/resources`, {
      kind: 'items',
      name,
      features: ['stall'],
      picture: 'goods/stall/orange',
      rules: RULES,
      pricing: perBooking || held ? { perBooking, deposit: held } : undefined,
    }));
  const existing = kind.units.filter(unit => !unit.retired).length;
  try {
    await addNumberedUnits(kind.resourceId, Number(count) - existing, added => {
      progress = texts.progress(existing + added, Number(count));
      redraw();
    });
  } finally {
    progress = '';
    await Promise.all([refresh(), listed().reload()]);
  }
}

const askForStalls = () =>
  openFormDialog({
    title: texts.addStalls,
    button: keeperTexts.add,
    run: addStalls,
    successText: commonTexts.saved,
    text: () =>
      html`<p class="soft" role="status">${progress || (stalls().length ? texts.sameName : texts.becomesMarket)}</p>`,
    fields: [
      { name: 'name', label: commonTexts.name, value: stalls()[0]?.name ?? texts.stall, max: 120 },
      { name: 'count', label: texts.count, kind: 'number', value: 20, min: 1, max: MOST_STALLS },
      { name: 'fee', label: texts.fee, hint: texts.freeIfEmpty, kind: 'money', isOptional: true },
      { name: 'deposit', label: keeperTexts.deposit, kind: 'money', isOptional: true },
    ],
  });

/**
 * Saves the opening hours of one market date. Past dates are dropped, because the number of dates is limited.
 * @param {string} day
 * @param {{from: string, to: string}[]} openings
 * @param {number} [cancelsAtMost]
 */
async function setDate(day, openings, cancelsAtMost) {
  const others = hours().exceptions.filter(each => each.date !== day && each.date >= addDays(today(), -1));
  const exceptions = openings.length || hours().weekly.length ? [...others, { date: day, openings }] : others;
  await saveProfile(facilityState.profile, { hours: { ...hours(), exceptions } }, cancelsAtMost);
  await listed().reload();
}

/** @param {FormValues} answers */
async function addDate({ day = '', from = '', to = '' }) {
  const [opens = 0, closes = 0] = [from, to].map(time => Number(time.slice(0, 2)) * 60 + Number(time.slice(3)));
  if (opens % RULES.stepMinutes || closes % RULES.stepMinutes || (closes - opens + 1440) % 1440 < RULES.minMinutes)
    throw new UserError(texts.badTimes);
  if (
    day.length > 10 ||
    day > addDays(today(), 365) ||
    new WallClock(facilityState.profile?.zone ?? city.timeZone).at(day, from) <= now()
  )
    throw new UserError(texts.badDay);
  if (
    hours().exceptions.some(each => each.date === day && each.openings.length) ||
    listed().value?.[0]?.dates.some(each => each.date === day)
  )
    throw new UserError(texts.dayTaken);
  await setDate(day, [{ from, to }]);
}

function askForDate() {
  const last = hours()
    .exceptions.flatMap(each => each.openings)
    .pop();
  openFormDialog({
    title: texts.addDate,
    button: keeperTexts.add,
    run: addDate,
    successText: commonTexts.saved,
    fields: [
      { name: 'day', label: texts.day, kind: 'date' },
      { name: 'from', label: texts.opens, kind: 'time', value: last?.from ?? '09:00' },
      { name: 'to', label: texts.closes, kind: 'time', value: last?.to ?? '14:00' },
    ],
  });
}

/** @param {string} day */
const askToRemove = day =>
  openFormDialog({
    title: texts.removeDate(formatDay(day)),
    button: texts.remove,
    isDestructive: true,
    run: () =>
      saveOrAsk(async cancelsAtMost => {
        await setDate(day, [], cancelsAtMost);
        showToast(commonTexts.saved);
      }),
  });

/**
 * @param {Market} market
 * @param {MarketDate} date
 */
const dateRow = (market, date) =>
  html`<li>
    <span class="grow"
      ><b>${dateText(market, date)}</b><small>${stallsText(date)}</small> ${
        date.bookable.length || Date.parse(date.start) <= now()
          ? nothing
          : html`<small class="hot">${texts.notBookable}</small>`
      }</span
    >
    ${facilityState.isOperator ? nothing : html`<a class="button" href="#/day/${date.date}">${texts.bookings}</a>`}
    <button
      class="plain square"
      aria-label=${texts.removeDate(formatDay(date.date))}
      @click=${() => askToRemove(date.date)}
    >
      ${icon('close')}
    </button>
  </li>`;

function datesCard() {
  const markets = listed().value;
  const market = markets?.[0];
  return html`<section class="card" aria-labelledby="dates">
    <h2 id="dates">${texts.dates}</h2>
    ${
      market
        ? html`<ul class="list">
            ${market.dates.map(date => dateRow(market, date))}
          </ul>`
        : markets
          ? html`<p class="soft">${texts.noDates}</p>`
          : html`<p class="ghost"></p>`
    }
    <button @click=${askForDate}>${icon('plus')}${texts.addDate}</button
    ><a class="button plain" href="#/hours">${texts.weekly}</a>
  </section>`;
}

export function marketPage() {
  const isShared = !stalls().length && [...facilityState.resources.values()].some(resource => !resource.retired);
  return html`<main class="narrow">
      <p><a class="button plain" href="#/things">${icon('back')}${keeperTexts.tabs.things}</a></p>
      ${stalls().length ? datesCard() : nothing}
      ${
        isShared
          ? html`<p class="note">${icon('shop')}<span>${texts.needsOwn}</span></p>`
          : html`<section class="card" aria-labelledby="stalls">
              <h2 id="stalls">${texts.stalls}<small>${texts.stallsWhy}</small></h2>
              <ul class="list">
                ${stalls().map(resourceRow)}
              </ul>
              <button @click=${askForStalls}>${icon('plus')}${texts.addStalls}</button>
            </section>`
      }
    </main>
    ${dialogView()}`;
}
