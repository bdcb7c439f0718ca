/// The book of the city: whom and what there is, to be looked up, corrected, added and retired.
import { Refused } from '../shared/api.js';
import { go, link, view } from '../shared/address.js';
import { answersOf, fieldPart, isUnderWay, once, readAnswers } from '../shared/deed.js';
import { draw, html, icon, live, nothing, repeat, tell } from '../shared/draw.js';
import { aLine, later } from '../shared/later.js';
import { reason, say } from '../shared/words.js';
import { awaitsDecision, KINDS, MOST } from './kinds.js';
import { asOf } from './parts.js';
import { peopleOf, peoplePage } from './people.js';
import { words } from './words.js';

/** @typedef {import('./kinds.js').Kind} Kind */

const NAMES = /** @type {(keyof typeof KINDS)[]} */ (Object.keys(KINDS));
const outlets = later(() => import('./outlets/outlets.js'));
const rules = later(() => import('./rules/rules.js'));
const programmes = later(() => import('./programmes/programmes.js'));
const categories = later(() => import('./stores/categories.js'));
const storeCards = later(() => import('./stores/store.js'), aLine);
const platformCard = later(() => import('./payees/platform.js'), aLine);
const merchantsCard = later(() => import('./payees/merchants.js'), aLine);
const machineCard = later(() => import('./stores/machine.js'), aLine);
const chainCard = later(() => import('./stores/chain.js'), aLine);
const places = later(() => import('./placed.js'), aLine);
const ROWS = 100;
const NEW = 'new';

/** What is open: as it was when it was opened, so that nobody's change is written over unseen. @type {{key: string, thing: any, match: string, wrong: string, place?: ReturnType<typeof import('./placed.js').placeToAsk> & {placeOf: typeof import('./placed.js').placeOf}}} */
let opened = { key: '', thing: null, match: '', wrong: '' };

/** An open record stays on the screen while it is read again. @param {keyof typeof KINDS} name @param {string} id */
async function open(name, id) {
  const key = `${name} ${id}`;
  if (opened.key !== key) opened = { key, thing: null, match: '', wrong: '' };
  if (id === NEW) return;
  try {
    const answer = await KINDS[name].read(id);
    const thing = await answer.json();
    if (opened.key !== key) return;
    const placeOf = (/** @type {any} */ each) => JSON.stringify(each && KINDS[name].point?.(each));
    opened = { key, thing, match: answer.headers.get('ETag') ?? '', wrong: '', place: placeOf(thing) === placeOf(opened.thing) ? opened.place : undefined };
  } catch (failure) {
    opened.wrong = reason(failure);
  }
  draw();
}

/** Changes the open record and reads it again. After a conflict, the form shows the other person's version. @param {keyof typeof KINDS} name @param {() => Promise<unknown>} request */
async function write(name, request) {
  const id = KINDS[name].id(opened.thing);
  try {
    await request();
  } catch (failure) {
    if (failure instanceof Refused && failure.status === 412) {
      opened.key = '';
      await open(name, id);
      tell(reason(failure));
    }
    throw failure;
  }
  await Promise.all([KINDS[name].list().look(), opened.key === `${name} ${id}` && open(name, id)]);
}

/** Names the field that the service refused. @param {unknown} failure @param {import('./kinds.js').Field[]} fields */
function explain(failure, fields) {
  const label = failure instanceof Refused && fields.find(field => field.name === failure.fields[0]?.field)?.label;
  return label ? say.inField(label, reason(failure)) : reason(failure);
}

/** The place that the form shows; undefined if it was not edited. @param {import('./kinds.js').Answers} answers */
function editedPlace(answers) {
  const isSame = opened.thing && (opened.place?.fields ?? []).every(({ name, value }) => answers[name] === String(value ?? ''));
  return isSame ? undefined : opened.place?.placeOf(answers);
}

/** @param {keyof typeof KINDS} name @param {SubmitEvent} event */
function save(name, event) {
  const kind = KINDS[name];
  const typed = answersOf(event);
  const { thing, match } = opened;
  const fields = kind.fields(thing);
  once('save', async () => {
    opened.wrong = '';
    try {
      const answers = await readAnswers(fields, Object.fromEntries(fields.map(field => [field.name, typed[field.name] ?? ''])));
      const point = kind.point && editedPlace(typed);
      if (thing) {
        await write(name, () => kind.change(thing, answers, match, point));
      } else {
        const made = await kind.add?.(answers, point);
        await kind.list().look();
        go(link({ id: kind.id(made) }), true);
      }
      tell(say.saved);
    } catch (failure) {
      opened.wrong = explain(failure, fields);
    }
  });
}

