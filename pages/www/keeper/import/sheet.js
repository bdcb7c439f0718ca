/// Imports any of a facility's lists: its questions, its preview and the import. A kind of list passes in its words.
import { requestJson } from '../../shared/api.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress } from '../../shared/import/preview.js';
import { Questions, openQuestion } from '../../shared/import/questions.js';
import { html, icon, modal, nothing, showToast } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { facilityState } from '../facility.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').FacilityImport} Result */

/**
 * A kind of list. The titles of its questions are `texts.questions`, and those of its answers are `texts.answers`.
 * @typedef {object} List
 * @property {string} name as in the API's path
 * @property {string} columns says which columns a file needs
 * @property {(count: number) => string} importText
 * @property {() => Promise<unknown>} reload
 * @property {import('../../shared/import/preview.js').Formats} [formats]
 */

/** @type {List | undefined} */
let list;

const listName = () => list?.name;

/** @type {Draft<Result>} */
const draft = new Draft((isDryRun, choices, upload) =>
  requestJson(
    'POST',
    `/v1/facilities/${facilityState.id}/imports/${listName()}?trial=${isDryRun}${choices && `&${choices}`}`,
    upload,
  ),
);

const questions = new Questions({
  texts,
  answerText: ({ parameter }, value) =>
    /** @type {Record<string, string>} */ (texts.answers)[`${parameter} ${value}`] ?? value,
});

/**
 * Renders the button that chooses a file. The page must also render `importSheet`.
 * @param {List} kind
 * @param {string} [label]
 */
export const importButton = (kind, label = texts.importList) =>
  html`<label class="button"
    >${icon('shelf')}${label}<input
      class="sr"
      type="file"
      accept=".csv,.txt,.tsv,.xls,.xlsx"
      @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
        list = kind;
        draft.open(target.files?.[0] ?? null);
        target.value = '';
      }}
  /></label>`;

/** @param {Result} result */
const changes = ({ added, changed, unchanged }) => texts.changes(added, changed, unchanged);

/**
 * @param {List} kind
 * @param {Result | null} dryRun
 */
function review(kind, dryRun) {
  const listed = dryRun ? dryRun.added + dryRun.changed + dryRun.unchanged : 0;
  const commit = () =>
    draft.commit(async result => {
      await kind.reload();
      showToast(changes(result));
    });
  return html`${
    dryRun && listed
      ? html`<p>
          <b>${changes(dryRun)}</b
          >${dryRun.unitsAdded ? html`<small>${texts.newUnits(dryRun.unitsAdded)}</small>` : nothing}
        </p>`
      : draft.isReading
        ? nothing
        : html`<p class="soft">${kind.columns}</p>`
  }
  ${dryRun ? questions.answerList(dryRun, draft) : nothing} ${preview(draft, kind.formats)} ${progress(draft)}
  ${listed ? html`<button class="go big end" ?disabled=${draft.isImporting} @click=${commit}>${kind.importText(listed)}</button>` : nothing}`;
}

export function importSheet() {
  const { file, dryRun } = draft;
  if (!file || !list) return nothing;
  const question = dryRun && openQuestion(dryRun, draft);
  const view = location.hash.startsWith('#/borrowers') ? 'borrowers.import' : 'things.import';
  return modal(
    file.name,
    html`${
      question
        ? questions.questionPart(question, draft)
        : draft.isReading && !draft.showsColumns
          ? progress(draft)
          : review(list, dryRun)
    }${helpLink({ view, isInBar: false })}`,
    () => draft.open(null),
  );
}
