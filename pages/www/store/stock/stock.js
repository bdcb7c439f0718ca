/// The stock: items by category with those that need attention first, search, and scanner input.
import { now } from '../../shared/api.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { errorMessage, formatDay, formatTime, language, localDate } from '../../shared/i18n.js';
import { queueImport } from '../../shared/lazy.js';
import { startPolling } from '../../shared/polling.js';
import { redraw, html, icon, live, nothing, showToast } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { dataTable, formatCount } from '../../shared/table/table.js';
import { enteredItem, searchItems } from '../goods/search.js';
import { goodsTexts } from '../goods/texts.js';
import { lookUpItem } from '../item-search.js';
import { texts as specialTexts } from '../special/texts.js';
import { storeState } from '../store-state.js';
import { texts as termsTexts } from '../terms/texts.js';
import { texts as storeTexts } from '../texts.js';
import { tillSetting } from '../till/setting.js';
import { countSheet } from './count.js';
import { countOf, resetOrder, stockList } from './list.js';
import { stockColumns } from './rows.js';
import { texts } from './texts.js';

await loadStyles(new URL('../panes.css', import.meta.url));

/** @typedef {import('../../types.js').Item} Item */
/** @typedef {import('./list.js').Category} Category */

const MAX_FOUND = 50;
/** The age at which a daily update from the till has been missed. */
const STALE_MS = 26 * 3_600_000;
/** The states that need action. Their tabs show only while they have items. */
const PROBLEMS = ['short', 'missing', 'blocked'];

const view = { category: '', state: '' };
let search = '';
/** Whether a dialog was open in the last render. Closing it may have changed the list. */
let hadSheet = false;
/** Whether that dialog was about an existing item. */
let isEditing = false;

/** @param {Partial<typeof view>} change */
function show(change) {
  Object.assign(view, change);
  search = '';
  document.querySelector('.stock .scroll')?.scrollTo(0, 0);
  redraw();
}

/**
 * The item form's module, loaded when the first item is opened.
 * @type {typeof import('../item.js') | null}
 */
let itemModule = null;

/** @param {Partial<Item>} item */
const edit = item =>
  queueImport(() => import('../item.js')).then(
    module => {
      itemModule = module;
      module.edit(item, search.trim());
    },
    failure => showToast(errorMessage(failure)),
  );

/** @type {typeof import('../special/special.js') | null} */
let specialModule = null;

/** @param {Item} item */
const editSpecial = item =>
  queueImport(() => import('../special/special.js'))
    .then(module => (specialModule = module).openSpecial(item))
    .catch(failure => showToast(errorMessage(failure)));

/** @type {typeof import('../goods/labels.js') | null} */
let labelsModule = null;

const editLabels = () =>
  queueImport(() => import('../goods/labels.js'))
    .then(module => (labelsModule = module).openLabels())
    .catch(failure => showToast(errorMessage(failure)));

/** @type {typeof import('../photos/photos.js') | null} */
let photosModule = null;

const addPhotos = () =>
  queueImport(() => import('../photos/photos.js'))
    .then(module => (photosModule = module).openPhotos())
    .catch(failure => showToast(errorMessage(failure)));

/**
 * The file import's module, loaded when the first file is chosen.
 * @type {typeof import('../file/file.js') | null}
 */
let fileModule = null;
// This module follows an import that was running when the page was reloaded.
if (sessionStorage.getItem('import')) void queueImport(() => import('../../shared/import/job.js'));

/** @param {Event & {target: HTMLInputElement}} event */
async function importFile(event) {
  const file = event.target.files?.[0];
  event.target.value = '';
  if (!file) return;
  try {
    fileModule ??= await queueImport(() => import('../file/file.js'));
    fileModule?.openFile(file);
  } catch (failure) {
    showToast(errorMessage(failure));
  }
}

