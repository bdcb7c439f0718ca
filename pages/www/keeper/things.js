/// Rooms and tools: what there is, its rules, and the single ones.
import { insist, now, send } from '../shared/api.js';
import { groupFields, tickedGroups } from '../shared/care/groups.js';
import { words as care } from '../shared/care/words.js';
import { city } from '../shared/city.js';
import { answersOf, fieldPart, readAnswers } from '../shared/deed.js';
import { draw, html, icon, live, nothing, repeat, sheet, tell } from '../shared/draw.js';
import { isCareSlot, isStall } from '../shared/features.js';
import { nameOf } from '../shared/names.js';
import { camera, keepPhoto, photosOf } from '../shared/photo.js';
import { date, dayName, later, midnight, reason, say } from '../shared/words.js';
import { isUnderWay, once } from './deeds.js';
import { descriptionFields, descriptionOf } from './description.js';
import { holders, house, readThings } from './house.js';
import { lockCard } from './lock/lock.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Resource} Resource */
/** @typedef {import('../types.js').Unit} Unit */

const CONDITIONS = /** @type {const} */ (['good', 'worn', 'damaged']);
const PRICES = /** @type {const} */ (['perHour', 'perBooking', 'deposit']);
/** A capacity that nobody has set. */
const NO_LIMIT = 10_000;
const APPROVE_WITHIN = 48;
const MOST_PHOTOS = 10;
const NEW = { room: { stepMinutes: 30, minMinutes: 60, maxMinutes: 240 }, items: { stepMinutes: 15, minMinutes: 60, maxMinutes: 2880, overnight: true } };

/** @type {'' | 'room' | 'items' | 'unit' | 'days'} what is being added */
let adding = '';
let wrong = '';
/** Of the thing that is shown, to edit it. */
let tag = '';
let tagOf = '';

const fail = (/** @type {unknown} */ failure) => { wrong = reason(failure); draw(); };
function close() { adding = ''; wrong = ''; draw(); }

/** @param {string} id */
async function readTag(id) {
  tagOf = id;
  const answer = await send('GET', `/v1/resources/${id}`);
  tag = answer.headers.get('ETag') ?? '';
  // What is shown is what the tag is of: else somebody's change of a moment ago would be undone unseen.
  house.things.set(id, await answer.json());
  draw();
}

/** What is not named stays as it is. @param {Resource} thing @param {Partial<Resource>} change */
async function edit(thing, change) {
  const { name, secondName, details, secondDetails, features, photos, photoIds, rules, blackouts, pricing, lockId, retired } = { ...thing, ...change };
  try {
    await insist('PUT', `/v1/resources/${thing.resourceId}`, { name, secondName, details, secondDetails, features, photos, photoIds, rules, blackouts, pricing, lockId, retired }, { match: tag });
    tell(say.saved);
    wrong = '';
  } finally {
    // The next try goes on from what it is now.
    await Promise.all([readTag(thing.resourceId), readThings()]);
  }
}

/** @param {SubmitEvent} event */
function entered(event) {
  event.preventDefault();
  const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
  return (/** @type {string} */ name) => String(form.get(name) ?? '').trim();
}

/** @param {SubmitEvent} event @param {Resource} thing */
function save(event, thing) {
  const text = entered(event);
  const minutes = (/** @type {string} */ name) => Math.round(Number(text(name)) * 60);
  const currency = currencyOf();
  const typed = { perHour: text('perHour'), perBooking: text('perBooking'), deposit: text('deposit') };
  const rules = {
    ...thing.rules, minMinutes: Number(text('min')), maxMinutes: minutes('max'), leadMinutes: minutes('lead'), horizonDays: Number(text('ahead')),
    capacity: Number(text('people')) || NO_LIMIT, approvalHours: text('asks') ? thing.rules.approvalHours ?? APPROVE_WITHIN : undefined, overnight: !!text('overnight'),
    perWeek: Number(text('perWeek')) || undefined, groups: tickedGroups(answersOf(event)),
  };
  once(thing.resourceId, async () => {
    const amounts = await readAnswers(priceFields(thing), typed);
    const [perHour, perBooking, deposit] = PRICES.map(name => (Number(amounts[name]) ? { amount: Number(amounts[name]), currency } : undefined));
    await edit(thing, { name: text('name'), ...descriptionOf(thing, text), rules, pricing: perHour || perBooking || deposit ? { ...thing.pricing, perHour, perBooking, deposit } : undefined });
  }, fail);
}

