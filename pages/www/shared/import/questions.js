/// Asks what a file leaves open, one question at a time and with real rows. The next such file gets the same answers.
import { html, nothing, redraw } from '../render.js';
import { loadStyles } from '../styles.js';
import { texts as common } from './texts.js';

await loadStyles(new URL('questions.css', import.meta.url));

/** @typedef {import('./draft.js').Draft<any>} Draft */
/** @typedef {{value: string, label?: string, examples: {name: string, value: string}[]}} Option */
/** @typedef {{parameter: string, options: Option[], answer?: string}} Question */
/** @typedef {{questions?: Question[], reading?: import('./draft.js').Reading}} Result of a dry run or an import */

/**
 * The questions of one kind of list.
 * @typedef {object} ListKind
 * @property {{questions?: Record<string, string>, answers?: Record<string, string>}} [texts] titles by parameter, and answers by
 *     `PARAMETER VALUE` or by value
 * @property {(question: Question, value: string) => string | undefined} [answerText] default: `texts.answers`
 * @property {(question: Question, option: Option, value: string) => string} [exampleText] default: the cell's value
 * @property {(question: Question, draft: Draft) => unknown} [otherAnswer] a form for an answer that is not an option
 * @property {string[]} [columnChoices] the parameters whose answer is a column
 */

/** The parameters that choose a part of the file. Each part may have its own columns. */
const FILE_PARTS = ['sheet', 'branch'];

/** Its answer may have been about a count that was too old, so it is repeated only for a file that asks for it. */
const STOCK = 'uncounted';

/** The answers to these are about one file's rows, and may be wrong for the next file. */
const ASKED_EACH_TIME = ['rows', 'existing', 'knownNumber', 'newPhone', 'partial', 'datum', 'coordinates'];

/** @param {Result} result */
const headingsOf = ({ reading }) => reading?.columns.map(column => column.heading).join('\n') ?? '';

/**
 * Translates the names in `field: value · field: value`.
 * @param {string} values
 */
const fieldsText = values =>
  values.replace(/(^| · )(?:catalogue )?(\w+): (true|false)?/g, (_, before, field, flag = '') => {
    /** @type {Record<string, string>} */
    const words = { ...common.fields, ...common.flags };
    return `${before}${words[field] ?? field}: ${words[flag] ?? flag}`;
  });

/**
 * Returns the first question that the draft has not answered.
 * @param {Result} dryRun
 * @param {Pick<Draft, 'choices'>} draft
 */
export const openQuestion = ({ questions = [] }, draft) =>
  questions.find(({ parameter, answer }) => answer === undefined || !(parameter in draft.choices));

export class Questions {
  /** @param {ListKind} kind */
  constructor(kind) {
    this.kind = kind;
  }

  /**
   * Whether the answer decides which cells the later questions are about.
   * @param {Question} question
   */
  choosesCells({ parameter }) {
    return [...FILE_PARTS, ...(this.kind.columnChoices ?? [])].includes(parameter);
  }

  /** @param {Question} question */
  titleOf({ parameter }) {
    return (
      this.kind.texts?.questions?.[parameter] ??
      /** @type {Record<string, string>} */ (common.questions)[parameter] ??
      parameter
    );
  }

  /**
   * @param {Question} question
   * @param {string} value
   */
  answerText(question, value) {
    const { parameter, options } = question;
    const label = options.find(option => option.value === value)?.label;
    const [, way, cell] = (parameter === 'rows' && /^(only|except):(.*)/s.exec(value)) || [];
    if (cell) return way === 'only' ? common.onlyRows(cell) : common.exceptRows(cell);
    if (parameter === 'coordinates')
      return `${label || common.degrees} · ${value.endsWith('-swapped') ? common.swapped : common.asWritten}`;
    /** @type {Record<string, string>} */
    const answers = { ...this.kind.texts?.answers, ...common.answers };
    return answers[`${parameter} ${value}`] ?? this.kind.answerText?.(question, value) ?? answers[value] ?? value;
  }

  /**
   * Returns the answers of the last import with the same headings that the draft does not have yet.
   * @param {Result} dryRun
   * @param {Result[]} earlier newest first
   * @param {Record<string, string>} given
   * @returns {Record<string, string>}
   */
  earlierAnswers(dryRun, earlier, given) {
    /** @param {Question} question */
    const isOffered = ({ parameter, answer }) =>
      dryRun.questions?.some(
        each => each.parameter === parameter && each.options.some(({ value }) => value === answer),
      );
    const same = earlier.find(each => headingsOf(dryRun).trim() && headingsOf(each) === headingsOf(dryRun));
    const known = same ? same.questions : earlier[0]?.questions?.filter(({ parameter }) => parameter === 'sheet');
    return Object.fromEntries(
      (known ?? [])
        .filter(question => question.answer && !(question.parameter in given))
        .filter(({ parameter }) => !ASKED_EACH_TIME.includes(parameter))
        .filter(question => isOffered(question) || !(this.choosesCells(question) || question.parameter === STOCK))
        .map(({ parameter, answer = '' }) => [parameter, answer]),
    );
  }

  /**
   * Shows a question, with a button for each option.
   * @param {Question} question
   * @param {Draft} draft
   */
  questionPart(question, draft) {
    const { exampleText, otherAnswer } = this.kind;
    return html`<h3>${this.titleOf(question)}</h3>
      ${question.options.map(
        option =>
          html`<button
            class="import-option"
            ?disabled=${draft.isReading}
            @click=${() => draft.choose({ [question.parameter]: option.value })}
          >
            <b>${this.answerText(question, option.value)}</b>
            ${option.examples.map(({ name, value }) => html`<small><span>${name}</span> <b>${(question.parameter === 'existing' ? fieldsText(value) : (exampleText?.(question, option, value) ?? value)) || '–'}</b></small>`)}
          </button>`,
      )}
      ${otherAnswer?.(question, draft) ?? nothing}`;
  }

  /**
   * Lists the answers so far, each with a button that asks again.
   * @param {Result} dryRun
   * @param {Draft} draft
   */
  answerList({ questions = [] }, draft) {
    const answered = questions.filter(({ parameter, answer }) => answer !== undefined && parameter in draft.choices);
    /** @param {Question} question */
    const askAgain = question => {
      const outdated = this.choosesCells(question) ? questions.slice(questions.indexOf(question)) : [question];
      for (const { parameter } of outdated) delete draft.choices[parameter];
      if (FILE_PARTS.includes(question.parameter)) delete draft.choices.columns;
      redraw();
    };
    return answered.length
      ? html`<ul class="list">
          ${answered.map(
            question =>
              html`<li>
                <div class="grow">
                  <small>${this.titleOf(question)}</small>${this.answerText(question, question.answer ?? '')}
                </div>
                <button
                  class="plain"
                  ?disabled=${draft.isReading || draft.isImporting}
                  @click=${() => askAgain(question)}
                >
                  ${common.change}
                </button>
              </li>`,
          )}
        </ul>`
      : nothing;
  }
}
