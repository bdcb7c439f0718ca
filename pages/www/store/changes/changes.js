/// Explains to a store's staff what a buyer, a courier or an operator has changed.
import { formatMoney } from '../../shared/i18n.js';
import { findDetails, isOwn, watchNotices } from '../../shared/notices/notices.js';
import {
  actorOf,
  adjustmentNotice,
  compensationNotice,
  correctionNotice,
  orderName,
  reasonText,
} from '../../shared/notices/orders.js';
import { texts as noticeTexts } from '../../shared/notices/texts.js';
import { texts as refundTexts } from '../../shared/refund/texts.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

export { noticesView } from '../../shared/notices/notices.js';

/** @typedef {import('../../shared/notices/ledger.js').Posting} Posting */

/** @param {{orderId: string}} data */
const nameOf = async ({ orderId }) =>
  orderName(
    (storeState.offers?.find(offer => offer.orderId === orderId) ?? (await findDetails(`/v1/orders/${orderId}`)))
      ?.number,
  );

/** @param {Posting} posting */
const linkOf = ({ line }) => `#/history/${line.orderId}`;

/** @param {Posting} posting */
async function refundNotice(posting) {
  const { line, money } = posting;
  /** @type {import('../../types.js').OrderMoney | undefined} */
  const details = await findDetails(`/v1/orders/${line.orderId}/money`);
  const refunds = details?.refunds ?? [];
  const refund = refunds.filter(each => each.cause === 'refund' && !isOwn(line.orderId ?? '', each.requestedAt)).at(-1);
  if (refunds.length && !refund) return undefined;
  return {
    what: noticeTexts.refunded(orderName(line.orderNumber)),
    why: refund?.reason && refundTexts.orderReasons[refund.reason],
    money,
    link: linkOf(posting),
  };
}

/** The deliveries that were on their way back while this page was open. */
const returning = new Set();

/** @param {import('../../shared/notices/notices.js').FeedEvent} event */
async function handOverNotice(event) {
  const { data } = event;
  const wasReturning = returning.delete(data.deliveryId);
  if (data.handledBy ? (await actorOf(event)) !== 'operator' : !wasReturning) return undefined;
  return {
    what: noticeTexts.delivered(await nameOf(data)),
    why: data.handledBy ? noticeTexts.recordedForYou : texts.cameAfterAll,
    money: texts.paidAsUsual,
  };
}

watchNotices({
  party: `store:${storeState.id}`,
  account: `/v1/accounts/store:${storeState.id}`,
  ownWrites: /\/(refunds|change-to-pickup)$/,
  postings: {
    adjustment: posting => ({ ...adjustmentNotice(posting), link: linkOf(posting) }),
    compensation: posting => ({ ...compensationNotice(posting), link: linkOf(posting) }),
    refund: refundNotice,
  },
  events: {
    'order.changed_to_pickup.v1': async ({ data }) =>
      isOwn(data.orderId, data.at)
        ? undefined
        : {
            what: texts.nowPickup(await nameOf(data)),
            why: reasonText('changed_to_pickup'),
            money: texts.goodsOnly(formatMoney(data.total)),
          },
    async 'delivery.corrected.v1'({ data }) {
      returning.delete(data.deliveryId);
      // Of a courier's steps, only these two move a card on the board.
      if (data.handledBy ? data.actor !== 'operator' : !['picked_up', 'returning'].includes(data.from))
        return undefined;
      // A store's feed leaves the payment out.
      const collected =
        data.from === 'delivered' ? (await findDetails(`/v1/deliveries/${data.deliveryId}`))?.collected : undefined;
      return correctionNotice(await nameOf(data), { ...data, collected });
    },
    'delivery.returning.v1': ({ data }) => void returning.add(data.deliveryId),
    'delivery.delivered.v1': handOverNotice,
    'delivery.returned.v1': async ({ data }) =>
      data.secondTrip?.actor === 'operator'
        ? { what: texts.sentAgain(await nameOf(data)), why: reasonText(data.reason), money: texts.paidAsUsual }
        : undefined,
  },
});
