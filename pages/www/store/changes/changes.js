/// Explains to a store's staff what a buyer, a courier or an operator has changed.
import { formatMoney } from '../../shared/i18n.js';
import { decidedBy, findDetails, watchNotices } from '../../shared/notices/notices.js';
import { correctionNotice, orderName, reasonText, shareNotice } from '../../shared/notices/orders.js';
import { texts as noticeTexts } from '../../shared/notices/texts.js';
import { refundedGoods } from '../../shared/refund-subject.js';
import { texts as refundTexts } from '../../shared/refund/texts.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

export { noticesView } from '../../shared/notices/notices.js';

/** @typedef {import('../../shared/notices/notices.js').FeedEvent} FeedEvent */

/** @param {{orderId: string}} data */
const nameOf = async ({ orderId }) =>
  orderName(
    (storeState.offers?.find(offer => offer.orderId === orderId) ?? (await findDetails(`/v1/orders/${orderId}`)))
      ?.number,
  );

/** @param {FeedEvent} event */
async function refundReason(event) {
  const { orderId, refundId } = event.data;
  /** @type {[import('../../types.js').Order | undefined, import('../../types.js').OrderMoney | undefined]} */
  const [order, money] = await Promise.all([
    findDetails(`/v1/orders/${orderId}`),
    findDetails(`/v1/orders/${orderId}/money`),
  ]);
  const refund = money?.refunds.find(each => each.refundId === refundId);
  const goods = order && refundedGoods(order, refund?.lines);
  return [goods, refund?.reason && refundTexts.orderReasons[refund.reason], decidedBy(event)]
    .filter(Boolean)
    .join(' · ');
}

/** @param {FeedEvent} event */
async function ownShareNotice(event) {
  const isRefund = event.data.kind === 'refund';
  if (isRefund && ['store', 'chain'].includes(event.actor ?? '')) return undefined;
  const notice = { ...(await shareNotice(event)), link: `#/history/${event.data.orderId}` };
  return isRefund ? { ...notice, why: await refundReason(event) } : notice;
}

/** The deliveries that were on their way back while this page was open. */
const returning = new Set();

/** @param {FeedEvent} event */
async function handOverNotice({ actor, data }) {
  // It is stored with the notice's event, for a switch of language.
  data.wasReturning ??= returning.delete(data.deliveryId);
  if (data.handledBy ? actor !== 'operator' : !data.wasReturning) return undefined;
  return {
    what: noticeTexts.delivered(await nameOf(data)),
    why: data.handledBy ? noticeTexts.recordedForYou : texts.cameAfterAll,
    money: texts.paidAsUsual,
  };
}

watchNotices(`store:${storeState.id}`, {
  'account.order_adjusted.v1': ownShareNotice,
  'order.changed_to_pickup.v1': async ({ actor, data }) =>
    actor === 'store'
      ? undefined
      : {
          what: texts.nowPickup(await nameOf(data)),
          why: reasonText('changed_to_pickup'),
          money: texts.goodsOnly(formatMoney(data.total)),
        },
  async 'delivery.corrected.v1'({ data }) {
    returning.delete(data.deliveryId);
    // Of a courier's steps, only these two move a card on the board.
    if (data.handledBy ? data.actor !== 'operator' : !['picked_up', 'returning'].includes(data.from)) return undefined;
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
});
