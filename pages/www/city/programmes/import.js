/// Imports the office's list of members.
import { requestJson } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { redraw, html, live, nothing, showToast } from '../../shared/render.js';
import { ImportSheet, fileButton } from '../../shared/import/sheet.js';
import { formatMoney } from '../../shared/i18n.js';
import { reloadMembers } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').MemberImport} MemberImport */

/** @type {ImportSheet<MemberImport> | undefined} */
let sheet;

/** @param {MemberImport} result */
const changes = ({ added, changed, unchanged }) => texts.changes(added, changed, unchanged);

/**
 * @param {string} programmeId
 * @returns {import('../../shared/import/sheet.js').List<MemberImport>}
 */
function listOf(programmeId) {
  let removesAbsent = false;
  const toggle = () => {
    removesAbsent = !removesAbsent;
    redraw();
  };
  return {
    service: 'order-service',
    name: 'members',
    send: (query, upload) =>
      requestJson(
        'POST',
        `/v1/programmes/${programmeId}/member-imports?${query}&removeAbsent=${removesAbsent}`,
        upload,
      ),

    columns: texts.columns,
    changes,
    detail: ({ subsidy }) => texts.inAll(formatMoney(subsidy)),
    settings: (_, shown) =>
      shown?.absent && shown.added + shown.changed + shown.unchanged
        ? html`<label class="tick"
            ><input type="checkbox" .checked=${live(removesAbsent)} @change=${toggle} /><span
              >${texts.removeAbsent(shown.absent)}</span
            ></label
          >`
        : nothing,
    formats: () => ({
      subsidy: amount => formatMoney({ amount: Number(amount), currency: city.currency }),
      first: value => (value === 'true' ? texts.yes : texts.no),
    }),
    importText: texts.importMembers,
    async onImported(result) {
      await reloadMembers(programmeId);
      showToast(changes(result));
    },
  };
}

/** @param {import('../../types.js').Programme} programme */
export const importButton = ({ programmeId }) =>
  fileButton(texts.importFile, file => (sheet = new ImportSheet(listOf(programmeId), file)));

export const importPart = () => sheet?.view() ?? nothing;
