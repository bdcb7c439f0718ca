/// One outlet: who says what of it, and what an operator corrects.
import { insist, send } from '../../shared/api.js';
import { go, link } from '../../shared/address.js';
import { AMENITIES, amenityChips, amenityFields } from '../../shared/amenities/amenities.js';
import { askFor, once } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { kindName, rulebook } from '../../shared/rules.js';
import { date, longDay, reason, say, Sentence } from '../../shared/words.js';
import { placeOf, placeToAsk } from '../placed.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Outlet} Outlet */

/** @type {(id: string) => import('../../shared/fresh.js').Fresh<{outlet: Outlet, tag: string}>} */
const known = freshBy(async id => {
  const answer = await send('GET', `/v1/outlets/${id}`);
  return { outlet: await answer.json(), tag: answer.headers.get('ETag') ?? '' };
}, 30);

/** @param {string} [value] @returns {import('../../shared/deed.js').Field} */
export const kindField = value => ({ name: 'category', label: words.kind, kind: 'choice', value, options: (rulebook().value?.rules.categories ?? []).map(each => /** @type {const} */ ([each.code, kindName(each.code)])) });

/** @param {Outlet} outlet */
export const stateChip = ({ state }) => html`<span class="chip ${state === 'alive' ? '' : state === 'closed' ? 'off' : 'hot'}">${words.states[state]}</span>`;

/** What is not changed stays as it is. @param {Outlet} outlet @param {string} tag @param {object} change */
async function save({ name, address, point, categories, skills, phone, squareMetres, hours, stops, closedUntil, outletId }, tag, change) {
  await insist('PUT', `/v1/outlets/${outletId}`, { name, address, point, categories, skills, phone, squareMetres, hours, stops, closedUntil, ...change }, { match: tag });
  await known(outletId).look();
}

/** @param {Outlet} outlet @param {string} tag */
function correct(outlet, tag) {
  const place = placeToAsk(outlet.point);
  const { point, categories } = outlet;
  askFor({
    title: outlet.name, button: say.save, done: say.saved, text: place.part,
    fields: [
      { name: 'name', label: say.name, value: outlet.name, max: 120 }, kindField(categories[0]),
      { name: 'address', label: words.address, value: outlet.address, isOptional: true, max: 200 }, { name: 'phone', label: words.phone, kind: 'tel', value: outlet.phone, isOptional: true, max: 40 },
      { name: 'squareMetres', label: words.squareMetres, kind: 'number', value: outlet.squareMetres, min: 1, max: 1_000_000, isOptional: true }, ...place.fields,
    ],
    run: ({ name, category = '', address, phone, squareMetres, ...at }) => save(outlet, tag, {
      name, categories: [category, ...categories.slice(1).filter(each => each !== category)], address: address || undefined, phone: phone || undefined, squareMetres: squareMetres ? Number(squareMetres) : undefined,
      point: at.lat ? placeOf(at) : point,
    }),
  });
}

const DAYS = /** @type {const} */ (['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']);
/** @param {typeof DAYS[number]} day */
const dayName = day => new Intl.DateTimeFormat(say.language, { weekday: 'short', timeZone: 'UTC' }).format(Date.UTC(2024, 0, 1 + DAYS.indexOf(day)));

/** Other skills, such as repairs, stay. @param {Outlet} outlet @param {string} tag */
const editAmenities = (outlet, tag) => askFor({
  title: words.amenities, button: say.save, done: say.saved, fields: amenityFields(AMENITIES, outlet.skills),
  run: answers => save(outlet, tag, { skills: [...outlet.skills.filter(skill => !AMENITIES.includes(skill)), ...AMENITIES.filter(skill => answers[skill])] }),
});

/** Replaces the weekly hours by one period a day. No day at all: the hours are unknown. @param {Outlet} outlet @param {string} tag */
function editHours(outlet, tag) {
  const present = outlet.hours?.weekly ?? [];
  const [first] = present;
  askFor({
    title: words.openingHours, button: say.save, done: say.saved, text: () => html`<p class="soft">${words.openingHoursHow}</p>`,
    fields: [
      ...DAYS.map(day => ({ name: day, label: dayName(day), kind: /** @type {const} */ ('tick'), value: !first || present.some(each => each.day === day) })),
      { name: 'opens', label: words.openFrom, kind: 'time', value: first?.opens ?? '08:00' }, { name: 'closes', label: words.openUntil, kind: 'time', value: first?.closes.replace('24:', '00:') ?? '20:00' },
    ],
    run: ({ opens, closes, ...days }) => {
      const weekly = DAYS.filter(day => days[day]).map(day => ({ day, opens, closes: closes === '00:00' ? '24:00' : closes }));
      return save(outlet, tag, { hours: weekly.length ? { ...outlet.hours, weekly } : undefined });
    },
  });
}

