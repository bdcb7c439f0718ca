/// The card of an import with places: the file, the datum of its coordinates, its preview, and the button to import.
import { city } from '../../shared/city.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress } from '../../shared/import/preview.js';
import { kindName } from '../../shared/rules.js';
import { words } from './words.js';

const DATUMS = /** @type {const} */ (['gcj02', 'wgs84', 'bd09']);
/** Only Chinese maps shift coordinates. */
const hasDatums = city.country === 'CN' || city.datum !== 'wgs84';
const FORMATS = { kind: kindName, kinds: (/** @type {string} */ codes) => codes.split(',').map(kindName).join(words.comma) };

/** @param {string} chosen @param {boolean} isDisabled @param {(datum: string) => void} choose */
const datumPick = (chosen, isDisabled, choose) => html`<label class="field">${words.datum}<select ?disabled=${isDisabled} @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => choose(event.target.value)}>
  ${DATUMS.map(each => html`<option value=${each} ?selected=${chosen === each}>${words.datums[each]}</option>`)}</select></label>`;

/** @param {string} text @param {(file: File) => void} choose */
const filePick = (text, choose) => html`<label class="button end-of-pair">${icon('shelf')}${text}<input class="sr" type="file" accept=".csv,.txt,.tsv,.xlsx" @change=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
  const file = event.target.files?.[0];
  event.target.value = '';
  if (file) choose(file);
}}></label>`;

/**
 * @template {{reading?: import('../../shared/import/draft.js').Reading}} Result
 * @param {object} kind
 * @param {string} kind.title
 * @param {string} kind.help
 * @param {string} [kind.datum] suggested at first; default: the city's
 * @param {boolean} [kind.readsAllSheets] whether the import can read several sheets of a workbook
 * @param {(query: string, upload: import('../../shared/import/draft.js').Upload) => Promise<Result>} kind.send
 * @param {(trial: Result, fileName: string) => import('../../shared/draw.js').Part} kind.summary
 * @param {(trial: Result) => string} kind.button its label; empty if there is nothing to import
 * @returns {(imported: (result: Result) => unknown) => import('../../shared/draw.js').Part}
 */
export function importCard({ title, help, datum: suggested = city.datum, readsAllSheets = false, send, summary, button }) {
  let datum = suggested;
  /** @type {Draft<Result>} */
  const draft = new Draft((isTrial, choices, upload) => send(`datum=${datum}&trial=${isTrial}${choices && `&${choices}`}`, upload), words.files);
  return imported => {
    const { file, trial } = draft;
    return html`<section class="card" aria-label=${title}><h2>${title}</h2><p class="soft">${help}</p>
      <div class="pair">${hasDatums ? datumPick(datum, draft.isImporting, chosen => { datum = chosen; draft.choose({}); }) : nothing}
        ${filePick(file ? words.otherFile : words.chooseFile, chosen => draft.open(chosen))}</div>
      ${trial ? summary(trial, file?.name ?? '') : nothing}
      ${preview(draft, FORMATS)}
      ${progress(draft)}
      ${readsAllSheets && draft.problem === 'several_sheets' ? html`<button @click=${() => draft.choose({ allSheets: 'true' })}>${words.allSheets}</button>` : nothing}
      ${trial && button(trial) ? html`<button class="go big" ?disabled=${draft.isImporting} @click=${() => draft.commit(imported)}>${button(trial)}</button>` : nothing}</section>`;
  };
}
