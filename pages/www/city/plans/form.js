/// What an office hands in: a line for each circle, with all that is known of what the ministry asks for.
import { now } from '../../shared/api.js';
import { csv, download } from '../../shared/csv.js';
import { named, rulebook } from '../../shared/rules.js';
import { date } from '../../shared/words.js';
import { words } from './words.js';

/** @param {import('../../types.js').Circle[]} circles */
export function toForm(circles) {
  const rules = rulebook().value?.rules;
  const kinds = (rules?.categories ?? []).filter(kind => kind.graded !== false);
  const asked = words.formColumns;
  download(`yike-circles-${date(now())}.csv`, csv([
    [asked.name, asked.longitude, asked.latitude, asked.minutes, asked.people, asked.households, asked.grade, asked.basics, asked.quality, asked.chains, asked.space, asked.satisfied, asked.answers, asked.day, asked.rules, ...kinds.map(kind => named(kind.name))],
    ...circles.map(circle => [
      named(circle.name), circle.point.lng, circle.point.lat, circle.minutes, circle.people, circle.households, named(rules?.grades.find(grade => grade.code === circle.grade)?.name) || words.noGrade,
      words.of(circle.basicPresent, circle.basicOf), words.of(circle.qualityPresent, circle.qualityOf), circle.chainPercent, circle.squareMetresPer100Households, circle.satisfaction?.satisfiedPercent, circle.satisfaction?.answers ?? 0,
      date(circle.at), `${rules?.name ?? ''} ${circle.rulebookVersion}`, ...kinds.map(kind => circle.categories.find(each => each.category === kind.code)?.outlets),
    ]),
  ]));
}
