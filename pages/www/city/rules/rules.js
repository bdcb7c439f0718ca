/// The rules of the city, to be read and changed: which outlets a circle needs, what a grade takes, and all figures beside.
import { insist, Refused, send } from '../../shared/api.js';
import { download } from '../../shared/csv.js';
import { askFor, isUnderWay, once } from '../../shared/deed.js';
import { html, icon, nothing, tell } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { named, rulebook } from '../../shared/rules.js';
import { date, longDay, say, Sentence } from '../../shared/words.js';
import { waiting } from '../parts.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').CityRules} CityRules */
/** @typedef {import('../../types.js').Category} Category */
/** @typedef {import('../../types.js').Grade} Grade */

/** @type {() => import('../../shared/fresh.js').Fresh<{book: import('../../types.js').Rulebook, tag: string}>} */
const known = fresh(async () => {
  const answer = await send('GET', '/v1/rulebook');
  return { book: await answer.json(), tag: answer.headers.get('ETag') ?? '' };
}, 60);

/** Nobody's change is written over unseen: what is saved is what was read, with this change. @param {(rules: CityRules) => CityRules} change */
async function save(change) {
  const read = known().value;
  if (!read) return;
  try {
    await insist('PUT', '/v1/rulebook', change(read.book.rules), { match: read.tag });
  } catch (failure) {
    /** @type {Record<string, string>} */
    const sentences = words.mistakes;
    const mistake = failure instanceof Refused && sentences[failure.fields[0]?.code ?? ''];
    throw mistake ? new Sentence(mistake) : failure;
  } finally {
    await Promise.all([known().look(), rulebook().look()]);
  }
}

const PROVIDERS = /** @type {(keyof typeof words.providers)[]} */ (Object.keys(words.providers));

/** @param {Category} [kind] without it, a new one */
const editKind = kind => askFor({
  title: kind ? named(kind.name) : words.newKind, button: say.save, done: say.saved,
  fields: [
    ...(kind ? [] : [{ name: 'code', label: words.code, hint: words.codeHint, min: 2, max: 40 }]),
    { name: 'zh', label: words.nameChinese, value: kind?.name.zh, max: 120 }, { name: 'en', label: words.nameEnglish, value: kind?.name.en, max: 120 },
    { name: 'tier', label: words.tier, kind: 'choice', value: kind?.tier, options: [['basic', words.tiers.basic], ['quality', words.tiers.quality]] },
    { name: 'graded', label: words.graded, kind: 'tick', value: kind?.graded !== false },
    { name: 'minutes', label: words.minutes, kind: 'number', value: kind?.minutes ?? 15, min: 1, max: 60 },
    { name: 'aliases', label: words.aliases, hint: words.aliasesHint, kind: 'long', value: (kind?.aliases ?? []).join('\n'), isOptional: true },
    ...PROVIDERS.map(each => /** @type {import('../../shared/deed.js').Field} */ ({ name: each, label: words.isThis(words.providers[each]), kind: 'tick', value: kind?.providedBy.includes(each) })),
  ],
  run: ({ code = '', zh = '', en = '', tier, graded, minutes, aliases = '', ...answers }) => save(rules => {
    /** @type {Category} */
    const next = {
      ...kind, code: kind?.code ?? code, name: { zh, en }, tier: tier === 'basic' ? 'basic' : 'quality', graded: graded === 'yes', minutes: Number(minutes),
      aliases: [...new Set(aliases.split('\n').map(each => each.trim()).filter(Boolean))], providedBy: PROVIDERS.filter(each => answers[each] === 'yes'),
    };
    return { ...rules, categories: kind ? rules.categories.map(each => (each.code === kind.code ? next : each)) : [...rules.categories, next] };
  }),
});

/** @param {string} name @param {(rules: CityRules) => CityRules} without */
const remove = (name, without) => askFor({ title: name, text: () => html`<p>${words.removeMeans}</p>`, button: words.remove, isHot: true, done: say.saved, run: () => save(without) });