/** @param {Resource} thing @returns {import('../shared/deed.js').Field[]} */
const priceFields = ({ pricing }) => PRICES.map(name => ({ name, label: words.prices[name], kind: 'money', value: pricing?.[name]?.amount || '', currency: currencyOf(), isOptional: true }));

/** That of existing prices, else the city's. */
const currencyOf = () => [...house.things.values()].flatMap(({ pricing }) => [pricing?.perHour, pricing?.perBooking, pricing?.deposit]).find(Boolean)?.currency ?? city.currency;

/** @param {SubmitEvent} event @param {'room' | 'items'} kind */
function create(event, kind) {
  const text = entered(event);
  once('thing', async () => {
    const thing = await insist('POST', `/v1/facilities/${house.id}/resources`, { kind, name: text('name'), rules: NEW[kind] });
    close();
    await readThings();
    location.hash = `#/things/${thing.resourceId}`;
  }, fail);
}

/** @param {SubmitEvent} event @param {Resource} thing */
function addUnit(event, thing) {
  const text = entered(event);
  once('unit', async () => { await insist('POST', `/v1/resources/${thing.resourceId}/units`, { code: text('code') }); close(); await readThings(); }, fail);
}

/** @param {SubmitEvent} event @param {Resource} thing */
function addDays(event, thing) {
  const text = entered(event);
  const window = { start: new Date(midnight(text('from'))).toISOString(), end: new Date(midnight(later(text('until'), 1))).toISOString() };
  once(thing.resourceId, async () => { await edit(thing, { blackouts: [...thing.blackouts, window] }); close(); }, fail);
}

/** What residents see of it. @param {Resource} thing */
function photosCard(thing) {
  const ids = thing.photoIds ?? [];
  const isBusy = isUnderWay(thing.resourceId);
  return html`<section class="card" aria-labelledby="photos"><h2 id="photos">${words.photos}<small>${words.photosWhy}</small></h2>
    ${ids.length ? html`<div class="row wrap photos">${photosOf(ids, thing.name)}</div>` : nothing}
    <div class="pair">${ids.length < MOST_PHOTOS ? camera(isBusy ? say.sending : words.takePhoto, picture => once(thing.resourceId, async () => edit(thing, { photoIds: [...ids, await keepPhoto(picture)] }), fail)) : nothing}
      ${ids.length ? html`<button ?disabled=${isBusy} @click=${() => once(thing.resourceId, () => edit(thing, { photoIds: ids.slice(0, -1) }), fail)}>${words.dropPhoto}</button>` : nothing}</div></section>`;
}

/** @param {Unit} unit @param {{condition?: Unit['condition'], retired?: boolean}} change */
const editUnit = (unit, change) => once(unit.unitId, async () => {
  await insist('PUT', `/v1/units/${unit.unitId}`, { condition: unit.condition, retired: unit.retired, ...change });
  await readThings();
});

/** @param {string} label @param {string} name @param {string | number | undefined} value @param {Record<string, unknown>} [more] */
const field = (label, name, value, { type = 'number', step = 'any', min = 0, isNeeded = false } = {}) => html`<label class="field">${label}<input name=${name} type=${type} min=${min} step=${step} .value=${String(value ?? '')} ?required=${isNeeded} maxlength="120" autocomplete="off"></label>`;

const tick = (/** @type {string} */ text, /** @type {string} */ name, /** @type {boolean} */ isOn) => html`<label class="tick"><input type="checkbox" name=${name} value="1" .checked=${isOn}><span>${text}</span></label>`;

