/// Imports a list of branches or couriers, and then offers their invitation links.
import { ImportSheet } from '../import/sheet.js';
import { html, modal, nothing, redraw } from '../render.js';
import { texts } from './texts.js';

/** @typedef {import('../import/sheet.js').Counts} Counts */

/**
 * @template {Counts} Result
 * @typedef {Omit<import('../import/sheet.js').Requests<Result>, 'onImported'> & import('../import/questions.js').ListKind &
 *   Omit<import('../import/sheet.js').Summary<Result>, 'changes'> & {
 *   links: (result: Result) => import('./links.js').Links, reload: () => unknown}} PartyList
 */

/** @param {Counts} counts */
const changes = ({ added, changed, unchanged }) => texts.changes(added, changed, unchanged);

/** @template {Counts} Result */
export class PartyImport {
  /** @param {PartyList<Result>} list */
  constructor(list) {
    this.list = list;
    /** @type {ImportSheet<Result> | null} */
    this.sheet = null;
    /** @type {{result: Result, links: import('./links.js').Links} | null} */
    this.done = null;
  }

  /** @param {File} file */
  open(file) {
    const { list } = this;
    /** @param {Result} result */
    const onImported = result => {
      this.done = { result, links: list.links(result) };
      this.done.links.create();
      list.reload();
    };
    this.sheet = new ImportSheet({ ...list, changes, onImported, isSentAgain: true }, file);
  }

  /** The dialog, while a file is open or its links are shown. */
  view() {
    const { done } = this;
    if (!done) return this.sheet?.view() ?? nothing;
    return modal(
      texts.imported,
      html`<p><b>${changes(done.result)}</b></p>
        ${done.links.view()}`,
      () => {
        done.links.close();
        this.done = null;
        redraw();
      },
    );
  }
}
