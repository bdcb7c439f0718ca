/// Formats the time at which something ends. An end at midnight belongs to the day before it.
import { now } from './api.js';
import { commonTexts, formatDay, formatTime, localDate, localTime } from './i18n.js';

/** @param {string | number} end */
export const isMidnight = end => localTime(end) === '00:00';

/**
 * @param {string | number} end
 * @returns {string} the day that ends or is running then, such as `2026-12-24`
 */
export const lastDay = end => localDate(new Date(end).getTime() - (isMidnight(end) ? 60_000 : 0));

/** @param {string} day */
export const unlessToday = day => (day === localDate(now()) ? '' : formatDay(day));

/**
 * @param {string | number} end
 * @param {(day: string) => string} [dayName] may return an empty name for a day that goes without saying
 * @returns {string} `Sat 16 Jan 18:00` or `midnight Sat 16 Jan`
 */
export function formatEnd(end, dayName = formatDay) {
  const day = dayName(lastDay(end));
  return (isMidnight(end) ? commonTexts.midnight(day) : `${day} ${formatTime(end)}`).trim();
}
