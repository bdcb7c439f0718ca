/// The cancellation terms of a pickup, in the same words before and after it is booked.
import { now } from '../../../shared/api.js';
import { formatMoney } from '../../../shared/i18n.js';
import { dayAndEnd, dayAndTime } from '../../shared/time-text.js';
import { texts } from './texts.js';

/**
 * @param {string} start the start of the slot, which ends the time for cancelling
 * @param {string | undefined} freeUntil
 * @param {import('../../../types.js').Money | undefined} lateFee the fee after `freeUntil`
 */
export function cancellationText(start, freeUntil, lateFee) {
  if (!lateFee?.amount) return texts.freeUntil(dayAndTime(start));
  return freeUntil && Date.parse(freeUntil) > now()
    ? texts.freeThenFee(dayAndEnd(freeUntil), formatMoney(lateFee))
    : texts.feeUntil(dayAndTime(start), formatMoney(lateFee));
}
