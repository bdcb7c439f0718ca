/// The gap map: homes by their walk, outlets, gaps, suggested sites and the optional layers.
import { roundedPeople } from '../../shared/estimate.js';
import { navigate, viewLink, urlState } from '../../shared/url-state.js';
import { nameOf } from '../../shared/names.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { memoized } from '../parts.js';
import { casesOf, CELL_DEGREES, cellOf, cellsOf, chosenGap, chosenPoint, hasLayer, setView, spaces } from './data.js';
import { pointParameter } from '../projects.js';
import { letterOf, pointsOf } from './figures.js';
import { homesInView, homesLayer } from './homes.js';
import { cornersOf, isFarOut, mapFigure, unmappedLines } from './map-figure.js';
import { focusPanel, formatNumber, legendKey, nameOfPlace } from './parts.js';
import { sitesOf } from './study.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {import('./data.js').NamedGap} NamedGap */
/** @typedef {import('../../types.js').SiteStudy} SiteStudy */
/** @typedef {import('../../types.js').HomeMap} HomeMap */
/** @typedef {import('../../shared/map/map.js').Point} Point */
/** @typedef {import('../../shared/map/map.js').Spot} Spot */
/** @typedef {import('../../shared/map/map.js').Line} Line */

/** The rank of the gap under the pointer or the focus, or 0. */
let litRank = 0;

/**
 * Highlights a gap's row, label and outline together.
 * @param {Event} event from anywhere on the page
 */
export function lightGap({ target }) {
  const marked =
    target instanceof Element && (target.closest('.map-tag')?.firstElementChild ?? target.closest('[data-gap]'));
  const rank = marked ? Number(marked.getAttribute('data-gap')) : 0;
  if (rank === litRank) return;
  litRank = rank;
  // The labels are not rendered again, because they would lose the focus.
  for (const each of document.querySelectorAll('[data-gap]'))
    each.toggleAttribute('data-lit', each.getAttribute('data-gap') === String(rank));
  redraw();
}

/** The place that was last tapped on the map, to which the map need not move. */
let tapped = '';
/** @param {Point} at */
function choose(at) {
  tapped = pointParameter(at);
  navigate(viewLink({ at: tapped }));
  document.querySelector('.gap-panel')?.scrollTo(0, 0);
}

/**
 * @param {Point[]} points
 * @returns {Line}
 */
const frame = points => ({ points: [...points, ...points.slice(0, 1)], colour: 'ink', width: 2 });

/** @param {Point} point */
function cellFrame(point) {
  const { row, column } = cellOf(point);
  const corner = (/** @type {number} */ north, /** @type {number} */ east) => ({
    lat: (row + north) * CELL_DEGREES,
    lng: (column + east) * CELL_DEGREES,
  });
  return frame([corner(0, 0), corner(0, 1), corner(1, 1), corner(1, 0)]);
}

const linesOf = memoized(
  (
    /** @type {HomeMap | null} */ unmapped,
    /** @type {NamedGap | undefined} */ gap,
    /** @type {string} */ at,
    /** @type {boolean} */ isSmall,
  ) => {
    const point = at && chosenPoint();
    return [
      ...unmappedLines(unmapped, isSmall ? 0.75 : 1.5),
      ...(gap ? [frame(pointsOf(gap.outline))] : []),
      ...(point ? [cellFrame(point)] : []),
    ];
  },
);

/**
 * @param {import('./data.js').GapMap | null} cells
 * @param {string} remedy
 * @returns {Spot[]}
 */
const demandSpots = (cells, remedy) =>
  [
    ...(cells?.squares ?? []).map(square => ({ ...square, isExact: false })),
    ...(cells?.cells ?? []).map(cell => ({ ...cell, isExact: true })),
  ].flatMap(({ point, unmet, isExact }) => {
    const count = casesOf(unmet, remedy);
    if (!count) return [];
    const name = (isExact ? texts.casesHere : texts.casesAround)(count);
    const radius = Math.min(16, 6 + 1.2 * Math.sqrt(count));
    return [{ at: point, colour: isExact ? 'demand' : 'edge', radius, name, onTap: () => choose(point) }];
  });

