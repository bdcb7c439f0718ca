/// Imports one file of items into all branches. Its questions and its review are those of a single store's file.
import { UnavailableError, now, requestJson, sleep } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { download, toCsv } from '../../shared/csv.js';
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress, rowList } from '../../shared/import/preview.js';
import { openQuestion } from '../../shared/import/questions.js';
import { fileButton } from '../../shared/import/sheet.js';
import { html, icon, live, modal, nothing, redraw } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { dataTable, formatCount } from '../../shared/table/table.js';
import { categoriesQuery, categoryQuestions, forgetAnswers, newCategories, saveAnswers } from '../file/categories.js';
import { doubtQuestions, forgetDoubts, reviewQuery } from '../file/doubts.js';
import { outcomePart, priceMoves } from '../file/outcome.js';
import { itemQuestions, unaskedAnswers } from '../file/questions.js';
import { texts as fileTexts } from '../file/texts.js';
import { recallUnits, unitFields, unitsQuery } from '../file/units.js';
import { activeBranches, branches, chain, titleOf } from './chain.js';
import { branchProgress, earlierImportPart, forgetImport, rememberImport } from './import-progress.js';
import { texts } from './texts.js';

await loadStyles(new URL('../file/file.css', import.meta.url));

/** @typedef {import('../../types.js').CatalogueImport} CatalogueImport */
/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {import('../../shared/import/draft.js').Upload} Upload */

/** A dry run checks this many branches, so that each answer takes effect quickly. */
const FIRST_BRANCHES = 3;
const POLL_MS = 1000;
/** After a lost response, the file is sent again once the server has made no progress for this long. */
const QUIET_MS = 5000;
const NAMES_SHOWN = 5;
const TEMPLATE = [['branch', 'sku', 'name', 'price', 'onHand', 'barcode', 'category']];

const state = {
  /** The last dry run, which stays on the screen while the next one runs. */
  shown: /** @type {CatalogueImport | null} */ (null),
  result: /** @type {CatalogueImport | null} */ (null),
  checksAll: false,
  finished: 0,
  /** When the server last finished a branch, or a response was lost. */
  movedAt: 0,
  countedAt: '',
};

/**
 * A catalogue's result has the fields that the parts for a store's file read.
 * @param {CatalogueImport} result
 */
const asFile = result => /** @type {ItemImport} */ (/** @type {unknown} */ (result));

const checksAll = () => state.checksAll || draft.choices.dropAbsent === 'true';

/**
 * @param {Record<string, string>} [unasked]
 * @returns {string}
 */
const query = unasked =>
  `${new URLSearchParams({ uncounted: 'missing', countedAt: state.countedAt, ...unasked, ...draft.choices })}${reviewQuery(state.shown && asFile(state.shown))}${unitsQuery()}`;

/**
 * Sends the file, and counts the finished branches meanwhile. The server continues without the connection, and the
 * same key returns its result later.
 * @param {() => Promise<CatalogueImport>} send
 * @param {string} key
 */
async function withProgress(send, key) {
  const { requestNumber } = draft;
  const isCurrent = () => requestNumber === draft.requestNumber;
  let isRunning = true;
  state.finished = 0;
  (async () => {
    for (await sleep(POLL_MS); isRunning && isCurrent(); await sleep(POLL_MS)) {
      const found = await requestJson('GET', `/v1/chains/${chain.id}/import-progress?key=${key}`).catch(() => null);
      if (!isRunning || !isCurrent() || !(found?.finishedBranches > state.finished)) continue;
      state.finished = found.finishedBranches;
      state.movedAt = Date.now();
      redraw();
    }
  })();
  try {
    for (;;) {
      try {
        return await send();
      } catch (failure) {
        if (!(failure instanceof UnavailableError) || !isCurrent()) throw failure;
        for (state.movedAt = Date.now(); Date.now() - state.movedAt < QUIET_MS;) await sleep(POLL_MS);
      }
    }
  } finally {
    isRunning = false;
  }
}

