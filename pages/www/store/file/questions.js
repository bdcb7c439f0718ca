/// Asks what a file leaves open, one question at a time and with real rows. The next such file gets the same answers.
import { city } from '../../shared/city.js';
import { formatMoney } from '../../shared/i18n.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {NonNullable<ItemImport['questions']>[number]} Question */
/** @typedef {Question['options'][number]} Option */
/** @typedef {import('../../shared/import/draft.js').Draft<ItemImport>} Draft */

/** The answers that decide which cells the later questions are about. */
const PARTS = ['sheet', 'branch', 'priceColumn'];

/** @param {ItemImport} found */
const headingsOf = ({ reading }) => reading?.columns.map(column => column.heading).join('\n') ?? '';

/**
 * Returns an import's answers. A price column that was assigned by hand counts as one.
 * @param {ItemImport} earlier
 * @returns {Question[]}
 */
function answersOf({ questions = [], reading, accepted, rejected }) {
  const index = reading?.columns.findIndex(({ field }) => field === 'price') ?? -1;
  return index < 0 || accepted < rejected
    ? questions
    : [{ parameter: 'priceColumn', options: [], answer: String(index + 1) }, ...questions];
}

/**
 * Returns the answers of the last import with the same headings that the draft does not have yet.
 * @param {ItemImport} dryRun
 * @param {ItemImport[]} earlier newest first
 * @param {Record<string, string>} given
 * @returns {Record<string, string>}
 */
export function earlierAnswers(dryRun, earlier, given) {
  /** @param {Question} question */
  const isOffered = ({ parameter, answer }) =>
    dryRun.questions?.some(each => each.parameter === parameter && each.options.some(({ value }) => value === answer));
  const same = earlier.find(each => headingsOf(dryRun).trim() && headingsOf(each) === headingsOf(dryRun));
  const known = same
    ? answersOf(same)
    : (earlier[0]?.questions?.filter(({ parameter }) => parameter === 'sheet') ?? []);
  return Object.fromEntries(
    known
      .filter(question => question.answer && !(question.parameter in given))
      .filter(question => !PARTS.includes(question.parameter) || isOffered(question))
      .map(({ parameter, answer = '' }) => [parameter, answer]),
  );
}

/**
 * @param {ItemImport} dryRun
 * @param {Draft} draft
 */
export const openQuestion = ({ questions = [] }, draft) =>
  questions.find(({ parameter, answer }) => answer === undefined || !(parameter in draft.choices));

/** @param {Question} question */
const titleOf = ({ parameter }) => /** @type {Record<string, string>} */ (texts.questions)[parameter] ?? parameter;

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
  return label || texts.allSheets;
}

/**
 * @param {Question} question
 * @param {Option} option
 * @param {string} value
 */
function exampleText({ parameter }, option, value) {
  const isComputed = parameter === 'priceUnit' || (parameter === 'addTax' && option.value === 'rows');
  const amount = Math.round(Number(value) * 10 ** city.currencyDigits);
  return isComputed && value && amount >= 0 ? formatMoney({ amount, currency: city.currency }) : value || '–';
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

/**
 * @param {Question} question
 * @param {Draft} draft
 */
export const questionPart = (question, draft) =>
  html`<h3>${titleOf(question)}</h3>
    ${question.options.map(
      option =>
        html`<button
          class="import-option"
          ?disabled=${draft.isReading}
          @click=${() => draft.choose({ [question.parameter]: option.value })}
        >
          <b>${answerText(question, option.value)}</b>
          ${option.examples.map(({ name, value }) => html`<small><span>${name}</span> <b>${exampleText(question, option, value)}</b></small>`)}
        </button>`,
    )}
    ${question.parameter === 'addTax' ? rateForm(draft) : nothing}`;

/**
 * Lists the answers so far, each with a button that asks again.
 * @param {ItemImport} dryRun
 * @param {Draft} draft
 */
export function answerList({ questions = [] }, draft) {
  const answered = questions.filter(({ parameter, answer }) => answer !== undefined && parameter in draft.choices);
  /** @param {Question} question */
  const askAgain = question => {
    const outdated = PARTS.includes(question.parameter) ? questions.slice(questions.indexOf(question)) : [question];
    for (const { parameter } of outdated) delete draft.choices[parameter];
    if (question.parameter === 'sheet' || question.parameter === 'branch') delete draft.choices.columns;
    redraw();
  };
  return answered.length
    ? html`<ul class="list">
        ${answered.map(
          question =>
            html`<li>
              <div class="grow"><small>${titleOf(question)}</small>${answerText(question, question.answer ?? '')}</div>
              <button
                class="plain"
                ?disabled=${draft.isReading || draft.isImporting}
                @click=${() => askAgain(question)}
              >
                ${texts.change}
              </button>
            </li>`,
        )}
      </ul>`
    : nothing;
}
