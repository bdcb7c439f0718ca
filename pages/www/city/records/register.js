/// The lists of couriers, facilities, recycling points, chains, fleets and platforms.
import { formatDay, formatLongDay, localDate } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { binsSummary, scheduleText } from '../../shared/materials.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { html, icon, nothing } from '../../shared/render.js';
import { cursorPager, cursorQuery, dataTable, formatCount, noValue } from '../../shared/table/table.js';
import { FULL_PERCENT, meter, percent } from '../figures.js';
import {
  actsAs,
  allCouriers,
  facilities,
  MAX_RECORDS,
  organisationName,
  organisationOptions,
  organisations,
  recordLink,
  stores,
} from '../lists.js';
import { editedPoints, listedPoints } from '../points.js';
import { activeChip, courierChip, fillOf, pointChip } from './states.js';
import { unreachableCard } from '../unreachable/card.js';
import { texts } from './texts.js';

/**
 * @template T
 * @typedef {Omit<import('../../shared/table/table.js').Table<T>, 'label'>} Table
 */
/** @typedef {{name: string, secondName?: string}} Named */

const imports = lazyView(
  () => import('../recycling/import/sheet.js'),
  () => html``,
);

/** @param {(record: any) => string | undefined} [detail] */
const nameColumn = detail => ({
  name: 'name',
  label: texts.name,
  sortBy: nameOf,
  cell: (/** @type {Named} */ record) =>
    html`<span class="cut">${nameOf(record)}</span><small class="cut">${detail?.(record)}</small>`,
});

/** @param {(record: any) => string} timeOf */
const sinceColumn = timeOf => ({
  name: 'since',
  label: texts.added,
  sortBy: timeOf,
  cell: (/** @type {unknown} */ record) => (timeOf(record) ? formatLongDay(localDate(timeOf(record))) : noValue),
});

/** @param {Named} record */
const bothNames = ({ name, secondName = '' }) => `${name} ${secondName}`;

/** @param {(record: any) => unknown} isRetired */
const retiredView = isRetired => ({
  name: 'retired',
  label: texts.retired,
  test: (/** @type {unknown} */ record) => Boolean(isRetired(record)),
});

const ALL = { name: '', label: texts.all };

/** @returns {Table<import('../../types.js').Courier>} */
const couriersTable = () => ({
  source: allCouriers(),
  rows: allCouriers().value,
  key: courier => courier.courierId,
  views: [
    ALL,
    { name: 'onShift', label: texts.onShift, test: courier => courier.onShift },
    { name: 'free', label: texts.free, test: courier => courier.onShift && !courier.openDeliveries },
    retiredView(courier => courier.retired),
  ],
  search: { label: texts.nameOrPhone, text: courier => `${courier.name} ${courier.phone ?? ''}` },
  filters: [
    { name: 'fleet', label: texts.fleet, options: organisationOptions('fleet'), test: (row, id) => row.fleetId === id },
  ],
  empty: { icon: 'scooter', text: texts.noneYet },
  columns: [
    nameColumn(courier => courier.phone),
    {
      name: 'state',
      label: texts.state,
      sortBy: row => Number(!row.onShift) + Number(Boolean(row.retired)),
      cell: courierChip,
    },
    {
      name: 'fleet',
      label: texts.fleet,
      sortBy: row => organisationName(row.fleetId),
      cell: row => organisationName(row.fleetId) || noValue,
    },
    sinceColumn(courier => courier.registeredAt),
    {
      name: 'orders',
      label: texts.ordersNow,
      isNumber: true,
      sortBy: row => row.openDeliveries,
      cell: row => row.openDeliveries,
      total: rows => formatCount(rows.reduce((sum, row) => sum + row.openDeliveries, 0)),
    },
  ],
});

/**
 * The earliest scheduled visit of a point's bins; empty if none has a schedule.
 * @param {import('../../types.js').RecyclingPoint} point
 */
const nextVisitOf = point =>
  point.bins
    .flatMap(bin => bin.nextVisit ?? [])
    .sort()
    .at(0) ?? '';

