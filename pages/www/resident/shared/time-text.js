/// Formats days, times and durations as people say them.
import { now } from '../../shared/api.js';
import {
  formatTime,
  localDate,
  formatDate,
  formatDay,
  addDays,
  commonTexts,
  localTime,
  formatClock,
} from '../../shared/i18n.js';
import { texts } from './texts.js';

export { addDays };

const MINUTE = 60_000;

/**
 * @param {string} day
 * @returns {string} the short weekday, such as `Thu`
 */
export const weekday = day => formatDate(day, { weekday: 'short' });

/** @param {string} day */
export const shortDate = day => formatDate(day);

/**
 * Returns a label such as `Today` or `Thu 31 Dec`.
 * @param {string} day
 */
export function dayLabel(day) {
  const today = localDate(now());
  if (day === today) return commonTexts.today;
  return day === addDays(today, 1) ? texts.tomorrow : formatDay(day);
}

/**
 * The day's label for the middle of a sentence.
 * @param {string} day
 */
const dayInSentence = day => (day <= addDays(localDate(now()), 1) ? dayLabel(day).toLowerCase() : dayLabel(day));

/**
 * Formats a time without a leading zero: `9:00`.
 * @param {string | number} at
 */
export const shortTime = at => formatTime(at).replace(/^0/, '');

/**
 * Formats an instant as `Thu 31 Dec 9:00`.
 * @param {string | number} at
 */
export const dayAndTime = at => texts.dayAtTime(dayInSentence(localDate(at)), shortTime(at));

/**
 * Formats an end or a deadline as `Thu 31 Dec 9:00` or `midnight today`.
 * @param {string | number} end
 */
export const dayAndEnd = end =>
  localTime(end) === '00:00' ? commonTexts.midnight(dayInSentence(addDays(localDate(end), -1))) : dayAndTime(end);

/**
 * Formats a time range. An end at midnight is shown as 24:00.
 * @param {string | number} start
 * @param {string | number} end
 */
export function timeSpan(start, end) {
  const isMidnight = localTime(end) === '00:00' && localDate(start) === localDate(new Date(end).getTime() - 1);
  return isMidnight || localDate(start) === localDate(end)
    ? `${shortTime(start)}–${isMidnight ? formatClock('24:00') : shortTime(end)}`
    : `${shortTime(start)} – ${dayAndEnd(end)}`;
}

/**
 * Formats a range as `Thu 31 Dec 14:00–16:00`.
 * @param {string | number} start
 * @param {string | number} end
 */
export const dayAndSpan = (start, end) => `${dayLabel(localDate(start))} ${timeSpan(start, end)}`;

/** @param {number} minutes */
export const formatDuration = minutes =>
  minutes % 1440 === 0
    ? texts.daysLong(minutes / 1440)
    : minutes < 60
      ? texts.minutesLong(minutes)
      : texts.hoursLong(Math.round(minutes / 6) / 10);

/** The tolerance for clock differences, so that a second or two does not round ten minutes up to eleven. */
const CLOCK_SLACK_MS = 3000;

/**
 * @param {string | number} at
 * @returns {number} whole minutes from now, never below zero
 */
export const minutesTo = at => Math.max(0, Math.ceil((new Date(at).getTime() - now() - CLOCK_SLACK_MS) / MINUTE));
