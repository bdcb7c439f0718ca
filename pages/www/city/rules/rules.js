/// The rulebook editor: the categories that a circle needs, the grades, and the other figures.
import { requestWithRetry, ApiError, sendRequest } from '../../shared/api.js';
import { download } from '../../shared/csv.js';
import { openFormDialog, isRunning, runAction } from '../../shared/forms.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { localizedName, rulebook } from '../../shared/rules.js';
import { localDate, formatLongDay, commonTexts, UserError } from '../../shared/i18n.js';
import { actionsColumn, dataTable } from '../../shared/table/table.js';
import { loadingOrError } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CityRules} CityRules */
/** @typedef {import('../../types.js').Category} Category */
/** @typedef {import('../../types.js').Grade} Grade */

/** @type {() => import('../../shared/polling.js').Polled<{book: import('../../types.js').Rulebook, tag: string}>} */
const editableRulebook = polled(async () => {
  const response = await sendRequest('GET', '/v1/rulebook');
  return { book: await response.json(), tag: response.headers.get('ETag') ?? '' };
}, 60);

/**
 * Saves a change with the ETag that was read, so that another operator's change is not overwritten.
 * @param {(rules: CityRules) => CityRules} change
 * @param {ReturnType<typeof editableRulebook>['value']} [current] the version from which a form was filled
 */
async function save(change, current = editableRulebook().value) {
  if (!current) return;
  try {
    await requestWithRetry('PUT', '/v1/rulebook', change(current.book.rules), { match: current.tag });
  } catch (failure) {
    /** @type {Record<string, string>} */
    const messages = texts.mistakes;
    const mistake = failure instanceof ApiError && messages[failure.fields[0]?.code ?? ''];
    throw mistake ? new UserError(mistake) : failure;
  } finally {
    await Promise.all([editableRulebook().reload(), rulebook().reload()]);
  }
}

const PROVIDERS = /** @type {(keyof typeof texts.providers)[]} */ (Object.keys(texts.providers));

/** @param {Category} [kind] omitted for a new category */
const editKind = (kind, seen = editableRulebook().value) =>
  openFormDialog({
    title: kind ? localizedName(kind.name) : texts.newKind,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      ...(kind ? [] : [{ name: 'code', label: texts.code, hint: texts.codeHint, min: 2, max: 40 }]),
      { name: 'zh', label: texts.nameChinese, value: kind?.name.zh, max: 120 },
      { name: 'en', label: texts.nameEnglish, value: kind?.name.en, max: 120 },
      {
        name: 'tier',
        label: texts.tier,
        kind: 'choice',
        value: kind?.tier,
        options: [
          ['basic', texts.tiers.basic],
          ['quality', texts.tiers.quality],
        ],
      },
      { name: 'graded', label: texts.graded, isFolded: true, kind: 'tick', value: kind?.graded !== false },
      {
        name: 'minutes',
        label: texts.minutes,
        isFolded: true,
        kind: 'number',
        value: kind?.minutes ?? 15,
        min: 1,
        max: 60,
      },
      {
        name: 'aliases',
        label: texts.aliases,
        isFolded: true,
        hint: texts.aliasesHint,
        kind: 'long',
        value: (kind?.aliases ?? []).join('\n'),
        isOptional: true,
      },
      ...PROVIDERS.map(
        each =>
          /** @type {import('../../shared/forms.js').Field} */ ({
            name: each,
            label: texts.isThis(texts.providers[each]),
            isFolded: true,
            kind: 'tick',
            value: kind?.providedBy.includes(each),
          }),
      ),
    ],
    run: ({ code = '', zh = '', en = '', tier, graded, minutes, aliases = '', ...answers }) =>
      save(rules => {
        /** @type {Category} */
        const next = {
          ...kind,
          code: kind?.code ?? code,
          name: { zh, en },
          tier: tier === 'basic' ? 'basic' : 'quality',
          graded: graded === 'yes',
          minutes: Number(minutes),
          aliases: [
            ...new Set(
              aliases
                .split('\n')
                .map(each => each.trim())
                .filter(Boolean),
            ),
          ],
          providedBy: PROVIDERS.filter(each => answers[each] === 'yes'),
        };
        return {
          ...rules,
          categories: kind
            ? rules.categories.map(each => (each.code === kind.code ? next : each))
            : [...rules.categories, next],
        };
      }, seen),
  });

/**
 * @param {string} name
 * @param {(rules: CityRules) => CityRules} without
 */
const remove = (name, without) =>
  openFormDialog({
    title: name,
    text: () => html`<p>${texts.removeMeans}</p>`,
    button: texts.remove,
    isDestructive: true,
    successText: commonTexts.saved,
    run: () => save(without),
  });

/**
 * @param {string} name
 * @param {() => void} edit
 * @param {(rules: CityRules) => CityRules} without
 */
const buttons = (name, edit, without) =>
  html`<button aria-label=${`${texts.edit}: ${name}`} @click=${edit}>${texts.edit}</button>
    <button class="plain" aria-label=${`${texts.remove}: ${name}`} @click=${() => remove(name, without)}>
      ${texts.remove}
    </button>`;

