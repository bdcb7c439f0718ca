/// The gap map: where people lack a category of outlet, how many they are, and where to open one.
import { viewLink, urlState } from '../../shared/url-state.js';
import { html, icon, nothing } from '../../shared/render.js';
import { linePlaceholder, lazyView } from '../../shared/lazy.js';
import { rulebook } from '../../shared/rules.js';
import { errorMessage } from '../../shared/i18n.js';
import { loadStyles } from '../../shared/styles.js';
import { loadingOrError } from '../parts.js';
import {
  casesOf,
  cellsOf,
  chosenDays,
  chosenGap,
  chosenPoint,
  coverage,
  coverageQuery,
  hasLayer,
  population,
  summaries,
  walkQuery,
} from './data.js';
import { coverageMap, lightGap } from './coverage-map.js';
import { filters } from './filters.js';
import { gapDetails, gapList, gapsHeadline, listedGaps } from './gaps.js';
import { manyUnknownNote, methodNote, peopleNote, thinDataNote } from './method.js';
import { foldedSection } from './parts.js';
import { chosenCount, currentStudy, DEFAULT_COUNT, sitesOf } from './study.js';
import { texts } from './texts.js';

await loadStyles(new URL('look.css', import.meta.url));

/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {ReturnType<typeof currentStudy>} StudyState */

/** The parts beside or instead of the map load lazily, so that they do not delay it. */
const districts = lazyView(() => import('./districts.js'), linePlaceholder);
const places = lazyView(() => import('./place.js'), linePlaceholder);
const sites = lazyView(() => import('./sites.js'), linePlaceholder);
const tables = lazyView(() => import('./table.js'), linePlaceholder);
const firstUse = lazyView(() => import('./first-use.js'));
const report = lazyView(() => import('./report.js'));

/** @type {GapSummary | undefined} */
let lastSummary;

/**
 * Lists the unmet demand by the remedy that would have met it.
 * @param {string} kind
 */
function unmetPart(kind) {
  const { help: remedyFilter = '' } = urlState();
  const unmet = coverage(coverageQuery()).value?.categories.find(each => each.category === kind)?.unmet;
  if (!unmet) return linePlaceholder();
  const hidden = (cellsOf(kind).value?.squares ?? []).reduce((sum, each) => sum + casesOf(each.unmet, remedyFilter), 0);
  return html`<section class="card snug" aria-labelledby="unmet">
    <h2 id="unmet">${texts.failed(casesOf(unmet), chosenDays())}</h2>
    ${
      unmet.length
        ? html`<ul class="list bars">
            ${unmet.map(
              ({ remedy, cases }) =>
                html`<li>
                  <a
                    class="grow"
                    href=${viewLink({ help: remedyFilter === remedy ? '' : remedy })}
                    aria-current=${remedyFilter === remedy ? 'true' : nothing}
                    >${texts.remedies[remedy].helps}<small>${texts.remedies[remedy].what}</small></a
                  ><b>${cases}</b>
                </li>`,
            )}
          </ul>`
        : nothing
    }
    ${hidden ? html`<p class="soft">${texts.hidden(hidden)}</p>` : nothing}
    <a href=${viewLink({ view: 'unmet' }, {})}>${texts.byWeek}</a>
  </section>`;
}

const noPeople = () =>
  html`<div class="card empty">
    ${icon('people')}
    <p><b>${texts.peopleUnknown}</b></p>
    <a class="button" href=${viewLink({ people: 'ask' })}>${texts.addPeople}</a>
  </div>`;

/** @param {boolean} hasSites */
const tabs = hasSites =>
  html`<div class="switch">
    <a
      href=${viewLink({ count: '', study: '', gap: '', at: '', today: '' })}
      aria-current=${hasSites ? nothing : 'true'}
      >${texts.largestGaps}</a
    ><a href=${viewLink(hasSites ? {} : { count: DEFAULT_COUNT, at: '' })} aria-current=${hasSites ? 'true' : nothing}
      >${texts.whereToOpen}</a
    >
  </div>`;

