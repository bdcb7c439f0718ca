/// A file between being chosen and being imported. Each change of how to read it starts a new dry run.
import { newKey, Refused } from '../api.js';
import { draw } from '../draw.js';
import { reason } from '../words.js';
import { words } from './words.js';

/** @typedef {NonNullable<import('../../types.js').OutletImport['reading']>} Reading */
/** @typedef {{body: File, type: string, key: string, patience: number}} Upload */

/** A million lines take half a minute. */
const PATIENCE = 180_000;
/** The user can solve these by assigning the columns. */
const HEADING_PROBLEMS = ['no_heading', 'column_missing', 'column_twice'];

/** @param {unknown} failure */
const codeOf = failure => (failure instanceof Refused && failure.fields[0]?.code) || '';

/** @template {{reading?: Reading}} Result */
export class Draft {
  /**
   * @param {(isTrial: boolean, query: string, upload: Upload) => Promise<Result>} send
   * @param {Record<string, string>} [ownProblems] sentences for this import's own field codes
   */
  constructor(send, ownProblems = {}) {
    this.send = send;
    this.ownProblems = ownProblems;
    /** @type {File | null} */
    this.file = null;
    /** The dry run with the present choices. @type {Result | null} */
    this.trial = null;
    /** Stays after a refusal, so that the choice that caused it can be undone. @type {Reading | undefined} */
    this.reading = undefined;
    /** Query parameters. @type {Record<string, string>} */
    this.choices = {};
    this.problem = '';
    this.message = '';
    this.isReading = false;
    this.isImporting = false;
    this.showsColumns = false;
    /** Counts requests, so that the response to an outdated one is dropped. */
    this.turn = 0;
  }

  /** @param {File | null} file null discards the draft */
  open(file) {
    this.turn++;
    Object.assign(this, { file, trial: null, reading: undefined, choices: {}, problem: '', message: '', isReading: false, showsColumns: false });
    draw();
    return this.choose({});
  }

  /** Runs the dry run with further query parameters. @param {Record<string, string>} choices @returns {Promise<void>} */
  async choose(choices) {
    if (!this.file) return;
    const turn = ++this.turn;
    Object.assign(this.choices, choices);
    Object.assign(this, { trial: null, problem: '', message: '', isReading: true });
    draw();
    try {
      const trial = await this.request(true, this.file);
      if (turn !== this.turn) return;
      Object.assign(this, { trial, reading: trial.reading });
      this.showsColumns ||= trial.reading?.sampleRows.length === 0;
    } catch (failure) {
      if (turn !== this.turn) return;
      if (!this.choices.columns && HEADING_PROBLEMS.includes(codeOf(failure))) {
        this.showsColumns = true;
        await this.choose({ columns: 'auto' });
        return;
      }
      this.fail(failure);
    }
    this.isReading = false;
    draw();
  }

  /** The field of each column; '' for an ignored one. */
  fields() {
    const assigned = (this.choices.columns ?? '').split(',');
    return (this.reading?.columns ?? []).map((column, index) => {
      const own = assigned[index] || 'auto';
      return own === 'auto' ? column.field ?? '' : own.replace(/^ignore$/, '');
    });
  }

  /** The column that had the field before is ignored from now on. @param {number} column @param {string} field */
  assign(column, field) {
    const assigned = (this.choices.columns ?? '').split(',');
    const columns = this.fields().map((before, index) => {
      if (index === column) return field || 'ignore';
      return field && before === field ? 'ignore' : assigned[index] || 'auto';
    });
    return this.choose({ columns: columns.join(',') });
  }

  /** Imports the file as the last dry run read it. @param {(result: Result) => unknown} then */
  async commit(then) {
    const { file } = this;
    if (!file || !this.trial || this.isImporting) return;
    Object.assign(this, { isImporting: true, problem: '', message: '' });
    draw();
    try {
      await then(await this.request(false, file));
      if (this.file === file) this.open(null);
    } catch (failure) {
      this.fail(failure);
    }
    this.isImporting = false;
    draw();
  }

  /** The server detects the kind of file from its content. @param {boolean} isTrial @param {File} file */
  request(isTrial, file) {
    return this.send(isTrial, String(new URLSearchParams(this.choices)), { body: file, type: 'text/csv', key: newKey(), patience: PATIENCE });
  }

  /** @param {unknown} failure */
  fail(failure) {
    /** @type {Record<string, string>} */
    const sentences = { ...words.problems, ...this.ownProblems };
    this.problem = codeOf(failure);
    this.message = sentences[this.problem] ?? reason(failure);
  }
}
