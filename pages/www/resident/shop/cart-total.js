/// The cart's total as the buyer will pay it: with each order's delivery fee, and less a programme's subsidy.
import { formatMoney } from '../../shared/i18n.js';
import { me } from '../shared/frame.js';
import { basket, basketTotal } from './basket.js';
import { cartSeller, deliveryFee, sellers } from './catalogue.js';
import { isPlanned, storeGroups } from './groups/plan.js';
import { cartSubsidy, isLoadingProgrammes, programmeFields, programmeLines } from './programmes/allowances.js';
import { texts } from './texts.js';

/** @typedef {import('./groups/plan.js').Group} Group */

/** Whether the cart's orders and prices are known. */
const isPriced = () => isPlanned() && !(me.id && isLoadingProgrammes());

/**
 * A group's delivery fee, its total with that fee, and what it lacks for a delivery. Each is absent while unknown.
 * @param {Group} group
 */
export function sumsOf({ storeId, seller = sellers()?.find(each => each.storeId === storeId), lines }) {
  if (!isPriced()) return {};
  const goods = basketTotal(lines);
  if (basket.fulfilment === 'pickup') return { total: goods };
  const terms = deliveryFee(seller);
  if (!goods || !terms) return {};
  const fee = goods.amount > (terms.freeAbove?.amount ?? Infinity) ? 0 : terms.fee.amount;
  const lacking = (terms.minimumOrder?.amount ?? 0) - goods.amount;
  return {
    fee: { ...goods, amount: fee },
    total: { ...goods, amount: goods.amount + fee },
    lacking: lacking > 0 ? { ...goods, amount: lacking } : undefined,
  };
}

/** @returns {import('../../types.js').Money | undefined} the fees of all orders; undefined for a pickup, and while unknown */
function deliveryFees() {
  if (basket.fulfilment === 'pickup') return undefined;
  const subsidised = { storeId: programmeFields().onlyStoreId, lines: programmeLines() };
  const fees = [subsidised, ...storeGroups()].filter(({ lines }) => lines.length).map(group => sumsOf(group).fee);
  return fees[0] && fees.every(Boolean)
    ? { ...fees[0], amount: fees.reduce((sum, fee) => sum + (fee?.amount ?? 0), 0) }
    : undefined;
}

/** Says which delivery fees the total includes. */
export function feeNote() {
  const fees = deliveryFees();
  return !fees ? '' : fees.amount ? texts.withFee(formatMoney(fees)) : texts.freeDelivery;
}

/** @returns {import('../../types.js').Money | null} null while it is not known */
export function totalToPay() {
  const [goods, fees] = [basketTotal(), deliveryFees()];
  // There is no fee to wait for if no store delivers to the place.
  const lacksFee =
    basket.fulfilment === 'delivery' && !fees && (!sellers() || cartSeller()?.distanceMetres !== undefined);
  return isPriced() && goods && !lacksFee
    ? { ...goods, amount: goods.amount - cartSubsidy() + (fees?.amount ?? 0) }
    : null;
}

/**
 * Returns the value of the goods that the cart lacks for a delivery. A programme's goods have no minimum.
 * @returns {import('../../types.js').Money | undefined}
 */
export function belowMinimumBy() {
  const [minimum, total] = [basket.fulfilment === 'delivery' ? deliveryFee()?.minimumOrder : undefined, basketTotal()];
  if (!minimum || !total || total.amount >= minimum.amount || programmeLines().length) return undefined;
  return { ...minimum, amount: minimum.amount - total.amount };
}