/** @param {Unit} unit */
function unitRow(unit) {
  const holder = holders().get(unit.unitId);
  return html`<li class=${unit.retired ? 'over' : ''}><span class="grow"><b>${unit.code}</b>${unit.retired ? html`<small>${words.takenAway}</small>` : holder ? html`<small><a href="#/booking/${holder.bookingId}">${words.isOut}</a></small>` : nothing}</span>
    ${unit.retired ? html`<button @click=${() => editUnit(unit, { retired: false })}>${words.bringBack}</button>` : html`
    <select aria-label=${words.conditionOf(unit.code)} ?disabled=${isUnderWay(unit.unitId)} @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => editUnit(unit, { condition: /** @type {Unit['condition']} */ (event.target.value) })}>
      ${CONDITIONS.map(each => html`<option value=${each} .selected=${live(unit.condition === each)}>${words.conditions[each]}</option>`)}</select>
    <button class="plain" aria-label=${words.takeAwayOne(unit.code)} @click=${() => editUnit(unit, { retired: true })}>${icon('close')}</button>`}</li>`;
}

/** @param {string} title @param {(event: SubmitEvent) => void} submit @param {unknown} fields @param {string} button */
const form = (title, submit, fields, button) => sheet(title, html`<form class="stack" @submit=${submit}>${fields}<p class="wrong" role="alert">${wrong}</p><button class="go big">${button}</button></form>`, close);

/** @param {Resource} thing */
function thingPage(thing) {
  if (tagOf !== thing.resourceId) readTag(thing.resourceId).catch(() => { tagOf = ''; });
  const { rules } = thing;
  const isRoom = thing.kind === 'room';
  const ahead = thing.blackouts.filter(each => Date.parse(each.end) > now());
  return html`<main class="split">
    <form class="card" @submit=${(/** @type {SubmitEvent} */ event) => save(event, thing)}>
      <p><a class="button plain" href="#/things">${icon('back')}${words.allThings}</a></p>
      ${field(say.name, 'name', thing.name, { type: 'text', isNeeded: true })}
      ${descriptionFields(thing)}
      ${isRoom ? field(words.holds, 'people', rules.capacity === NO_LIMIT ? '' : rules.capacity, { step: '1' }) : nothing}
      <div class="pair">${field(words.shortest, 'min', rules.minMinutes, { step: '5', min: 5, isNeeded: true })}${field(words.longest, 'max', rules.maxMinutes / 60, { isNeeded: true })}</div>
      <div class="pair">${field(words.atLeastBefore, 'lead', (rules.leadMinutes ?? 0) / 60)}${field(words.atMostAhead, 'ahead', rules.horizonDays ?? 60, { step: '1', min: 1, isNeeded: true })}</div>
      <div class="pair">${priceFields(thing).map(fieldPart)}</div>
      ${field(care.perWeek, 'perWeek', rules.perWeek, { step: '1', min: 1 })}
      <fieldset><legend>${care.whoMay}</legend>${repeat(groupFields(rules.groups ?? []), each => `${thing.resourceId} ${each.name} ${each.value}`, fieldPart)}</fieldset>
      ${tick(words.asksMe, 'asks', !!rules.approvalHours)}${tick(words.overnight, 'overnight', !!rules.overnight)}
      <p class="wrong" role="alert">${adding ? '' : wrong}</p>
      <button class="go" ?disabled=${isUnderWay(thing.resourceId)}>${isUnderWay(thing.resourceId) ? say.sending : say.save}</button>
    </form>
    <section class="stack">
      ${isRoom ? nothing : html`<section class="card" aria-labelledby="units"><h2 id="units">${words.single}<small>${words.singleWhy}</small></h2>
        <ul class="list">${thing.units.map(unitRow)}</ul><button @click=${() => { adding = 'unit'; draw(); }}>${icon('plus')}${words.addOne}</button></section>`}
      <section class="card" aria-labelledby="days"><h2 id="days">${words.notThen}</h2>
        ${ahead.length ? html`<ul class="list">${ahead.map(each => html`<li><span class="grow">${dayName(date(each.start))} – ${dayName(date(Date.parse(each.end) - 1))}</span><button class="plain" @click=${() => once(thing.resourceId, () => edit(thing, { blackouts: thing.blackouts.filter(other => other !== each) }), fail)}>${words.openAgain}</button></li>`)}</ul>` : nothing}
        <button @click=${() => { adding = 'days'; draw(); }}>${icon('plus')}${words.addDays}</button></section>
      ${photosCard(thing)}
      ${lockCard(thing, edit)}
      <section class="card"><h2>${thing.retired ? words.isRetired : words.retire}<small>${words.bookingsStay}</small></h2>
        <button @click=${() => once(thing.resourceId, () => edit(thing, { retired: !thing.retired }), fail)}>${thing.retired ? words.lendAgain : words.lendNoMore}</button></section>
    </section></main>
    ${adding === 'unit' ? form(words.addOne, event => addUnit(event, thing), field(words.unitCode, 'code', '', { type: 'text', isNeeded: true }), words.add) : nothing}
    ${adding === 'days' ? form(words.notThen, event => addDays(event, thing), html`<div class="pair">${field(words.firstDay, 'from', '', { type: 'date', isNeeded: true })}${field(words.lastDay, 'until', '', { type: 'date', isNeeded: true })}</div>`, say.save) : nothing}`;
}