/** @param {keyof typeof KINDS} name @param {boolean} isOver */
const retire = (name, isOver) => once('retire', () => write(name, async () => KINDS[name].retire?.(opened.thing, opened.match, isOver)), isOver ? words.isRetired : words.isBack);

/** Tapped on the map, or typed. @param {Kind} kind @param {any} thing */
const placePart = (kind, thing) => places(({ placeOf, placeToAsk }) => {
  const { part, fields } = opened.place ??= { ...placeToAsk(thing ? kind.point?.(thing) : undefined), placeOf };
  return html`<fieldset class="stack"><legend>${words.place}</legend>${part()}<div class="pair">${repeat(fields, field => `${opened.key} ${field.name} ${field.value}`, fieldPart)}</div></fieldset>`;
});

const recyclingLink = html`<a class="button" href=${link({ view: 'recycling' }, {})}>${icon('truck')}${words.recyclingSetup}</a>`;
const applicationsLink = html`<a class="button" href=${link({ view: 'applications' }, {})}>${icon('user')}${words.applications}</a>`;

/** @param {keyof typeof KINDS} name @param {string} id */
function thingPage(name, id) {
  const kind = KINDS[name];
  if (opened.key !== `${name} ${id}`) open(name, id);
  const { thing, wrong } = opened;
  const isNew = id === NEW;
  const isOver = thing && kind.isOver(thing);
  const isLocked = Boolean(name === 'stores' && thing && awaitsDecision(thing));
  const back = html`<a class="button plain square" href=${link({ id: '' })} aria-label=${say.back}>${icon('back')}</a>`;
  if (!thing && !isNew) return html`<main class="narrow"><div class="row">${back}</div>${wrong ? html`<p class="note hot" role="alert">${icon('warn')}<span>${wrong}</span></p>` : html`<div class="card"><p class="ghost"></p><p class="ghost"></p></div>`}</main>`;
  return html`<main class="split"><section class="stack">
      <div class="row">${back}<h2 class="grow">${!isNew ? kind.name(thing) : name === 'stores' && view().machine ? words.newMachine : words.add[name]}<small>${isNew ? '' : kind.about(thing)}</small></h2>${isOver ? html`<span class="chip off">${words.retired}</span>` : nothing}</div>
      ${isLocked ? storeCards(({ reviewCard }) => reviewCard(thing, opened.match, request => write(name, request))) : nothing}
      <form class="card" @submit=${(/** @type {SubmitEvent} */ event) => save(name, event)}>
        ${repeat(kind.fields(thing), field => `${id} ${field.name} ${field.value}`, fieldPart)}
        ${kind.point ? placePart(kind, thing) : nothing}
        <p class="wrong" role="alert">${isLocked ? words.decideFirst : wrong}</p>
        <button class="go" ?disabled=${isLocked || isUnderWay('save')}>${isNew ? words.addIt : say.save}</button>
      </form></section>
    ${isNew ? nothing : html`<section class="stack">
      ${thing.unattended ? machineCard(module => module.machineCard(thing)) : nothing}
      ${name === 'stores' ? storeCards(module => module.storeCards(thing, opened.match, request => write(name, request))) : nothing}
      ${name === 'stores' ? merchantsCard(module => module.merchantsCard(id)) : nothing}
      ${kind.party && kind.role ? peopleOf(`${kind.party}:${id}`, kind.role) : name === 'organisations' ? peopleOf(thing.party, thing.kind) : nothing}
      ${name === 'organisations' && thing.kind === 'chain' ? chainCard(({ trustCard }) => trustCard(id)) : nothing}
      ${name === 'organisations' && thing.kind === 'platform' ? platformCard(({ paidAlreadyCard }) => paidAlreadyCard(id)) : nothing}
      ${name === 'points' ? recyclingLink : nothing}
      ${name === 'facilities' ? html`<a class="button" href="/keeper/?house=${id}#/things">${icon('key')}${words.facilitySetup}</a>` : nothing}
      ${kind.retire && !(isOver && kind.isForGood) ? html`<div class="card"><h3>${isOver ? words.takeBack : words.retire}</h3><p class="soft">${isOver ? words.takeBackMeans : words.retireMeans[name]}</p>
        <button ?disabled=${isUnderWay('retire')} @click=${() => retire(name, !isOver)}>${isOver ? words.takeBack : words.retire}</button></div>` : nothing}
    </section>`}</main>`;
}

