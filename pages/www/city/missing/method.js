/// Says how the gap map's figures were made, and from which data.
import { formatLongDay, localDate } from '../../shared/i18n.js';
import { roundedPeople } from '../../shared/estimate.js';
import { coverage, coverageQuery, imports, population } from './data.js';
import { texts } from './texts.js';

/** @typedef {import('./data.js').GapSummary} GapSummary */

/**
 * Where the people come from, who is not counted, and whether walks are straight lines.
 * @param {GapSummary} summary
 */
export function peopleNote(summary) {
  const status = population().value;
  const estimated = status?.map?.method === 'streets' ? texts.fromStreets : texts.fromHomes;
  return [
    summary.isPopulationEstimated && estimated(status?.people ?? 0),
    summary.people.unknown && texts.unknownPeople(roundedPeople(summary.people.unknown, summary)),
    summary.isEstimated && texts.estimated,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * How walks and gaps are measured, and the dates of the data.
 * @param {GapSummary} summary
 */
export function methodNote(summary) {
  /** @type {(at: string | undefined, text: (day: string) => string) => string | undefined} */
  const dated = (at, text) => at && text(formatLongDay(localDate(at)));
  return [
    !summary.isEstimated && texts.walkMethod,
    summary.pace === 'elder' && texts.elderMethod,
    texts.gapMethod,
    dated(coverage(coverageQuery()).value?.streetsAsOf, texts.streetsOf),
    dated(population().value?.asOf, texts.peopleOf),
    dated(imports().value?.[0]?.importedAt, texts.registerOf),
  ]
    .filter(Boolean)
    .join(' ');
}
