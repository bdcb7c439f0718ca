/// The resident's events that report a change by someone else, and which of them were read on this device.
import { pageQuery } from '../../shared/lists.js';
import { loadStored, saveStored } from '../offline.js';
import { cachedGet } from '../shared/cache.js';
import { me } from '../shared/frame.js';

/** @typedef {{id: string, type: string, time: string, actor?: string, data: Record<string, any>}} Change */

const always = () => true;
const byOperator = (/** @type {Change['data']} */ data) => data.byOperator;

/** @satisfies {Record<string, (data: Change['data'], actor?: string) => unknown>} whether someone else caused an event, by its type */
const IS_BY_OTHERS = {
  'order.cancelled.v1': ({ actor, fault }) => (actor ?? fault) !== 'resident',
  'order.unfulfilled.v1': always,
  'order.returned.v1': always,
  'order.passed_on.v1': always,
  'order.pickup_moved.v1': always,
  'order.postponed.v1': always,
  'order.refunded.v1': ({ byHand, refunded }) => !byHand && refunded.amount,
  'delivery.delivered.v1': (_, actor) => actor === 'operator',
  'refund.due.v1': always,
  'claim.declined.v1': always,
  'booking.cancelled.v1': ({ reason }) => reason && reason !== 'withdrawn',
  'booking.refused.v1': ({ followsInSeries }) => !followsInSeries,
  'booking.changed.v1': ({ reason, followsInSeries }) => reason && !followsInSeries,
  'booking.corrected.v1': always,
  'booking.delayed.v1': always,
  'booking.no_show.v1': always,
  'booking.refunded.v1': always,
  'booking.charged.v1': ({ purpose, charged }) => purpose === 'deposit' && charged.amount,
  'booking.waiting_ended.v1': always,
  'recycling.pickup_booked.v1': byOperator,
  'recycling.pickup_changed.v1': byOperator,
  'recycling.pickup_cancelled.v1': byOperator,
  'recycling.pickup_collected.v1': ({ outcome }) => outcome === 'partly',
  'recycling.pickup_not_collected.v1': always,
  'recycling.pickup_corrected.v1': always,
  'recycling.weigh_in_corrected.v1': always,
  'recycling.weigh_in_reviewed.v1': always,
};

/** @typedef {keyof typeof IS_BY_OTHERS} ChangeType */

const PAGE_SIZE = 100;
const STORED = 'read changes';
const MAX_REMEMBERED = 1000;

/** @returns {Change[]} oldest first; none for an agent, who may not read the feed */
export function allChanges() {
  if (me.isAgent) return [];
  const path = `/v1/events?party=resident:${me.id}&${pageQuery(PAGE_SIZE)}&types=${Object.keys(IS_BY_OTHERS).join('&types=')}`;
  /** @type {Change[]} */
  const events = [];
  let page = cachedGet(path);
  while (page) {
    events.push(...page.items);
    page = page.items.length === PAGE_SIZE && cachedGet(`${path}&cursor=${encodeURIComponent(page.nextCursor)}`);
  }
  return events.filter(({ type, data, actor }) => IS_BY_OTHERS[/** @type {ChangeType} */ (type)]?.(data, actor));
}

/**
 * @param {Change} change
 * @returns {string}
 */
export const recordOf = ({ data }) =>
  data.orderId ?? data.bookingId ?? data.pickupId ?? data.weighInId ?? data.waitingId;

/** @param {Change} change */
export const isOperatorsHandOver = ({ type }) => type === 'delivery.delivered.v1';

/** @param {string[]} ids */
const storeAsRead = ids => saveStored(STORED, [...ids, ...(loadStored(STORED) ?? [])].slice(0, MAX_REMEMBERED));

export function unreadChanges() {
  const read = new Set(loadStored(STORED));
  return allChanges().filter(({ id }) => !read.has(id));
}

/**
 * Marks the changes of a record as read, unless the page is in the background.
 * @param {string} recordId
 */
export function markRead(recordId) {
  const ids = unreadChanges()
    .filter(change => recordOf(change) === recordId)
    .map(({ id }) => id);
  if (ids.length && !document.hidden) storeAsRead(ids);
}
