/// The form for a programme's office, days, stores and goods. A new programme can create its office.
import { navigate, viewLink } from '../../shared/url-state.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { ApiError, requestWithRetry, now, sendRequest } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { formValuesOf, formField, isRunning, runAction, parseFormValues, chooser } from '../../shared/forms.js';
import { redraw, html, icon, live, nothing, repeat, showToast } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { inLanguage } from '../../shared/names.js';
import { UserError, localDate, formatMoney, errorMessage, commonTexts } from '../../shared/i18n.js';
import { DAYS } from '../../shared/hours.js';
import { getJson, pageOf } from '../../shared/lists.js';
import { loadingOrError } from '../parts.js';
import { offices, programmes, storeName } from './sources.js';
import { removeButton, storesCard } from './stores.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {Programme['goods'][number]} Good */
/** @typedef {import('../../shared/forms.js').Field} Field */
/**
 * @typedef {{
 *   id: string,
 *   saved?: Programme,
 *   match: string,
 *   isRead: boolean,
 *   platformId: string,
 *   storeIds: string[],
 *   goods: Good[],
 *   search: string,
 *   searchedStoreId?: string,
 *   error: string,
 * }} Form `platformId` is empty for a new office
 */

const SUGGESTIONS = 8;

/** @type {Form | null} */
let form = null;

export function closeTerms() {
  form = null;
}

/**
 * Reads the latest version, so that saving cannot overwrite another operator's edit.
 * @param {string} id empty for a new programme
 * @returns {Form}
 */
function open(id) {
  /** @type {Form} */
  const next = { id, match: '', isRead: !id, platformId: '', storeIds: [], goods: [], search: '', error: '' };
  if (!id) return next;
  sendRequest('GET', `/v1/programmes/${id}`)
    .then(async response => {
      const saved = await response.json();
      Object.assign(next, {
        saved,
        match: response.headers.get('ETag') ?? '',
        isRead: true,
        platformId: saved.platformId,
        storeIds: saved.storeIds,
        goods: saved.goods,
      });
    })
    .catch(failure => {
      next.error = errorMessage(failure);
    })
    .finally(redraw);
  return next;
}

/**
 * @param {Form} current
 * @param {Partial<Form>} change
 */
function edit(current, change) {
  Object.assign(current, change);
  redraw();
}

/**
 * @param {Form} current
 * @returns {Field[]}
 */
const mainFields = ({ saved }) => [
  { name: 'name', label: commonTexts.name, value: saved?.name, max: 100 },
  ...secondNameFields('secondName', 100, saved?.secondName),
  { name: 'from', label: texts.from, kind: 'date', value: saved?.from ?? localDate(now()) },
  { name: 'until', label: texts.until, kind: 'date', value: saved?.until, isOptional: true },
  ...(saved
    ? []
    : [
        /** @type {Field} */ ({
          name: 'period',
          label: texts.period,
          kind: 'choice',
          options: Object.entries(texts.periods),
        }),
      ]),
];

/**
 * @param {Good} good
 * @returns {Field[]}
 */
const goodFields = ({ sku, mostPieces, priceAtMost }) => [
  {
    name: `most ${sku}`,
    label: texts.mostPieces,
    kind: 'number',
    min: 1,
    max: 9999,
    value: mostPieces,
    isOptional: true,
  },
  { name: `ceiling ${sku}`, label: texts.ceiling, kind: 'money', value: priceAtMost?.amount, isOptional: true },
];

/**
 * @param {Form} current
 * @param {import('../../shared/forms.js').FormValues} typed
 */
async function submit(current, typed) {
  const answers = await parseFormValues(current.goods.flatMap(goodFields), typed);
  const { name, secondName, from = '', until, period } = answers;
  if (!current.storeIds.length || !current.goods.length) throw new UserError(texts.incomplete);
  const weekdays = DAYS.filter(day => answers[day]);
  if (!weekdays.length) throw new UserError(texts.chooseDays);
  if (until && until < from) throw new UserError(texts.untilTooEarly);
  if (!current.platformId) {
    current.platformId = (
      await requestWithRetry('POST', '/v1/organisations', { kind: 'platform', name: answers.office })
    ).id;
    await offices().reload();
  }
  const goods = current.goods.map(good => {
    const [most, ceiling] = [answers[`most ${good.sku}`], answers[`ceiling ${good.sku}`]];
    return {
      sku: good.sku,
      name: good.name,
      secondName: good.secondName,
      mostPieces: most ? Number(most) : undefined,
      priceAtMost: ceiling ? { amount: Number(ceiling), currency: city.currency } : undefined,
    };
  });
  const body = {
    name,
    secondName,
    from,
    until: until || undefined,
    period: current.saved?.period ?? period,
    platformId: current.platformId,
    storeIds: current.storeIds,
    goods,
    weekdays,
  };
  const { programmeId } = await (current.id
    ? requestWithRetry('PUT', `/v1/programmes/${current.id}`, body, { match: current.match })
    : requestWithRetry('POST', '/v1/programmes', body));
  await programmes().reload();
  showToast(commonTexts.saved);
  navigate(viewLink({ id: programmeId, section: '' }), true);
}