/** One that moves stands there on some days. @param {Outlet} outlet @param {string} tag */
function addStop(outlet, tag) {
  const place = placeToAsk(outlet.point);
  askFor({
    title: words.addStop, button: say.save, done: say.saved, text: place.part,
    fields: [
      { name: 'place', label: words.stopPlace, max: 120 }, ...DAYS.map(day => ({ name: day, label: dayName(day), kind: /** @type {const} */ ('tick') })),
      { name: 'opens', label: words.opens, kind: 'time', value: '07:00' }, { name: 'closes', label: words.closes, kind: 'time', value: '09:00' }, ...place.fields,
    ],
    run: ({ place: name, opens, closes, lat = '', lng = '', ...days }) => {
      const weekly = DAYS.filter(day => days[day]).map(day => ({ day, opens, closes }));
      if (!weekly.length) throw new Sentence(words.whichDays);
      return save(outlet, tag, { stops: [...outlet.stops, { place: name, point: placeOf({ lat, lng }), hours: { weekly } }] });
    },
  });
}

/** @param {Outlet} outlet @param {string} tag */
const stopsPart = (outlet, tag) => html`<h2 id="stops">${words.stops}</h2>
  ${outlet.stops.length ? html`<ul class="card list plans" aria-labelledby="stops">${outlet.stops.map(stop => html`<li><div class="grow"><b>${stop.place ?? ''}</b><small>${stop.hours.weekly.map(each => `${dayName(each.day)} ${each.opens}–${each.closes}`).join(words.comma)}</small></div>
    <button class="plain square" aria-label=${`${words.removeStop}: ${stop.place ?? ''}`} @click=${() => once('stop', () => save(outlet, tag, { stops: outlet.stops.filter(each => each !== stop) }), say.saved)}>${icon('close')}</button></li>`)}</ul>` : html`<p class="soft">${words.noStops}</p>`}
  <button @click=${() => addStop(outlet, tag)}>${icon('plus')}${words.addStop}</button>`;

/** What was taken for one outlet is two. @param {Outlet} outlet @param {import('../../types.js').OutletStatement} said */
const split = (outlet, said) => askFor({
  title: words.isAnother, text: () => html`<p>${words.isAnotherMeans(said.name ?? words.from[said.source], outlet.name)}</p>`, button: words.isAnother, done: words.isApart,
  run: async () => {
    const own = await insist('POST', `/v1/outlets/${outlet.outletId}/splits`, { sourceId: said.sourceId });
    await known(outlet.outletId).look();
    go(link({ id: own.outletId }));
  },
});

/** @param {string} id */
export function outletPage(id) {
  const source = known(id);
  const back = html`<a class="button plain square" href=${link({ id: '' })} aria-label=${say.back}>${icon('back')}</a>`;
  if (!source.value) return html`<main class="narrow"><div class="row">${back}</div>${source.wrong ? html`<p class="note hot" role="alert">${icon('warn')}<span>${reason(source.wrong)}</span></p>` : html`<div class="card"><p class="ghost"></p></div>`}</main>`;
  const { outlet, tag } = source.value;
  const said = outlet.saidBy ?? [];
  const isSplittable = said.filter(each => each.source !== 'operator').length > 1;
  return html`<main class="narrow">
    <div class="row">${back}<h2 class="grow">${outlet.name}<small>${outlet.address ?? ''}</small></h2>${stateChip(outlet)}</div>
    <div class="card"><dl class="bill"><div><dt>${words.kind}</dt><dd>${outlet.categories.map(kindName).join(words.comma)}</dd></div>
      ${outlet.phone ? html`<div><dt>${words.phone}</dt><dd>${outlet.phone}</dd></div>` : nothing}${outlet.squareMetres ? html`<div><dt>${words.squareMetres}</dt><dd>${outlet.squareMetres}</dd></div>` : nothing}</dl>
      ${outlet.lastSign ? html`<p class="soft">${words.lastSign(words.signs[outlet.lastSign.kind], longDay(date(outlet.lastSign.at)))}</p>` : nothing}
      <button @click=${() => correct(outlet, tag)}>${words.correct}</button></div>
    <div class="card">${amenityChips(outlet.skills)}
      <p class="soft">${outlet.hours?.weekly.map(each => `${dayName(each.day)} ${each.opens}–${each.closes}`).join(words.comma) || words.hoursUnknown}</p>
      <div class="pair"><button @click=${() => editAmenities(outlet, tag)}>${words.amenities}</button><button @click=${() => editHours(outlet, tag)}>${words.openingHours}</button></div></div>
    ${stopsPart(outlet, tag)}
    <h2 id="said">${words.whoKnows}</h2>
    <ul class="card list plans" aria-labelledby="said">${said.map(each => html`<li><div class="grow"><b>${each.name ?? words.from[each.source]}</b><small>${words.from[each.source]}${each.address ? ` · ${each.address}` : ''} · ${longDay(date(each.saidAt))}</small></div>
      ${isSplittable && each.source !== 'operator' ? html`<button aria-label=${`${words.isAnother}: ${each.name ?? ''}`} @click=${() => split(outlet, each)}>${words.isAnother}</button>` : nothing}</li>`)}</ul></main>`;
}
