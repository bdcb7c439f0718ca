/// The panel of the largest gaps: how many people are too far away, the ranked list, and one gap's details.
import { distance } from '../../shared/distance.js';
import { roundedPeople } from '../../shared/estimate.js';
import { queueImport } from '../../shared/lazy.js';
import { inLanguage } from '../../shared/names.js';
import { cachedResource } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { kindName } from '../../shared/rules.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { pointParameter } from '../projects.js';
import { casesOf, cellsOf, chosenDays } from './data.js';
import { percentOf } from './figures.js';
import { amount, estimateMark, focusPanel, formatNumber, headline, nameOfPlace, shareBar } from './parts.js';
import { DEFAULT_COUNT } from './study.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapSummary} GapSummary */
/** @typedef {import('./data.js').NamedGap} NamedGap */

const FIRST_GAPS = 6;
const GAP_RADIUS_METRES = 270;

/**
 * The gaps that the list and the map show.
 * @param {GapSummary} summary
 */
export const listedGaps = summary => summary.gaps.slice(0, urlState().all ? undefined : FIRST_GAPS);

/** @param {GapSummary} summary */
export function gapsHeadline(summary) {
  const { near, within, beyond, far } = summary.people;
  const people = roundedPeople(beyond + far, summary);
  const known = near + within + beyond + far;
  if (!known) return html`<p class="note"><span>${texts.allUnknown}</span></p>`;
  const sentence = texts.lack(kindName(summary.category), summary.minutes, people);
  return html`${headline({ number: formatNumber(people), unit: texts.peopleUnit(people), isGood: !people, sentence }, summary)}
  ${shareBar(
    Object.entries({ near, within, beyond, far }),
    texts.withinReach(percentOf(near + within, known, summary)),
    summary.targetPercent,
  )}`;
}

/** @param {NamedGap} gap */
export const walkOfGap = ({ minutes }) => (minutes === undefined ? texts.noneNear : texts.walk(minutes));

/**
 * @param {NamedGap} gap
 * @param {GapSummary} summary
 */
function gapRow(gap, summary) {
  const [other] = gap.alsoMissing;
  return html`<li>
    <a
      class="gap-row"
      data-gap=${gap.rank}
      href=${viewLink({ gap: pointParameter(gap.point), at: '' })}
      @click=${focusPanel}
      ><i class="gap-rank">${gap.rank}</i
      ><span class="grow"
        ><b>${nameOfPlace(gap)}</b
        ><small>${walkOfGap(gap)}${other ? ` · ${texts.alsoNo(kindName(other))}` : ''}</small></span
      >${amount(roundedPeople(gap.people, summary), summary.gaps[0]?.people ?? 0)}</a
    >
  </li>`;
}

/** @param {GapSummary} summary */
export function gapList(summary) {
  const { all } = urlState();
  if (!summary.gaps.length)
    return summary.people.near + summary.people.within
      ? html`<p class="note">${icon('check')}<span>${texts.nobodyFar(kindName(summary.category))}</span></p>`
      : nothing;
  return html`<ol aria-label=${texts.largestGaps}>
      ${listedGaps(summary).map(gap => gapRow(gap, summary))}
    </ol>
    ${
      summary.gaps.length > FIRST_GAPS
        ? html`<a class="gap-all" href=${viewLink({ all: all ? '' : 'yes' })}
            >${all ? texts.fewerGaps : texts.allGaps(summary.gaps.length)}</a
          >`
        : nothing
    }
    <a class="button go gap-next" href=${viewLink({ count: DEFAULT_COUNT, gap: '', at: '' })} @click=${focusPanel}
      >${texts.findSites}</a
    >`;
}

/**
 * @param {NamedGap} gap
 * @param {GapSummary} summary
 */
export function gapDetails(gap, summary) {
  const { category, pace } = summary;
  const { point } = gap;
  /** @type {import('../../types.js').PlaceReach | undefined} */
  const reach = cachedResource(`/v1/reach?lat=${point.lat}&lng=${point.lng}&pace=${pace}`);
  const nearest = reach?.categories.find(each => each.category === category);
  const cases = (cellsOf(category).value?.cells ?? [])
    .filter(cell => distance(cell.point, point) <= GAP_RADIUS_METRES)
    .reduce((sum, cell) => sum + casesOf(cell.unmet), 0);
  const facts = [
    [texts.tooFarAway, formatNumber(roundedPeople(gap.people, summary))],
    [texts.averageWalk, gap.minutes === undefined ? texts.noneNear : texts.shortMinutes(gap.minutes)],
    [texts.alsoLacking, texts.list(gap.alsoMissing.map(kindName))],
    [texts.nearestOutlet, nearest?.name && inLanguage(nearest.name, nearest.secondName)],
    [texts.unmetIn(Number(chosenDays())), cases && formatNumber(cases)],
  ];
  const need = { category, title: texts.projectTitle(kindName(category), nameOfPlace(gap).slice(0, 120)), point };
  const record = async () => (await queueImport(() => import('../new-project.js'))).recordNeed(need);
  return html`<div class="row">
      <i class="gap-rank" data-lit>${gap.rank}</i>
      <h2 class="grow">${nameOfPlace(gap)}</h2>
      ${estimateMark(summary)}
      <a class="button plain square" href=${viewLink({ gap: '' })} aria-label=${texts.close} @click=${focusPanel}
        >${icon('close')}</a
      >
    </div>
    <dl class="bill">
      ${facts.map(([name, value]) =>
        value
          ? html`<div>
              <dt>${name}</dt>
              <dd>${value}</dd>
            </div>`
          : nothing,
      )}
    </dl>
    <a class="button go gap-next" href=${viewLink({ count: 1, at: '' })} @click=${focusPanel}
      >${texts.findSiteForGap}</a
    >
    <button class="plain" @click=${record}>${texts.asNeed}</button>`;
}
