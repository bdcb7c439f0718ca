/// Imports a file of items. A dry run shows the changes first, and rejected lines can be downloaded for fixing.
import { requestJson } from '../../shared/api.js';
import { rowList } from '../../shared/import/preview.js';
import { ImportSheet } from '../../shared/import/sheet.js';
import { pageOf } from '../../shared/lists.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { readItems, storeState } from '../store-state.js';
import {
  differencesPart,
  forgetTillChoices,
  isUpdate,
  needsTillAnswer,
  tillChoices,
  tillQuery,
} from '../till/morning.js';
import { texts as tillTexts } from '../till/texts.js';
import { categoryQuestions, newCategories, otherCategories, saveAnswers } from './categories.js';
import { doubtQuestions } from './doubts.js';
import { goodsList, oldStockButton, readingPart } from './goods.js';
import { itemCount, outcomePart, priceMoves } from './outcome.js';
import { toRepeat } from './questions.js';
import { texts } from './texts.js';
import { recallUnits } from './units.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {ImportSheet<ItemImport>} Sheet */

/** Matches the heading of a column with bottle deposits. */
const DEPOSIT = /pfand|deposit|depósito|caução|\bcrv\b|statiegeld|consigne|押金/i;

/** @type {Sheet | undefined} */
let openSheet;

async function readEarlierImports() {
  /** @type {{items: ItemImport[]}} */
  const { items } = await requestJson('GET', pageOf(`/v1/stores/${storeState.id}/imports`, 50)).catch(() => ({
    items: [],
  }));
  const imports = items.filter(({ accepted }) => accepted);
  recallUnits(imports);
  return imports.map(toRepeat);
}

/** @param {ItemImport} found */
const errors = ({ id, rejected, errors: found, changes }) =>
  html`<details>
    <summary>${changes?.outcome ? texts.skippedRows : texts.linesWrong(rejected)}</summary>
    ${rowList(
      found.map(error => ({ line: error.line, reason: error.message ?? error.code })),
      rejected,
    )}
    <a class="button" href="/v1/stores/${storeState.id}/imports/${id}/errors-export" download
      >${icon('down')}${texts.toMend}</a
    >
  </details>`;

/** @param {ItemImport} dryRun */
function depositNote({ ignoredColumns = [] }) {
  const column = ignoredColumns.find(heading => DEPOSIT.test(heading));
  return column ? html`<p class="note hot">${icon('warn')}<span>${texts.noDeposits(column)}</span></p>` : nothing;
}

/**
 * The button stays in view, unless a question above it must be answered first.
 * @param {Sheet} sheet
 * @param {ItemImport} dryRun
 */
const importButton = (sheet, dryRun) =>
  html`<div class="stack import-end ${needsTillAnswer(dryRun) ? '' : 'end across'}">
    ${newCategories(dryRun).length ? html`<small>${texts.confirmsRest}</small>` : nothing}
    <button class="go big" ?disabled=${!sheet.draft.dryRun || needsTillAnswer(dryRun)} @click=${() => sheet.commit()}>
      ${isUpdate(dryRun) ? tillTexts.confirmUpdate : texts.takeThem(itemCount(dryRun))}
    </button>
  </div>`;

/** @param {ItemImport} dryRun */
function mainErrorNote({ mainError, lines }) {
  if (!mainError || mainError.lines < 2) return nothing;
  const { column, message, code } = mainError;
  return html`<p class="note hot">
    ${icon('warn')}<span
      >${texts.mostFail(mainError.lines, lines, message ?? code)} ${column ? texts.checkColumn(column) : nothing}</span
    >
  </p>`;
}

/**
 * @param {Sheet} sheet
 * @param {ItemImport} dryRun
 * @param {string} countedAt
 */
function resultPart(sheet, dryRun, countedAt) {
  const { draft } = sheet;
  const readAgain = () => draft.choose({});
  return html`${outcomePart(dryRun, isUpdate(dryRun))}${mainErrorNote(dryRun)}${oldStockButton(draft, dryRun)}${dryRun.accepted ? priceMoves(dryRun) : nothing}${differencesPart(dryRun)}${tillChoices(dryRun, countedAt, readAgain)}${depositNote(dryRun)}
  ${sheet.answers(dryRun)}${categoryQuestions(dryRun, readAgain)}${doubtQuestions(dryRun, draft)}
  ${dryRun.rejected ? errors(dryRun) : nothing}${otherCategories(dryRun, readAgain)}`;
}

/** @param {File} file */
export function openFile(file) {
  forgetTillChoices();
  const goods = goodsList(file, tillQuery);
  /** @type {Sheet} */
  const sheet = new ImportSheet(
    {
      ...goods,
      name: 'items',
      earlier: readEarlierImports,
      async send(query, upload, isDryRun) {
        if (isDryRun) return requestJson('POST', `/v1/stores/${storeState.id}/import-trials?${query}`, upload);
        if (sheet.shown) await saveAnswers(storeState.id, sheet.shown);
        return requestJson('POST', `/v1/stores/${storeState.id}/imports?${query}`, upload);
      },
      async onImported(result) {
        if (storeState.items) await readItems();
        showToast(texts.readWhole(itemCount({ ...result, changes: sheet.shown?.changes })));
      },
      review: (_, dryRun) =>
        html`${dryRun ? resultPart(sheet, dryRun, goods.countedAt) : nothing}
        ${readingPart(sheet.draft, dryRun, goods.countedAt)} ${dryRun?.accepted ? importButton(sheet, dryRun) : nothing}`,
    },
    file,
  );
  openSheet = sheet;
}

export const fileSheet = () => (openSheet?.draft.file ? openSheet.view() : null);