/** @param {Upload} upload */
async function tryFile(upload) {
  const { requestNumber } = draft;
  const options = `ask=true${checksAll() ? '' : `&maxBranches=${FIRST_BRANCHES}`}${categoriesQuery()}&${query()}`;
  const dryRun = await withProgress(
    () => requestJson('POST', `/v1/chains/${chain.id}/import-trials?${options}`, upload),
    upload.key,
  );
  if (requestNumber === draft.requestNumber) state.shown = dryRun;
  return dryRun;
}

/** @param {Upload} upload */
async function importFile(upload) {
  const { shown } = state;
  const options = query(unaskedAnswers(shown));
  state.finished = 0;
  // No item goes on sale before its category's restriction is saved.
  if (shown) for (const branch of activeBranches()) await saveAnswers(branch.id, asFile(shown), true);
  rememberImport(upload.key, shown?.branchCount ?? 0);
  return withProgress(
    () => requestJson('POST', `/v1/chains/${chain.id}/imports?${options}`, upload),
    upload.key,
  ).finally(forgetImport);
}

/** @type {Draft<CatalogueImport>} */
const draft = new Draft((isDryRun, _, upload) => (isDryRun ? tryFile(upload) : importFile(upload)), fileTexts.problems);
const fileDraft = /** @type {Draft<ItemImport>} */ (/** @type {unknown} */ (draft));

/** @param {File} file */
function openFile(file) {
  forgetAnswers();
  forgetDoubts();
  recallUnits([]);
  const countedAt = new Date(Math.min(now(), file.lastModified)).toISOString();
  Object.assign(state, { shown: null, checksAll: false, countedAt });
  draft.open(file);
}

const readAgain = () => draft.choose({});

/** @param {unknown} text */
const warning = text => html`<p class="note hot">${icon('warn')}<span>${text}</span></p>`;

/** @param {CatalogueImport} result */
const problems = ({ unknownBranchRows, unknownBranches, ignoredStockRows, rejected, errors }) =>
  html`${unknownBranchRows ? warning(texts.unknownBranches(unknownBranchRows, unknownBranches.join(commonTexts.comma))) : nothing}
  ${ignoredStockRows ? warning(texts.ignoredStock(ignoredStockRows)) : nothing}
  ${
    errors.length
      ? html`<details>
          <summary>${fileTexts.linesWrong(rejected)}</summary>
          ${rowList(
            errors.map(({ line, message, code }) => ({ line, reason: message ?? code })),
            errors.length,
          )}
        </details>`
      : nothing
  }`;

/** @param {CatalogueImport} dryRun */
function dropPart({ changes }) {
  const drops = draft.choices.dropAbsent === 'true';
  const { dropped = 0, droppedNames = [] } = changes?.differences ?? {};
  return html`<label class="tick"
      ><input
        type="checkbox"
        ?disabled=${draft.isImporting}
        .checked=${live(drops)}
        @change=${() => draft.choose({ dropAbsent: String(!drops) })}
      /><span>${texts.dropAbsent}</span></label
    >
    ${drops && dropped && draft.dryRun ? warning(texts.dropped(dropped, droppedNames.slice(0, NAMES_SHOWN).join(commonTexts.comma))) : nothing}`;
}

/** @param {CatalogueImport} dryRun */
function review(dryRun) {
  const file = asFile(dryRun);
  const checked = dryRun.branches.length;
  const checkAll = () => {
    state.checksAll = true;
    return readAgain();
  };
  return html`<p>
      <b class="line">${texts.covers(dryRun.branchCount)}</b> ${checked > 1 ? texts.sums(checked) : nothing}
      ${checked < dryRun.branchCount ? html`<button class="plain" ?disabled=${!draft.dryRun || draft.isImporting} @click=${checkAll}>${texts.checkAll}</button>` : nothing}
    </p>
    ${outcomePart({ ...file, rejected: file.rejected - dryRun.unknownBranchRows }, false)}${priceMoves(file)}${problems(dryRun)}
    ${dryRun.errors.some(error => error.code === 'count_too_old') ? html`<button @click=${() => draft.choose({ uncounted: 'all' })}>${fileTexts.withoutStock}</button>` : nothing}
    ${itemQuestions.answerList(dryRun, draft)}${categoryQuestions(file, readAgain)}${doubtQuestions(file, fileDraft)}${dropPart(dryRun)}`;
}

