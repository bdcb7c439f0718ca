/// Imports one file of items into all branches. Its questions and its review are those of a single store's file.
import { ApiError, requestJson } from '../../shared/api.js';
import { download, toCsv } from '../../shared/csv.js';
import { commonTexts } from '../../shared/i18n.js';
import { rowList } from '../../shared/import/preview.js';
import { ImportSheet, fileButton } from '../../shared/import/sheet.js';
import { html, icon, live, nothing } from '../../shared/render.js';
import { dataTable, formatCount } from '../../shared/table/table.js';
import { categoryQuestions, newCategories, saveAnswers } from '../file/categories.js';
import { doubtQuestions } from '../file/doubts.js';
import { goodsList, oldStockButton, readingPart } from '../file/goods.js';
import { outcomePart, priceMoves } from '../file/outcome.js';
import { texts as fileTexts } from '../file/texts.js';
import { differencesPart } from '../till/morning.js';
import { activeBranches, branches, chain, titleOf } from './chain.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CatalogueImport} CatalogueImport */
/** @typedef {CatalogueImport & import('../../types.js').ItemImport} Result has the fields that a store's parts read */
/** @typedef {ImportSheet<Result>} Sheet */
/** @typedef {import('../file/goods.js').Draft} Draft */

/** A dry run checks this many branches, so that each answer takes effect quickly. */
const FIRST_BRANCHES = 3;
const NAMES_SHOWN = 5;
const TEMPLATE = [['branch', 'sku', 'name', 'price', 'onHand', 'barcode', 'category']];

const state = {
  sheet: /** @type {Sheet | null} */ (null),
  result: /** @type {CatalogueImport | null} */ (null),
  checksAll: false,
};

function checkAll() {
  state.checksAll = true;
  return state.sheet?.draft.choose({});
}

/**
 * @param {string} query
 * @param {import('../../shared/import/draft.js').Upload} upload
 * @returns {Promise<Result>}
 */
async function importFile(query, upload) {
  const shown = state.sheet?.shown;
  // No item goes on sale before its category's restriction is saved.
  if (shown) for (const branch of activeBranches()) await saveAnswers(branch.id, shown, true);
  return requestJson('POST', `/v1/chains/${chain.id}/imports?${query}`, upload).catch(failure => {
    // A branch that the dry run has not checked may raise a question.
    if (failure instanceof ApiError && failure.fields[0]?.field === 'existing') setTimeout(checkAll);
    throw failure;
  });
}

/** @param {File} file */
function openFile(file) {
  const checksAll = () => state.checksAll || state.sheet?.draft.choices.dropAbsent === 'true';
  const goods = goodsList(file, (_, isDryRun) => (isDryRun && !checksAll() ? `&maxBranches=${FIRST_BRANCHES}` : ''));
  state.checksAll = false;
  state.sheet = new ImportSheet(
    /** @type {import('../../shared/import/sheet.js').List<Result>} */ ({
      ...goods,
      name: `catalogue ${chain.id}`,
      isSentAgain: true,
      send: (query, upload, isDryRun) =>
        isDryRun
          ? requestJson('POST', `/v1/chains/${chain.id}/import-trials?${query}`, upload)
          : importFile(query, upload),
      onImported(result) {
        state.result = result;
        branches().reload();
      },
      review: (sheet, dryRun) => review(sheet, dryRun, goods.countedAt),
    }),
    file,
  );
}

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

/**
 * @param {Draft} draft
 * @param {Result} dryRun
 */
function dropPart(draft, { changes }) {
  const drops = draft.choices.dropAbsent === 'true';
  const { dropped = 0, droppedNames = [] } = changes?.differences ?? {};
  return html`<label class="tick"
      ><input
        type="checkbox"
        .checked=${live(drops)}
        @change=${() => draft.choose({ dropAbsent: String(!drops) })}
      /><span>${texts.dropAbsent}</span></label
    >
    ${drops && dropped && draft.dryRun ? warning(texts.dropped(dropped, droppedNames.slice(0, NAMES_SHOWN).join(commonTexts.comma))) : nothing}`;
}

/**
 * @param {Sheet} sheet
 * @param {Draft} draft
 * @param {Result} dryRun
 */
function changesPart(sheet, draft, dryRun) {
  const checked = dryRun.branches.length;
  return html`<p>
      <b class="line">${texts.covers(dryRun.branchCount)}</b> ${checked > 1 ? texts.sums(checked) : nothing}
      ${checked < dryRun.branchCount ? html`<button class="plain" ?disabled=${!draft.dryRun} @click=${checkAll}>${texts.checkAll}</button>` : nothing}
    </p>
    ${outcomePart({ ...dryRun, rejected: dryRun.rejected - dryRun.unknownBranchRows }, false)}${priceMoves(dryRun)}${differencesPart(dryRun)}${problems(dryRun)}
    ${oldStockButton(draft, dryRun)}${sheet.answers(dryRun)}${categoryQuestions(dryRun, () => draft.choose({}))}${doubtQuestions(dryRun, draft)}${dropPart(draft, dryRun)}`;
}

/**
 * @param {Sheet} sheet
 * @param {Result | null} dryRun
 * @param {string} countedAt
 */
function review(sheet, dryRun, countedAt) {
  const draft = /** @type {Draft} */ (/** @type {unknown} */ (sheet.draft));
  return html`${dryRun ? changesPart(sheet, draft, dryRun) : nothing} ${readingPart(draft, dryRun, countedAt)}
  ${dryRun?.accepted && newCategories(dryRun).length ? html`<p class="soft">${fileTexts.confirmsRest}</p>` : nothing}
  ${dryRun?.accepted ? html`<button class="go big end" ?disabled=${!draft.dryRun} @click=${() => sheet.commit()}>${texts.importInto(dryRun.branchCount)}</button>` : nothing}`;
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
      ${state.result ? resultPart(state.result) : nothing}
    </main>
    ${state.sheet?.view()}`;
