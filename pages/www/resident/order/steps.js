/// An order's timeline: past and upcoming steps, with their times.
import { html, nothing } from '../../shared/render.js';
import { formatTime, localDate, formatMoney } from '../../shared/i18n.js';
import { nameOf, storeNameIn } from '../../shared/names.js';
import { expectedAt, hasEnded, formatMoment, isDeliveredByStore, stageOf } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { storeNameOf } from '../shared/order-store.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').TimelineEntry} Entry */
/** @typedef {{text: string, at?: string, isBad?: boolean}} Step */

/**
 * The name of an entry's store, which may no longer be the order's.
 * @param {Entry} entry
 * @param {Order} order
 * @param {Entry[]} entries
 */
export function storeNameAt({ storeId, storeName }, order, entries) {
  if (!storeId || storeId === order.storeId) return storeNameOf(order, storeName);
  const named = entries.filter(each => each.storeId === storeId && each.storeName).pop();
  const seller = !named?.storeSecondName && cachedGet(`/v1/sellers/${storeId}`);
  return seller ? nameOf(seller) : storeNameIn(named);
}

/**
 * @param {Entry} entry
 * @param {Order} order
 * @param {Entry[]} entries
 * @returns {Step | null} null for entries that are not shown to the buyer
 */
function stepOf(entry, order, entries) {
  const { type, at, amount, reason } = entry;
  switch (type) {
    case 'order.placed':
      return { text: texts.steps.placed, at };
    case 'order.accepted':
      return { text: texts.steps.accepted(storeNameAt(entry, order, entries)), at };
    case 'order.passed_on':
      return { text: texts.passedOn(storeNameAt(entry, order, entries)), at };
    case 'order.ready':
      return { text: order.unattended ? texts.dispensed : texts.steps.ready, at };
    case 'order.postponed':
      return { text: texts.steps.postponed, at };
    case 'order.pickup_moved':
      return { text: texts.steps.pickupMoved, at };
    case 'order.store_hours_changed':
      return order.fulfilment === 'pickup' ? { text: texts.steps.hoursChanged, at } : null;
    case 'order.changed_to_pickup':
      return { text: texts.steps.toPickup, at };
    case 'order.redirected':
      return {
        text: order.locker && order.locker.state !== 'at_door' ? texts.steps.toLocker : texts.steps.redirected,
        at,
      };
    case 'delivery.picked_up':
      return { text: isDeliveredByStore(order) ? texts.steps.leftStore : texts.steps.pickedUp, at };
    case 'delivery.at_dropoff':
      return { text: isDeliveredByStore(order) ? texts.steps.arrived : texts.steps.atDoor, at };
    case 'delivery.returning':
      return { text: texts.steps.returning, at, isBad: true };
    case 'delivery.sent_again':
      return { text: texts.steps.sentAgain, at };
    case 'delivery.corrected':
      return reason === 'returning_undone' ? { text: texts.steps.resumed, at } : null;
    case 'order.completed':
      return {
        text:
          order.fulfilment === 'pickup'
            ? texts.steps.fetched
            : order.locker?.state === 'stored'
              ? texts.steps.stored
              : texts.steps.delivered,
        at,
      };
    case 'order.cancelled':
      return { text: texts.steps.cancelled, at, isBad: true };
    case 'order.unfulfilled':
      return { text: texts.steps.unfulfilled, at, isBad: true };
    case 'order.returned':
      return { text: texts.steps.returned, at, isBad: true };
    case 'payment.refunded':
      return amount ? { text: texts.cameBack(formatMoney(amount)), at } : null;
    default:
      return null;
  }
}

/**
 * Whether a pickup or an arrival was recorded by mistake.
 * @param {Entry} entry
 * @param {Entry[]} later
 */
function isUndone({ type }, later) {
  const undone = `${type.replace('delivery.', '')}_undone`;
  return (
    type !== 'delivery.returning' && later.find(each => each.type === type || each.reason === undone)?.reason === undone
  );
}

/**
 * Returns the steps that are still to come.
 * @param {Order} order
 * @returns {Step[]}
 */
function upcomingSteps(order) {
  // The order's state counts and not its timeline, because a step can be undone or repeated.
  const carried = order.delivery?.state ?? '';
  if (hasEnded(order) || carried === 'returning') return [];
  const isAccepted = order.state === 'accepted' || order.state === 'ready';
  const hasLeft = carried === 'picked_up' || carried === 'at_dropoff';
  const isDelivery = order.fulfilment === 'delivery';
  const end = expectedAt(order) && carried !== 'at_dropoff' ? new Date(expectedAt(order)).toISOString() : undefined;
  return [
    ...(isAccepted ? [] : [{ text: texts.steps.toAccept }]),
    ...(order.state === 'ready' || hasLeft || order.unattended
      ? []
      : [{ text: texts.steps.toPack, at: isDelivery || order.window ? undefined : end }]),
    ...(!isDelivery || hasLeft
      ? []
      : [{ text: isDeliveredByStore(order) ? texts.steps.toLeave : texts.steps.toPickUp }]),
    { text: isDelivery ? texts.steps.toDoor : texts.steps.toFetch, at: isDelivery ? end : order.window?.start },
  ];
}

/**
 * @param {Order} order
 * @param {Entry[]} entries
 */
export function timeline(order, entries) {
  const past = entries.flatMap((entry, index) =>
    isUndone(entry, entries.slice(index + 1)) ? [] : (stepOf(entry, order, entries) ?? []),
  );
  const next = upcomingSteps(order);
  // Packing has begun, although the timeline has no entry for it.
  if (stageOf(order) === 'packing' && next[0]?.text === texts.steps.toPack) past.push(...next.splice(0, 1));
  const current = next.length ? past.length - 1 : -1;
  // Formats a step's time, with the day if it differs from the previous step's.
  const time = (/** @type {string | undefined} */ at, /** @type {string | undefined} */ before) =>
    !at ? '' : before && localDate(before) === localDate(at) ? formatTime(at) : formatMoment(at);
  return past.length
    ? html`<ol class="card steps">
        ${past.map(
          ({ text, at, isBad }, index) =>
            html`<li class=${isBad ? 'bad' : ''} aria-current=${index === current ? 'step' : nothing}>
              <span>${text}</span><time>${time(at, past[index - 1]?.at)}</time>
            </li>`,
        )}
        ${next.map(
          ({ text, at }) => html`<li class="next"><span>${text}</span><time>${at ? formatMoment(at) : ''}</time></li>`,
        )}
      </ol>`
    : nothing;
}