/**
 * @param {NamedGap} gap
 * @param {GapSummary} summary
 * @returns {Spot}
 */
function gapSpot(gap, summary) {
  const people = roundedPeople(gap.people, summary);
  return {
    at: gap.point,
    name: `${gap.rank}: ${nameOfPlace(gap)}, ${texts.people(people)}`,
    tag: html`<span class="gap-tag" data-gap=${gap.rank} ?data-lit=${gap.rank === litRank}
      ><i class="gap-rank">${gap.rank}</i> <span>${nameOfPlace(gap)}</span> <b>${formatNumber(people)}</b></span
    >`,
    onTap: () => {
      navigate(viewLink({ gap: pointParameter(gap.point), at: '', as: '', count: '', study: '' }));
      focusPanel();
    },
  };
}

/**
 * @param {SiteStudy} study
 * @returns {Spot[]}
 */
const siteSpots = study =>
  sitesOf(study).map(site => ({
    at: site.point,
    name: `${letterOf(site.rank)} ${texts.more(roundedPeople(site.people, study))}: ${nameOfPlace(site)}`,
    tag: html`<span class="gap-tag site"
      ><i class="gap-rank">${letterOf(site.rank)}</i> <b>+${formatNumber(roundedPeople(site.people, study))}</b></span
    >`,
    onTap: () => choose(site.point),
  }));

const dotsOf = memoized(
  /**
   * @param {HomeMap | null} homes
   * @param {import('./data.js').GapMap | null} cells
   * @param {string} remedy
   * @param {import('../../types.js').Space[] | null} vacant
   * @param {boolean} isSmall
   * @returns {Spot[]}
   */
  (homes, cells, remedy, vacant, isSmall) => [
    ...demandSpots(cells, remedy),
    ...(homes?.outlets ?? []).map(
      outlet =>
        /** @type {Spot} */ ({
          at: outlet.point,
          colour: 'ink',
          radius: isSmall ? 3 : 4.5,
          name: nameOf(outlet),
          onTap: () => choose(outlet.point),
        }),
    ),
    ...(vacant ?? []).map(
      ({ point, name }) =>
        /** @type {Spot} */ ({ at: point, pin: 'place', radius: 8, name, onTap: () => choose(point) }),
    ),
  ],
);

const spotsOf = memoized(
  (
    /** @type {Spot[]} */ dots,
    /** @type {GapSummary} */ summary,
    /** @type {NamedGap[]} */ gaps,
    /** @type {SiteStudy | null} */ study,
  ) => [...dots, ...(study ? siteSpots(study) : []), ...gaps.map(gap => gapSpot(gap, summary))],
);

/** @param {Point} point */
const around = ({ lat, lng }) =>
  [-2, 2].map(cells => ({ lat: lat + cells * CELL_DEGREES, lng: lng + cells * CELL_DEGREES }));

/** The place from a list or a link to which the map last moved. */
let visited = /** @type {Point | undefined} */ (undefined);

/**
 * The points to show: a place that was not tapped on the map, else the chosen gap, else most of the people. The
 * sites, or without a study the largest gap, stay in view even if they are remote.
 * @param {GapSummary} summary
 * @param {SiteStudy | null} study
 */
function placeToShow(summary, study) {
  const [point, gap] = [chosenPoint(), chosenGap(summary)];
  if (!point || pointParameter(point) !== tapped) visited = point;
  if (visited) return around(visited);
  const sites = study ? sitesOf(study).map(site => site.point) : undefined;
  if (gap) return [...pointsOf(gap.outline), ...(sites ?? [])];
  const bounds = summary.mainBounds ?? summary.bounds;
  return bounds ? [...cornersOf(bounds), ...(sites ?? summary.gaps.slice(0, 1).map(first => first.point))] : [];
}

