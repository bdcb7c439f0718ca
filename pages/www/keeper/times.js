/// Formats times for a keeper: without the day if it is today, and with the weekday if it is soon.
import { now } from '../shared/api.js';
import { formatTime, localDate, formatDay, addDays, localTime, commonTexts } from '../shared/i18n.js';

/** @param {string} day `2026-12-24` */
export function shortDay(day) {
  const today = localDate(now());
  return day > today && day < addDays(today, 7)
    ? (commonTexts.days[(new Date(day).getUTCDay() + 6) % 7] ?? '')
    : formatDay(day);
}

/**
 * @param {string} at
 * @param {string} [day] the day that is left out; default: today
 */
export const relativeTime = (at, day = localDate(now())) =>
  localDate(at) === day ? formatTime(at) : `${shortDay(localDate(at))} ${formatTime(at)}`;

/**
 * An end at midnight belongs to the day before it.
 * @param {string} end
 * @param {string} [day] the day that is left out; default: today
 */
export function relativeEnd(end, day = localDate(now())) {
  const last = addDays(localDate(end), -1);
  return localTime(end) === '00:00'
    ? commonTexts.midnight(last === day ? '' : shortDay(last)).trim()
    : relativeTime(end, day);
}

/**
 * Formats a range of any length. Whole days have no times.
 * @param {{start: string, end: string}} span
 */
export function spanText({ start, end }) {
  const [first, last] = [formatDay(localDate(start)), formatDay(localDate(Date.parse(end) - 1))];
  if (localTime(start) === '00:00' && localTime(end) === '00:00') return first === last ? first : `${first} – ${last}`;
  return `${first} ${formatTime(start)} – ${first === last ? '' : `${last} `}${relativeEnd(end, localDate(Date.parse(end) - 1))}`;
}

/** @param {string} day */
export const mondayOf = day => addDays(day, -((new Date(day).getUTCDay() + 6) % 7));
