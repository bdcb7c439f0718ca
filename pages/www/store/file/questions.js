/// The questions about a file of items: their answers' words and examples.
import { city } from '../../shared/city.js';
import { formatMoney } from '../../shared/i18n.js';

import { html, nothing } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {import('../../shared/import/questions.js').Question} Question */
/** @typedef {import('../../shared/import/questions.js').Option} Option */
/** @typedef {import('../../shared/import/draft.js').Draft<ItemImport>} Draft */

/**
 * Returns an import as the next file repeats it. A price column that was assigned by hand counts as an answer. An import
 * that rejected most rows probably read the wrong columns.
 * @param {ItemImport} earlier
 * @returns {ItemImport}
 */
export function toRepeat(earlier) {
  const { questions = [], reading, accepted, rejected } = earlier;
  if (accepted < rejected) return { ...earlier, reading: undefined };
  const index = reading?.columns.findIndex(({ field }) => field === 'price') ?? -1;
  const price = { parameter: 'priceColumn', options: [], answer: String(index + 1) };
  return index < 0 ? earlier : { ...earlier, questions: [price, ...questions] };
}

/**
 * @param {Question} question
 * @param {string} value
 */
function answerText({ parameter, options }, value) {
  const label = options.find(option => option.value === value)?.label ?? '';
  if (parameter === 'addTax')
    return value === '0' ? texts.taxIncluded : value === 'rows' ? texts.addTaxOf(label) : texts.addRate(value);
  if (parameter === 'uncounted') return value === 'all' ? texts.ignoreStock : texts.useStock;
  if (parameter === 'priceUnit') return (value === 'major' ? texts.inMajor : texts.inMinor)(city.currency);
  if (parameter === 'priceColumn') return value === '0' ? texts.noneOfThese : label || texts.column(value);
  if (parameter === 'nameColumn') return label || texts.column(value);
  if (parameter === 'visibilityColumn') return value === '0' ? texts.sellHidden : texts.keepHidden(label);
  if (parameter === 'soldBy') return texts.goByColumn(label);
  if (parameter === 'discount') {
    const kind = /** @type {keyof typeof texts.discounts | undefined} */ (value.split(':')[1]);
    return kind ? texts.discounts[kind](label) : texts.noDiscount;
  }
  return label;
}

/**
 * @param {Question} question
 * @param {Option} option
 * @param {string} value
 */
function exampleText({ parameter }, option, value) {
  const isComputed =
    parameter === 'priceUnit' ||
    (parameter === 'addTax' && option.value === 'rows') ||
    (parameter === 'discount' && option.value !== 'none');
  const amount = Math.round(Number(value) * 10 ** city.currencyDigits);
  return isComputed && value && amount >= 0 ? formatMoney({ amount, currency: city.currency }) : value;
}

/** @param {Draft} draft */
function rateForm(draft) {
  const submit = (/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
    event.preventDefault();
    void draft.choose({
      addTax: String(new FormData(event.target).get('rate')).replace(',', '.').replace(/[ %]/g, ''),
    });
  };
  return html`<form class="import-rate" @submit=${submit}>
    <label class="field"
      >${texts.oneRate}<input name="rate" inputmode="decimal" required pattern="[0-9]{1,2}([.,][0-9]{1,3})? ?%?"
    /></label>
    <button ?disabled=${draft.isReading}>${texts.addIt}</button>
  </form>`;
}

/** @type {import('../../shared/import/questions.js').ListKind} */
export const itemQuestions = {
  texts,
  answerText,
  exampleText,
  otherAnswer: ({ parameter }, draft) => (parameter === 'addTax' ? rateForm(draft) : nothing),
  columnChoices: ['priceColumn', 'discount'],
};
