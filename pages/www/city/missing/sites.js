/// The panel of where to open: the question, the best sites, and what they would change.
import { roundedPeople } from '../../shared/estimate.js';
import { errorMessage, sentences } from '../../shared/i18n.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { html, icon, live, nothing, showToast, svg } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { startProject } from '../new-project.js';
import { placeName } from '../place-names.js';
import { pointParameter, projects } from '../projects.js';
import { chosenGap, setView } from './data.js';
import { letterOf, percentOf } from './figures.js';
import { select } from './filters.js';
import { focusPanel, foldedSection, formatNumber, nameOfPlace } from './parts.js';
import { siteFacts, siteName, whoIsLeft } from './study-result.js';
import { chosenCount, DEFAULT_COUNT, MAX_COUNT, retryStudy, sitesOf } from './study.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').SiteStudy} SiteStudy */
/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {import('./study.js').Site} Site */

export { sitesHeadline } from './study-result.js';

const GOAL_PERCENT = 95;
const MAX_UNREACHED = 5;
const [LEFT, RIGHT, TOP, BOTTOM] = [24, 316, 16, 112];

/**
 * Charts the coverage after each further site; the gains diminish.
 * @param {SiteStudy} study
 */
function curve(study) {
  const { curve: points, people } = study;
  const shares = points.map(point => percentOf(point.people, people, study));
  const lowest = Math.min(shares[0] ?? 0, GOAL_PERCENT) - 1;
  const most = Math.max(GOAL_PERCENT + 1, (shares.at(-1) ?? 0) + 1, lowest + 3);
  // Leaves room below the line for the label of its first point.
  const least = lowest - (most - lowest) / 4;
  const x = (/** @type {number} */ at) => Math.round(LEFT + ((RIGHT - LEFT) * at) / Math.max(1, points.length - 1));
  const y = (/** @type {number} */ share) => Math.round(BOTTOM - ((BOTTOM - TOP) * (share - least)) / (most - least));
  const labels = shares.map(share => `${formatNumber(share)} %`);
  const isBelow = (shares[0] ?? 0) < GOAL_PERCENT;
  const labelStep = Math.ceil(points.length / 8);
  return html`<figure class="chart">
    <svg viewBox="0 0 340 140" role="img" aria-label=${texts.curve(labels.slice(0, 6))}>
      <path class="aim" d="M${LEFT} ${y(GOAL_PERCENT)}H${RIGHT}"></path>
      <text
        x=${isBelow ? LEFT : RIGHT}
        y=${y(GOAL_PERCENT) + (isBelow ? -6 : 16)}
        text-anchor=${isBelow ? 'start' : 'end'}
      >
        ${texts.goal(GOAL_PERCENT)}
      </text>
      <path class="line" d="M${shares.map((share, at) => `${x(at)} ${y(share)}`).join('L')}"></path>
      ${shares.map((_, at) =>
        at % labelStep
          ? nothing
          : svg`<text x=${x(at)} y="134" text-anchor="middle">${at === 1 ? texts.oneMore : at}</text>`,
      )}
      <text x=${LEFT} y=${y(shares[0] ?? 0) + 18} text-anchor="start">${labels[0]}</text>
      ${
        shares.length > 1
          ? svg`<circle cx=${x(1)} cy=${y(shares[1] ?? 0)} r="6"></circle><text x=${x(1)} y=${y(shares[1] ?? 0) - 10} text-anchor="middle">${labels[1]}</text>`
          : nothing
      }
    </svg>
  </figure>`;
}

/**
 * @param {SiteStudy} study
 * @param {Site} site
 */
function siteRow(study, site) {
  const { category, studyId } = study;
  const { point, spaceId } = site;
  const hasProject = (projects().value ?? []).some(
    project =>
      project.category === category &&
      project.state !== 'answered' &&
      (spaceId ? project.spaceId === spaceId : pointParameter(project.point) === pointParameter(point)),
  );
  const title = texts.projectTitle(kindName(category), nameOfPlace(site).slice(0, 120));
  return html`<li class="site">
    <i class="gap-rank">${letterOf(site.rank)}</i
    ><a class="grow quiet" href=${viewLink({ at: pointParameter(point) })} @click=${focusPanel}
      ><b>${siteName(site)}</b
      ><b class="gain">${(study.aim === 'walk' ? texts.nearer : texts.more)(roundedPeople(site.people, study))}</b
      ><small>${siteFacts(site)}</small></a
    >
    ${
      hasProject
        ? html`<a class="chip" href=${viewLink({ view: 'plans' }, {})}>${icon('check')}${texts.isProject}</a>`
        : html`<button
            aria-label=${`${texts.begin}: ${siteName(site)}`}
            @click=${() => startProject({ category, title, point, studyId }, spaceId)}
          >
            ${texts.begin}
          </button>`
    }
  </li>`;
}

/**
 * @param {number} count
 * @param {Record<string, string | number>} change
 */
const ask = (count, change) => setView({ count, ...change, study: '' });

