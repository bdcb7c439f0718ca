/// The cart's total as the buyer will pay it, which for a member of a programme is less the subsidy.
import { lazyView } from '../../shared/lazy.js';
import { cachedGet } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { basketTotal } from './basket.js';
import { allowancesPath } from './catalogue.js';

const programmes = lazyView(
  () => import('./programmes/allowances.js'),
  () => /** @type {number | null} */ (null),
);

/** @returns {import('../../types.js').Money | null} null while it is not known */
export function totalToPay() {
  const total = basketTotal();
  if (!total || !me.id || !cachedGet(allowancesPath())?.items.length) return total;
  const subsidy = programmes(({ cartSubsidy }) => cartSubsidy());
  return subsidy === null ? null : { ...total, amount: total.amount - subsidy };
}
