/// The form for a programme's office, days, stores and goods. A new programme can create its office.
import { go, link } from '../../shared/address.js';
import { Refused, ask, insist, now, send } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { answersOf, fieldPart, isUnderWay, once, readAnswers } from '../../shared/deed.js';
import { draw, html, icon, live, nothing, repeat, tell } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { nameOf } from '../../shared/names.js';
import { Sentence, date, money, reason, say } from '../../shared/words.js';
import { stores } from '../known.js';
import { waiting } from '../parts.js';
import { offices, programmes, storeName } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {Programme['goods'][number]} Good */
/** @typedef {import('../../shared/deed.js').Field} Field */
/** @typedef {{id: string, saved?: Programme, match: string, isRead: boolean, platformId: string, storeIds: string[], goods: Good[], search: string, wrong: string}} Form `platformId` is empty for a new office */

/** Items are searched in this many of the programme's stores. */
const SEARCHED_STORES = 5;

/** @type {Form | null} */
let form = null;

export function closeTerms() { form = null; }

/** Reads the latest version, so that saving cannot overwrite another operator's edit. @param {string} id empty for a new programme @returns {Form} */
function open(id) {
  /** @type {Form} */
  const next = { id, match: '', isRead: !id, platformId: '', storeIds: [], goods: [], search: '', wrong: '' };
  if (!id) return next;
  send('GET', `/v1/programmes/${id}`).then(async response => {
    const saved = await response.json();
    Object.assign(next, { saved, match: response.headers.get('ETag') ?? '', isRead: true, platformId: saved.platformId, storeIds: saved.storeIds, goods: saved.goods });
  }).catch(failure => { next.wrong = reason(failure); }).finally(draw);
  return next;
}

/** @param {Form} of @param {Partial<Form>} change */
function edit(of, change) {
  Object.assign(of, change);
  draw();
}

/** @param {Form} of @returns {Field[]} */
const mainFields = ({ saved }) => [
  { name: 'name', label: say.name, value: saved?.name, max: 100 },
  { name: 'from', label: words.from, kind: 'date', value: saved?.from ?? date(now()) },
  { name: 'until', label: words.until, kind: 'date', value: saved?.until, isOptional: true },
  ...(saved ? [] : [/** @type {Field} */ ({ name: 'period', label: words.period, kind: 'choice', options: Object.entries(words.periods) })]),
];

/** @param {Good} good @returns {Field[]} */
const goodFields = ({ sku, mostPieces, priceAtMost }) => [
  { name: `most ${sku}`, label: words.mostPieces, kind: 'number', min: 1, max: 9999, value: mostPieces, isOptional: true },
  { name: `ceiling ${sku}`, label: words.ceiling, kind: 'money', value: priceAtMost?.amount, isOptional: true },
];

/** @param {Form} of @param {import('../../shared/deed.js').Answers} typed */
async function store(of, typed) {
  const answers = await readAnswers(of.goods.flatMap(goodFields), typed);
  const { name, from = '', until, period } = answers;
  if (!of.storeIds.length || !of.goods.length) throw new Sentence(words.incomplete);
  if (until && until < from) throw new Sentence(words.untilTooEarly);
  if (!of.platformId) {
    of.platformId = (await insist('POST', '/v1/organisations', { kind: 'platform', name: answers.office })).id;
    await offices().look();
  }
  const goods = of.goods.map(good => {
    const [most, ceiling] = [answers[`most ${good.sku}`], answers[`ceiling ${good.sku}`]];
    return { sku: good.sku, name: good.name, mostPieces: most ? Number(most) : undefined, priceAtMost: ceiling ? { amount: Number(ceiling), currency: city.currency } : undefined };
  });
  const body = { name, from, until: until || undefined, period: of.saved?.period ?? period, platformId: of.platformId, storeIds: of.storeIds, goods };
  const { programmeId } = await (of.id ? insist('PUT', `/v1/programmes/${of.id}`, body, { match: of.match }) : insist('POST', '/v1/programmes', body));
  await programmes().look();
  tell(say.saved);
  go(link({ id: programmeId, section: '' }), true);
}

/** @param {Form} of @param {SubmitEvent} event */
function save(of, event) {
  const typed = answersOf(event);
  once('programme', () => store(of, typed).catch(failure => {
    of.wrong = reason(failure);
    if (failure instanceof Refused && failure.status === 412) form = Object.assign(open(of.id), { wrong: of.wrong });
  }));
}