/** @param {Category | Grade} named */
const titleOf = named => localizedName(named.name);

/** @param {CityRules} rules */
const kindsTable = ({ categories }) =>
  dataTable({
    label: texts.category,
    rows: categories,
    key: kind => kind.code,
    views: [
      { name: '', label: texts.all },
      { name: 'basic', label: texts.tiers.basic, test: kind => kind.tier === 'basic' },
      { name: 'quality', label: texts.tiers.quality, test: kind => kind.tier === 'quality' },
    ],
    search: { label: texts.category, text: kind => [kind.name.zh, kind.name.en, ...kind.aliases].join(' ') },
    columns: [
      { name: 'name', label: texts.category, sortBy: titleOf, cell: kind => html`<b>${titleOf(kind)}</b>` },
      {
        name: 'tier',
        label: texts.tier,
        sortBy: kind => kind.tier,
        cell: kind =>
          html`${texts.tiers[kind.tier]}${kind.graded === false ? html`<small>${texts.notGraded}</small>` : nothing}`,
      },
      {
        name: 'minutes',
        label: texts.minutes,
        isNumber: true,
        sortBy: kind => kind.minutes,
        cell: kind => kind.minutes,
      },
      { label: texts.aliases, isNumber: true, cell: kind => kind.aliases.length },
      actionsColumn(kind =>
        buttons(
          titleOf(kind),
          () => editKind(kind),
          rules => ({ ...rules, categories: rules.categories.filter(each => each.code !== kind.code) }),
        ),
      ),
    ],
  });

/** @param {Grade} [grade] omitted for a new grade, which becomes the highest */
const editGrade = (grade, seen = editableRulebook().value) =>
  openFormDialog({
    title: grade ? localizedName(grade.name) : texts.newGrade,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      ...(grade ? [] : [{ name: 'code', label: texts.code, hint: texts.codeHint, min: 2, max: 40 }]),
      { name: 'zh', label: texts.nameChinese, value: grade?.name.zh, max: 120 },
      { name: 'en', label: texts.nameEnglish, value: grade?.name.en, max: 120 },
      {
        name: 'basicAtLeast',
        label: texts.basicAtLeast,
        kind: 'number',
        value: grade?.basicAtLeast ?? 0,
        min: 0,
        max: 200,
      },
      {
        name: 'qualityAtLeast',
        label: texts.qualityAtLeast,
        kind: 'number',
        value: grade?.qualityAtLeast ?? 0,
        min: 0,
        max: 200,
      },
    ],
    run: ({ code = '', zh = '', en = '', basicAtLeast, qualityAtLeast }) =>
      save(rules => {
        const next = {
          code: grade?.code ?? code,
          name: { zh, en },
          basicAtLeast: Number(basicAtLeast),
          qualityAtLeast: Number(qualityAtLeast),
        };
        return {
          ...rules,
          grades: grade ? rules.grades.map(each => (each.code === grade.code ? next : each)) : [...rules.grades, next],
        };
      }, seen),
  });

/** @param {CityRules} rules */
const gradesTable = ({ grades }) =>
  dataTable({
    label: texts.grades,
    title: texts.grades,
    aside: html`<button @click=${() => editGrade()}>${icon('plus')}${texts.newGrade}</button>`,
    isPlain: true,
    rows: grades,
    key: grade => grade.code,
    columns: [
      { label: texts.gradeName, cell: grade => html`<b>${titleOf(grade)}</b>` },
      { label: texts.basicAtLeast, isNumber: true, cell: grade => grade.basicAtLeast },
      { label: texts.qualityAtLeast, isNumber: true, cell: grade => grade.qualityAtLeast },
      actionsColumn(grade =>
        buttons(
          titleOf(grade),
          () => editGrade(grade),
          rules => ({ ...rules, grades: rules.grades.filter(each => each.code !== grade.code) }),
        ),
      ),
    ],
  });

/**
 * Each group's figures, with their minimum, maximum and step. Targets are optional.
 * @type {Record<keyof typeof texts.groups, [keyof typeof texts.numbers, number, number, number][]>}
 */
const FIGURES = {
  walking: [
    ['metresPerSecond', 0.1, 5, 0.01],
    ['elderMetresPerSecond', 0.1, 5, 0.01],
  ],
  liveness: [
    ['halfLifeDays', 1, 3650, 1],
    ['aliveFrom', 0, 1, 0.01],
    ['checkFrom', 0, 1, 0.01],
    ['registered', 0, 1, 0.01],
    ['seen', 0, 1, 0.01],
    ['graceDays', 0, 365, 1],
    ['stopDays', 1, 7, 1],
  ],
  surveys: [
    ['askAfterDays', 0, 365, 1],
    ['openDays', 1, 365, 1],
    ['answersAtLeast', 1, 100_000, 1],
    ['satisfiedPercent', 1, 100, 1],
    ['samplePercent', 0, 100, 1],
  ],
  targets: [
    ['reachedPercent', 1, 100, 1],
    ['chainPercent', 1, 100, 1],
    ['squareMetresPer100Households', 1, 100_000, 1],
    ['peoplePerHousehold', 1, 20, 0.01],
    ['unknownPercent', 0, 100, 1],
  ],
  weights: [['ordersShare', 0, 1, 0.05]],
};
/** The figures that may be left empty, in addition to the targets. */
const OPTIONAL_FIGURES = ['samplePercent', 'registered', 'seen', 'graceDays', 'stopDays'];
const GROUPS = /** @type {(keyof typeof FIGURES)[]} */ (Object.keys(FIGURES));

