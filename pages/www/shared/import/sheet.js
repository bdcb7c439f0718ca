/// The dialog that imports every list: its questions, its preview and the import. A kind of list passes in its words.
import { newIdempotencyKey } from '../api.js';
import { html, icon, modal, nothing } from '../render.js';
import { Draft } from './draft.js';
import { Job } from './job.js';
import { preview, progress } from './preview.js';
import { Questions, openQuestion } from './questions.js';
import { texts } from './texts.js';

/** @typedef {import('./questions.js').Result} Read */
/** @typedef {Read & {added: number, changed: number, unchanged: number}} Counts */
/** @typedef {import('./questions.js').Question} Question */
/** @typedef {import('./draft.js').Upload} Upload */

/**
 * How a kind of list is sent.
 * @template {Read} Result
 * @typedef {object} Requests
 * @property {string} service the service that imports it
 * @property {string} name tells it from the service's other lists
 * @property {(query: string, upload: Upload, isDryRun: boolean) => Promise<Result>} send
 * @property {(choices: Record<string, string>, dryRun: Result | null, isDryRun: boolean) => string} [query]
 *     default: the choices and `trial`. A dry run is repeated if its result changes the query
 * @property {() => Promise<Result[]>} [earlier] the last imports, newest first; default: those from this browser
 * @property {boolean} [isSentAgain] whether `onImported` needs the lists of a response that was lost
 * @property {(result: Result) => unknown} onImported
 * @property {(question: Question) => boolean} [isAskedFirst] the kind shows its other questions in `settings`
 * @property {(dryRun: Result) => boolean} [lacksColumn] whether rows failed because a column is not assigned
 * @property {Record<string, string>} [problems] the messages for problem codes that only this list has
 * @property {string} [repeatableField] a field that several columns can have
 * @property {() => unknown} [help]
 */

/**
 * The words of the usual preview.
 * @template {Read} Result
 * @typedef {object} Summary
 * @property {string} columns says which columns a file needs
 * @property {(result: Result) => number} [count] its usable entries; default: `added`, `changed` and `unchanged`
 * @property {(result: Result) => string} changes
 * @property {(result: Result) => string} [detail] shown below the changes
 * @property {(draft: Draft<Result>, shown: Result | null) => unknown} [settings] shown above the rows
 * @property {(shown: Result | null) => import('./preview.js').Formats} [formats]
 * @property {(count: number) => string} importText
 */

/**
 * A kind of list, with the usual preview or with one of its own.
 * @template {Read} Result
 * @typedef {Requests<Result> & import('./questions.js').ListKind &
 *   (Summary<Result> | {review: (sheet: ImportSheet<Result>, dryRun: Result | null) => unknown})} List
 */

const MAX_DRY_RUNS = 4;
const REMEMBERED_IMPORTS = 5;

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

/** @param {Read} result */
function countOf(result) {
  const { added, changed, unchanged } = /** @type {Counts} */ (result);
  return added + changed + unchanged;
}

/**
 * Returns an import's headings and answers, without any of its rows.
 * @param {Read} result
 */
const withoutRows = ({ reading, questions = [] }) => ({
  reading: reading && {
    fields: reading.fields,
    columns: reading.columns.map(({ heading, field }) => ({ heading, field })),
  },
  questions: questions.map(({ parameter, answer }) => ({ parameter, answer })),
});

/** @template {Read} Result */
export class ImportSheet {
  /**
   * Starts the dry run of a file.
   * @param {List<Result>} list
   * @param {File} file
   * @param {Record<string, string>} [choices] answers that are known in advance
   */
  constructor(list, file, choices) {
    this.list = list;
    this.questions = new Questions(list);
    this.storageKey = `imports ${list.service} ${list.name}`;
    /** @type {Promise<Result[]>} */
    this.earlier = list.earlier?.() ?? Promise.resolve(JSON.parse(localStorage.getItem(this.storageKey) ?? '[]'));
    /** @type {Draft<Result>} */
    this.draft = new Draft(
      (isDryRun, upload) => (isDryRun ? this.tryFile(upload) : this.importFile(upload)),
      list.problems,
      {
        repeatableField: list.repeatableField,
        lacksColumn: list.lacksColumn,
        earlier: async () => (await this.earlier).flatMap(({ reading }) => reading ?? []),
      },
    );
    /** @type {Result | null} the latest dry run, which stays on the screen while the next one loads */
    this.shown = null;
    this.draft.open(file, choices);
  }