/** @param {KeyboardEvent} event */
function onSearchKey(event) {
  if (event.key !== 'Enter') return;
  // Otherwise the same Enter would submit the form that opens.
  event.preventDefault();
  const typed = search;
  if (event.isComposing || !typed.trim()) return;
  enteredItem(typed)
    .then(item => (item && search === typed ? edit(item) : undefined))
    .catch(failure => showToast(errorMessage(failure)));
}

/**
 * Scanning an item saves the open form and opens that item.
 * @param {string} code
 */
export function scanned(code) {
  if (photosModule?.isOpen()) photosModule.find(code);
  // Ignores the scan while a new item or another dialog is open.
  if (itemModule?.isOpen() ? itemModule.isNew() : document.querySelector('dialog')) return;
  openScanned(code).catch(failure => showToast(errorMessage(failure)));
}

/** @param {string} code */
async function openScanned(code) {
  if (itemModule && !(await itemModule.finish())) return;
  const item = await lookUpItem(code);
  search = item ? '' : code;
  redraw();
  if (item) await edit(item);
}

/** @param {Category} category */
const categoryName = ({ name, names }) => names?.[language] ?? (name || texts.noCategory);

/** @param {Category[]} [categories] undefined while they load */
function categoryRail(categories) {
  /** @type {(id: string, picture: unknown, name: string, count?: number) => unknown} */
  const entry = (id, picture, name, count) =>
    html`<button
      class="plain"
      aria-pressed=${!search.trim() && id === view.category}
      @click=${() => show({ category: id, state: '' })}
    >
      ${picture}<span class="grow">${name}</span><small>${count === undefined ? nothing : formatCount(count)}</small>
    </button>`;
  return html`<nav class="card categories" aria-label=${texts.categories}>
    ${entry('', illustration('box', 'navy'), texts.allItems, categories && countOf(categories))}
    ${categories?.map(each =>
      entry(each.id, itemPicture({ picture: each.picture, category: each.name }), categoryName(each), each.count),
    )}
  </nav>`;
}

/**
 * @param {Map<string, number>} counts by state
 * @param {number} specialCount
 */
function stateTabs(counts, specialCount) {
  const all = [...counts.values()].reduce((sum, count) => sum + count, 0);
  return html`<div class="segments" role="group" aria-label=${texts.states}>
    ${Object.entries({ ...texts.views, special: specialTexts.specials }).map(([state, label]) => {
      const count = state === 'special' ? specialCount : state ? (counts.get(state) ?? 0) : all;
      const isProblem = PROBLEMS.includes(state);
      return count || state === view.state || !(isProblem || state === 'off_sale' || state === 'special')
        ? html`<button class="plain" aria-pressed=${state === view.state} @click=${() => show({ state })}>
            ${label} <i class=${isProblem && count ? 'count-hot' : ''}>${all ? formatCount(count) : nothing}</i>
          </button>`
        : nothing;
    })}
  </div>`;
}

/** @param {Event & {currentTarget: Element}} event */
const closeMenu = ({ currentTarget }) => currentTarget.closest('details')?.removeAttribute('open');

function updatedText() {
  const at = tillSetting().value?.stockUpdatedAt;
  return at && texts.updated(`${formatDay(localDate(at))} ${formatTime(at)}`);
}

/** Reminds a store with a till of a morning's update that it has missed. */
function missedUpdateNote() {
  const { stockUpdatedAt: at, ringsUpOrders } = tillSetting().value ?? {};
  if (!at || ringsUpOrders === undefined || now() - Date.parse(at) <= STALE_MS) return nothing;
  const chooseFile = () => /** @type {HTMLElement | null} */ (document.querySelector('.file-menu input'))?.click();
  return html`<p class="note hot">
    <span>${updatedText()}</span><button @click=${chooseFile}>${texts.fromTill}</button>
  </p>`;
}

function quietTillNote() {
  const since = tillSetting().value?.quietSince;
  if (!since) return nothing;
  const text = texts.tillIsQuiet(`${formatDay(localDate(since))} ${formatTime(since)}`);
  return html`<p class="note hot" role="status">${icon('warn')}<span>${text}</span></p>`;
}

