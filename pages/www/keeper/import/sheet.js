/// Imports any of a facility's lists.
import { requestJson } from '../../shared/api.js';
import { ImportSheet, fileButton } from '../../shared/import/sheet.js';
import { nothing, showToast } from '../../shared/render.js';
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

/** @type {ImportSheet<Result> | undefined} */
let sheet;

/** @param {Result} result */
const changes = ({ added, changed, unchanged }) => texts.changes(added, changed, unchanged);

/**
 * @param {List} kind
 * @returns {import('../../shared/import/sheet.js').List<Result>}
 */
const listOf = ({ name, columns, importText, reload, formats = {} }) => ({
  service: 'booking-service',
  name,
  send: (query, upload) => requestJson('POST', `/v1/facilities/${facilityState.id}/imports/${name}?${query}`, upload),
  texts,
  columns,
  changes,
  detail: ({ unitsAdded }) => (unitsAdded ? texts.newUnits(unitsAdded) : ''),
  formats: () => formats,
  importText,
  async onImported(result) {
    await reload();
    showToast(changes(result));
  },
  help: () =>
    helpLink({ view: location.hash.startsWith('#/borrowers') ? 'borrowers.import' : 'things.import', isInBar: false }),
});

/**
 * Renders the button that chooses a file. The page must also render `importSheet`.
 * @param {List} kind
 * @param {string} [label]
 */
export const importButton = (kind, label = texts.importList) =>
  fileButton(label, file => (sheet = new ImportSheet(listOf(kind), file)));

export const importSheet = () => sheet?.view() ?? nothing;
