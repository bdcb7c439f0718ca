// The card for importing a file of places: the file picker, the datum of its coordinates, a preview and the import
// button.
import { city } from '../../shared/city.js';
import { html, nothing } from '../../shared/render.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress } from '../../shared/import/preview.js';
import { fileButton } from '../../shared/import/sheet.js';
import { kindName } from '../../shared/rules.js';
import { texts } from './texts.js';

const DATUMS = /** @type {const} */ (['gcj02', 'wgs84', 'bd09']);
/** Whether to offer a choice of datum. Only Chinese maps shift coordinates. */
const hasDatums = city.country === 'CN' || city.datum !== 'wgs84';
const FORMATS = {
  kind: kindName,
  kinds: (/** @type {string} */ codes) => codes.split(',').map(kindName).join(texts.comma),
};

/**
 * @param {string} chosen
 * @param {boolean} isDisabled
 * @param {(datum: string) => void} choose
 */
const datumPick = (chosen, isDisabled, choose) =>
  html`<label class="field"
    >${texts.datum}<select
      ?disabled=${isDisabled}
      @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => choose(event.target.value)}
    >
      ${DATUMS.map(each => html`<option value=${each} ?selected=${chosen === each}>${texts.datums[each]}</option>`)}
    </select></label
  >`;

/**
 * @template {{reading?: import('../../shared/import/draft.js').Reading}} Result
 * @param {object} kind
 * @param {string} kind.title
 * @param {string} kind.help
 * @param {string} [kind.datum] the preselected datum; default: the city's
 * @param {boolean} [kind.readsAllSheets] whether the import can read several sheets of a workbook
 * @param {(open: (file: File) => void) => import('../../shared/render.js').Template} [kind.otherSource] offers a file
 *     in WGS 84 from elsewhere
 * @param {(query: string, upload: import('../../shared/import/draft.js').Upload) => Promise<Result>} kind.send
 * @param {(dryRun: Result, fileName: string) => import('../../shared/render.js').Template} kind.summary
 * @param {(dryRun: Result) => string} kind.button returns the import button's label; empty if there is nothing to
 *     import
 * @returns {(imported: (result: Result) => unknown) => import('../../shared/render.js').Template}
 */
export function importCard({
  title,
  help,
  datum: suggested = city.datum,
  readsAllSheets = false,
  otherSource,
  send,
  summary,
  button,
}) {
  let datum = suggested;
  /** @type {Draft<Result>} */
  const draft = new Draft(
    (isDryRun, choices, upload) => send(`datum=${datum}&trial=${isDryRun}${choices && `&${choices}`}`, upload),
    texts.files,
  );
  return imported => {
    const { file, dryRun } = draft;
    return html`<section class="card" aria-label=${title}>
      <h2>${title}</h2>
      <p class="soft">${help}</p>
      <div class="pair">
        ${
          hasDatums
            ? datumPick(datum, draft.isImporting, chosen => {
                datum = chosen;
                draft.choose({});
              })
            : nothing
        }
        ${fileButton(file ? texts.otherFile : texts.chooseFile, chosen => draft.open(chosen), 'end-of-pair')}
        ${otherSource?.(other => {
          datum = 'wgs84';
          draft.open(other);
        })}
      </div>
      ${dryRun ? summary(dryRun, file?.name ?? '') : nothing} ${preview(draft, FORMATS)} ${progress(draft)}
      ${
        readsAllSheets && draft.problem === 'several_sheets'
          ? html`<button @click=${() => draft.choose({ allSheets: 'true' })}>${texts.allSheets}</button>`
          : nothing
      }
      ${
        dryRun && button(dryRun)
          ? html`<button class="go big" ?disabled=${draft.isImporting} @click=${() => draft.commit(imported)}>
              ${button(dryRun)}
            </button>`
          : nothing
      }
    </section>`;
  };
}