/**
 * @param {number} count
 * @param {string} aim
 */
const question = (count, aim) =>
  html`<div class="row wrap gap-question">
    <div class="count" role="group" aria-label=${texts.howMany}>
      <button aria-label=${texts.oneFewer} ?disabled=${count <= 1} @click=${() => ask(count - 1, {})}>
        ${icon('minus')}</button
      ><output>${texts.outlets(count)}</output
      ><button aria-label=${texts.oneMoreOutlet} ?disabled=${count >= MAX_COUNT} @click=${() => ask(count + 1, {})}>
        ${icon('plus')}
      </button>
    </div>
    ${select(texts.aim, Object.entries(texts.aims), aim, value => ask(count, { aim: value }))}
  </div>`;

/**
 * @param {SiteStudy} study
 * @param {number} count
 */
function details(study, count) {
  const isCounted = urlState().planned !== 'no';
  return html`<div class="stack">
    <label class="tick"
      ><input
        type="checkbox"
        .checked=${live(isCounted)}
        @change=${() => ask(count, { planned: isCounted ? 'no' : '' })}
      /><span>${texts.countProjects}</span></label
    >
    ${curve(study)}
    <p>
      ${sentences(
        study.withinPercentOfBest ? texts.belowBest(study.withinPercentOfBest) : texts.isBest,
        study.sitesFor95Percent
          ? texts.for95(study.sitesFor95Percent)
          : study.sitesFor95Percent !== 0 && texts.notFor95,
      )}
    </p>
    ${
      study.without?.length
        ? html`<h3 id="without">${texts.without}</h3>
            <ul class="list" aria-labelledby="without">
              ${study.without
                .slice(0, MAX_UNREACHED)
                .map(
                  each =>
                    html`<li>
                      <a class="grow" href=${viewLink({ at: pointParameter(each.point) })} @click=${focusPanel}
                        >${placeName(each.point)}</a
                      >${texts.people(roundedPeople(each.people, study))}
                    </li>`,
                )}
            </ul>`
        : nothing
    }
  </div>`;
}

/**
 * Says which candidates the study had, and offers the others.
 * @param {SiteStudy} study
 * @param {number} count
 */
function candidates(study, count) {
  const { streets } = urlState();
  const toggle = html`<button class="plain" @click=${() => ask(count, { streets: streets ? '' : 'yes' })}>
    ${streets ? texts.trySpaces : texts.tryStreets}
  </button>`;
  return html`<div class="stack gap-candidates">
    <p class="soft">${study.spaces ? texts.lookedAt(study.spaces) : texts.streetPoints}</p>
    <div class="row wrap">
      <button @click=${() => showToast(texts.tapToAdd)}>${icon('plus')}${texts.addSpace}</button>
      <a class="button plain" href=${viewLink({ view: 'outlets', tab: 'spaces' }, {})}>${texts.importSpaces}</a>
      ${streets || study.spaces ? toggle : nothing}
    </div>
  </div>`;
}

/**
 * @param {SiteStudy} study
 * @param {number} count
 * @param {boolean} isPending whether the study answers an earlier question
 */
function result(study, count, isPending) {
  const sites = sitesOf(study);
  const shortfall = sites.length
    ? (study.spaces ? texts.onlySpacesHelp : texts.onlyPointsHelp)(sites.length)
    : texts.noSiteHelps;
  return html`${sites.length < count && !isPending ? html`<p class="note" role="status"><span>${shortfall}</span></p>` : nothing}
    <ol class="list gap-sites" aria-label=${texts.whereToOpen} aria-busy=${isPending} ?inert=${isPending}>
      ${sites.map(site => siteRow(study, site))}
    </ol>
    <p class="soft">${whoIsLeft(study)}</p>
    ${candidates(study, count)} ${foldedSection(texts.studyDetails, () => details(study, count))}`;
}

/**
 * @param {GapSummary} summary
 * @param {NonNullable<ReturnType<typeof import('./study.js').currentStudy>>} state
 */
export function sitesPart(summary, { study, isPending, error }) {
  const count = chosenCount() || (study && sitesOf(study).length) || DEFAULT_COUNT;
  const gap = chosenGap(summary);
  const retry = () => {
    ask(count, {});
    retryStudy();
  };
  return html`${question(count, urlState().aim ?? study?.aim ?? 'reach')}
  ${
    gap
      ? html`<p>
          ${texts.forGap(nameOfPlace(gap))}<a
            class="gap-change"
            href=${viewLink({ gap: '', study: '', count: DEFAULT_COUNT })}
            >${texts.wholeCity}</a
          >
        </p>`
      : nothing
  }
  ${
    study
      ? result(study, count, isPending)
      : isPending
        ? html`<p class="soft" role="status">${texts.looking}</p>
            <p class="ghost"></p>`
        : html`${error ? html`<p class="note hot" role="alert"><span>${errorMessage(error)}</span></p>` : nothing}
            <button @click=${retry}>${texts.find}</button>`
  }`;
}