/** @param {number} limit */
function ramp(limit) {
  const [half, more] = [formatNumber(limit / 2), formatNumber(limit * 1.5)];
  const steps = { near: `0–${half}`, within: `${half}–${limit}`, beyond: `${limit}–${more}`, far: `> ${more}` };
  return html`<div>
    <b>${texts.byMinutes}</b>
    <div class="gap-ramp">
      ${Object.entries(steps).map(
        ([tone, text]) =>
          html`<span
            ><svg aria-hidden="true"><rect width="100%" height="100%" rx="2" fill="var(--home-${tone})"></rect></svg
            >${text}</span
          >`,
      )}
    </div>
  </div>`;
}

/** @param {SiteStudy} study */
function beforeAndAfter(study) {
  const isToday = Boolean(urlState().today);
  return html`<div class="switch gap-flip">
    <button aria-pressed=${isToday} @click=${() => setView({ today: 'yes' })}>${texts.today}</button>
    <button aria-pressed=${!isToday} @click=${() => setView({ today: '' })}>
      ${texts.withMore(sitesOf(study).length)}
    </button>
  </div>`;
}

/** @param {SiteStudy} study */
const studyKeys = study =>
  html`<div class="gap-keys">
    ${legendKey('home-gained', study.aim === 'walk' ? texts.shorterWalk : texts.newlyReached)}
    ${legendKey('home-served', study.planned?.length ? texts.reachedOrPlanned : texts.alreadyReached)}
    ${legendKey('home-left', texts.stillFar)}
  </div>`;

/**
 * @param {import('./data.js').Shown} shown
 * @param {{gaps: NamedGap[], study: SiteStudy | null, isAfter: boolean, place?: Point[]}} marks `isAfter` colours the
 *   homes as if the study's sites were open, and `place` replaces the points to show on a printed map
 */
export function coverageMap({ summary, query, isStale }, { gaps, study, isAfter, place }) {
  const { at = '', help = '' } = urlState();
  const homes = homesInView(study ? `${query}&studyId=${study.studyId}` : query, isStale ? undefined : summary);
  const after = isAfter && homes.isCurrent ? study : null;
  const cells = hasLayer('unmet') ? cellsOf(summary.category).value : null;
  const vacant = hasLayer('spaces') ? spaces().value : null;
  const unmapped = hasLayer('unmapped') && summary.isPopulationEstimated ? homes.value : null;
  const outlined = gaps.find(gap => gap.rank === litRank) ?? chosenGap(summary);
  const served = [summary.category, ...(summary.alsoServedBy ?? [])];
  return mapFigure({
    label: texts.mapOf,
    homes,
    place: place?.length ? place : placeToShow(summary, study),
    content: {
      ground: homesLayer(homes.value, after ? (after.aim ?? 'reach') : 'today'),
      lines: linesOf(unmapped, outlined, at, isFarOut()),
      spots: spotsOf(dotsOf(homes.value, cells, help, vacant, isFarOut()), summary, gaps, study),
      onTap: choose,
      // A site's label stands above its point.
      margin: study ? 50 : 20,
    },
    legend: html`${study && sitesOf(study).length && !place ? beforeAndAfter(study) : nothing}
      ${after ? studyKeys(after) : ramp((study ?? summary).minutes)}
      <div class="gap-keys">
        ${legendKey('ink', served.length > 1 ? texts.list(served.map(kindName)) : texts.isThere, 'dot')}
        ${summary.people.unknown ? legendKey('home-unknown', texts.notKnown) : nothing}
        ${unmapped?.streetsWithoutBuildings.length ? legendKey('unmapped', texts.noBuildings, 'line') : nothing}
        ${cells ? [legendKey('demand', texts.foundNone, 'dot'), legendKey('edge', texts.foundNoneAround, 'dot')] : nothing}
        ${vacant ? legendKey('go', texts.idleSpace, 'pin') : nothing}
      </div>`,
  });
}
