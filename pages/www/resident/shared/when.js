/// Days and times as people say them, and how long something lasts.
import { now } from '../../shared/api.js';
import { clock, date, isChinese, later as daysLater, say } from '../../shared/words.js';
import { words } from './words.js';

export { daysLater };

const MINUTE = 60_000;

/** @param {string} day @returns {string} `周四` */
export const weekday = day => new Intl.DateTimeFormat(say.language, { weekday: 'short', timeZone: 'UTC' }).format(Date.parse(`${day}T12:00Z`));

/** `31`, or with its month where that is another than this one. @param {string} day */
export const dayNumber = day => (day.slice(0, 7) === date(now()).slice(0, 7) ? String(Number(day.slice(8))) : shortDate(day));

/** @param {string} day */
export const shortDate = day => (isChinese ? `${Number(day.slice(5, 7))}/${Number(day.slice(8))}` : new Intl.DateTimeFormat(say.language === 'en' ? 'en-GB' : say.language, { day: 'numeric', month: 'short', timeZone: 'UTC' }).format(Date.parse(`${day}T12:00Z`)));

/** `今天`, `周四 31`. @param {string} day */
export function dayWord(day) {
  const today = date(now());
  if (day === today) return say.today;
  return day === daysLater(today, 1) ? words.tomorrow : `${weekday(day)} ${dayNumber(day)}`;
}

/** The same in the middle of a sentence. @param {string} day */
const within = day => (day <= daysLater(date(now()), 1) ? dayWord(day).toLowerCase() : dayWord(day));

/** `9:00`, without a zero before it. @param {string | number} at */
export const hour = at => clock(at).replace(/^0/, '');

/** `周四 31 9:00`. @param {string | number} at */
export const when = at => `${within(date(at))} ${hour(at)}`;

/** The end of a day is 24:00. @param {string | number} start @param {string | number} end */
export function span(start, end) {
  const isMidnight = clock(end) === '00:00' && date(start) === date(new Date(end).getTime() - 1);
  return isMidnight || date(start) === date(end) ? `${hour(start)}–${isMidnight ? '24:00' : hour(end)}` : `${hour(start)} – ${when(end)}`;
}

/** `周四 31 14:00–16:00`. @param {string | number} start @param {string | number} end */
export const dayAndSpan = (start, end) => `${dayWord(date(start))} ${span(start, end)}`;

/** @param {number} minutes */
export const lasting = minutes => (minutes % 1440 === 0 ? words.daysLong(minutes / 1440) : minutes < 60 ? words.minutesLong(minutes) : words.hoursLong(Math.round(minutes / 6) / 10));

/** Clocks differ by a second or two: ten minutes are not eleven for that. */
const SLACK = 3000;

/** @param {string | number} at @returns {number} whole minutes from now, never below zero */
export const minutesTo = at => Math.max(0, Math.ceil((new Date(at).getTime() - now() - SLACK) / MINUTE));