const toolbar = () =>
  html`<div class="row">
    <label class="find"
      >${icon('search')}<input
        type="search"
        aria-label=${storeTexts.findItem}
        placeholder=${storeTexts.nameOrScan}
        .value=${live(search)}
        @keydown=${onSearchKey}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
          search = event.target.value;
          redraw();
        }}
      />${icon('scan')}</label
    >
    <details class="file-menu">
      <summary class="button go" aria-label=${texts.addOrImport}>
        ${icon('plus')}<span>${texts.addOrImport}</span>
      </summary>
      <div class="card" @click=${closeMenu}>
        <button @click=${() => edit({})}>${storeTexts.newItem}</button>
        <label class="button"
          ><input
            class="sr"
            type="file"
            accept=".csv,.txt,.tsv,.xls,.xlsx,text/csv"
            @change=${importFile}
          />${texts.bringFile}</label
        >
        <a class="button" href="/v1/stores/${storeState.id}/items-export" download="${storeState.profile?.name}.csv"
          >${texts.takeFile}</a
        >
        <button @click=${addPhotos}>${texts.photos}</button>
        <button @click=${editLabels}>${goodsTexts.scaleLabels}</button>
        ${updatedText() ? html`<small>${updatedText()}</small>` : nothing}
      </div>
    </details>
  </div>`;

/** @param {ReturnType<typeof stockList>} list */
function itemsTable({ source, rows, more, categories, counts, specialCount }) {
  const found = search.trim() ? searchItems(search) : undefined;
  const chosen = categories?.find(each => each.id === view.category);
  const title = found ? texts.found : chosen ? categoryName(chosen) : texts.allItems;
  const isEmptyStore = !found && !view.category && !view.state;
  return html`<div class="stack">
    ${dataTable({
      label: title,
      title,
      isPlain: true,
      aside: found ? nothing : stateTabs(counts, specialCount),
      source: found ? undefined : source,
      rows: found?.slice(0, MAX_FOUND) ?? rows,
      key: item => item.sku,
      rowClass: item => (item.onSale === false ? 'off-sale' : ''),
      columns: stockColumns(edit, editSpecial, source.reload),
      empty: isEmptyStore
        ? { icon: 'shelf', text: texts.noItemsYet, hint: texts.addFirst }
        : { icon: 'search', text: storeTexts.noItems },
    })}
    ${!found ? more : found.length >= MAX_FOUND ? html`<p class="soft">${texts.narrowSearch}</p>` : nothing}
  </div>`;
}

startPolling();

export function stock() {
  const rowSheet = specialModule?.specialSheet() ?? countSheet();
  const sheet =
    rowSheet ??
    itemModule?.itemSheet(editSpecial) ??
    labelsModule?.labelsSheet() ??
    photosModule?.photosSheet() ??
    fileModule?.fileSheet();
  // A changed item keeps its row. New and imported items need their places in the list.
  const isClosed = hadSheet && !sheet;
  if (isClosed && !isEditing) resetOrder();
  const list = stockList(view.category, view.state);
  if (isClosed && isEditing) void list.source.reload();
  if (isClosed) void tillSetting().reload();
  hadSheet = Boolean(sheet);
  isEditing = Boolean(rowSheet || (itemModule?.isOpen() && !itemModule.isNew()));
  return html`<main class="paned stock">
      ${
        list.blocked
          ? html`<p class="note hot">
              ${icon('warn')}<span>${termsTexts.blocked(list.blocked)}</span
              ><a href="#/store">${termsTexts.toLicences}</a>
            </p>`
          : nothing
      }
      ${quietTillNote()} ${missedUpdateNote()} ${toolbar()}
      <div class="panes">${categoryRail(list.categories)}${itemsTable(list)}</div>
    </main>
    ${sheet ?? nothing}`;
}