/** Those that have pages of their own. */
const OTHERS = /** @type {const} */ ({ programmes: 'pot', outlets: 'pin', people: 'people', categories: 'lock', rules: 'shelf' });
/** @param {string} chosen */
export const kindPicks = chosen => html`<fieldset class="row wrap"><legend class="sr">${words.kind}</legend>${[...NAMES, ...(/** @type {(keyof typeof OTHERS)[]} */ (Object.keys(OTHERS)))].map(each => html`
  <label class="pick"><input type="radio" name="kind" .checked=${live(chosen === each)} @change=${() => go(link({ view: 'book', kind: each }, {}))}><span>${icon(each in OTHERS ? OTHERS[/** @type {keyof typeof OTHERS} */ (each)] : KINDS[/** @type {keyof typeof KINDS} */ (each)].icon)}${words.book[each]}</span></label>`)}</fieldset>`;

/** @param {string} label */
export const searchPart = label => html`<label class="find grow">${icon('search')}<input type="search" aria-label=${label} placeholder=${label} .value=${live(view().search ?? '')}
  @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => go(link({ search: event.target.value }), true)}></label>`;

export function bookPage() {
  const { kind: asked = '', id, search = '' } = view();
  if (asked === 'people') return peoplePage(kindPicks('people'), searchPart);
  if (asked === 'outlets') return outlets(({ outletsPage }) => outletsPage(kindPicks('outlets'), searchPart));
  if (asked === 'categories') return categories(({ categoriesPage }) => categoriesPage(kindPicks('categories')));
  if (asked === 'programmes') return programmes(({ programmesPage }) => programmesPage(kindPicks('programmes')));
  if (asked === 'rules') return rules(({ rulesPage }) => rulesPage(kindPicks('rules')));
  const name = NAMES.find(each => each === asked) ?? 'stores';
  if (id) return thingPage(name, id);
  // The next record is read afresh, also if it is the same one.
  opened.key = '';
  const kind = KINDS[name];
  const source = kind.list();
  const isWaiting = kind.isWaiting ?? (() => false);
  const wanted = search.toLowerCase();
  const found = (source.value ?? []).filter(thing => `${kind.name(thing)} ${kind.about(thing)}`.toLowerCase().includes(wanted)).sort((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)) || Number(kind.isOver(a)) - Number(kind.isOver(b)) || kind.name(a).localeCompare(kind.name(b), say.language, { numeric: true }));
  return html`<main>${kindPicks(name)}
    <div class="row wrap">${searchPart(words.nameOrStreet)}<a class="button" href=${link({ id: NEW, machine: '' })}>${icon('plus')}${words.add[name]}</a>${name === 'stores' ? html`<a class="button" href=${link({ id: NEW, machine: 1 })}>${icon('plus')}${words.newMachine}</a>` : nothing}${applicationsLink}${recyclingLink}</div>
    ${source.value && !found.length ? html`<div class="card empty">${icon(search ? 'search' : kind.icon)}<p><b>${search ? words.nothingHere : words.noneYet}</b></p></div>` : html`<ul class="card list stock book">${repeat(found.slice(0, ROWS), kind.id, thing => html`
      <li class=${kind.isOver(thing) ? 'over' : ''}>${icon(kind.icon)}<a class="grow" href=${link({ kind: name, id: kind.id(thing) })}>${kind.name(thing)}</a>${isWaiting(thing) ? html`<span class="chip hot">${words.waitsForYou}</span>` : html`<span class="soft">${kind.isOver(thing) ? words.retired : kind.about(thing)}</span>`}</li>`)}</ul>`}
    ${found.length > ROWS ? html`<p class="soft">${words.moreFound(found.length - ROWS)}</p>` : nothing}
    ${(source.value?.length ?? 0) >= MOST ? html`<p class="soft">${words.onlyNewest(MOST)}</p>` : nothing}
    ${asOf([{ name: words.book[name], source }])}</main>`;
}
