/// What has happened to an order, and what comes, each with its time.
import { html, nothing } from '../../shared/draw.js';
import { clock, date, money } from '../../shared/words.js';
import { due, isOver, moment } from '../orders.js';
import { storeNameOf } from '../shared/order-store.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').TimelineEntry} Entry */
/** @typedef {{text: string, at?: string, isBad?: boolean}} Step */

/** @param {Entry} entry @param {Order} order @returns {Step | null} nothing where a buyer need not know */
function said({ type, at, storeName, amount }, order) {
  switch (type) {
    case 'order.placed': return { text: words.steps.placed, at };
    case 'order.accepted': return { text: words.steps.accepted(storeNameOf(order, storeName)), at };
    case 'order.ready': return { text: order.unattended ? words.dispensed : words.steps.ready, at };
    case 'order.redirected': return { text: order.locker && order.locker.state !== 'at_door' ? words.steps.toLocker : words.steps.redirected, at };
    case 'delivery.picked_up': return { text: words.steps.pickedUp, at };
    case 'delivery.at_dropoff': return { text: words.steps.atDoor, at };
    case 'delivery.returning': return { text: words.steps.returning, at, isBad: true };
    case 'order.completed': return { text: order.fulfilment === 'pickup' ? words.steps.fetched : order.locker?.state === 'stored' ? words.steps.stored : words.steps.delivered, at };
    case 'order.cancelled': return { text: words.steps.cancelled, at, isBad: true };
    case 'order.unfulfilled': return { text: words.steps.unfulfilled, at, isBad: true };
    case 'order.returned': return { text: words.steps.returned, at, isBad: true };
    case 'payment.refunded': return amount ? { text: words.cameBack(money(amount)), at } : null;
    default: return null;
  }
}

/** What is still to come. @param {Order} order @param {Entry[]} entries @returns {Step[]} */
function ahead(order, entries) {
  const has = (/** @type {string} */ type) => entries.some(entry => entry.type === type);
  if (isOver(order) || has('delivery.returning')) return [];
  const isBrought = order.fulfilment === 'delivery';
  const end = due(order) && !has('delivery.at_dropoff') ? new Date(due(order)).toISOString() : undefined;
  return [
    ...(has('order.accepted') ? [] : [{ text: words.steps.toAccept }]),
    ...(has('order.ready') || order.unattended ? [] : [{ text: words.steps.toPack, at: isBrought ? undefined : end }]),
    ...(!isBrought || has('delivery.picked_up') ? [] : [{ text: words.steps.toPickUp }]),
    { text: isBrought ? words.steps.toDoor : words.steps.toFetch, at: isBrought ? end : undefined },
  ];
}

/** @param {Order} order @param {Entry[]} entries */
export function steps(order, entries) {
  const past = entries.flatMap(entry => said(entry, order) ?? []);
  const next = ahead(order, entries);
  const current = next.length ? past.length - 1 : -1;
  // The day is named where it changes.
  const time = (/** @type {string | undefined} */ at, /** @type {string | undefined} */ before) => (!at ? '' : before && date(before) === date(at) ? clock(at) : moment(at));
  return past.length ? html`<ol class="card steps">
    ${past.map(({ text, at, isBad }, number) => html`<li class=${isBad ? 'bad' : ''} aria-current=${number === current ? 'step' : nothing}><span>${text}</span><time>${time(at, past[number - 1]?.at)}</time></li>`)}
    ${next.map(({ text, at }) => html`<li class="next"><span>${text}</span><time>${at ? moment(at) : ''}</time></li>`)}</ol>` : nothing;
}
