/// Imports a list of recycling points or of bulky items: its questions, its preview and the import.
import { requestJson } from '../../../shared/api.js';
import { city } from '../../../shared/city.js';
import { formatMoney } from '../../../shared/i18n.js';
import { Draft } from '../../../shared/import/draft.js';
import { preview, progress } from '../../../shared/import/preview.js';
import { Questions, openQuestion } from '../../../shared/import/questions.js';
import { html, icon, modal, nothing, showToast } from '../../../shared/render.js';
import { urlState } from '../../../shared/url-state.js';
import { helpLink } from '../../../shared/help.js';
import { formatCount } from '../../../shared/table/table.js';
import { binsPart, binsText, scheduleOf } from './bins.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').RecyclingImport} Result */
/** @typedef {'points' | 'items'} List */

/** The choices that are query parameters of their own. The others travel in `answers`. */
const PARAMETERS = ['columns', 'decimalMark', 'encoding', 'sheet'];
/** These questions come first and one by one, because the rest depends on them. */
const ASKED_FIRST = ['sheet', 'partial', 'coordinates', 'datum', 'knownNumber', 'existing'];

/** @type {List} */
let list = 'points';
/** @type {() => Promise<unknown>} */
let reload = () => Promise.resolve();
/** @type {Result | null} the latest dry run, which stays on the screen while the next one loads */
let shown = null;

/** @type {Draft<Result>} */
const draft = new Draft(
  (isDryRun, _, upload) => {
    // The import confirms the suggestions that the preview shows.
    const suggested = (isDryRun ? [] : (draft.dryRun?.questions ?? [])).map(each => [
      each.parameter,
      each.options[0]?.value,
    ]);
    const choices = Object.entries({ ...Object.fromEntries(suggested), ...draft.choices });
    const answers = choices.filter(([key]) => !PARAMETERS.includes(key)).map(pair => pair.join('='));
    const query = new URLSearchParams([
      ...choices.filter(([key]) => PARAMETERS.includes(key)),
      ['answers', answers.join(',')],
    ]);
    return requestJson('POST', `/v1/recycling-imports/${list}?trial=${isDryRun}&${query}`, upload);
  },
  texts.problems,
  { repeatableField: 'binsOfMaterial' },
);

const questions = new Questions({
  texts,
  answerText({ parameter, options }, value) {
    if (parameter !== 'coordinates') return /** @type {Record<string, string>} */ (texts.answers)[value] ?? value;
    const grid = options.find(option => option.value === value)?.label;
    return `${grid || texts.degrees} · ${value.endsWith('-swapped') ? texts.swapped : texts.asWritten}`;
  },
});

/** @param {Result} result */
const changes = ({ added, changed, unchanged }) =>
  texts.changes(formatCount(added), formatCount(changed), formatCount(unchanged));

/** @param {NonNullable<Result['bins']>} bins */
const newBins = ({ added, sensors }) => texts.newBins(formatCount(added), sensors ? formatCount(sensors) : '');

/** @param {Result} result */
const firstQuestions = result => ({
  ...result,
  questions: result.questions.filter(({ parameter }) => ASKED_FIRST.includes(parameter)),
});

/** @param {Result | null} result */
function review(result) {
  const listed = result ? result.added + result.changed + result.unchanged : 0;
  const commit = () =>
    draft.commit(async imported => {
      await reload();
      showToast(changes(imported));
    });
  /** @type {import('../../../shared/import/preview.js').Formats} */
  const formats = {
    fee: amount => formatMoney({ amount: Number(amount), currency: city.currency }),
    kilograms: texts.kilograms,
    litres: texts.litres,
    schedule: scheduleOf,
    material: counts => binsText(counts, result),
  };
  return html`${
    result && listed
      ? html`<p><b>${changes(result)}</b><small>${result.bins ? newBins(result.bins) : texts.estimated}</small></p>`
      : html`<p class="soft">${texts.columns[list]}</p>`
  }${result ? html`${questions.answerList(firstQuestions(result), draft)}${binsPart(result, draft)}` : nothing}
  ${preview(draft, formats)} ${progress(draft)}
  ${listed ? html`<button class="go big end" ?disabled=${draft.isImporting || !draft.dryRun} @click=${commit}>${texts.importCount[list](listed)}</button>` : nothing}`;
}

function sheet() {
  const { file, dryRun } = draft;
  if (!file) return nothing;
  shown = dryRun ?? (draft.isReading ? shown : null);
  const question = dryRun && openQuestion(firstQuestions(dryRun), draft);
  const isWaiting = draft.isReading && (!shown || openQuestion(firstQuestions(shown), draft));
  const view = urlState().section === 'items' ? 'recycling.items.import' : 'points.import';
  return modal(
    file.name,
    html`${question ? questions.questionPart(question, draft) : isWaiting ? progress(draft) : review(shown)}${helpLink({ view, isInBar: false })}`,
    () => draft.open(null),
  );
}

/**
 * Renders the button that chooses a file, and the dialog that follows.
 * @param {List} kind
 * @param {() => Promise<unknown>} onImported
 */
export const importButton = (kind, onImported) =>
  html`<label class="button"
      >${icon('shelf')}${texts.importList}<input
        class="sr"
        type="file"
        accept=".csv,.txt,.tsv,.xls,.xlsx,.geojson,.json"
        @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
          [list, reload, shown] = [kind, onImported, null];
          draft.open(target.files?.[0] ?? null);
          target.value = '';
        }} /></label
    >${kind === list ? sheet() : nothing}`;
