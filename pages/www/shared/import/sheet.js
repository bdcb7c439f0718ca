/// The dialog that imports a list: its questions, its preview and the import. A kind of list passes in its words.
import { html, icon, modal, nothing } from '../render.js';
import { Draft } from './draft.js';
import { preview, progress } from './preview.js';
import { Questions, openQuestion } from './questions.js';

/** @typedef {import('./questions.js').Result & {added: number, changed: number, unchanged: number}} Counts */
/** @typedef {import('./questions.js').Question} Question */

/**
 * @template {Counts} Result
 * @typedef {object} List
 * @property {(query: URLSearchParams, upload: import('./draft.js').Upload) => Promise<Result>} send
 * @property {import('./questions.js').ListKind['texts'] & {answers?: Record<string, string>}} texts
 * @property {(question: Question, value: string) => string | undefined} [answerText] default: `texts.answers`
 * @property {(question: Question) => boolean} [isAskedFirst] the kind shows its other questions in `settings`
 * @property {string} columns says which columns a file needs
 * @property {(result: Result) => string} changes
 * @property {(result: Result) => string} [detail] shown below the changes
 * @property {(draft: Draft<Result>, shown: Result | null) => unknown} [settings] shown above the rows
 * @property {(shown: Result | null) => import('./preview.js').Formats} [formats]
 * @property {(count: number) => string} importText
 * @property {(result: Result) => unknown} onImported
 * @property {() => unknown} [help]
 * @property {Record<string, string>} [problems] the messages for problem codes that only this list has
 * @property {string} [repeatableField] a field that several columns can have
 */

/**
 * A button that chooses a file.
 * @param {string} label
 * @param {(file: File) => unknown} open
 * @param {string} [classes]
 * @param {string} [otherTypes] file endings besides those of tables, each after a comma
 */
export const fileButton = (label, open, classes = '', otherTypes = '') =>
  html`<label class="button ${classes}"
    >${icon('shelf')}${label}<input
      class="sr"
      type="file"
      accept=".csv,.txt,.tsv,.xls,.xlsx${otherTypes}"
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
        if (target.files?.[0]) open(target.files[0]);
        target.value = '';
      }}
  /></label>`;

/** @template {Counts} Result */
export class ImportSheet {
  /**
   * Starts the dry run of a file.
   * @param {List<Result>} list
   * @param {File} file
   */
  constructor(list, file) {
    this.list = list;
    const { texts, answerText, repeatableField } = list;
    this.questions = new Questions({
      texts,
      answerText: (question, value) =>
        answerText?.(question, value) ??
        texts.answers?.[`${question.parameter} ${value}`] ??
        texts.answers?.[value] ??
        value,
    });
    /** @type {Draft<Result>} */
    this.draft = new Draft((isDryRun, _, upload) => list.send(this.query(isDryRun), upload), list.problems, {
      repeatableField,
    });
    /** @type {Result | null} the latest dry run, which stays on the screen while the next one loads */
    this.shown = null;
    this.draft.open(file);
  }

  /**
   * The import also confirms the suggestions that the preview shows.
   * @param {boolean} isDryRun
   * @returns {URLSearchParams}
   */
  query(isDryRun) {
    const { dryRun, choices } = this.draft;
    const suggested = (isDryRun ? [] : (dryRun?.questions ?? [])).map(each => [each.parameter, each.options[0]?.value]);
    /** @type {Record<string, string>} */
    const all = { trial: String(isDryRun), ...Object.fromEntries(suggested), ...choices };
    return new URLSearchParams(Object.entries(all).filter(([, value]) => value));
  }

  /** @param {Result} result */
  askedFirst(result) {
    return { ...result, questions: result.questions?.filter(this.list.isAskedFirst ?? (() => true)) };
  }

  review() {
    const { draft, list, shown } = this;
    const listed = shown ? shown.added + shown.changed + shown.unchanged : 0;
    const detail = shown && list.detail?.(shown);
    return html`${
      shown && listed
        ? html`<p><b>${list.changes(shown)}</b>${detail ? html`<small>${detail}</small>` : nothing}</p>`
        : html`<p class="soft">${list.columns}</p>`
    }
    ${shown ? this.questions.answerList(this.askedFirst(shown), draft) : nothing}
    ${draft.reading ? list.settings?.(draft, shown) : nothing} ${preview(draft, list.formats?.(shown))}
    ${progress(draft)}
    ${listed ? html`<button class="go big end" ?disabled=${draft.isImporting || !draft.dryRun} @click=${() => draft.commit(list.onImported)}>${list.importText(listed)}</button>` : nothing}`;
  }

  view() {
    const { draft } = this;
    if (!draft.file) return nothing;
    this.shown = draft.dryRun ?? (draft.isReading ? this.shown : null);
    const question = this.shown && openQuestion(this.askedFirst(this.shown), draft);
    const isWaiting = draft.isReading && (question || !(this.shown || draft.reading));
    const content = isWaiting
      ? progress(draft)
      : question
        ? this.questions.questionPart(question, draft)
        : this.review();
    return modal(draft.file.name, html`${content}${this.list.help?.()}`, () => draft.open(null));
  }
}