/**
 * @param {GapSummary} summary
 * @param {StudyState} state
 */
function findings(summary, state) {
  const gap = chosenGap(summary);
  if (gap && !state) return gapDetails(gap, summary);
  const study = state?.study;
  return html`${thinDataNote(summary)}${
    study && sitesOf(study).length
      ? sites(({ sitesHeadline }) => sitesHeadline(study, summary.targetPercent))
      : gapsHeadline(summary)
  }
  ${manyUnknownNote(summary)} ${tabs(Boolean(state))}
  ${state ? sites(({ sitesPart }) => sitesPart(summary, state)) : gapList(summary)}`;
}

/** @param {GapSummary} summary */
function footer(summary) {
  const { gap, study } = urlState();
  // The printed page is about the whole city, not about one gap.
  const count = gap || !study ? (!gap && chosenCount()) || DEFAULT_COUNT : chosenCount() || '';
  const reportLink = viewLink({
    as: 'report',
    kind: summary.category,
    count,
    study: gap ? '' : study,
    gap: '',
    at: '',
  });
  return html`<footer class="soft">
    <p>
      ${peopleNote(summary)}${summary.isPopulationEstimated ? html`<a class="gap-change" href=${viewLink({ people: 'ask' })}>${texts.change}</a>` : nothing}
    </p>
    <a href=${reportLink}>${texts.report}</a>
    ${foldedSection(texts.history, () => districts(({ districtsPart }) => districtsPart(summary.category)))}
    ${foldedSection(texts.method, () => html`<p>${methodNote(summary)}</p>`)}
  </footer>`;
}

/** The version of the population that the summaries were loaded for. */
let loadedFor = /** @type {unknown} */ (undefined);

export function missingPage() {
  const { as, kind, at, people } = urlState();
  const [rules, source] = [rulebook(), population()];
  const status = source.value;
  if (!status || !rules.value) return html`<main>${loadingOrError(status ? rules : source)}</main>`;
  const hasPeople = status.source !== 'none';
  if ((people && status.source !== 'file') || (!hasPeople && !kind && !at))
    return firstUse(({ firstUsePage }) => firstUsePage(status));

  const category = rules.value.rules.categories.find(each => each.code === kind)?.code;
  const latest = summaries(walkQuery(category));
  if (loadedFor && loadedFor !== status) latest.reload();
  loadedFor = status;
  const summary = (lastSummary = latest.value ?? lastSummary);
  if (!summary) return html`<main>${loadingOrError(latest)}</main>`;
  // The homes load together with their summary, not after it.
  const current = { summary, query: walkQuery(category ?? summary.category), isStale: !latest.value };
  const state = hasPeople ? currentStudy(summary, Boolean(latest.value)) : undefined;
  if (as === 'report' && hasPeople) return report(({ reportPage }) => reportPage(current, state));

  const [point, gap, study] = [chosenPoint(), chosenGap(summary), state?.study ?? null];
  const gaps = state ? [] : gap ? [gap] : listedGaps(summary);
  return html`<main class="gap-page" @pointerover=${lightGap} @focusin=${lightGap}>
    <section class="gap-panel" tabindex="-1" aria-label=${texts.results} aria-busy=${!latest.value}>
      ${latest.error ? html`<p class="note hot" role="alert"><span>${errorMessage(latest.error)}</span></p>` : nothing}
      ${point ? places(({ placePart }) => placePart(summary.category, point)) : nothing}
      ${hasLayer('unmet') ? unmetPart(summary.category) : nothing}
      ${hasPeople ? html`${findings(summary, state)}${footer(summary)}` : noPeople()}
    </section>
    <div class="gap-stage">
      ${filters(summary, state?.isPending ? null : study)}
      ${as ? tables(({ tablePart }) => tablePart(summary)) : coverageMap(current, { gaps, study, isAfter: !urlState().today })}
    </div>
  </main>`;
}
