/// The coverage map as a table, for screen readers, and as a CSV file.
import { now } from '../../shared/api.js';
import { viewLink } from '../../shared/url-state.js';
import { toCsv, download } from '../../shared/csv.js';
import { html } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { localDate } from '../../shared/i18n.js';
import { dataTable, formatCount, noValue, stateChip } from '../../shared/table/table.js';
import { placeName } from '../place-names.js';
import { pointParameter, casesOf } from './data.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapMap} GapMap */

const REMEDIES = /** @type {const} */ (['open_outlet', 'longer_hours', 'more_stock', 'more_hands', 'more_rooms']);
const ORDER = { far: 0, unknown: 1, served: 2 };
const TONES = /** @type {const} */ ({ far: 'hot', unknown: 'off', served: '' });

/** @param {GapMap} map */
const sorted = map => [...map.cells].sort((a, b) => ORDER[a.state] - ORDER[b.state] || b.people - a.people);

/**
 * Downloads the map as CSV: the cells, then the larger squares of unmet demand, which have no population figure.
 * @param {GapMap} map
 */
export const downloadCsv = map =>
  download(
    `yike-${map.category}-${localDate(now())}.csv`,
    toCsv([
      [
        texts.kind,
        texts.part,
        texts.latitude,
        texts.longitude,
        texts.livingThere,
        texts.minutes,
        texts.state,
        ...REMEDIES.map(each => texts.remedies[each].helps),
      ],
      ...sorted(map).map(cell => [
        kindName(map.category),
        texts.cell,
        cell.point.lat,
        cell.point.lng,
        cell.people,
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
export const table = (map, remedyFilter) =>
  html`<div class="rows">
    ${dataTable({
      label: texts.where,
      title: texts.cells(map?.cells.length ?? 0),
      rows: map && sorted(map),
      key: cell => pointParameter(cell.point),
      href: cell => viewLink({ as: '', sort: '', page: '', at: pointParameter(cell.point) }),
      columns: [
        { label: texts.where, cell: cell => html`<span class="cut">${placeName(cell.point)}</span>` },
        {
          name: 'people',
          label: texts.livingThere,
          isNumber: true,
          sortBy: cell => cell.people,
          cell: cell => formatCount(cell.people),
          total: cells => formatCount(cells.reduce((sum, cell) => sum + cell.people, 0)),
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
    })}
  </div>`;
