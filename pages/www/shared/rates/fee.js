/// Calculates a booking's fee as booking-service does, so that a page can show it before the booking is held.

/** @typedef {import('../../types.js').Pricing} Pricing */

export const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const DAY = 24 * 60;

/** @param {string} clock such as `18:30` */
const minuteOf = clock => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));

/** @param {Pricing | undefined} pricing */
export const hasFee = pricing =>
  Boolean(pricing?.perBooking?.amount || pricing?.perHour?.amount || pricing?.rates?.length);

/**
 * Returns the fee for one unit, in minor units.
 * @param {Pricing | undefined} pricing
 * @param {{date: string, time: string, minutes: number, groups?: string[]}} use on the facility's wall clock
 */
export function feeOf(pricing, { date, time, minutes, groups = [] }) {
  const rates = (pricing?.rates ?? [])
    .filter(({ group }) => !group || groups.includes(group))
    .map(rate => ({ ...rate, from: minuteOf(rate.from ?? '00:00'), to: minuteOf(rate.to ?? '24:00') }));
  const firstWeekday = new Date(date).getUTCDay() + 6;
  const isDaily = rates.some(rate => rate.perDay);
  const end = minuteOf(time) + minutes;
  let sixtieths = 0;
  for (let at = minuteOf(time); at < end;) {
    const minute = at % DAY;
    const midnight = at - minute;
    const weekdayOf = (/** @type {number} */ daysAgo) => WEEKDAYS[(firstWeekday + midnight / DAY - daysAgo) % 7] ?? '';
    // Hours that pass midnight belong to the day on which they begin.
    const rate = rates.find(
      ({ days, from, to }) =>
        (!days?.length || days.includes(weekdayOf(to <= from && minute < to ? 1 : 0))) &&
        (from < to ? minute >= from && minute < to : minute >= from || minute < to),
    );
    const change = Math.min(DAY, ...rates.flatMap(({ from, to }) => [from, to]).filter(each => each > minute));
    // The last loan day includes the hours on the day of the return.
    const until = isDaily && end < midnight + 2 * DAY ? end : Math.min(end, midnight + change);
    sixtieths += rate?.perDay ? rate.perDay.amount * 60 : (until - at) * ((rate ?? pricing)?.perHour?.amount ?? 0);
    at = until;
  }
  return (pricing?.perBooking?.amount ?? 0) + Math.round(sixtieths / 60);
}
