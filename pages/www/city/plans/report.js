/// The report that an office submits to the ministry: one CSV row for each circle.
import { now } from '../../shared/api.js';
import { toCsv, download } from '../../shared/csv.js';
import { roundedPeople } from '../../shared/estimate.js';
import { localizedName, rulebook } from '../../shared/rules.js';
import { localDate } from '../../shared/i18n.js';
import { texts } from './texts.js';

/** @param {import('../../types.js').Circle[]} circles */
export function downloadReport(circles) {
  const rules = rulebook().value?.rules;
  const kinds = (rules?.categories ?? []).filter(kind => kind.graded !== false);
  const columns = texts.formColumns;
  const hasEstimates = circles.some(circle => circle.isPopulationEstimated);
  download(
    `yike-circles-${localDate(now())}.csv`,
    toCsv([
      [
        columns.name,
        columns.longitude,
        columns.latitude,
        columns.minutes,
        columns.people,
        columns.households,
        columns.grade,
        columns.basics,
        columns.quality,
        columns.chains,
        columns.space,
        columns.satisfied,
        columns.answers,
        columns.day,
        columns.rules,
        ...kinds.map(kind => localizedName(kind.name)),
        ...(hasEstimates ? [texts.estimate] : []),
      ],
      ...circles.map(circle => [
        localizedName(circle.name),
        circle.point.lng,
        circle.point.lat,
        circle.minutes,
        roundedPeople(circle.people, circle),
        circle.households && roundedPeople(circle.households, circle),
        localizedName(rules?.grades.find(grade => grade.code === circle.grade)?.name) || texts.noGrade,
        texts.of(circle.basicPresent, circle.basicOf),
        texts.of(circle.qualityPresent, circle.qualityOf),
        circle.chainPercent,
        circle.squareMetresPer100Households,
        circle.satisfaction?.satisfiedPercent,
        circle.satisfaction?.answers ?? 0,
        localDate(circle.at),
        `${rules?.name ?? ''} ${circle.rulebookVersion}`,
        ...kinds.map(kind => circle.categories.find(each => each.category === kind.code)?.outlets),
        ...(hasEstimates ? [circle.isPopulationEstimated ? texts.estimate : ''] : []),
      ]),
    ]),
  );
}
