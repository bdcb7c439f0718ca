/// Asks the keeper before an edit cancels bookings.
import { saveOrList } from '../shared/desk/closure.js';
import { bookingLabel } from './facility.js';
import { texts } from './texts.js';
import { substitutePart } from './visits/substitute.js';

/**
 * The page must render `dialogView`.
 * @param {(cancelsAtMost: number) => Promise<unknown>} save
 * @param {string} [title] by default, the question for closed times
 */
export const saveOrAsk = (save, title = texts.closure.title) =>
  saveOrList(save, { texts: { ...texts.closure, title }, label: bookingLabel, remedy: substitutePart });