/** @param {Resource} thing */
export function thingRow(thing) {
  const units = thing.units.filter(unit => !unit.retired);
  const broken = units.filter(unit => unit.condition === 'damaged').length;
  return html`<li class=${thing.retired ? 'over' : ''}><a class="grow" href="#/things/${thing.resourceId}"><b>${nameOf(thing)}</b></a>
    ${broken ? html`<span class="chip hot">${words.broken(broken)}</span>` : nothing}<small>${thing.retired ? words.isRetired : thing.kind === 'items' ? say.pieces(units.length) : nothing}</small>${icon('go', 'faint')}</li>`;
}

/** @param {string} path @param {string} picture @param {string} title @param {string} [about] */
const linkCard = (path, picture, title, about) => html`<a class="card row" href=${path}>${icon(picture)}<b class="grow">${title}${about ? html`<small>${about}</small>` : nothing}</b>${icon('go', 'faint')}</a>`;

/** @param {string} id */
export function thingsPage(id) {
  const one = house.things.get(id);
  if (one) return thingPage(one);
  const things = [...house.things.values()].sort((a, b) => Number(a.retired) - Number(b.retired));
  const isMarket = things.some(isStall);
  const market = linkCard('#/market', 'shop', words.market, words.marketToo);
  const section = (/** @type {'room' | 'items'} */ kind) => html`<section class="card" aria-labelledby=${kind}><h2 id=${kind}>${words.kinds[kind]}</h2>
    <ul class="list">${things.filter(thing => thing.kind === kind && !isStall(thing) && !isCareSlot(thing)).map(thingRow)}</ul><button @click=${() => { adding = kind; draw(); }}>${icon('plus')}${words.newThing[kind]}</button></section>`;
  return html`<main class="split">
    <section class="stack">${isMarket ? market : nothing}${section('items')}</section><section class="stack">${linkCard('#/hours', 'clock', words.hours, words.hoursToo)}${section('room')}
      ${linkCard('#/care', 'people', words.care, care.slotsWhy)}${isMarket ? nothing : market}${house.hasOthers ? linkCard('/keeper/', 'home', words.whichHouse) : nothing}</section></main>
  ${adding === 'room' || adding === 'items' ? form(words.newThing[adding], event => create(event, /** @type {'room' | 'items'} */ (adding)), field(say.name, 'name', '', { type: 'text', isNeeded: true }), words.add) : nothing}`;
}
