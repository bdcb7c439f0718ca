/// The rounds of a programme, which only its members can join.
import { all, insist, now } from '../../shared/api.js';
import { askFor } from '../../shared/deed.js';
import { html, icon } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { clock, date, dayName, later, midnight, say } from '../../shared/words.js';
import { waiting } from '../parts.js';
import { storeName } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */

const MINUTE = 60_000;
const MOST_ITEMS = 40;

/** @type {(programmeId: string) => import('../../shared/fresh.js').Fresh<import('../../types.js').Round[]>} */
const roundsOf = freshBy(id => all(`/v1/rounds?programmeId=${id}`, 1), 30);

/** A time in the city's zone, also on a day on which the clocks change. @param {string} day @param {string} time `08:30` */
function instant(day = '', time = '') {
  const minutes = (/** @type {string} */ text) => Number(text.slice(0, 2)) * 60 + Number(text.slice(3));
  const guess = midnight(day) + minutes(time) * MINUTE;
  return new Date(guess + ((minutes(time) - minutes(clock(guess))) % 120) * MINUTE).toISOString();
}

/** @param {Programme} programme */
function roundForm({ programmeId, name, storeIds, goods }) {
  const today = date(now());
  askFor({
    title: words.openRound, button: words.openRound, done: say.saved,
    fields: [
      { name: 'title', label: words.roundTitle, value: name.slice(0, 80), max: 80 },
      { name: 'storeId', label: words.store, kind: 'choice', options: storeIds.map(id => /** @type {const} */ ([id, storeName(id)])) },
      { name: 'place', label: words.place, max: 120, isOptional: true },
      { name: 'closesOn', label: words.closesOn, kind: 'date', value: later(today, 1) },
      { name: 'closesAt', label: words.closesAt, kind: 'time', value: '20:00' },
      { name: 'day', label: words.day, kind: 'date', value: later(today, 2) },
      { name: 'start', label: words.start, kind: 'time', value: '09:00' },
      { name: 'end', label: words.end, kind: 'time', value: '12:00' },
      { name: 'mostOrders', label: words.mostOrders, kind: 'number', min: 1, max: 1000, value: 200 },
      { name: 'headStart', label: words.headStart, kind: 'number', min: 0, max: 10_000, value: 0 }],
    run: async ({ title, storeId, place, closesOn, closesAt, day, start, end, mostOrders, headStart }) => {
      const carried = new Set((await all(`/v1/stores/${storeId}/items`)).map(item => item.sku));
      const skus = goods.map(({ sku }) => sku);
      await insist('POST', '/v1/rounds', {
        programmeId, title, storeId, place: place || undefined, skus: (skus.some(sku => carried.has(sku)) ? skus.filter(sku => carried.has(sku)) : skus).slice(0, MOST_ITEMS),
        closesAt: instant(closesOn, closesAt), window: { start: instant(day, start), end: instant(day, end) }, fewestOrders: 1, mostOrders: Number(mostOrders),
        opensToAllAt: Number(headStart) ? new Date(now() + Number(headStart) * MINUTE).toISOString() : undefined,
      });
      await roundsOf(programmeId).look();
    },
  });
}

/** @param {Programme} programme */
export function roundsSection(programme) {
  const source = roundsOf(programme.programmeId);
  // The form needs the stores' names.
  programme.storeIds.forEach(storeName);
  return html`<div class="row wrap"><p class="soft grow">${words.roundsMean}</p><button @click=${() => roundForm(programme)}>${icon('plus')}${words.openRound}</button></div>
    ${!source.value ? waiting(source) : source.value.length ? html`<ul class="card list">${source.value.map(round => html`
      <li class=${round.state === 'cancelled' ? 'over' : ''}><span class="grow"><a href="/store/?store=${round.storeId}#/rounds">${round.title}</a><small>${[round.place ?? round.storeName, words.roundState(round.orders, dayName(date(round.window.start)))].join(' · ')}</small></span></li>`)}</ul>`
    : html`<div class="card empty">${icon('people')}<p><b>${words.noRounds}</b></p></div>`}`;
}