/** @param {Category} kind */
const kindRow = kind => html`<li><div class="grow"><b>${named(kind.name)}</b><small>${words.kind(kind.minutes, kind.aliases.length)}${kind.graded === false ? ` · ${words.notGraded}` : ''}</small></div>
  <div class="row"><button aria-label=${`${words.edit}: ${named(kind.name)}`} @click=${() => editKind(kind)}>${words.edit}</button>
    <button class="plain square" aria-label=${`${words.remove}: ${named(kind.name)}`} @click=${() => remove(named(kind.name), rules => ({ ...rules, categories: rules.categories.filter(each => each.code !== kind.code) }))}>${icon('close')}</button></div></li>`;

/** @param {Grade} [grade] without it, a new one, the highest */
const editGrade = grade => askFor({
  title: grade ? named(grade.name) : words.newGrade, button: say.save, done: say.saved,
  fields: [
    ...(grade ? [] : [{ name: 'code', label: words.code, hint: words.codeHint, min: 2, max: 40 }]),
    { name: 'zh', label: words.nameChinese, value: grade?.name.zh, max: 120 }, { name: 'en', label: words.nameEnglish, value: grade?.name.en, max: 120 },
    { name: 'basicAtLeast', label: words.basicAtLeast, kind: 'number', value: grade?.basicAtLeast ?? 0, min: 0, max: 200 }, { name: 'qualityAtLeast', label: words.qualityAtLeast, kind: 'number', value: grade?.qualityAtLeast ?? 0, min: 0, max: 200 },
  ],
  run: ({ code = '', zh = '', en = '', basicAtLeast, qualityAtLeast }) => save(rules => {
    const next = { code: grade?.code ?? code, name: { zh, en }, basicAtLeast: Number(basicAtLeast), qualityAtLeast: Number(qualityAtLeast) };
    return { ...rules, grades: grade ? rules.grades.map(each => (each.code === grade.code ? next : each)) : [...rules.grades, next] };
  }),
});

/** @param {Grade} grade */
const gradeRow = grade => html`<li><div class="grow"><b>${named(grade.name)}</b><small>${words.grade(grade.basicAtLeast, grade.qualityAtLeast)}</small></div>
  <div class="row"><button aria-label=${`${words.edit}: ${named(grade.name)}`} @click=${() => editGrade(grade)}>${words.edit}</button>
    <button class="plain square" aria-label=${`${words.remove}: ${named(grade.name)}`} @click=${() => remove(named(grade.name), rules => ({ ...rules, grades: rules.grades.filter(each => each.code !== grade.code) }))}>${icon('close')}</button></div></li>`;

/** Each with its figures, their least, most and step; those of targets may be absent. @type {Record<keyof typeof words.groups, [keyof typeof words.numbers, number, number, number][]>} */
const FIGURES = {
  walking: [['metresPerSecond', 0.1, 5, 0.01], ['elderMetresPerSecond', 0.1, 5, 0.01]],
  liveness: [['halfLifeDays', 1, 3650, 1], ['aliveFrom', 0, 1, 0.01], ['checkFrom', 0, 1, 0.01], ['registered', 0, 1, 0.01], ['seen', 0, 1, 0.01], ['graceDays', 0, 365, 1], ['stopDays', 1, 7, 1]],
  surveys: [['askAfterDays', 0, 365, 1], ['openDays', 1, 365, 1], ['answersAtLeast', 1, 100_000, 1], ['satisfiedPercent', 1, 100, 1], ['samplePercent', 0, 100, 1]],
  targets: [['reachedPercent', 1, 100, 1], ['chainPercent', 1, 100, 1], ['squareMetresPer100Households', 1, 100_000, 1], ['peoplePerHousehold', 1, 20, 0.01], ['unknownPercent', 0, 100, 1]],
  weights: [['ordersShare', 0, 1, 0.05]],
};
/** Beside all targets. */
const OPTIONAL = ['samplePercent', 'registered', 'seen', 'graceDays', 'stopDays'];
const GROUPS = /** @type {(keyof typeof FIGURES)[]} */ (Object.keys(FIGURES));

