/// The tables of today's bins: why each is due, and when a crew comes or why none does.
import { requestJson } from '../../shared/api.js';
import { addDays, formatDay, formatTime } from '../../shared/i18n.js';
import { materialName } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { pageQuery } from '../../shared/lists.js';
import { cachedResource, polled } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { dataTable, formatCount, noValue } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { FULL_PERCENT, meter, percent, timeText, today } from '../figures.js';
import { recordLink } from '../lists.js';
import { memoized } from '../parts.js';
import { dayPoints, pointPage } from '../points.js';
import { binsLink, collectionDay } from '../stuck/bins.js';
import { texts as cityTexts } from '../texts.js';
import { texts } from './texts.js';

/**
 * @typedef {import('../../types.js').DueBin} DueBin
 * @typedef {import('../../types.js').DayPoint} Point
 * @typedef {{name: string, secondName?: string}} Named
 */

const SHORT_TABLE = 5;

/** @type {import('../lists.js').List<DueBin>} */
export const dueBins = polled(async () => (await requestJson('GET', '/v1/collection-day/bins')).items, 30);

const pointsById = memoized(
  (/** @type {Point[] | null} */ points) => new Map((points ?? []).map(point => [point.pointId, point])),
);
/** @param {DueBin} bin */
const pointOf = bin => pointsById(dayPoints().value).get(bin.pointId);
/** @param {Named} [point] */
const pointName = point => (point ? nameOf(point) : '');
const materials = () => collectionDay().value?.materials ?? [];

/** @param {DueBin} bin */
const isWaiting = bin => bin.state !== 'emptied';
/** @param {DueBin} bin */
const standsOut = bin =>
  isWaiting(bin) && (Boolean(bin.lateSince) || bin.cause === 'full' || bin.cause === 'requested');

/** @param {DueBin} bin */
function why({ lateSince, cause, fillPercent }) {
  if (lateSince && cause !== 'full')
    return html`<span class="hot"
      >${lateSince === addDays(today(), -1) ? texts.dueYesterday : texts.dueSince(formatDay(lateSince))}</span
    >`;
  return `${texts.causes[cause]}${fillPercent === undefined ? '' : ` · ${percent(fillPercent / 100, 0)}`}`;
}

/** @param {DueBin} bin */
function nextVisit(bin) {
  const { state, visitAt, retryAt, unplanned } = bin;
  if (retryAt) return [texts.retryAt(timeText(retryAt)), bin.failure].filter(Boolean).join(' · ');
  if (unplanned) {
    // To the planner, a closed point is one that it cannot reach in time.
    const lacksTime = unplanned === 'out_of_reach' || unplanned === 'no_time_left';
    if (lacksTime && pointOf(bin)?.closed) return texts.pointClosed;
    return unplanned === 'skills_missing' ? texts.noCrewForMaterial : cityTexts.unplanned[unplanned];
  }
  if (!visitAt) return texts.beingPlanned;
  if (state === 'emptied') return texts.emptiedAt(formatTime(visitAt));
  if (state === 'later_today') return texts.laterAbout(formatTime(visitAt));
  /** @type {import('../../types.js').Crew[]} */
  const crews = cachedResource('/v1/crews')?.items ?? [];
  const crew = crews.find(each => each.crewId === bin.crewId);
  return `${crew ? nameOf(crew) : texts.onRoute} · ${formatTime(visitAt)}`;
}

/** @param {Named} [point] */
const pointCell = point => html`<span class="cut short">${pointName(point) || noValue}</span>`;

/** @type {Pick<import('../../shared/table/table.js').Table<DueBin>, 'key' | 'href' | 'columns'>} */
const binTable = {
  key: bin => bin.binId,
  href: bin => recordLink('points', bin.pointId),
  columns: [
    { label: texts.point, cell: bin => pointCell(pointOf(bin)) },
    {
      label: texts.material,
      cell: bin => {
        const material = materials().find(each => each.materialCode === bin.materialCode);
        return material ? materialName(material) : noValue;
      },
    },
    { label: texts.why, cell: bin => html`<span class="visit">${why(bin)}</span>` },
    { label: texts.nextVisit, cell: bin => html`<span class="visit">${nextVisit(bin)}</span>` },
  ],
};

