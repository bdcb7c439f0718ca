/// What a store's file and a chain's catalogue share in the import dialog.
import { now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { preview, progress } from '../../shared/import/preview.js';
import { openQuestion } from '../../shared/import/questions.js';
import { html, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { categoriesQuery, forgetAnswers, newCategories } from './categories.js';
import { forgetDoubts, reviewQuery } from './doubts.js';
import { itemQuestions } from './questions.js';
import { texts } from './texts.js';
import { recallUnits, unitFields, unitsQuery } from './units.js';

await loadStyles(new URL('file.css', import.meta.url));

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {import('../../shared/import/draft.js').Draft<ItemImport>} Draft */

const CLOCK_STEP_MS = 10_000;

/**
 * Returns the time of a file's stock counts: when the file was last saved, by the server's clock. The offset of that
 * clock varies with each response and is rounded, so that a second import of the file does not seem older.
 * @param {File} file
 */
function savedAt(file) {
  const offset = Math.round((now() - Date.now()) / CLOCK_STEP_MS) * CLOCK_STEP_MS;
  return new Date(Math.min(now(), file.lastModified + offset)).toISOString();
}

/**
 * Whether new items were refused, and no column holds their name or their price.
 * @param {ItemImport} dryRun
 */
const lacksColumn = dryRun =>
  dryRun.errors.some(error => error.code === 'item_incomplete') &&
  !['name', 'price'].every(field => dryRun.reading?.columns.some(column => column.field === field));

/**
 * Forgets the last file's answers, and returns the common part of the list.
 * @param {File} file
 * @param {(dryRun: ItemImport | null, isDryRun: boolean) => string} ownQuery
 */
export function goodsList(file, ownQuery) {
  forgetAnswers();
  forgetDoubts();
  recallUnits([]);
  const countedAt = savedAt(file);
  return {
    ...itemQuestions,
    service: 'store-service',
    problems: texts.problems,
    lacksColumn,
    countedAt,
    /** @type {(choices: Record<string, string>, dryRun: ItemImport | null, isDryRun: boolean) => string} */
    query(choices, dryRun, isDryRun) {
      if (dryRun && !openQuestion(dryRun, { choices })) newCategories(dryRun);
      const stated = new URLSearchParams({ uncounted: 'missing', ...choices });
      return `${isDryRun ? `ask=true${categoriesQuery()}&` : ''}countedAt=${countedAt}${ownQuery(dryRun, isDryRun)}${reviewQuery(dryRun)}&${stated}${unitsQuery()}`;
    },
  };
}

/** @param {number} amount in minor units */
const price = amount => formatMoney({ amount, currency: city.currency });

/**
 * @param {Draft} draft
 * @param {'major' | 'minor'} priceUnit
 * @param {string} [classes]
 */
const unitButton = (draft, priceUnit, classes = '') =>
  html`<button class=${classes} @click=${() => draft.choose({ priceUnit })}>
    ${priceUnit === 'major' ? texts.inMajor(city.currency) : texts.inMinor(city.currency)}
  </button>`;

/**
 * Explains whether prices are read in major or minor units. Hidden for a currency without decimals.
 * @param {Draft} draft
 * @param {ItemImport['priceUnit']} unit
 */
const unitPart = (draft, unit) =>
  unit && city.currencyDigits
    ? html`<p class="soft">
        ${
          unit === 'major'
            ? texts.readAs('3.5', price(3.5 * 10 ** city.currencyDigits))
            : texts.readAs('350', price(350))
        }
        ${unitButton(draft, unit === 'major' ? 'minor' : 'major', 'plain')}
      </p>`
    : nothing;

/**
 * An old file still has the goods and their prices.
 * @param {Draft} draft
 * @param {ItemImport} dryRun
 */
export const oldStockButton = (draft, { errors }) =>
  errors.some(({ code }) => code === 'count_too_old')
    ? html`<button @click=${() => draft.choose({ uncounted: 'all' })}>${texts.withoutStock}</button>`
    : nothing;

/**
 * Shows how the file was read, or why it was not. This is folded away if the preview has goods to show.
 * @param {Draft} draft
 * @param {ItemImport | null} dryRun
 * @param {string} countedAt
 */
export const readingPart = (draft, dryRun, countedAt) =>
  html`${
    draft.reading || dryRun
      ? html`<details ?open=${draft.showsColumns || !dryRun?.changes?.outcome?.onSale}>
          <summary>${texts.howRead}</summary>
          <div class="stack">
            ${preview(draft, { price: amount => price(Number(amount)), onSale: () => texts.offSale })}
            ${
              dryRun?.accepted
                ? html`${unitPart(draft, dryRun.priceUnit)}
                    <p class="soft">${texts.countedThen(`${localDate(countedAt)} ${formatTime(countedAt)}`)}</p>`
                : nothing
            }
            ${unitFields(draft)}
          </div>
        </details>`
      : nothing
  }
  ${progress(draft)}
  ${draft.problem === 'price_unit_unclear' ? html`<div class="pair">${unitButton(draft, 'major')}${unitButton(draft, 'minor')}</div>` : nothing}`;