/** @param {CityRules} rules @param {keyof typeof FIGURES} group @returns {Record<string, any>} */
const figuresOf = (rules, group) => (group === 'weights' ? rules : rules[group] ?? {});

/** @param {CityRules} rules @param {keyof typeof FIGURES} group */
const editFigures = (rules, group) => askFor({
  title: words.groups[group], button: say.save, done: say.saved,
  fields: FIGURES[group].map(([name, min, max, step]) => ({ name, label: words.numbers[name], kind: /** @type {const} */ ('number'), value: figuresOf(rules, group)[name], min, max, step, isOptional: group === 'targets' || OPTIONAL.includes(name) })),
  run: answers => save(present => {
    const figures = { ...figuresOf(present, group), ...Object.fromEntries(FIGURES[group].map(([name]) => [name, answers[name] ? Number(answers[name]) : undefined])) };
    return group === 'weights' ? /** @type {CityRules} */ (figures) : { ...present, [group]: figures };
  }),
});

/** @param {CityRules} rules @param {keyof typeof FIGURES} group */
const figuresCard = (rules, group) => html`<div class="card"><h3>${words.groups[group]}</h3>
  <dl class="bill">${FIGURES[group].map(([name]) => html`<div><dt>${words.numbers[name]}</dt><dd>${figuresOf(rules, group)[name] ?? '–'}</dd></div>`)}</dl>
  <button aria-label=${`${words.edit}: ${words.groups[group]}`} @click=${() => editFigures(rules, group)}>${words.edit}</button></div>`;

/** @param {Event & {target: HTMLInputElement}} event */
function take({ target }) {
  const file = target.files?.[0];
  target.value = '';
  if (!file) return;
  once('rules', async () => {
    /** @type {any} */
    let read;
    try {
      read = JSON.parse(await file.text());
    } catch {
      tell(words.notRules);
      return;
    }
    await save(() => read?.rules ?? read);
    tell(say.saved);
  });
}

/** @param {import('../../shared/draw.js').Part} picks */
export function rulesPage(picks) {
  const source = known();
  if (!source.value) return html`<main>${picks}${waiting(source)}</main>`;
  const { book: { rules, version, changedAt } } = source.value;
  return html`<main>${picks}
    <div><h2>${words.title(rules.name, version)}${changedAt ? html`<small>${longDay(date(changedAt))}</small>` : nothing}</h2><p class="soft">${words.means}</p></div>
    <div class="stack parts">
      ${/** @type {const} */ (['basic', 'quality']).map(tier => html`<section class="stack"><h2 id=${tier}>${words.tiers[tier]} <span class="soft">${rules.categories.filter(kind => kind.tier === tier && kind.graded !== false).length}</span></h2>
        <ul class="card list plans" aria-labelledby=${tier}>${rules.categories.filter(kind => kind.tier === tier).map(kindRow)}</ul>${tier === 'quality' ? html`<button @click=${() => editKind()}>${icon('plus')}${words.newKind}</button>` : nothing}</section>`)}
      <section class="stack"><h2 id="grades">${words.grades}</h2><ul class="card list plans" aria-labelledby="grades">${rules.grades.map(gradeRow)}</ul><button @click=${() => editGrade()}>${icon('plus')}${words.newGrade}</button>
        <h2>${words.figures}</h2>${GROUPS.map(group => figuresCard(rules, group))}
        <div class="card"><h3>${words.file}</h3><p class="soft">${words.fileMeans}</p><div class="pair"><button @click=${() => download('rulebook.json', JSON.stringify(rules, null, 2), 'application/json')}>${words.download}</button>
          <label class="button">${isUnderWay('rules') ? say.sending : words.upload}<input class="sr" type="file" accept=".json" @change=${take}></label></div></div>
        <div class="card"><h3>${words.sources}</h3><ul class="stack">${rules.sources.map(each => html`<li>${each.url ? html`<a href=${each.url}>${each.title}</a>` : each.title}</li>`)}</ul></div></section>
    </div></main>`;
}
