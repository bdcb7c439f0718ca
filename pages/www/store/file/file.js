/// Imports a file of items. A dry run shows the changes first, and rejected lines can be downloaded for fixing.
import { requestJson, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { html, icon, nothing, modal, showToast } from '../../shared/render.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress, rowList } from '../../shared/import/preview.js';
import { formatTime, localDate, formatMoney } from '../../shared/i18n.js';
import { readItems, storeState } from '../store-state.js';
import { categoryQuestions, forgetAnswers, openQuestions, saveAnswers } from './categories.js';
import { doubtQuestions, forgetDoubts, reviewQuery, takenCount } from './doubts.js';
import { texts } from './texts.js';
import { recallUnits, unitFields, unitsQuery } from './units.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */

const MAX_SHOWN = 5;

/** Matches the heading of a column with bottle deposits. */
const DEPOSIT = /pfand|deposit|depósito|caução|\bcrv\b|statiegeld|consigne|押金/i;

/**
 * The imports before the open file, newest first.
 * @type {Promise<ItemImport[]>}
 */
let earlierImports = Promise.resolve([]);

async function readEarlierImports() {
  /** @type {{items: ItemImport[]}} */
  const { items } = await requestJson('GET', `/v1/stores/${storeState.id}/imports?limit=50`).catch(() => ({
    items: [],
  }));
  const imports = items.filter(({ accepted }) => accepted);
  recallUnits(imports);
  return imports;
}

const earlierReadings = async () => (await earlierImports).flatMap(({ reading }) => reading ?? []);

/**
 * Whether new items were refused, and no column holds their name or their price.
 * @param {ItemImport} dryRun
 */
const lacksColumn = dryRun =>
  dryRun.errors.some(error => error.code === 'item_incomplete') &&
  !['name', 'price'].every(field => dryRun.reading?.columns.some(column => column.field === field));

/** @type {Draft<ItemImport>} */
const draft = new Draft(
  async (isDryRun, choices, upload) => {
    await earlierImports;
    const query = `countedAt=${countedAt()}${choices && `&${choices}`}${unitsQuery()}`;
    return isDryRun
      ? requestJson('POST', `/v1/stores/${storeState.id}/import-trials?${query}`, upload)
      : requestJson('POST', `/v1/stores/${storeState.id}/imports?${query}${reviewQuery(draft.dryRun)}`, upload);
  },
  texts.problems,
  { earlier: earlierReadings, lacksColumn },
);

const CLOCK_STEP_MS = 10_000;

/**
 * Returns the time of the file's stock counts: when the file was last saved, by the server's clock. The offset of that
 * clock varies with each response and is rounded, so that a second import of the file does not seem older.
 * @returns {string}
 */
function countedAt() {
  const offset = Math.round((now() - Date.now()) / CLOCK_STEP_MS) * CLOCK_STEP_MS;
  return new Date(Math.min(now(), (draft.file?.lastModified ?? 0) + offset)).toISOString();
}

/** @param {number} amount in minor units */
const price = amount => formatMoney({ amount, currency: city.currency });

/** @param {ItemImport} dryRun */
const importFile = dryRun =>
  runAction('import', async () => {
    if (await saveAnswers(storeState.id, dryRun)) return draft.choose({});
    return draft.commit(async result => {
      if (storeState.items) await readItems();
      showToast(texts.readWhole(result.accepted));
    });
  });

/** @param {File} chosen */
export function openFile(chosen) {
  forgetAnswers();
  forgetDoubts();
  earlierImports = readEarlierImports();
  draft.open(chosen);
}

/**
 * @param {'major' | 'minor'} priceUnit
 * @param {string} [classes]
 */
const unitButton = (priceUnit, classes = '') =>
  html`<button class=${classes} ?disabled=${draft.isImporting} @click=${() => draft.choose({ priceUnit })}>
    ${priceUnit === 'major' ? texts.inMajor(city.currency) : texts.inMinor(city.currency)}
  </button>`;

/**
 * Explains whether prices are read in major or minor units. Hidden for a currency without decimals.
 * @param {ItemImport['priceUnit']} unit
 */
const unitPart = unit =>
  unit && city.currencyDigits
    ? html`<p class="soft">
        ${
          unit === 'major'
            ? texts.readAs('3.5', price(3.5 * 10 ** city.currencyDigits))
            : texts.readAs('350', price(350))
        }
        ${unitButton(unit === 'major' ? 'minor' : 'major', 'plain')}
      </p>`
    : nothing;

/** @param {ItemImport} found */
const changes = ({ changes: found, priceUnit }) =>
  html` ${unitPart(priceUnit)}
  ${
    found?.priceMoves
      ? html`<p class="hot">${texts.pricesMove(found.priceMoves)}</p>
          <ul class="list">
            ${found.prices.slice(0, MAX_SHOWN).map(
              move =>
                html`<li>
                  <span class="grow">${move.name}</span
                  ><span>${formatMoney(move.before)} → <b>${formatMoney(move.after)}</b></span>
                </li>`,
            )}
          </ul>`
      : nothing
  }
  ${found?.absent ? html`<p class="soft">${texts.notInFile(found.absent)}</p>` : nothing}`;

/** @param {ItemImport} found */
const errors = ({ id, rejected, errors: found }) =>
  html` <p class="hot">${texts.linesWrong(rejected)}</p>
    ${rowList(
      found.map(error => ({ line: error.line, reason: error.message ?? error.code })),
      rejected,
    )}
    <a class="button" href="/v1/stores/${storeState.id}/imports/${id}/errors-export" download
      >${icon('down')}${texts.toMend}</a
    >`;

/** @param {ItemImport} dryRun */
function depositNote({ ignoredColumns = [] }) {
  const column = ignoredColumns.find(heading => DEPOSIT.test(heading));
  return column ? html`<p class="note hot">${icon('warn')}<span>${texts.noDeposits(column)}</span></p>` : nothing;
}

/** @param {ItemImport} dryRun */
function importButton(dryRun) {
  const open = openQuestions(dryRun);
  return html`${open ? html`<p class="hot" role="status">${texts.answerFirst(open)}</p>` : nothing}
    <button
      class="go big"
      ?disabled=${open > 0 || !takenCount(dryRun) || isRunning('import')}
      @click=${() => importFile(dryRun)}
    >
      ${texts.takeThem(takenCount(dryRun))}
    </button>`;
}

/** @param {ItemImport} dryRun */
function summary(dryRun) {
  const held = dryRun.accepted - takenCount(dryRun);
  return held
    ? texts.someHeld(takenCount(dryRun), held)
    : texts.wouldChange(dryRun.accepted, dryRun.changes?.added ?? 0);
}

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

export function fileSheet() {
  const { file, dryRun } = draft;
  return file
    ? modal(
        file.name,
        html` ${dryRun?.accepted ? html`<p><b>${summary(dryRun)}</b></p>` : nothing}
        ${dryRun ? mainErrorNote(dryRun) : nothing}
        ${preview(draft, { price: amount => price(Number(amount)), onSale: () => texts.offSale })}
        ${dryRun?.accepted ? changes(dryRun) : nothing} ${dryRun?.rejected ? errors(dryRun) : nothing}
        ${dryRun ? html`${depositNote(dryRun)}${unitFields(draft)}${categoryQuestions(dryRun)}${doubtQuestions(dryRun)}` : nothing}
        ${
          dryRun?.accepted
            ? html`<p class="soft">${texts.countedThen(`${localDate(countedAt())} ${formatTime(countedAt())}`)}</p>`
            : nothing
        }
        ${progress(draft)}
        ${
          draft.problem === 'price_unit_unclear'
            ? html`<div class="pair">${unitButton('major')}${unitButton('minor')}</div>`
            : nothing
        }
        ${dryRun?.accepted ? importButton(dryRun) : nothing}`,
        () => draft.open(null),
      )
    : null;
}
