/// One store, courier, facility, recycling point or organisation: loading it, its form, and retiring it.
import { ApiError } from '../../shared/api.js';
import { navigate, viewLink, urlState } from '../../shared/url-state.js';
import {
  explainFailure,
  formValuesOf,
  formField,
  formFields,
  isRunning,
  openFormDialog,
  runAction,
  parseFormValues,
} from '../../shared/forms.js';
import { redraw, html, nothing, repeat, showToast } from '../../shared/render.js';
import { linePlaceholder, lazyView, queueImport } from '../../shared/lazy.js';
import { errorMessage, commonTexts, sentences } from '../../shared/i18n.js';
import { awaitsDecision, KINDS } from '../kinds.js';
import { actsAs } from '../lists.js';
import { recordLayout, recordPlaceholder } from './layout.js';
import { texts } from './texts.js';

/** @typedef {import('../kinds.js').Kind} Kind */
/**
 * @typedef {{record: any, match: string, write: (request: () => Promise<unknown>) => Promise<void>}} Opened `match` is
 *   the record's ETag, and `write` sends a change and reloads the record
 */
/** @typedef {Omit<import('./layout.js').Layout, 'back' | 'title'>} Overview */

const lazyPlaceInput = lazyView(() => import('../place-input.js'), linePlaceholder);
const store = lazyView(
  () => import('./store.js'),
  () => /** @type {Overview | null} */ (null),
);
const others = lazyView(
  () => import('./overviews.js'),
  () => /** @type {Overview | null} */ (null),
);
const NEW = 'new';
/** A record that is shown is read again after this time, but not while it is edited. */
const REFRESH_MS = 15_000;

/**
 * The open record with its ETag, so that saving cannot silently overwrite another operator's change.
 * @type {{key: string, record: any, match: string, error: string, failure?: unknown, place?: ReturnType<typeof import('../place-input.js').placeInput> & {placeOf: typeof import('../place-input.js').placeOf}}}
 */
let opened = { key: '', record: null, match: '', error: '' };

/** When the open record was last requested. */
let readAt = 0;

/**
 * Loads a record for editing. If it is already open, it stays on the screen while it reloads.
 * @param {keyof typeof KINDS} name
 * @param {string} id
 */
async function open(name, id) {
  const key = `${name} ${id}`;
  if (opened.key !== key) opened = { key, record: null, match: '', error: '' };
  readAt = performance.now();
  if (id === NEW) return;
  try {
    const response = await KINDS[name].read(id);
    const record = await response.json();
    if (opened.key !== key) return;
    const placeOf = (/** @type {any} */ each) => JSON.stringify(each && KINDS[name].point?.(each));
    opened = {
      key,
      record,
      match: response.headers.get('ETag') ?? '',
      error: '',
      place: placeOf(record) === placeOf(opened.record) ? opened.place : undefined,
    };
  } catch (failure) {
    if (opened.key === key) opened.failure = failure;
  }
  redraw();
}

/**
 * Changes the open record and reads it again. After a conflict, the form shows the other person's version.
 * @param {keyof typeof KINDS} name
 * @param {() => Promise<unknown>} request
 */
async function write(name, request) {
  const id = KINDS[name].id(opened.record);
  try {
    await request();
  } catch (failure) {
    if (failure instanceof ApiError && failure.status === 412) {
      opened.key = '';
      await open(name, id);
      showToast(errorMessage(failure));
    }
    throw failure;
  }
  await Promise.all([KINDS[name].list().reload(), opened.key === `${name} ${id}` && open(name, id)]);
}

/**
 * The place that the form shows; undefined if it was not edited.
 * @param {import('../kinds.js').FormValues} answers
 */
function editedPlace(answers) {
  const isSame =
    opened.record && (opened.place?.fields ?? []).every(({ name, value }) => answers[name] === String(value ?? ''));
  return isSame ? undefined : opened.place?.placeOf(answers);
}

/**
 * @param {keyof typeof KINDS} name
 * @param {SubmitEvent} event
 */
function save(name, event) {
  const kind = KINDS[name];
  const typed = formValuesOf(event);
  const { record, match } = opened;
  const fields = kind.fields(record);
  runAction('save', async () => {
    opened.error = '';
    try {
      const answers = await parseFormValues(
        fields,
        Object.fromEntries(fields.map(field => [field.name, typed[field.name] ?? ''])),
      );
      const point = kind.point && editedPlace(typed);
      if (record) {
        await write(name, () => kind.change(record, answers, match, point));
        navigate(viewLink({ edit: '' }), true);
      } else {
        const created = await kind.add?.(answers, point);
        await kind.list().reload();
        navigate(viewLink({ id: kind.id(created), machine: '' }), true);
      }
      showToast(commonTexts.saved);
    } catch (failure) {
      opened.error = explainFailure(failure, fields);
    }
  });
}

/**
 * Says what retiring or restoring the open record does.
 * @param {keyof typeof KINDS} name
 * @param {boolean} isRetiring
 */
function consequence(name, isRetiring) {
  if (name !== 'organisations') return isRetiring ? texts.retireMeans[name] : texts.takeBackMeans;
  if (!isRetiring) return texts.organisationBack;
  const kinds = /** @type {const} */ (['platform', 'chain', 'fleet']).filter(kind => actsAs(opened.record, kind));
  return sentences(texts.retireMeans.organisations, ...kinds.map(kind => texts.workStops[kind]));
}