/** @returns {Table<import('../../types.js').RecyclingPoint>} */
const pointsTable = () => ({
  source: listedPoints(cursorQuery()),
  rows: listedPoints(cursorQuery()).value?.items,
  pager: cursorPager(listedPoints(cursorQuery()).value),
  key: point => point.pointId,
  views: [ALL, { name: 'full', label: texts.nearlyFull }, { name: 'unknown', label: texts.noReading }],
  search: { label: texts.findByName },
  empty: { icon: 'again', text: texts.noneYet },
  columns: [
    nameColumn(point => (point.residentsOnly ? texts.residentsOnly : '')),
    { label: texts.state, cell: pointChip },
    { label: texts.bins, cell: row => binsSummary(row.bins) },
    {
      name: 'visit',
      label: texts.nextVisit,
      sortBy: nextVisitOf,
      cell: row => (nextVisitOf(row) ? formatDay(nextVisitOf(row)) : html`<span class="soft">${scheduleText()}</span>`),
    },
    {
      name: 'fill',
      label: texts.fullestBin,
      isNumber: true,
      sortBy: fillOf,
      cell: row =>
        fillOf(row) < 0
          ? noValue
          : html`<span class="level"
              >${meter(fillOf(row) / 100, fillOf(row) < FULL_PERCENT ? '' : 'full')}<b
                >${percent(fillOf(row) / 100)}</b
              ></span
            >`,
    },
  ],
});

/** @returns {Table<import('../../types.js').Facility>} */
const facilitiesTable = () => ({
  source: facilities(),
  rows: facilities().value,
  key: facility => facility.facilityId,
  views: [ALL, retiredView(facility => facility.retired)],
  search: {
    label: texts.nameOrStreet,
    text: row => `${bothNames(row)} ${row.address ?? ''} ${row.secondAddress ?? ''}`,
  },
  empty: { icon: 'home', text: texts.noneYet },
  columns: [
    nameColumn(addressOf),
    { label: texts.state, cell: row => activeChip(Boolean(row.retired)) },
    sinceColumn(facility => facility.createdAt),
  ],
});

/**
 * @param {string} kind
 * @param {{label: string, count: (id: string) => number | undefined}[]} counts
 * @returns {Table<import('../lists.js').Organisation>}
 */
const organisationsTable = (kind, ...counts) => ({
  source: organisations(),
  rows: organisations().value?.filter(each => actsAs(each, kind)),
  key: organisation => organisation.id,
  views: [ALL, retiredView(organisation => organisation.retiredAt)],
  search: { label: texts.findByName, text: bothNames },
  empty: { icon: 'city', text: texts.noneYet },
  columns: [
    nameColumn(),
    { label: texts.state, cell: row => activeChip(Boolean(row.retiredAt)) },
    sinceColumn(organisation => organisation.createdAt),
    ...counts.map(({ label, count }) => ({
      name: 'count',
      label,
      isNumber: true,
      sortBy: (/** @type {{id: string}} */ row) => count(row.id) ?? 0,
      cell: (/** @type {{id: string}} */ row) => count(row.id) ?? noValue,
    })),
  ],
});

/** @type {Record<string, () => Table<any>>} */
const TABLES = {
  couriers: couriersTable,
  points: pointsTable,
  facilities: facilitiesTable,
  platforms: () => organisationsTable('platform'),
  chains: () =>
    organisationsTable('chain', {
      label: texts.sections.stores,
      count: id => stores().value?.filter(store => store.chainId === id).length,
    }),
  fleets: () =>
    organisationsTable('fleet', {
      label: texts.sections.couriers,
      count: id => allCouriers().value?.filter(courier => courier.fleetId === id && !courier.retired).length,
    }),
};

const courierList = lazyView(
  () => import('../../fleet/couriers/import.js'),
  () => html``,
);

/** @param {string} view */
export function registerPage(view) {
  const name = /** @type {'couriers'} */ (view);
  const table = /** @type {() => Table<any>} */ (TABLES[view])();
  return html`<main>
    <div class="page-actions">
      ${view === 'points' ? imports(({ importButton }) => importButton('points', editedPoints.reload)) : nothing}
      ${view === 'couriers' ? courierList(m => m.courierImport({ reload: allCouriers().reload, fleets: organisationOptions('fleet') })) : nothing}
      <a class="button go" href=${recordLink(view, 'new')}>${icon('plus')}${texts.add[name]}</a>
    </div>
    ${view === 'facilities' ? unreachableCard('facility') : nothing}
    ${dataTable({ ...table, label: texts.pages[name], sort: 'name', href: row => recordLink(view, table.key(row)) })}
    ${(table.rows?.length ?? 0) >= MAX_RECORDS ? html`<p class="soft">${texts.onlyNewest(MAX_RECORDS)}</p>` : nothing}
  </main>`;
}