/**
 * @param {CityRules} rules
 * @param {keyof typeof FIGURES} group
 * @returns {Record<string, any>}
 */
const figuresOf = (rules, group) => (group === 'weights' ? rules : (rules[group] ?? {}));

/**
 * @param {CityRules} rules
 * @param {keyof typeof FIGURES} group
 */
const editFigures = (rules, group, seen = editableRulebook().value) =>
  openFormDialog({
    title: texts.groups[group],
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: FIGURES[group].map(([name, min, max, step]) => ({
      name,
      label: texts.numbers[name],
      kind: /** @type {const} */ ('number'),
      value: figuresOf(rules, group)[name],
      min,
      max,
      step,
      isOptional: group === 'targets' || OPTIONAL_FIGURES.includes(name),
    })),
    run: answers =>
      save(present => {
        const figures = {
          ...figuresOf(present, group),
          ...Object.fromEntries(
            FIGURES[group].map(([name]) => [name, answers[name] ? Number(answers[name]) : undefined]),
          ),
        };
        return group === 'weights' ? /** @type {CityRules} */ (figures) : { ...present, [group]: figures };
      }, seen),
  });

/**
 * @param {CityRules} rules
 * @param {keyof typeof FIGURES} group
 */
const figuresCard = (rules, group) =>
  html`<div class="card">
    <h3>${texts.groups[group]}</h3>
    <dl class="bill">
      ${FIGURES[group].map(
        ([name]) =>
          html`<div>
            <dt>${texts.numbers[name]}</dt>
            <dd>${figuresOf(rules, group)[name] ?? '–'}</dd>
          </div>`,
      )}
    </dl>
    <button aria-label=${`${texts.edit}: ${texts.groups[group]}`} @click=${() => editFigures(rules, group)}>
      ${texts.edit}
    </button>
  </div>`;

/**
 * Names the fields that a file lacks without a value, so that saving it removes them.
 * @param {any} stored
 * @param {any} file
 * @returns {any}
 */
const replacing = (stored, file) =>
  stored?.constructor === Object && file?.constructor === Object
    ? Object.fromEntries(Object.keys({ ...stored, ...file }).map(name => [name, replacing(stored[name], file[name])]))
    : file;

/** @param {Event & {target: HTMLInputElement}} event */
function uploadRules({ target }) {
  const file = target.files?.[0];
  target.value = '';
  if (!file) return;
  runAction('rules', async () => {
    /** @type {any} */
    let parsed;
    try {
      parsed = JSON.parse(await file.text());
    } catch {
      showToast(texts.notRules);
      return;
    }
    await save(rules => replacing(rules, parsed?.rules ?? parsed));
    showToast(commonTexts.saved);
  });
}

export function rulesPage() {
  const source = editableRulebook();
  if (!source.value) return html`<main>${loadingOrError(source)}</main>`;
  const {
    book: { rules, version, changedAt },
  } = source.value;
  return html`<main>
    <div class="page-actions">
      <button class="go" @click=${() => editKind()}>${icon('plus')}${texts.newKind}</button>
    </div>
    <div>
      <h2>
        ${texts.title(rules.name, version)}${
          changedAt ? html`<small>${formatLongDay(localDate(changedAt))}</small>` : nothing
        }
      </h2>
      <p class="soft">${texts.means}</p>
    </div>
    ${kindsTable(rules)}${gradesTable(rules)}
    <h2>${texts.figures}</h2>
    <div class="stack parts">
      ${GROUPS.map(group => figuresCard(rules, group))}
      <div class="card">
        <h3>${texts.file}</h3>
        <p class="soft">${texts.fileMeans}</p>
        <div class="pair">
          <button @click=${() => download('rulebook.json', JSON.stringify(rules, null, 2), 'application/json')}>
            ${texts.download}
          </button>
          <label class="button"
            >${isRunning('rules') ? commonTexts.sending : texts.upload}<input
              class="sr"
              type="file"
              accept=".json"
              @change=${uploadRules}
          /></label>
        </div>
      </div>
      <div class="card">
        <h3>${texts.sources}</h3>
        <ul class="stack">
          ${rules.sources.map(
            each => html`<li>${each.url ? html`<a href=${each.url}>${each.title}</a>` : each.title}</li>`,
          )}
        </ul>
      </div>
    </div>
  </main>`;
}
