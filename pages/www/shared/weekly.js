/// The recurrence rule for "every week, or every two weeks, until a date".

const WEEK = 7 * 86_400_000;
/** The most dates of one series. */
const MAX_DATES = 100;

/**
 * Counts the weekly dates from the first day until the last, both included.
 * @param {string} first `2026-12-24`
 * @param {string} last may be empty or earlier, which gives one date
 * @param {number} weeks between two dates
 */
export const weeklyCount = (first, last, weeks) =>
  last > first ? Math.min(MAX_DATES, Math.floor((Date.parse(last) - Date.parse(first)) / (weeks * WEEK)) + 1) : 1;

/**
 * @param {number} count
 * @param {number} weeks between two dates
 */
export const weeklyRule = (count, weeks) => `FREQ=WEEKLY;${weeks > 1 ? `INTERVAL=${weeks};` : ''}COUNT=${count}`;
