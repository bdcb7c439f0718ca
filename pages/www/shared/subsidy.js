/// How a subsidy and a member's card are written.
import { money } from './words.js';

/** `¥12.00 − ¥7.00 = ¥5.00`. @param {import('../types.js').Money} rest what the member pays for the goods @param {import('../types.js').Money} subsidy */
export const lessSubsidy = (rest, subsidy) => `${money({ ...rest, amount: rest.amount + subsidy.amount })} − ${money(subsidy)} = ${money(rest)}`;

/** @param {string} card */
export const inFours = card => card.replace(/(\d{4})(?=\d)/g, '$1 ');
