/// Setting up a market: its stalls and its dates.
import { WallClock } from '../../resident/borrow/times.js';
import { ask, insist, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { askFor, questionPart } from '../../shared/deed.js';
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { isStall } from '../../shared/features.js';
import { fresh } from '../../shared/fresh.js';
import { dateText, stallsText } from '../../shared/markets/markets.js';
import { Sentence, dayName, later, say } from '../../shared/words.js';
import { house, readThings, saveHours, today } from '../house.js';
import { thingRow } from '../things.js';
import { words as keeper } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Market} Market */
/** @typedef {import('../../types.js').MarketDate} MarketDate */
/** @typedef {import('../../shared/deed.js').Answers} Answers */

/** A stall is booked for a whole date, up to a year ahead. The keeper has a week to decide, and a stallholder two hours to arrive. */
const RULES = { stepMinutes: 5, minMinutes: 30, maxMinutes: 1440, horizonDays: 366, approvalHours: 168, noShowMinutes: 120 };
const MOST_STALLS = 200;

/** @type {() => import('../../shared/fresh.js').Fresh<Market[]>} */
const listed = fresh(async () => (await ask('GET', `/v1/markets?facilityId=${house.id}`)).items, 15);
addEventListener('hashchange', () => { if (location.hash === '#/market') listed().look(); });

const stalls = () => [...house.things.values()].filter(isStall);
const hours = () => house.profile?.hours ?? { weekly: [], exceptions: [] };

let progress = '';

/** After a failure, sending the form again adds only what is missing. @param {Answers} answers */
async function addStalls({ name = '', count, fee, deposit }) {
  await readThings();
  if (!stalls().length && hours().weekly.length) await saveHours({ ...hours(), weekly: [] });
  const [perBooking, held] = [fee, deposit].map(amount => (Number(amount) ? { amount: Number(amount), currency: city.currency } : undefined));
  /** @type {import('../../types.js').Resource} */
  const kind = stalls().find(each => each.name === name && !each.retired) ?? await insist('POST', `/v1/facilities/${house.id}/resources`,
    { kind: 'items', name, features: ['stall'], picture: 'goods/stall/orange', rules: RULES, pricing: perBooking || held ? { perBooking, deposit: held } : undefined });
  const taken = new Set([...house.units.values()].map(unit => unit.code));
  try {
    for (let done = kind.units.filter(unit => !unit.retired).length, code = 1; done < Number(count); code++) {
      if (taken.has(String(code))) continue;
      await insist('POST', `/v1/resources/${kind.resourceId}/units`, { code: String(code) });
      progress = words.progress(++done, Number(count));
      draw();
    }
  } finally {
    progress = '';
    await Promise.all([readThings(), listed().look()]);
  }
}

const askForStalls = () => askFor({
  title: words.addStalls, button: keeper.add, run: addStalls, done: say.saved,
  text: () => html`<p class="soft" role="status">${progress || (stalls().length ? words.sameName : words.becomesMarket)}</p>`,
  fields: [{ name: 'name', label: say.name, value: stalls()[0]?.name ?? words.stall, max: 120 }, { name: 'count', label: words.count, kind: 'number', value: 20, min: 1, max: MOST_STALLS },
    { name: 'fee', label: words.fee, hint: words.freeIfEmpty, kind: 'money', isOptional: true }, { name: 'deposit', label: keeper.deposit, kind: 'money', isOptional: true }],
});

/** Past dates are dropped, because a facility has room for only so many. @param {string} day @param {{from: string, to: string}[]} openings */
async function setDate(day, openings) {
  const others = hours().exceptions.filter(each => each.date !== day && each.date >= later(today(), -1));
  await saveHours({ ...hours(), exceptions: openings.length || hours().weekly.length ? [...others, { date: day, openings }] : others });
  await listed().look();
}

/** @param {Answers} answers */
async function addDate({ day = '', from = '', to = '' }) {
  const [opens = 0, closes = 0] = [from, to].map(time => Number(time.slice(0, 2)) * 60 + Number(time.slice(3)));
  if (opens % RULES.stepMinutes || closes % RULES.stepMinutes || (closes - opens + 1440) % 1440 < RULES.minMinutes) throw new Sentence(words.badTimes);
  if (day.length > 10 || day > later(today(), 365) || new WallClock(house.profile?.zone ?? city.timeZone).at(day, from) <= now()) throw new Sentence(words.badDay);
  if (hours().exceptions.some(each => each.date === day && each.openings.length) || listed().value?.[0]?.dates.some(each => each.date === day)) throw new Sentence(words.dayTaken);
  await setDate(day, [{ from, to }]);
}

function askForDate() {
  const last = hours().exceptions.flatMap(each => each.openings).pop();
  askFor({
    title: words.addDate, button: keeper.add, run: addDate, done: say.saved,
    fields: [{ name: 'day', label: words.day, kind: 'date' }, { name: 'from', label: words.opens, kind: 'time', value: last?.from ?? '09:00' }, { name: 'to', label: words.closes, kind: 'time', value: last?.to ?? '14:00' }],
  });
}

/** @param {string} day */
const askToRemove = day => askFor({
  title: words.removeDate(dayName(day)), button: words.remove, isHot: true, done: say.saved,
  async run() {
    // A resident may have booked since the list was read.
    /** @type {{items: Market[]}} */
    const { items: [market] } = await ask('GET', `/v1/markets?facilityId=${house.id}`);
    if (market?.dates.some(each => each.date === day && each.freeStalls < each.stalls)) throw new Sentence(words.toCancel);
    await setDate(day, []);
  },
});

/** @param {Market} market @param {MarketDate} date */
const dateRow = (market, date) => html`<li><span class="grow"><b>${dateText(market, date)}</b><small>${stallsText(date)}</small>
    ${date.bookable.length || Date.parse(date.start) <= now() ? nothing : html`<small class="hot">${words.notBookable}</small>`}</span>
  ${house.isOperator ? nothing : html`<a class="button" href="#/day/${date.date}">${words.bookings}</a>`}
  <button class="plain square" aria-label=${words.removeDate(dayName(date.date))} @click=${() => askToRemove(date.date)}>${icon('close')}</button></li>`;

function datesCard() {
  const markets = listed().value;
  const market = markets?.[0];
  return html`<section class="card" aria-labelledby="dates"><h2 id="dates">${words.dates}</h2>
    ${market ? html`<ul class="list">${market.dates.map(date => dateRow(market, date))}</ul>` : markets ? html`<p class="soft">${words.noDates}</p>` : html`<p class="ghost"></p>`}
    <button @click=${askForDate}>${icon('plus')}${words.addDate}</button><a class="button plain" href="#/hours">${words.weekly}</a></section>`;
}

export function marketPage() {
  const isShared = !stalls().length && [...house.things.values()].some(thing => !thing.retired);
  return html`<main class="narrow"><p><a class="button plain" href="#/things">${icon('back')}${keeper.tabs.things}</a></p>
    ${stalls().length ? datesCard() : nothing}
    ${isShared ? html`<p class="note">${icon('shop')}<span>${words.needsOwn}</span></p>` : html`<section class="card" aria-labelledby="stalls"><h2 id="stalls">${words.stalls}<small>${words.stallsWhy}</small></h2>
      <ul class="list">${stalls().map(thingRow)}</ul><button @click=${askForStalls}>${icon('plus')}${words.addStalls}</button></section>`}
  </main>${questionPart()}`;
}