/** @param {CatalogueImport | null} shown */
const status = shown =>
  shown && (draft.isImporting || (draft.isReading && checksAll()))
    ? branchProgress(state.finished, shown.branchCount)
    : progress(draft);

function sheet() {
  const { shown } = state;
  if (draft.isImporting) return status(shown);
  const question = shown && !draft.problem && openQuestion(shown, draft);
  if (shown && question)
    return html`${itemQuestions.answerList(shown, draft)}${itemQuestions.questionPart(question, draft)}${progress(draft)}`;
  const dryRun = draft.dryRun || draft.isReading ? shown : null;
  const commit = () =>
    draft.commit(result => {
      state.result = result;
      branches().reload();
    });
  const price = (/** @type {string} */ amount) => formatMoney({ amount: Number(amount), currency: city.currency });
  return html`${dryRun ? review(dryRun) : nothing}
  ${
    draft.reading
      ? html`<details ?open=${draft.showsColumns || !dryRun?.accepted}>
          <summary>${fileTexts.howRead}</summary>
          <div class="stack">${preview(draft, { price, onSale: () => fileTexts.offSale })}${unitFields(fileDraft)}</div>
        </details>`
      : nothing
  }
  ${status(shown)}
  ${
    draft.problem === 'price_unit_unclear'
      ? html`<div class="pair">
          <button @click=${() => draft.choose({ priceUnit: 'major' })}>${fileTexts.inMajor(city.currency)}</button>
          <button @click=${() => draft.choose({ priceUnit: 'minor' })}>${fileTexts.inMinor(city.currency)}</button>
        </div>`
      : nothing
  }
  ${dryRun?.accepted && newCategories(asFile(dryRun)).length ? html`<p class="soft">${fileTexts.confirmsRest}</p>` : nothing}
  ${dryRun?.accepted ? html`<button class="go big end" ?disabled=${!draft.dryRun} @click=${commit}>${texts.importInto(dryRun.branchCount)}</button>` : nothing}`;
}

/** @param {CatalogueImport} result */
const resultPart = result =>
  html`${problems(result)}${dataTable({
    label: texts.lastImport,
    title: texts.lastImport,
    rows: result.branches,
    key: branch => branch.storeId,
    sort: '-rejected',
    columns: [
      { label: texts.branch, name: 'branch', sortBy: titleOf, cell: titleOf },
      { label: texts.accepted, isNumber: true, cell: branch => formatCount(branch.accepted) },
      {
        label: texts.rejected,
        name: 'rejected',
        isNumber: true,
        sortBy: branch => branch.rejected,
        cell: ({ storeId, importId, rejected }) =>
          rejected
            ? html`<a href="/v1/stores/${storeId}/imports/${importId}/errors-export" download
                >${formatCount(rejected)}</a
              >`
            : '0',
      },
    ],
  })}`;

export const cataloguePage = () =>
  html`<main>
      <section class="card">
        <h2>${texts.catalogueMeans}</h2>
        <p>${texts.catalogueRules.common}</p>
        <p>${texts.catalogueRules.own}</p>
        ${
          branches().value && !activeBranches().length
            ? warning(texts.branchesFirst)
            : html`<div class="row wrap">
                ${fileButton(texts.importCatalogue, openFile, 'go')}
                <button class="plain" @click=${() => download('catalogue.csv', toCsv(TEMPLATE))}>
                  ${texts.template}
                </button>
              </div>`
        }
      </section>
      ${state.result ? resultPart(state.result) : earlierImportPart()}
    </main>
    ${draft.file ? modal(draft.file.name, sheet(), () => draft.open(null)) : nothing}`;
