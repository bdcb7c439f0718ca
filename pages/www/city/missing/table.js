/// The gap map as tables of its gaps and its cells, for screen readers, and as CSV files.
import { now } from '../../shared/api.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { roundedPeople } from '../../shared/estimate.js';
import { sign } from '../../shared/signs.js';
import { toCsv, download } from '../../shared/csv.js';
import { html, nothing } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { localDate } from '../../shared/i18n.js';
import { dataTable, formatCount, noValue, stateChip } from '../../shared/table/table.js';
import { placeName } from '../place-names.js';
import { pointParameter } from '../projects.js';
import { casesOf, cellsOf } from './data.js';
import { nameOfPlace } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapMap} GapMap */

const REMEDIES = /** @type {const} */ (['open_outlet', 'longer_hours', 'more_stock', 'more_hands', 'more_rooms']);
const ORDER = { far: 0, unknown: 1, served: 2 };
const TONES = /** @type {const} */ ({ far: 'hot', unknown: 'off', served: '' });

/** @param {{isPopulationEstimated?: boolean} | null} result */
const peopleLabel = result => (result?.isPopulationEstimated ? texts.estimatedPeople : texts.livingThere);

/** @param {GapMap} map */
const sorted = map => [...map.cells].sort((a, b) => ORDER[a.state] - ORDER[b.state] || b.people - a.people);

/**
 * Downloads the map as CSV: the cells, then the larger squares of unmet demand, which have no population figure.
 * @param {GapMap} map
 */
const downloadCells = map =>
  download(
    `yike-${map.category}-${localDate(now())}.csv`,
    toCsv([
      [
        texts.kind,
        texts.part,
        texts.latitude,
        texts.longitude,
        peopleLabel(map),
        texts.minutes,
        texts.state,
        ...REMEDIES.map(each => texts.remedies[each].helps),
      ],
      ...sorted(map).map(cell => [
        kindName(map.category),
        texts.cell,
        cell.point.lat,
        cell.point.lng,
        roundedPeople(cell.people, map),
        cell.minutes,
        texts.states[cell.state],
        ...REMEDIES.map(each => casesOf(cell.unmet, each)),
      ]),
      ...map.squares.map(square => [
        kindName(map.category),
        texts.square,
        square.point.lat,
        square.point.lng,
        '',
        '',
        '',
        ...REMEDIES.map(each => casesOf(square.unmet, each)),
      ]),
    ]),
  );

/**
 * @param {GapMap | null} map
 * @param {string} remedyFilter
 */
const cellTable = (map, remedyFilter) =>
  dataTable({
    label: texts.where,
    title: texts.cells(map?.cells.length ?? 0),
    rows: map && sorted(map),
    key: cell => pointParameter(cell.point),
    href: cell => viewLink({ as: '', sort: '', page: '', at: pointParameter(cell.point) }),
    columns: [
      { label: texts.where, cell: cell => html`<span class="cut">${placeName(cell.point)}</span>` },
      {
        name: 'people',
        label: peopleLabel(map),
        isNumber: true,
        sortBy: cell => cell.people,
        cell: cell => formatCount(roundedPeople(cell.people, map)),
        total: cells =>
          formatCount(
            roundedPeople(
              cells.reduce((sum, cell) => sum + cell.people, 0),
              map,
            ),
          ),
      },
      {
        name: 'minutes',
        label: texts.minutes,
        isNumber: true,
        sortBy: cell => cell.minutes ?? Number.MAX_SAFE_INTEGER,
        cell: cell => cell.minutes ?? noValue,
      },
      {
        name: 'state',
        label: texts.state,
        sortBy: cell => ORDER[cell.state],
        cell: cell => stateChip(texts.states[cell.state], TONES[cell.state]),
      },
      {
        name: 'unmet',
        label: texts.foundNone,
        isNumber: true,
        sortBy: cell => casesOf(cell.unmet, remedyFilter),
        cell: cell => casesOf(cell.unmet, remedyFilter) || noValue,
      },
    ],
  });

/** @param {import('./data.js').GapSummary} summary */
const downloadGaps = summary =>
  download(
    `yike-${summary.category}-gaps-${localDate(now())}.csv`,
    toCsv([
      [
        texts.kind,
        texts.where,
        texts.latitude,
        texts.longitude,
        peopleLabel(summary),
        texts.minutes,
        texts.alsoLacking,
      ],
      ...summary.gaps.map(gap => [
        kindName(summary.category),
        nameOfPlace(gap),
        gap.point.lat,
        gap.point.lng,
        roundedPeople(gap.people, summary),
        gap.minutes,
        texts.list(gap.alsoMissing.map(kindName)),
      ]),
    ]),
  );

/** @param {import('./data.js').GapSummary} summary */
const gapTable = summary =>
  dataTable({
    label: texts.largestGaps,
    title: texts.largestGaps,
    rows: summary.gaps,
    key: gap => pointParameter(gap.point),
    href: gap => viewLink({ as: '', sort: '', page: '', count: '', study: '', gap: pointParameter(gap.point) }),
    columns: [
      { label: texts.where, cell: gap => html`<span class="cut">${gap.rank}. ${nameOfPlace(gap)}</span>` },
      {
        name: 'people',
        label: peopleLabel(summary),
        isNumber: true,
        sortBy: gap => gap.people,
        cell: gap => formatCount(roundedPeople(gap.people, summary)),
      },
      {
        name: 'minutes',
        label: texts.minutes,
        isNumber: true,
        sortBy: gap => gap.minutes ?? Number.MAX_SAFE_INTEGER,
        cell: gap => gap.minutes ?? noValue,
      },
      {
        label: texts.alsoLacking,
        cell: gap => html`<span class="prose">${texts.list(gap.alsoMissing.map(kindName)) || noValue}</span>`,
      },
    ],
  });

/** @param {import('./data.js').GapSummary} summary */
export function tablePart(summary) {
  const { as, help = '' } = urlState();
  const hasCells = as === 'cells';
  const map = hasCells ? cellsOf(summary.category).value : null;
  /** @type {(name: string, text: string) => unknown} */
  const choice = (name, text) =>
    html`<a href=${viewLink({ as: name, sort: '', page: '' })} aria-current=${as === name ? 'true' : nothing}
      >${text}</a
    >`;
  return html`<div class="stack gap-table">
    <div class="row wrap">
      <div class="switch">${choice('table', texts.largestGaps)}${choice('cells', texts.allCells)}</div>
      <button
        class="push"
        ?disabled=${hasCells && !map}
        @click=${() => (map ? downloadCells(map) : downloadGaps(summary))}
      >
        ${sign('download')}CSV
      </button>
    </div>
    ${hasCells ? cellTable(map, help) : gapTable(summary)}
  </div>`;
}