/** @param {Form} of */
const officePart = of => html`<label class="field">${words.office}<select @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => edit(of, { platformId: event.target.value })}>
    <option value="">${words.newOffice}</option>${offices().value?.filter(each => !each.retiredAt).map(each => html`<option value=${each.id} .selected=${live(each.id === of.platformId)}>${each.name}</option>`)}</select></label>
  ${of.platformId ? nothing : fieldPart({ name: 'office', label: words.officeName, max: 100 })}`;

/** @param {string} name @param {() => void} remove */
const removeButton = (name, remove) => html`<button type="button" class="plain" aria-label=${words.actionOn(words.remove, name)} @click=${remove}>${words.remove}</button>`;

/** @param {Form} of */
function storesPart(of) {
  const others = (stores().value ?? []).filter(({ id }) => !of.storeIds.includes(id)).sort((one, other) => nameOf(one).localeCompare(nameOf(other), say.language, { numeric: true }));
  const add = (/** @type {Event & {target: HTMLSelectElement}} */ { target }) => {
    edit(of, { storeIds: [...of.storeIds, target.value] });
    target.value = '';
  };
  return html`<section class="card"><h3>${words.stores}</h3>
    ${of.storeIds.length ? html`<ul class="list">${of.storeIds.map(id => html`<li><b class="grow">${storeName(id)}</b>${removeButton(storeName(id), () => edit(of, { storeIds: of.storeIds.filter(each => each !== id) }))}</li>`)}</ul>` : nothing}
    <label class="field">${words.addStore}<select @change=${add}><option value=""></option>${others.map(each => html`<option value=${each.id}>${nameOf(each)}</option>`)}</select></label></section>`;
}

/** By the stores' ids and the search text, as JSON. @type {(key: string) => import('../../shared/fresh.js').Fresh<import('../../types.js').Item[]>} */
const found = freshBy(async key => {
  const [storeIds, search] = JSON.parse(key);
  const pages = await Promise.all(storeIds.map((/** @type {string} */ id) => ask('GET', `/v1/stores/${id}/items?limit=8${search && `&q=${encodeURIComponent(search)}`}`)));
  return [...new Map(pages.flatMap(page => page.items).filter(item => item.unit !== 'weight').map(item => [item.sku, item])).values()];
}, 60);

/** @param {Form} of */
function suggestions(of) {
  const source = found(JSON.stringify([of.storeIds.slice(0, SEARCHED_STORES), of.search.trim()]));
  if (!source.value) return waiting(source);
  const items = source.value.filter(item => !of.goods.some(({ sku }) => sku === item.sku));
  return items.length ? html`<ul class="list">${items.map(({ sku, name, fullName = name, price }) => html`<li><button type="button" class="plain grow named" @click=${() => edit(of, { goods: [...of.goods, { sku, name: fullName }], search: '' })}>
    ${icon('plus')}<b class="grow">${fullName}</b>${money(price)}</button></li>`)}</ul>` : html`<p class="soft">${words.noItems}</p>`;
}

/** @param {Form} of */
const goodsPart = of => html`<section class="card"><h3>${words.goods}</h3>
  ${repeat(of.goods, good => good.sku, good => html`<fieldset class="stack"><legend class="sr">${good.name ?? good.sku}</legend>
    <div class="row"><b class="grow">${good.name ?? good.sku}<small>${good.sku}</small></b>${removeButton(good.name ?? good.sku, () => edit(of, { goods: of.goods.filter(each => each !== good) }))}</div>
    <div class="pair">${goodFields(good).map(fieldPart)}</div></fieldset>`)}
  <label class="find">${icon('search')}<input type="search" maxlength="100" aria-label=${words.findGood} placeholder=${words.findGood} .value=${live(of.search)}
    @keydown=${(/** @type {KeyboardEvent} */ event) => { if (event.key === 'Enter') event.preventDefault(); }} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => edit(of, { search: event.target.value })}></label>
  ${of.search || !of.goods.length ? suggestions(of) : nothing}</section>`;

/** @param {Programme} [programme] */
export function termsSection(programme) {
  const id = programme?.programmeId ?? '';
  const of = form = form?.id === id ? form : open(id);
  const wrong = html`<p class="wrong" role="alert">${of.wrong}</p>`;
  if (!of.isRead) return html`${wrong}<div class="card"><p class="ghost"></p></div>`;
  return html`<form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => save(of, event)}>
    <section class="card">${mainFields(of).map(fieldPart)}${of.saved ? nothing : officePart(of)}</section>
    ${storesPart(of)}${of.storeIds.length ? goodsPart(of) : nothing}${wrong}
    <button class="go big" ?disabled=${isUnderWay('programme')}>${say.save}</button></form>`;
}
