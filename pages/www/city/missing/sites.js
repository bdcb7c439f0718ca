/// What a study found: which spaces serve most of those who have none, what each one more adds, and how sure that is.
import { link } from '../../shared/address.js';
import { html, icon, nothing, svg } from '../../shared/draw.js';
import { kindName } from '../../shared/rules.js';
import { begin } from '../begin.js';
import { whereIs } from '../near.js';
import { asText, projects } from './known.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').SiteStudy} SiteStudy */

const GOAL = 95;
const WITHOUT = 5;
const [LEFT, RIGHT, TOP, BOTTOM] = [24, 316, 16, 112];

/** Rounded as the coverage is. @param {number} part @param {number} whole */
const percent = (part, whole) => Math.round((1000 * part) / Math.max(1, whole)) / 10;

/** What each one more adds: it rises less and less. @param {SiteStudy} study */
function curve({ curve: points, people }) {
  const shares = points.map(point => percent(point.people, people));
  const lowest = Math.min(shares[0] ?? 0, GOAL) - 1;
  const most = Math.max(GOAL + 1, (shares.at(-1) ?? 0) + 1, lowest + 3);
  // Below the line there is room for where it begins.
  const least = lowest - (most - lowest) / 4;
  const x = (/** @type {number} */ at) => Math.round(LEFT + ((RIGHT - LEFT) * at) / Math.max(1, points.length - 1));
  const y = (/** @type {number} */ share) => Math.round(BOTTOM - ((BOTTOM - TOP) * (share - least)) / (most - least));
  const said = shares.map(share => `${share.toFixed(1)} %`);
  const isBelow = (shares[0] ?? 0) < GOAL;
  const every = Math.ceil(points.length / 8);
  return html`<figure class="chart"><svg viewBox="0 0 340 140" role="img" aria-label=${words.curve(said.slice(0, 6))}>
    <path class="aim" d="M${LEFT} ${y(GOAL)}H${RIGHT}"></path><text x=${isBelow ? LEFT : RIGHT} y=${y(GOAL) + (isBelow ? -6 : 16)} text-anchor=${isBelow ? 'start' : 'end'}>${words.goal(GOAL)}</text>
    <path class="line" d="M${shares.map((share, at) => `${x(at)} ${y(share)}`).join('L')}"></path>
    ${shares.map((_, at) => (at % every ? nothing : svg`<text x=${x(at)} y="134" text-anchor="middle">${at === 1 ? words.oneMore : at}</text>`))}
    <text x=${LEFT} y=${y(shares[0] ?? 0) + 18} text-anchor="start" class="from">${said[0]}</text>
    ${shares.length > 1 ? svg`<circle cx=${x(1)} cy=${y(shares[1] ?? 0)} r="6"></circle><text x=${x(1)} y=${y(shares[1] ?? 0) - 10} text-anchor="middle">${said[1]}</text>` : nothing}
  </svg></figure>`;
}

/** @param {SiteStudy} study @param {import('../../types.js').ChosenSite} site */
function siteRow(study, site) {
  const isBegun = (projects().value ?? []).some(project => project.category === study.category && project.spaceId === site.spaceId && project.state !== 'answered');
  const title = words.projectTitle(kindName(study.category), site.name);
  return html`<li><b class="rank">${site.rank}</b><a class="grow" href=${link({ at: asText(site.point) })}>${site.name}<small><b>${(study.aim === 'walk' ? words.nearer : words.more)(site.people)}</b>${site.cases ? ` · ${words.foundNoneNear(site.cases)}` : nothing}</small></a>
    ${isBegun ? html`<a class="chip" href=${link({ view: 'plans' }, {})}>${icon('check')}${words.isProject}</a>`
      : html`<button aria-label=${`${words.begin}: ${site.name}`} @click=${() => begin({ category: study.category, title, point: site.point, studyId: study.studyId }, site.spaceId)}>${words.begin}</button>`}</li>`;
}

/** @param {SiteStudy} study @param {number} today the percentage that the page shows beside the study */
export function answer(study, today) {
  const start = percent(study.reachedBefore, study.people);
  const { walkBefore, walkAfter } = study;
  if (!study.sites.length) return html`<p class="note">${icon('search')}<span>${words.noneHelps(study.spaces)}</span></p>`;
  const left = study.people - (study.curve.at(-1)?.people ?? study.reachedBefore);
  return html`<p class="say">${walkBefore === undefined || walkAfter === undefined ? words.moreReach(study.sites.length, (study.curve.at(-1)?.people ?? study.reachedBefore) - study.reachedBefore) : words.walkLess(study.sites.length, walkBefore, walkAfter)}</p>
    ${curve(study)}
    ${start === today ? nothing : html`<p class="soft">${words.startsFrom(start, today)}</p>`}
    <ol class="list sites">${study.sites.map(site => siteRow(study, site))}</ol>
    <p>${study.withinPercentOfBest ? words.belowBest(study.withinPercentOfBest) : words.isBest} ${left ? words.stillNone(left, study.minutes) : words.allReach(study.minutes)}
      ${study.sitesFor95Percent ? words.for95(study.sitesFor95Percent) : study.sitesFor95Percent === 0 ? nothing : words.notFor95}</p>
    ${study.without?.length ? html`<h3 id="without">${words.without}</h3><ul class="list" aria-labelledby="without">${study.without.slice(0, WITHOUT).map(each => html`<li><a class="grow" href=${link({ at: asText(each.point) })}>${whereIs(each.point)}</a>${words.people(each.people)}</li>`)}</ul>` : nothing}
    <p class="soft">${words.lookedAt(study.spaces)}${study.isEstimated ? words.isEstimated : ''}</p>`;
}