  /**
   * The import also confirms the suggestions that the preview shows.
   * @param {boolean} isDryRun
   * @param {Result | null} dryRun
   * @returns {string}
   */
  query(isDryRun, dryRun) {
    const suggested = (isDryRun ? [] : (dryRun?.questions ?? [])).map(each => [each.parameter, each.options[0]?.value]);
    const entries = Object.entries({ ...Object.fromEntries(suggested), ...this.draft.choices });
    const choices = Object.fromEntries(entries.filter(([, value]) => value));
    return (
      this.list.query?.(choices, dryRun, isDryRun) ??
      String(new URLSearchParams({ trial: String(isDryRun), ...choices }))
    );
  }

  /**
   * @param {Upload} upload
   * @returns {Job}
   */
  startJob({ key, body }) {
    if (this.draft.job) this.draft.job.isFollowed = false;
    return (this.draft.job = new Job(this.list.service, key, body.name));
  }

  /**
   * Runs dry runs until the result allows for the earlier and the suggested answers.
   * @param {Upload} upload
   * @returns {Promise<Result>}
   */
  async tryFile(upload) {
    const { draft, list } = this;
    const { requestNumber } = draft;
    const earlier = await this.earlier;
    let dryRun = this.shown;
    let sent = '';
    for (let tries = 0; !dryRun || (tries < MAX_DRY_RUNS && sent !== this.query(true, dryRun)); tries++) {
      const query = (sent = this.query(true, dryRun));
      const request = { ...upload, key: newIdempotencyKey() };
      const send = () => list.send(query, request, true);
      const job = this.startJob(request);
      dryRun = (await job.run(send).finally(() => (job.isFollowed = false))) ?? (await send());
      if (requestNumber !== draft.requestNumber) return dryRun;
      if (!this.shown) Object.assign(draft.choices, this.questions.earlierAnswers(dryRun, earlier, draft.choices));
    }
    return (this.shown = dryRun);
  }

  /**
   * @param {Upload} upload
   * @returns {Promise<Result>}
   */
  async importFile(upload) {
    const { list, shown } = this;
    const query = this.query(false, shown);
    const send = () => list.send(query, upload, false);
    const job = this.startJob(upload);
    const response = await job.runRemembered(send).finally(() => (job.isFollowed = false));
    const result =
      response ?? /** @type {Result} */ ({ ...(list.isSentAgain ? await send() : shown), ...job.found.summary });
    if (!list.earlier) {
      const imports = [withoutRows(result), ...(await this.earlier)].slice(0, REMEMBERED_IMPORTS);
      localStorage.setItem(this.storageKey, JSON.stringify(imports));
    }
    return result;
  }

  commit() {
    return this.draft.commit(this.list.onImported);
  }

  /** Reads the file again, without any answers. */
  startAgain() {
    this.shown = null;
    this.earlier = Promise.resolve([]);
    return this.draft.open(this.draft.file);
  }

  /** @param {Result} result */
  askedFirst(result) {
    return { ...result, questions: result.questions?.filter(this.list.isAskedFirst ?? (() => true)) };
  }

  /** @param {Result | null} dryRun */
  answers(dryRun) {
    return dryRun ? this.questions.answerList(this.askedFirst(dryRun), this.draft) : nothing;
  }

  /**
   * @param {Summary<Result>} words
   * @param {Result | null} shown
   */
  summary({ columns, count = countOf, changes, detail, settings, formats, importText }, shown) {
    const { draft } = this;
    const listed = shown ? count(shown) : 0;
    const details = shown && detail?.(shown);
    return html`${
      shown && listed
        ? html`<p><b>${changes(shown)}</b>${details ? html`<small>${details}</small>` : nothing}</p>`
        : html`<p class="soft">${columns}</p>`
    }
    ${this.answers(shown)} ${draft.reading ? settings?.(draft, shown) : nothing} ${preview(draft, formats?.(shown))}
    ${progress(draft)}
    ${listed ? html`<button class="go big end" ?disabled=${draft.isImporting || !draft.dryRun} @click=${() => this.commit()}>${importText(listed)}</button>` : nothing}`;
  }

  content() {
    const { draft, list } = this;
    const shown = draft.dryRun || draft.isReading ? this.shown : null;
    const question = shown && openQuestion(this.askedFirst(shown), draft);
    if (draft.isImporting || (draft.isReading && !shown && !draft.reading)) return progress(draft);
    if (question) return html`${this.answers(shown)}${this.questions.questionPart(question, draft)}${progress(draft)}`;
    const mayStartAgain = draft.message && !shown && Object.keys(draft.choices).length > 0;
    return html`${'review' in list ? list.review(this, shown) : this.summary(list, shown)}
    ${mayStartAgain ? html`<button @click=${() => this.startAgain()}>${texts.startAgain}</button>` : nothing}`;
  }

  view() {
    const { draft } = this;
    const close = () => {
      if (draft.job && !draft.isImporting) draft.job.isFollowed = false;
      return draft.open(null);
    };
    return draft.file ? modal(draft.file.name, html`${this.content()}${this.list.help?.()}`, close) : nothing;
  }
}