/**
 * @param {Form} current
 * @param {SubmitEvent} event
 */
function save(current, event) {
  const typed = formValuesOf(event);
  runAction('programme', () =>
    submit(current, typed).catch(failure => {
      current.error = errorMessage(failure);
      if (failure instanceof ApiError && failure.status === 412)
        form = Object.assign(open(current.id), { error: current.error });
    }),
  );
}

/** @param {Form} current */
const weekdaysPart = ({ saved }) =>
  html`<fieldset>
    <legend>${texts.weekdays}</legend>
    <div class="row wrap">
      ${DAYS.map((day, at) =>
        formField({
          name: day,
          label: commonTexts.days[at] ?? day,
          kind: 'tick',
          value: !saved?.weekdays?.length || saved.weekdays.includes(day),
        }),
      )}
    </div>
  </fieldset>`;

/** @param {Form} current */
const officePart = current =>
  html`${chooser({
    label: texts.office,
    options: [
      ['', texts.newOffice],
      ...(offices().value ?? [])
        .filter(each => !each.retiredAt)
        .map(each => /** @type {const} */ ([each.id, each.name])),
    ],
    value: current.platformId,
    choose: platformId => edit(current, { platformId }),
  })}
  ${current.platformId ? nothing : formField({ name: 'office', label: texts.officeName, max: 100 })}`;

/** @type {(path: string) => import('../../shared/polling.js').Polled<{items: import('../../types.js').Item[]}>} */
const found = polledByKey(getJson, 60);

/** @param {Form} current */
const searchedStore = ({ storeIds, searchedStoreId }) => storeIds.find(id => id === searchedStoreId) ?? storeIds[0];

/** @param {Form} current */
function suggestions(current) {
  const search = current.search.trim();
  const path = `/v1/stores/${searchedStore(current)}/items${search && `?q=${encodeURIComponent(search)}`}`;
  const source = found(pageOf(path));
  if (!source.value) return loadingOrError(source);
  const items = source.value.items
    .filter(item => item.unit !== 'weight' && !current.goods.some(({ sku }) => sku === item.sku))
    .slice(0, SUGGESTIONS);
  return items.length
    ? html`<ul class="list">
        ${items.map(
          ({ sku, name, fullName = name, secondName, price }) =>
            html`<li>
              <button
                type="button"
                class="plain grow named"
                @click=${() => edit(current, { goods: [...current.goods, { sku, name: fullName, secondName }], search: '' })}
              >
                ${icon('plus')}<b class="grow">${inLanguage(fullName, secondName)}</b>${formatMoney(price)}
              </button>
            </li>`,
        )}
      </ul>`
    : html`<p class="soft">${texts.noItems}</p>`;
}

/** @param {Good} good */
const goodName = ({ sku, name, secondName }) => inLanguage(name, secondName) || sku;

/** @param {Form} current */
const goodsPart = current =>
  html`<section class="card">
    <h3>${texts.goods}</h3>
    ${repeat(
      current.goods,
      good => good.sku,
      good =>
        html`<fieldset class="stack">
          <legend class="sr">${goodName(good)}</legend>
          <div class="row">
            <b class="grow">${goodName(good)}<small>${good.sku}</small></b
            >${removeButton(goodName(good), () =>
              edit(current, { goods: current.goods.filter(each => each !== good) }),
            )}
          </div>
          <div class="pair">${goodFields(good).map(formField)}</div>
        </fieldset>`,
    )}
    ${
      current.storeIds.length > 1
        ? chooser({
            label: texts.itemsOf,
            options: current.storeIds.map(id => [id, storeName(id)]),
            value: searchedStore(current),
            choose: searchedStoreId => edit(current, { searchedStoreId }),
          })
        : nothing
    }
    <label class="find"
      >${icon('search')}<input
        type="search"
        maxlength="100"
        aria-label=${texts.findGood}
        placeholder=${texts.findGood}
        .value=${live(current.search)}
        @keydown=${(/** @type {KeyboardEvent} */ event) => {
          if (event.key === 'Enter') event.preventDefault();
        }}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
          edit(current, { search: event.target.value })}
    /></label>
    ${current.search || !current.goods.length ? suggestions(current) : nothing}
  </section>`;

/** @param {Programme} [programme] */
export function termsSection(programme) {
  const id = programme?.programmeId ?? '';
  const current = (form = form?.id === id ? form : open(id));
  const error = html`<p class="wrong" role="alert">${current.error}</p>`;
  if (!current.isRead)
    return html`${error}
      <div class="card"><p class="ghost"></p></div>`;
  return html`<form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => save(current, event)}>
    <section class="card">
      ${mainFields(current).map(formField)}${weekdaysPart(current)}${current.saved ? nothing : officePart(current)}
    </section>
    ${storesCard(current.storeIds, storeIds => edit(current, { storeIds }))}${current.storeIds.length ? goodsPart(current) : nothing}${error}
    <button class="go big" ?disabled=${isRunning('programme')}>${commonTexts.save}</button>
  </form>`;
}