/**
 * @param {keyof typeof KINDS} name
 * @param {boolean} isRetired
 */
const retire = (name, isRetired) =>
  write(name, async () => KINDS[name].retire?.(opened.record, opened.match, isRetired));

/** @param {keyof typeof KINDS} name */
const restore = name => runAction('retire', () => retire(name, false), texts.isBack);

/** @param {keyof typeof KINDS} name */
const askToRetire = name =>
  openFormDialog({
    title: texts.retireIt(KINDS[name].name(opened.record)),
    text: () => html`<p>${consequence(name, true)}</p>`,
    button: texts.retire,
    isDestructive: true,
    successText: name === 'facilities' ? undefined : texts.isRetired,
    run: () => (name === 'facilities' ? retireFacility() : retire(name, true)),
  });

/** Retiring a facility cancels its upcoming bookings, so they are listed first. */
const retireFacility = async () =>
  (await queueImport(() => import('../sharing/retire.js'))).retireFacility(cancelsAtMost =>
    write('facilities', async () => KINDS.facilities.retire?.(opened.record, opened.match, true, cancelsAtMost)),
  );

/**
 * The record's place, tapped on the map or typed.
 * @param {Kind} kind
 * @param {any} record
 */
const placePart = (kind, record) =>
  lazyPlaceInput(({ placeOf, placeInput }) => {
    const { part, fields } = (opened.place ??= { ...placeInput(record ? kind.point?.(record) : undefined), placeOf });
    return html`<fieldset class="stack">
      <legend>${texts.place}</legend>
      ${part()}
      <div class="pair">${repeat(fields, field => `${opened.key} ${field.name} ${field.value}`, formField)}</div>
    </fieldset>`;
  });

/**
 * @param {keyof typeof KINDS} name
 * @param {string} id
 */
function form(name, id) {
  const kind = KINDS[name];
  const { record, error } = opened;
  const isLocked = Boolean(name === 'stores' && record && awaitsDecision(record));
  return html`<form class="card" @submit=${(/** @type {SubmitEvent} */ event) => save(name, event)}>
    ${formFields(kind.fields(record), fields => repeat(fields, field => `${id} ${field.name} ${field.value}`, formField))}
    ${kind.point ? placePart(kind, record) : nothing}
    <p class="wrong" role="alert">${isLocked ? texts.decideFirst : error}</p>
    <button class="go" ?disabled=${isLocked || isRunning('save')}>${record ? commonTexts.save : texts.addIt}</button>
  </form>`;
}

/** @param {keyof typeof KINDS} name */
function retireCard(name) {
  const kind = KINDS[name];
  const isRetired = kind.isRetired(opened.record);
  if (!kind.retire || (isRetired && kind.isRetiredPermanently)) return nothing;
  return html`<div class="card">
    <p class="soft">${consequence(name, !isRetired)}</p>
    <button ?disabled=${isRunning('retire')} @click=${() => (isRetired ? restore(name) : askToRetire(name))}>
      ${isRetired ? texts.takeBack : texts.retire}
    </button>
  </div>`;
}

/** The URL of the last render, to notice that the user has come to a page. */
let shownAt = '';

/**
 * @param {string} view
 * @param {string} id
 */
export function recordPage(view, id) {
  const name = /** @type {keyof typeof KINDS} */ (view in KINDS ? view : 'organisations');
  const kind = KINDS[name];
  const { edit, machine } = urlState();
  const hasMoved = shownAt !== location.search || !document.querySelector('main.record');
  const isBusy =
    edit || document.querySelector('dialog') || (name === 'stores' && opened.record && awaitsDecision(opened.record));
  // A place that was picked in an abandoned form must not reappear.
  if (shownAt !== location.search) Object.assign(opened, { error: '', place: undefined });
  if (opened.key !== `${name} ${id}` || ((hasMoved || !isBusy) && performance.now() - readAt > REFRESH_MS))
    open(name, id);
  shownAt = location.search;
  const list = viewLink({ view }, {});
  if (id === NEW) {
    const title = machine ? texts.newMachine : texts.add[/** @type {'stores'} */ (view)];
    return recordLayout({ back: list, title, main: form(name, id) });
  }
  const { record, match, failure } = opened;
  if (!record) return recordPlaceholder(list, failure, () => open(name, id));
  // A link to an organisation need not know its kind.
  if (name === 'organisations' && view !== `${record.kind}s`) navigate(viewLink({ view: `${record.kind}s` }), true);
  const title = kind.name(record);
  if (edit) return recordLayout({ back: viewLink({ edit: '' }), title, main: form(name, id) });
  /** @type {Opened} */
  const current = { record, match, write: request => write(name, request) };
  const overview =
    name === 'stores'
      ? store(m => m.storeOverview(current))
      : others(m => m.OVERVIEWS[name](current.record, current.write));
  if (!overview) return recordPlaceholder(list, null, redraw);
  return recordLayout({
    ids: [id],
    ...overview,
    back: list,
    title,
    actions: html`${overview.actions}<a class="button" href=${viewLink({ edit: 1, tab: '' })}>${texts.edit}</a>`,
    side: overview.side && html`${overview.side}${retireCard(name)}`,
  });
}
