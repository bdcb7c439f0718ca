// Formats subsidy amounts and members' card numbers.
import { formatMoney } from './i18n.js';

/**
 * Formats the subsidy calculation, such as `¥12.00 − ¥7.00 = ¥5.00`.
 * @param {import('../types.js').Money} rest what the member pays for the goods
 * @param {import('../types.js').Money} subsidy
 */
export const lessSubsidy = (rest, subsidy) =>
  `${formatMoney({ ...rest, amount: rest.amount + subsidy.amount })} − ${formatMoney(subsidy)} = ${formatMoney(rest)}`;

/** @param {string} card */
export const inFours = card => card.replace(/(\d{4})(?=\d)/g, '$1 ');

/**
 * Whether a programme applies on a day's weekday.
 * @param {{weekdays?: string[]}} programme
 * @param {string} day
 */
export const appliesOn = ({ weekdays }, day) =>
  !weekdays?.length ||
  weekdays.includes(new Date(day).toLocaleDateString('en', { weekday: 'long', timeZone: 'UTC' }).toLowerCase());
