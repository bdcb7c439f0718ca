/// The state of a chosen file until it is imported. Each change of the parsing options starts a new dry run.
import { newIdempotencyKey, ApiError } from '../api.js';
import { redraw } from '../render.js';
import { errorMessage } from '../i18n.js';
import { earlierColumns } from './earlier-columns.js';
import { texts } from './texts.js';

/** @typedef {NonNullable<import('../../types.js').OutletImport['reading']>} Reading */
/** @typedef {{body: File, type: string, key: string, timeoutMs: number}} Upload */

/** After this long without a response, the page follows the job instead. */
const TIMEOUT_MS = 180_000;
/** The problem codes that the user can fix by assigning the columns by hand. */
const HEADER_PROBLEMS = ['no_heading', 'column_missing', 'column_twice'];

/** @param {unknown} failure */
const codeOf = failure => (failure instanceof ApiError && failure.fields[0]?.code) || '';

/** @template {{reading?: Reading}} Result */
export class Draft {
  /**
   * @param {(isDryRun: boolean, upload: Upload) => Promise<Result>} send
   * @param {Record<string, string>} [ownProblems] the messages for problem codes that only this import has
   * @param {object} [options]
   * @param {() => Promise<Reading[]>} [options.earlier] loads how earlier files were read, newest first
   * @param {(dryRun: Result) => boolean} [options.lacksColumn] whether rows failed because a column is not assigned
   * @param {string} [options.repeatableField] a field that several columns can have
   */
  constructor(send, ownProblems = {}, options = {}) {
    this.options = options;
    this.send = send;
    this.ownProblems = ownProblems;
    /** @type {File | null} */
    this.file = null;
    /**
     * The result of the dry run with the current parsing options.
     * @type {Result | null}
     */
    this.dryRun = null;
    /**
     * How the server parsed the file. It is kept after an error, so that the user can undo the choice that caused it.
     * @type {Reading | undefined}
     */
    this.reading = undefined;
    /**
     * The parsing options, sent as query parameters.
     * @type {Record<string, string>}
     */
    this.choices = {};
    this.problem = '';
    this.message = '';
    /** @type {import('./job.js').Job | null} the request that is under way */
    this.job = null;
    this.isReading = false;
    this.isImporting = false;
    this.showsColumns = false;
    this.usesEarlierColumns = false;
    /** Counts requests, so that the response to an outdated one is dropped. */
    this.requestNumber = 0;
  }

  /**
   * @param {File | null} file null discards the draft
   * @param {Record<string, string>} [choices]
   */
  open(file, choices = {}) {
    this.requestNumber++;
    Object.assign(this, {
      file,
      dryRun: null,
      reading: undefined,
      choices: {},
      problem: '',
      message: '',
      isReading: false,
      showsColumns: false,
      usesEarlierColumns: false,
    });
    redraw();
    return this.choose(choices);
  }

  /**
   * Runs the dry run with further query parameters.
   * @param {Record<string, string>} choices
   * @returns {Promise<void>}
   */
  async choose(choices) {
    if (!this.file) return;
    const requestNumber = ++this.requestNumber;
    if (!this.file.size) {
      Object.assign(this, { message: texts.problems.no_heading, isReading: false });
      redraw();
      return;
    }
    Object.assign(this.choices, choices);
    Object.assign(this, { dryRun: null, problem: '', message: '', isReading: true });
    redraw();
    try {
      const dryRun = await this.request(true, this.file);
      const earlier = !this.reading && dryRun.reading && (await this.options.earlier?.().catch(() => []));
      if (requestNumber !== this.requestNumber) return;
      const columns = earlier && dryRun.reading && earlierColumns(dryRun.reading, earlier);
      if (columns) {
        Object.assign(this, { reading: dryRun.reading, usesEarlierColumns: true, showsColumns: false });
        await this.choose({ columns });
        return;
      }
      Object.assign(this, { dryRun, reading: dryRun.reading });
      this.showsColumns ||= dryRun.reading?.sampleRows.length === 0 || Boolean(this.options.lacksColumn?.(dryRun));
    } catch (failure) {
      if (requestNumber !== this.requestNumber) return;
      if (!this.choices.columns && HEADER_PROBLEMS.includes(codeOf(failure))) {
        this.showsColumns = true;
        await this.choose({ columns: 'auto' });
        return;
      }
      this.fail(failure);
    }
    this.isReading = false;
    redraw();
  }

  /** Returns the field that each column is mapped to; '' for an ignored column. */
  fields() {
    const assigned = (this.choices.columns ?? '').split(',');
    return (this.reading?.columns ?? []).map((column, index) => {
      const assignedField = assigned[index] || 'auto';
      return assignedField === 'auto' ? (column.field ?? '') : assignedField.replace(/^ignore$/, '');
    });
  }

  /**
   * Maps a column to a field. The column that had the field before is ignored from now on.
   * @param {number} column
   * @param {string} field
   */
  assign(column, field) {
    const assigned = (this.choices.columns ?? '').split(',');
    const columns = this.fields().map((before, index) => {
      if (index === column) return field || 'ignore';
      return field && before === field && field !== this.options.repeatableField ? 'ignore' : assigned[index] || 'auto';
    });
    if (field === 'rowChoice' || this.fields()[column] === 'rowChoice') delete this.choices.rows;
    this.usesEarlierColumns = false;
    return this.choose({ columns: columns.join(',') });
  }

  /**
   * Imports the file as the last dry run read it.
   * @param {(result: Result) => unknown} onImported
   */
  async commit(onImported) {
    const { file } = this;
    if (!file || !this.dryRun || this.isImporting) return;
    Object.assign(this, { isImporting: true, problem: '', message: '' });
    redraw();
    try {
      await onImported(await this.request(false, file));
      if (this.file === file) this.open(null);
    } catch (failure) {
      this.fail(failure);
    }
    this.isImporting = false;
    redraw();
  }

  /**
   * Uploads the file. It is always sent as `text/csv`, because the server detects the format from the content.
   * @param {boolean} isDryRun
   * @param {File} file
   */
  request(isDryRun, file) {
    return this.send(isDryRun, {
      body: file,
      type: 'text/csv',
      key: newIdempotencyKey(),
      timeoutMs: TIMEOUT_MS,
    });
  }

  /** @param {unknown} failure */
  fail(failure) {
    /** @type {Record<string, string>} */
    const messages = { ...texts.problems, ...this.ownProblems };
    this.problem = codeOf(failure);
    const message = messages[this.problem] ?? errorMessage(failure);
    const line = failure instanceof ApiError && /^Line (\d+):/.exec(failure.fields[0]?.message ?? '')?.[1];
    this.message = line ? texts.lineIs(Number(line), message) : message;
    this.showsColumns ||= this.problem === 'encoding_unclear';
  }
}
