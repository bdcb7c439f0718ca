/// What is still open at a store: orders, group buys, refund requests, money and logins.
import { requestJson } from '../../../shared/api.js';
import { formatMoney } from '../../../shared/i18n.js';
import { fetchAll } from '../../../shared/lists.js';
import { html, nothing } from '../../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Order} Order */
/**
 * @typedef {object} OpenItems
 * @property {Order[]} offered
 * @property {Order[]} accepted those whose bag is still in the store
 * @property {Order[]} underWay
 * @property {unknown[]} later orders for later, also of rounds, that the store has not accepted yet
 * @property {import('../../../types.js').Round[]} rounds the open ones
 * @property {unknown[]} claims the open refund requests
 * @property {import('../../../types.js').Money} payable
 * @property {import('../../../types.js').Membership[]} logins
 */

/** @param {Order} order */
const hasLeft = ({ delivery }) => ['picked_up', 'at_dropoff', 'returning'].includes(delivery?.state ?? '');

/**
 * @param {string} id
 * @returns {Promise<OpenItems>}
 */
export async function readOpenItems(id) {
  const party = `store:${id}`;
  /**
   * @type {[Order[], {orderId: string}[], OpenItems['rounds'], unknown[], OpenItems['logins'],
   *   Pick<OpenItems, 'payable'>]}
   */
  const [orders, coming, rounds, claims, logins, { payable }] = await Promise.all([
    fetchAll(`/v1/orders?storeId=${id}&state=offered&state=accepted&state=ready`),
    fetchAll(`/v1/stores/${id}/coming-orders`),
    // Rounds are listed newest first, so the first page has the open ones.
    fetchAll(`/v1/rounds?storeId=${id}&kind=any`),
    fetchAll(`/v1/refund-claims?storeId=${id}&state=open`),
    fetchAll(`/v1/memberships?party=${party}`),
    requestJson('GET', `/v1/accounts/${party}`),
  ]);
  return {
    offered: orders.filter(order => order.state === 'offered'),
    accepted: orders.filter(order => order.state !== 'offered' && !hasLeft(order)),
    underWay: orders.filter(hasLeft),
    later: coming.filter(({ orderId }) => !orders.some(order => order.orderId === orderId)),
    rounds: rounds.filter(round => round.state === 'open'),
    claims,
    payable,
    logins,
  };
}

/**
 * Lists the items, each with what the change does to it.
 * @param {OpenItems} open
 * @param {typeof texts.ifClosed} effects
 */
export function openItemList({ offered, accepted, underWay, later, rounds, claims, payable, logins }, effects) {
  const row = (/** @type {string} */ label, /** @type {string} */ effect, /** @type {string | number} */ value) =>
    value
      ? html`<li>
          <span class="grow">${label}<small>${effect}</small></span
          ><b>${value}</b>
        </li>`
      : nothing;
  const balance = payable.amount && formatMoney({ ...payable, amount: Math.abs(payable.amount) });
  const rows = [
    row(texts.waitingOrders, effects.waiting, offered.length + later.length),
    row(texts.acceptedOrders, effects.accepted, accepted.length),
    row(texts.ordersUnderWay, texts.areDelivered, underWay.length),
    row(texts.openRounds, effects.rounds, rounds.length),
    row(texts.openClaims, effects.claims, claims.length),
    row(payable.amount < 0 ? texts.storeOwes : texts.storeIsOwed, effects.balance, balance),
    row(texts.logins, texts.loginsMean, logins.length),
  ];
  return rows.some(each => each !== nothing)
    ? html`<ul class="list" aria-label=${texts.stillOpen}>
        ${rows}
      </ul>`
    : html`<p class="soft">${texts.nothingOpen}</p>`;
}