/** The few bins that are late, full or requested. */
export function urgentTable() {
  const bins = dueBins().value;
  const rows = bins?.filter(standsOut);
  const waiting = bins?.filter(isWaiting).length;
  return dataTable({
    ...binTable,
    label: texts.urgentBins,
    title: rows?.length ? `${texts.urgentBins} · ${formatCount(rows.length)}` : texts.urgentBins,
    aside: waiting ? html`<a href=${binsLink('open')}>${texts.allOpenBins(formatCount(waiting))}</a>` : nothing,
    isPlain: true,
    source: dueBins(),
    rows: rows?.slice(0, SHORT_TABLE),
    empty: { icon: 'check', text: texts.noUrgentBins },
  });
}

export const binsPage = () =>
  html`<main>
    <p><a href=${viewLink({ view: 'recycling' }, {})}>${texts.backToDay}</a></p>
    ${dataTable({
      ...binTable,
      label: texts.dueToday,
      source: dueBins(),
      rows: dueBins().value,
      views: [
        { name: 'all', label: texts.all, test: () => true },
        { name: 'open', label: texts.stillOpen, test: isWaiting },
        { name: 'planned', label: texts.planned, test: bin => isWaiting(bin) && bin.state !== 'unplanned' },
        { name: 'unplanned', label: texts.unplannedBins, test: bin => bin.state === 'unplanned', isHot: true },
        { name: 'late', label: texts.late, test: bin => Boolean(bin.lateSince), isHot: true },
        { name: 'emptied', label: texts.emptied, test: bin => !isWaiting(bin) },
      ],
      search: { label: texts.findPoint, text: bin => pointName(pointOf(bin)) },
      filters: [
        {
          name: 'material',
          label: texts.material,
          options: materials().map(each => /** @type {const} */ ([each.materialCode, materialName(each)])),
          test: (bin, code) => bin.materialCode === code,
        },
      ],
      empty: { icon: 'check', text: texts.noBins },
    })}
  </main>`;

const fullestOf = memoized((/** @type {import('../../types.js').RecyclingPoint[] | undefined} */ points) =>
  (points ?? [])
    .flatMap(point =>
      (point.bins ?? [])
        .filter(bin => bin.state === 'known')
        .map(bin => ({ point, bin, fill: Math.round(bin.fillPercent ?? 0) })),
    )
    .sort((a, b) => b.fill - a.fill)
    .slice(0, SHORT_TABLE),
);

/** @param {ReturnType<typeof fullestOf>[number]} row */
function visitOfFullest({ bin }) {
  const bins = dueBins().value;
  const due = bins?.find(each => each.binId === bin.binId);
  if (due && isWaiting(due)) return nextVisit(due);
  if (bin.nextVisit) return formatDay(bin.nextVisit);
  return bins ? (due ? texts.visitedLately : texts.notDue) : noValue;
}

/**
 * Only a single point is read with its forecasts.
 * @param {string} pointId
 * @param {string} [binId]
 */
function fullAt(pointId, binId) {
  /** @type {import('../../types.js').RecyclingPoint | undefined} */
  const point = cachedResource(`/v1/recycling-points/${pointId}`);
  const forecast = point?.bins.find(bin => bin.binId === binId)?.fullAt;
  return forecast ? timeText(forecast.at) : noValue;
}

/** The fullest of the bins that report their level, if there are any. */
export function fullestTable() {
  const rows = fullestOf(pointPage(`order=fullest&${pageQuery(SHORT_TABLE)}`).value?.items);
  if (!rows.length) return nothing;
  return dataTable({
    label: texts.fullestBins,
    title: texts.fullestBins,
    aside: html`<a href=${viewLink({ view: 'points', sort: '-fill' }, {})}>${texts.allPoints}</a>`,
    isPlain: true,
    rows,
    key: ({ bin }) => String(bin.binId),
    href: ({ point }) => recordLink('points', point.pointId),
    columns: [
      { label: texts.point, cell: ({ point }) => pointCell(point) },
      { label: texts.material, cell: ({ bin }) => materialName(bin) },
      {
        label: texts.fillLevel,
        cell: ({ fill }) =>
          html`<span class="level"
            >${meter(fill / 100, fill < FULL_PERCENT ? '' : 'full')}<b>${percent(fill / 100)}</b></span
          >`,
      },
      { label: texts.fullAt, cell: ({ point, bin }) => fullAt(point.pointId, bin.binId) },
      { label: texts.nextVisit, cell: row => html`<span class="visit">${visitOfFullest(row)}</span>` },
    ],
  });
}
