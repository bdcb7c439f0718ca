/// Imports a list of recycling points or of bulky items.
import { requestJson } from '../../../shared/api.js';
import { city } from '../../../shared/city.js';
import { formatMoney } from '../../../shared/i18n.js';
import { ImportSheet, fileButton } from '../../../shared/import/sheet.js';
import { html, nothing, showToast } from '../../../shared/render.js';
import { helpLink } from '../../../shared/help.js';
import { formatCount } from '../../../shared/table/table.js';
import { binsPart, binsText, scheduleOf } from './bins.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').RecyclingImport} Result */
/** @typedef {'points' | 'items'} Kind */

/** The choices that are query parameters of their own. The others travel in `answers`. */
const PARAMETERS = ['trial', 'columns', 'decimalMark', 'encoding', 'sheet', 'rows'];
/** These questions come first and one by one, because the rest depends on them. */
const ASKED_FIRST = ['residentsOnly', 'sheet', 'rows', 'partial', 'coordinates', 'datum', 'knownNumber', 'existing'];

/** @type {Partial<Record<Kind, ImportSheet<Result>>>} */
const sheets = {};

/** @param {Result} result */
const changes = ({ added, changed, unchanged }) =>
  texts.changes(formatCount(added), formatCount(changed), formatCount(unchanged));

/**
 * @param {Kind} kind
 * @param {() => Promise<unknown>} reload
 * @returns {import('../../../shared/import/sheet.js').List<Result>}
 */
const listOf = (kind, reload) => ({
  service: 'recycling-service',
  name: kind,
  send(stated, upload) {
    const choices = new URLSearchParams(stated);
    const answers = [...choices].filter(([key]) => !PARAMETERS.includes(key)).map(pair => pair.join('='));
    const query = new URLSearchParams([
      ...[...choices].filter(([key]) => PARAMETERS.includes(key)),
      ['answers', answers.join(',')],
    ]);
    return requestJson('POST', `/v1/recycling-imports/${kind}?${query}`, upload);
  },
  texts,
  answerText: ({ parameter, options }, value) =>
    parameter === 'residentsOnly' ? options.find(option => option.value === value)?.label : undefined,
  isAskedFirst: ({ parameter }) => ASKED_FIRST.includes(parameter),
  columns: texts.columns[kind],
  changes,
  detail: ({ bins }) =>
    bins ? texts.newBins(formatCount(bins.added), bins.sensors ? formatCount(bins.sensors) : '') : texts.estimated,
  settings: (draft, shown) => (shown ? binsPart(shown, draft) : nothing),
  formats: shown => ({
    fee: amount => formatMoney({ amount: Number(amount), currency: city.currency }),
    kilograms: texts.kilograms,
    litres: texts.litres,
    schedule: scheduleOf,
    material: counts => binsText(counts, shown),
  }),
  importText: texts.importCount[kind],
  async onImported(result) {
    await reload();
    showToast(changes(result));
  },
  help: () => helpLink({ view: kind === 'items' ? 'recycling.items.import' : 'points.import', isInBar: false }),
  problems: texts.problems,
  repeatableField: 'binsOfMaterial',
});

/**
 * Renders the button that chooses a file, and the dialog that follows.
 * @param {Kind} kind
 * @param {() => Promise<unknown>} reload
 */
export function importButton(kind, reload) {
  const open = (/** @type {File} */ file) => (sheets[kind] = new ImportSheet(listOf(kind, reload), file));
  return html`${fileButton(texts.importList, open, '', ',.geojson,.json')}${sheets[kind]?.view()}`;
}
