/// The office's list of members, from the dry run to the import.
import { ask } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { draw, html, icon, live, nothing, sheet, tell } from '../../shared/draw.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress } from '../../shared/import/preview.js';
import { money } from '../../shared/words.js';
import { membersOf } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').MemberImport} MemberImport */

let programmeId = '';
let removesAbsent = false;

/** @type {Draft<MemberImport>} */
const draft = new Draft((isTrial, choices, upload) => ask('POST', `/v1/programmes/${programmeId}/member-imports?trial=${isTrial}&removeAbsent=${removesAbsent}${choices && `&${choices}`}`, upload));

/** @type {import('../../shared/import/preview.js').Formats} */
const FORMATS = { subsidy: amount => money({ amount: Number(amount), currency: city.currency }), first: value => (value === 'true' ? words.yes : words.no) };

/** @param {import('../../types.js').Programme} programme */
export const importButton = programme => html`<label class="button">${icon('shelf')}${words.importFile}<input class="sr" type="file" accept=".csv,.txt,.tsv,.xlsx" @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
  ({ programmeId } = programme);
  removesAbsent = false;
  draft.open(target.files?.[0] ?? null);
  target.value = '';
}}></label>`;

/** @param {MemberImport} result */
const changes = ({ added, changed, unchanged }) => words.changes(added, changed, unchanged);

const commit = () => draft.commit(async result => {
  await membersOf(programmeId).look();
  tell(changes(result));
});

export function importPart() {
  const { file, trial } = draft;
  const listed = trial ? trial.added + trial.changed + trial.unchanged : 0;
  return file ? sheet(file.name, html`
    ${trial && listed ? html`<p><b>${changes(trial)}</b><small>${words.inAll(money(trial.subsidy))}</small></p>` : html`<p class="soft">${words.columns}</p>`}
    ${preview(draft, FORMATS)}
    ${trial?.absent && listed ? html`<label class="tick"><input type="checkbox" .checked=${live(removesAbsent)} @change=${() => { removesAbsent = !removesAbsent; draw(); }}><span>${words.removeAbsent(trial.absent)}</span></label>` : nothing}
    ${progress(draft)}
    ${listed ? html`<button class="go big" ?disabled=${draft.isImporting} @click=${commit}>${words.importMembers(listed)}</button>` : nothing}`, () => draft.open(null)) : nothing;
}
