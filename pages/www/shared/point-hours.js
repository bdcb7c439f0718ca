/// Whether a recycling point is open, in the city's time zone.
import { localTime, localDate } from './i18n.js';

/** @typedef {import('../types.js').RecyclingPoint['hours']} Hours */

const WEEK = /** @type {const} */ (['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']);

/**
 * @param {Hours} hours empty means always open
 * @param {number} at
 */
export function isOpen(hours, at) {
  const time = localTime(at);
  const today = new Date(`${localDate(at)}T12:00Z`).getUTCDay();
  return (
    !hours.length ||
    hours.some(({ day, opens, closes }) => {
      const endsNextDay = closes <= opens;
      if (day === WEEK[today]) return time >= opens && (endsNextDay || time < closes);
      return endsNextDay && day === WEEK[(today + 6) % 7] && time < closes;
    })
  );
}
