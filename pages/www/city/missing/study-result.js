/// Words a site study's result, for the panel and for the printed page.
import { roundedPeople } from '../../shared/estimate.js';
import { html } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { percentOf } from './figures.js';
import { formatNumber, headline, nameOfPlace, shareBar } from './parts.js';
import { sitesOf } from './study.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').SiteStudy} SiteStudy */
/** @typedef {import('./study.js').Site} Site */

/** @param {SiteStudy} study */
const reachedAfter = study => study.curve.at(-1)?.people ?? study.reachedBefore;

/**
 * @param {SiteStudy} study
 * @param {number | undefined} goal in percent
 */
export function sitesHeadline(study, goal) {
  const { people, reachedBefore, walkBefore, walkAfter } = study;
  const [sites, after, kind] = [sitesOf(study), reachedAfter(study), kindName(study.category)];
  const gained = roundedPeople(after - reachedBefore, study);
  // Several sites can shorten one person's walk, so their people cannot be added up.
  const figure =
    walkBefore === undefined || walkAfter === undefined
      ? {
          number: `+${formatNumber(gained)}`,
          unit: texts.peopleUnit(gained),
          sentence: texts.wouldReach(kind, study.minutes, sites.length),
        }
      : {
          number: `${formatNumber(walkBefore)} → ${formatNumber(walkAfter)}`,
          unit: texts.minutesUnit,
          sentence: texts.wouldWalkLess(kind, sites.length),
        };
  return html`${headline({ ...figure, isGood: true }, study)}
  ${shareBar(
    Object.entries({ served: reachedBefore, gained: after - reachedBefore, left: people - after }),
    (study.planned?.length ? texts.fromPlannedTo : texts.fromTo)(
      percentOf(reachedBefore, people, study),
      percentOf(after, people, study),
    ),
    goal,
  )}`;
}

/**
 * The walk of a site's people before and after, its area, and the unmet demand near it.
 * @param {Site} site
 */
export const siteFacts = ({ walkBefore, walkAfter, squareMetres, cases }) =>
  [
    walkAfter !== undefined &&
      (walkBefore === undefined
        ? texts.walk(Math.max(1, Math.round(walkAfter)))
        : texts.theirWalk(Math.round(walkBefore), Math.max(1, Math.round(walkAfter)))),
    squareMetres && `${formatNumber(squareMetres)} m²`,
    cases && texts.foundNoneNear(cases),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Site} site */
export const siteName = site => (site.spaceId ? nameOfPlace(site) : texts.near(nameOfPlace(site)));

/** @param {SiteStudy} study */
export function whoIsLeft(study) {
  const left = study.people - reachedAfter(study);
  if (!left) return texts.allReach(study.minutes);
  const gap = study.remainingGap;
  return gap
    ? texts.stillFarAround(roundedPeople(left, study), roundedPeople(gap.people, study), nameOfPlace(gap))
    : texts.stillNone(roundedPeople(left, study), study.minutes);
}
