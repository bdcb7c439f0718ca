/// One page to print or save: the map, the largest gaps, the suggested sites, the method and the map's credit.
import { now } from '../../shared/api.js';
import { roundedPeople } from '../../shared/estimate.js';
import { cityName, errorMessage, formatLongDay, localDate, sentences } from '../../shared/i18n.js';
import { mapInfo } from '../../shared/map/map-info.js';
import { html, icon, nothing } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { viewLink } from '../../shared/url-state.js';
import { coverageMap } from './coverage-map.js';
import { chosenDistrict } from './data.js';
import { letterOf, pointsOf } from './figures.js';
import { gapsHeadline, walkOfGap } from './gaps.js';
import { manyUnknownNote, methodNote, peopleNote, thinDataNote } from './method.js';
import { formatNumber, nameOfPlace } from './parts.js';
import { siteFacts, siteName, sitesHeadline, whoIsLeft } from './study-result.js';
import { sitesOf } from './study.js';
import { texts } from './texts.js';

/** This many rows fit on one sheet of A4 or Letter. */
const MAX_ROWS = 6;

const about = await mapInfo();

/**
 * @param {string | number} mark
 * @param {string} name
 * @param {string} note
 * @param {string} figure
 */
const row = (mark, name, note, figure) =>
  html`<li class=${typeof mark === 'string' ? 'site' : ''}>
    <i class="gap-rank">${mark}</i><span class="grow"><b>${name}</b><small>${note}</small></span
    ><b>${figure}</b>
  </li>`;

/**
 * @param {import('../../types.js').SiteStudy} study
 * @param {number | undefined} goal
 */
function sitesColumn(study, goal) {
  const sites = sitesOf(study);
  if (!sites.length) return html`<p>${texts.noSiteHelps}</p>`;
  return html`${sitesHeadline(study, goal)}
    <ol class="list">
      ${sites.map(site =>
        row(
          letterOf(site.rank),
          siteName(site),
          siteFacts(site),
          `+${formatNumber(roundedPeople(site.people, study))}`,
        ),
      )}
    </ol>
    <p class="soft">
      ${sentences(whoIsLeft(study), study.spaces ? texts.lookedAt(study.spaces) : texts.streetPoints)}
    </p>`;
}

/**
 * @param {import('./data.js').Shown} shown
 * @param {ReturnType<typeof import('./study.js').currentStudy>} state
 */
export function reportPage(shown, state) {
  const { summary } = shown;
  const study = state?.study ?? null;
  const gaps = summary.gaps.slice(0, MAX_ROWS);
  const place = [
    ...gaps.flatMap(gap => pointsOf(gap.outline)),
    ...(study ? sitesOf(study) : []).map(site => site.point),
  ];
  return html`<main class="gap-report">
    <div class="row wrap gap-controls">
      <a class="button" href=${viewLink({ as: '' })}>${icon('back')}${texts.backToMap}</a>
      <button class="go" ?disabled=${state?.isPending} @click=${() => globalThis.print()}>${texts.printOrSave}</button>
    </div>
    <div class="scroll">
      <article class="gap-sheet">
        <header class="title">
          <h2 class="say">${texts.reportTitle(kindName(summary.category), summary.minutes)}</h2>
          <small>${[cityName, chosenDistrict(), formatLongDay(localDate(now()))].filter(Boolean).join(' · ')}</small>
        </header>
        ${thinDataNote(summary)} ${coverageMap(shown, { gaps, study, isAfter: false, place })}
        <section>
          <h3>${texts.largestGaps}</h3>
          ${gapsHeadline(summary)} ${manyUnknownNote(summary)}
          <ol class="list">
            ${gaps.map(gap => row(gap.rank, nameOfPlace(gap), walkOfGap(gap), formatNumber(roundedPeople(gap.people, summary))))}
          </ol>
        </section>
        <section>
          <h3>${texts.whereToOpen}</h3>
          ${study ? sitesColumn(study, summary.targetPercent) : html`<p>${state?.error ? errorMessage(state.error) : texts.looking}</p>`}
        </section>
        <footer class="soft">
          <p>
            <b>${texts.method}</b> ·
            ${sentences(peopleNote(summary), methodNote(summary), study?.aim !== 'walk' && texts.siteMethod)}
          </p>
          ${about?.credit ? html`<p>${texts.mapCredit(about.credit)} ${about.creditUrl}</p>` : nothing}
        </footer>
      </article>
    </div>
  </main>`;
}
