/// Says how the gap map's figures were made, and from which data.
import { formatLongDay, localDate, sentences } from '../../shared/i18n.js';
import { roundedPeople } from '../../shared/estimate.js';
import { html, nothing } from '../../shared/render.js';
import { viewLink } from '../../shared/url-state.js';
import { coverage, coverageQuery, imports, population } from './data.js';
import { percentOf } from './figures.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapSummary} GapSummary */

/** From this share, the people who are not counted are named beside the headline. */
const MANY_UNKNOWN_PERCENT = 10;

/** @param {GapSummary} summary */
const counted = ({ people: { near, within, beyond, far } }) => near + within + beyond + far;

/** @param {GapSummary} summary */
function unknownPercent(summary) {
  const { unknown } = summary.people;
  return percentOf(unknown, unknown + counted(summary), { isPopulationEstimated: true });
}

/**
 * Warns above the headline's figure if the category has implausibly few outlets.
 * @param {GapSummary} summary
 */
export function thinDataNote(summary) {
  const category = summary.categories.find(each => each.category === summary.category);
  if (!category?.isThin) return nothing;
  return html`<p class="note gap-caution">
    <span
      ><b>${texts.thinData}</b
      >${texts.fewKnown(category.outlets, roundedPeople(population().value?.people ?? 0, summary))}<a
        href=${viewLink({ view: 'outlets', tab: 'register' }, {})}
        >${texts.importRegister}</a
      ></span
    >
  </p>`;
}

/**
 * Says below the headline's figure that it leaves many people out.
 * @param {GapSummary} summary
 */
export const manyUnknownNote = summary =>
  counted(summary) && unknownPercent(summary) >= MANY_UNKNOWN_PERCENT
    ? html`<p class="gap-unknown">
        ${texts.manyUnknown(roundedPeople(summary.people.unknown, summary), unknownPercent(summary))}
      </p>`
    : nothing;

/**
 * Where the people come from, who is not counted, and whether walks are straight lines.
 * @param {GapSummary} summary
 */
export function peopleNote(summary) {
  const status = population().value;
  const estimated = status?.map?.method === 'streets' ? texts.fromStreets : texts.fromHomes;
  return sentences(
    summary.isPopulationEstimated && estimated(status?.people ?? 0),
    summary.people.unknown &&
      unknownPercent(summary) < MANY_UNKNOWN_PERCENT &&
      texts.unknownPeople(roundedPeople(summary.people.unknown, summary)),
    summary.isEstimated && texts.estimated,
  );
}

/**
 * How walks and gaps are measured, and the dates of the data.
 * @param {GapSummary} summary
 */
export function methodNote(summary) {
  /** @type {(at: string | undefined, text: (day: string) => string) => string | undefined} */
  const dated = (at, text) => at && text(formatLongDay(localDate(at)));
  return sentences(
    !summary.isEstimated && texts.walkMethod,
    summary.pace === 'elder' && texts.elderMethod,
    texts.gapMethod,
    dated(coverage(coverageQuery()).value?.streetsAsOf, texts.streetsOf),
    dated(population().value?.asOf, texts.peopleOf),
    dated(imports().value?.[0]?.importedAt, texts.registerOf),
  );
}
