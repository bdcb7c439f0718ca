/// Imports a list of branches or couriers: its questions, its preview, and then the invitation links.
import { Draft } from '../import/draft.js';
import { preview, progress } from '../import/preview.js';
import { Questions, openQuestion } from '../import/questions.js';
import { html, icon, modal, nothing, redraw } from '../render.js';
import { texts } from './texts.js';

/** @typedef {import('../import/questions.js').Result & {added: number, changed: number, unchanged: number}} Counts */

/**
 * @template {Counts} Result
 * @typedef {object} PartyList
 * @property {(query: string, upload: import('../import/draft.js').Upload) => Promise<Result>} send
 * @property {string} columns says which columns a file needs
 * @property {(count: number) => string} importText
 * @property {(draft: Draft<Result>) => unknown} settings shown above the rows
 * @property {(result: Result) => import('./links.js').Links} links
 * @property {() => unknown} reload
 * @property {import('../import/preview.js').Formats} [formats]
 */

/** @param {Counts} counts */
const changes = ({ added, changed, unchanged }) => html`<p><b>${texts.changes(added, changed, unchanged)}</b></p>`;

/**
 * A button that chooses a file.
 * @param {string} label
 * @param {(file: File) => unknown} open
 * @param {string} [classes]
 */
export const fileButton = (label, open, classes = '') =>
  html`<label class="button ${classes}"
    >${icon('shelf')}${label}<input
      class="sr"
      type="file"
      accept=".csv,.txt,.tsv,.xls,.xlsx"
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
        if (target.files?.[0]) open(target.files[0]);
        target.value = '';
      }}
  /></label>`;

/** @template {Counts} Result */
export class PartyImport {
  /** @param {PartyList<Result>} list */
  constructor(list) {
    this.list = list;
    this.questions = new Questions({
      texts,
      answerText: ({ parameter }, value) =>
        (parameter === 'otherVehicle'
          ? list.formats?.vehicle?.(value)
          : /** @type {Record<string, string>} */ (texts.answers)[value]) ?? value,
    });
    /** @type {Draft<Result>} */
    this.draft = new Draft((isDryRun, choices, upload) => {
      const given = [...new URLSearchParams(choices)].filter(([, value]) => value);
      return list.send(String(new URLSearchParams([['trial', String(isDryRun)], ...given])), upload);
    });
    /** @type {{result: Result, links: import('./links.js').Links} | null} */
    this.done = null;
  }

  commit() {
    return this.draft.commit(result => {
      this.done = { result, links: this.list.links(result) };
      this.done.links.create();
      this.list.reload();
    });
  }

  review() {
    const { draft, list } = this;
    const { dryRun } = draft;
    const listed = dryRun ? dryRun.added + dryRun.changed + dryRun.unchanged : 0;
    return html`${dryRun && listed ? changes(dryRun) : draft.isReading ? nothing : html`<p class="soft">${list.columns}</p>`}
    ${dryRun ? this.questions.answerList(dryRun, draft) : nothing} ${draft.reading ? list.settings(draft) : nothing}
    ${preview(draft, list.formats)} ${progress(draft)}
    ${listed ? html`<button class="go big end" ?disabled=${draft.isImporting} @click=${() => this.commit()}>${list.importText(listed)}</button>` : nothing}`;
  }

  /** The dialog, while a file is open or its links are shown. */
  view() {
    const { draft, done } = this;
    if (done)
      return modal(texts.imported, html`${changes(done.result)}${done.links.view()}`, () => {
        this.done = null;
        redraw();
      });
    if (!draft.file) return nothing;
    const question = draft.dryRun && openQuestion(draft.dryRun, draft);
    return modal(draft.file.name, question ? this.questions.questionPart(question, draft) : this.review(), () =>
      draft.open(null),
    );
  }
}
