/// The difference between two opening hours: as a request for many branches, and as text.
import { DAYS, openingsOn } from '../../shared/hours.js';
import { commonTexts, formatClock, formatDay } from '../../shared/i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/hours.js').Hours} Hours */
/** @typedef {import('../../shared/hours.js').Opening} Opening */
/** @typedef {import('../../shared/hours.js').Day} Day */

/** @type {(a: unknown, b: unknown) => boolean} */
const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @type {(hours: Hours, day: Day) => Opening[]} */
const periodsOf = ({ weekly }, day) =>
  weekly
    .filter(each => each.day === day)
    .map(({ opens, closes }) => ({ opens, closes }))
    .sort((a, b) => a.opens.localeCompare(b.opens));

/**
 * Returns a weekday's change. If only its first or last time moved, the other times remain each branch's own.
 * @param {Day} day
 * @param {Opening[]} before
 * @param {Opening[]} after
 * @returns {{day: Day, openings?: Opening[], opens?: string, closes?: string}[]}
 */
function dayChange(day, before, after) {
  const [old = [], edited = []] = [before, after].map(periods => periods.flatMap(each => [each.opens, each.closes]));
  if (isSame(old, edited)) return [];
  // The service takes a closing time after 06:00 for the same day.
  const endsNextDay = after.some(({ opens, closes }) => closes > '06:00' && closes <= opens);
  if (endsNextDay || old.length !== edited.length || !isSame(old.slice(1, -1), edited.slice(1, -1)))
    return [{ day, openings: after }];
  /** @param {number} at */
  const moved = at => (old.at(at) === edited.at(at) ? undefined : edited.at(at));
  return [{ day, opens: moved(0), closes: moved(-1) }];
}

/**
 * Returns what the user has changed, as the API's request.
 * @param {Hours} before
 * @param {Hours} after
 * @param {boolean} setsWeek whether every branch gets the whole week as shown
 */
export function changeOf(before, after, setsWeek) {
  const [saved, exceptions] = [before.exceptions ?? [], after.exceptions ?? []];
  return {
    weekly: setsWeek ? after.weekly : [],
    days: DAYS.flatMap(day =>
      setsWeek && after.weekly.length ? [] : dayChange(day, periodsOf(before, day), periodsOf(after, day)),
    ),
    exceptions: exceptions.filter(each => !saved.some(other => isSame(each, other))),
    regularDates: saved.map(each => each.date).filter(date => !exceptions.some(each => each.date === date)),
  };
}

/** @param {Opening[]} periods */
const periodsText = periods =>
  periods.map(each => `${formatClock(each.opens)}–${formatClock(each.closes)}`).join(commonTexts.comma) ||
  texts.closedThen;

/**
 * Describes each difference in one line. Days that change in the same way share a line.
 * @param {Hours} before
 * @param {Hours} after
 */
export function differences(before, after) {
  const dates = new Set([...(before.exceptions ?? []), ...(after.exceptions ?? [])].map(each => each.date));
  const days = [
    ...DAYS.map((day, index) => ({
      name: commonTexts.days[index],
      from: periodsOf(before, day),
      to: periodsOf(after, day),
    })),
    ...[...dates]
      .sort()
      .map(date => ({ name: formatDay(date), from: openingsOn(before, date), to: openingsOn(after, date) })),
  ];
  /** @type {Map<string, (string | undefined)[]>} */
  const namesByChange = new Map();
  for (const { name, from, to } of days.filter(day => !isSame(day.from, day.to))) {
    const change = `${periodsText(from)} → ${periodsText(to)}`;
    namesByChange.set(change, [...(namesByChange.get(change) ?? []), name]);
  }
  return Array.from(namesByChange, ([change, names]) => commonTexts.inField(names.join(commonTexts.comma), change));
}
