/// The cards of an order's record: goods, money, the choice of the store, the map, the people and the timeline.
import { discountOf } from '../../../shared/discount.js';
import { kindOf, titleOf } from '../../../shared/coupons/terms.js';
import { itemPicture } from '../../../shared/goods.js';
import { commonTexts, formatMoney, sentences } from '../../../shared/i18n.js';
import { lazyView } from '../../../shared/lazy.js';
import { nameOf } from '../../../shared/names.js';
import { formatPhone } from '../../../shared/phone.js';
import { cachedResource } from '../../../shared/polling.js';
import { refundedGoods } from '../../../shared/refund-subject.js';
import { adjustmentsCard } from '../../../shared/refund/adjustment.js';
import { orderMoneyButtons } from '../../../shared/refund/order.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { weight } from '../../../shared/weights.js';
import { viewLink } from '../../../shared/url-state.js';
import { partyName } from '../../accounts/party-names.js';
import { timeText } from '../../figures.js';
import { findStore, organisationName, recordLink, residentLink, storeNameOf } from '../../lists.js';
import { memoized } from '../../parts.js';
import { callButton, recordMap, titledCard } from '../../records/layout.js';
import { itemCount, paymentText } from '../state.js';
import { texts as listTexts } from '../texts.js';
import { accessLog } from './access-log.js';
import { moneyRow } from './money-row.js';
import { texts } from './texts.js';

/** @typedef {import('./order.js').OrderRecord} OrderRecord */
/** @typedef {import('../../../types.js').Order} Order */
/** @typedef {import('../../../types.js').Money} Money */
/** @typedef {import('../../../shared/map/map.js').Point} Point */

const POSITION_MS = 10_000;
const NAME_MS = 600_000;

const delivery = lazyView(
  () => import('./delivery/delivery.js'),
  () => /** @type {unknown} */ (nothing),
);

const routing = lazyView(
  () => import('./routing.js'),
  () => /** @type {unknown} */ (''),
);

/**
 * A line as it was packed, and its substitute.
 * @param {Order['lines'][number]} line
 * @param {boolean} isBeforeDiscount
 */
function lineRows(line, isBeforeDiscount) {
  const { sku, name = sku, secondName } = line.filled?.name ? line.filled : line;
  const own = { ...line, total: undefined, ...(line.filled ?? line), name, secondName };
  const parts = [
    own,
    ...(line.substitute ? [{ ...line.substitute, name: line.substitute.name ?? line.substitute.sku }] : []),
  ];
  return parts.map((part, at) => {
    const { quantity, unitPrice, weightGrams } = part;
    const total = (!isBeforeDiscount && part.total) || { ...unitPrice, amount: unitPrice.amount * quantity };
    const notes = [
      quantity ? (weightGrams ? weight(weightGrams) : `${quantity} × ${formatMoney(unitPrice)}`) : texts.notPacked,
      at || line.filled?.outcome === 'substituted'
        ? texts.substitute
        : quantity && quantity < line.quantity && texts.ordered(line.quantity),
    ];
    return html`<li class=${quantity ? '' : 'over'}>
      ${itemPicture(part)}<span class="grow"
        ><b>${nameOf(part)}</b><small>${notes.filter(Boolean).join(' · ')}</small></span
      >
      ${quantity ? formatMoney(total) : nothing}
    </li>`;
  });
}

/** @param {OrderRecord} record */
const goodsAndMoney = ({ order, money }) =>
  html`<section class="card">
    <div class="two">
      <div class="stack">
        <h2>${commonTexts.pieces(itemCount(order))}</h2>
        <ul class="list">
          ${order.lines.map(line => lineRows(line, discountOf(order) > 0))}
        </ul>
      </div>
      <div class="stack">
        <div class="title">
          <h2>${listTexts.sections.money}</h2>
          ${order.payment ? html`<span class="chip ${order.endedAt ? 'off' : ''}">${paymentText(order)}</span>` : nothing}
        </div>
        <dl class="bill">
          ${moneyRow(texts.goods, { ...order.goodsTotal, amount: order.goodsTotal.amount + discountOf(order) })}
          ${discountOf(order) ? moneyRow(texts.discount, { ...order.total, amount: -discountOf(order) }) : nothing}
          ${order.fulfilment === 'delivery' ? moneyRow(texts.deliveryFee, order.deliveryFee) : nothing}
          ${moneyRow(listTexts.total, order.total, 'sum')} ${money.ended ? moneyRow(texts.paid, money.paid) : nothing}
          ${
            /** @type {const} */ (['released', 'unpaid', 'forgiven', 'refunded', 'refundDue']).map(name => {
              const sum = money[name];
              return sum?.amount ? moneyRow(texts.amounts[name], sum) : nothing;
            })
          }
        </dl>
        ${order.coupon ? html`<a href=${recordLink('campaigns', order.coupon.campaignId)}>${kindOf(order.coupon)} · ${titleOf(order.coupon)}</a>` : nothing}
        ${money.refunds.map(
          refund =>
            html`<p class="soft">
              ${[
                timeText(refund.requestedAt),
                formatMoney(refund.amount),
                refundedGoods(order, refund.lines),
                refund.reason && texts.refundReasons[refund.reason],
                refund.status === 'pending' && order.payment?.method === 'cash'
                  ? texts.cashRefundWaits
                  : texts.refundStates[refund.status],
              ]
                .filter(Boolean)
                .join(' · ')}
            </p>`,
        )}
      </div>
    </div>
  </section>`;

/**
 * @param {OrderRecord} record
 * @param {() => Promise<unknown>} reload
 */
export const moneyButtons = ({ order, money }, reload) => orderMoneyButtons(order, money, reload, partyName);

/** @param {OrderRecord} record */
export const deliveryMenu = ({ order }) =>
  order.delivery && !order.sandbox ? delivery(m => m.deliveryMenu(order)) : nothing;

/**
 * @param {OrderRecord} record
 * @param {() => Promise<unknown>} reload
 */
export const mainCards = (record, reload) =>
  html`${goodsAndMoney(record)}
    ${record.order.endedAt ? adjustmentsCard(`/v1/orders/${record.order.orderId}`, reload, partyName) : nothing}
    ${record.order.kind === 'routed' ? routing(m => m.routingCard(record.order)) : nothing}
    ${record.order.recipient || record.order.payer ? accessLog(record.order.orderId) : nothing}
    <p class="soft">
      ${sentences(record.order.recipient || record.order.payer ? texts.readIsLogged : '', texts.orderId)}
      <span class="id">${record.order.orderId}</span>
    </p>`;

/** @type {(store: string, door: string) => Point[]} */
const fitOf = memoized((store, door) => [store, door].filter(Boolean).map(point => JSON.parse(point)));
const spotsOf = memoized((/** @type {string} */ spots) => JSON.parse(spots));

/**
 * @param {Order} order
 * @param {Point | undefined} courier
 */
function orderMap(order, courier) {
  const store = order.storePoint ?? findStore(order.storeId)?.point;
  const door = order.fulfilment === 'delivery' ? order.destination?.point : undefined;
  const spots = [
    { at: store, pin: 'store' },
    { at: door, pin: 'door' },
    { at: courier, pin: 'courier' },
  ].filter(spot => spot.at);
  // A map redraws each new array, so the arrays are cached by their text.
  return spots.length
    ? recordMap(texts.map, {
        spots: spotsOf(JSON.stringify(spots)),
        fit: fitOf(JSON.stringify(store) ?? '', JSON.stringify(door) ?? ''),
        closest: 16,
      })
    : nothing;
}

/**
 * @param {string} iconName
 * @param {unknown} title
 * @param {(string | false | undefined)[]} notes
 * @param {unknown} [action]
 */
const personRow = (iconName, title, notes, action) =>
  html`<li>
    <span class="badge">${icon(iconName)}</span
    ><span class="grow"><b>${title}</b><small>${notes.filter(Boolean).join(' · ')}</small></span
    >${action}
  </li>`;

/**
 * @param {Order} order
 * @param {import('../../../types.js').Courier} [courier]
 */
function peopleCard({ recipient, payer, destination, storeId, storeName, residentId }, courier) {
  /** @type {(role: string, person?: {name: string, phone: string}) => unknown} */
  const contact = (role, person) =>
    person && personRow('user', person.name, [role, formatPhone(person.phone)], callButton(person.phone, person.name));
  const store = storeNameOf({ storeId, storeName });
  const rows = [
    contact(texts.recipient, recipient),
    contact(texts.payer, payer),
    residentId &&
      personRow(
        'bag',
        html`<a href=${viewLink({ view: 'orders', resident: residentId, day: 'all' }, {})}>${texts.buyersOrders}</a>`,
        [],
      ),
    residentId && personRow('user', html`<a href=${residentLink(residentId)}>${texts.buyersRecord}</a>`, []),
    destination?.address && personRow('pin', destination.address, [recipient?.note]),
    storeId && personRow('shop', store, [listTexts.store], callButton(findStore(storeId)?.phone, store)),
    courier &&
      personRow(
        'scooter',
        html`<a class="quiet" href=${recordLink('couriers', courier.courierId)}>${courier.name}</a>`,
        [listTexts.courier, organisationName(courier.fleetId)],
        callButton(courier.phone, courier.name),
      ),
  ].filter(Boolean);
  return rows.length
    ? html`<ul class="card list">
        ${rows}
      </ul>`
    : nothing;
}

/** @param {import('../../../types.js').TimelineEntry} entry */
function timelineRow(entry) {
  const { type, at, actor, courierId, storeId, reason, amount } = entry;
  const notes = [
    storeId && type.startsWith('order.') && storeNameOf(entry),
    courierId && cachedResource(`/v1/couriers/${courierId}`, NAME_MS)?.name,
    reason && ({ ...texts.refundReasons, ...texts.reasons }[/** @type {'other'} */ (reason)] ?? reason),
    amount && formatMoney(amount),
    actor.kind === 'operator' && texts.byOperator,
  ];
  const isNamedByReason = /\.(corrected|sent_again|postponed|pickup_moved|payment_changed|store_hours_changed)$/.test(
    type,
  );
  const name = isNamedByReason
    ? notes.splice(2, 1)[0]
    : (/** @type {Record<string, string>} */ (texts.events)[type.replace('.', '_')] ?? type);
  return html`<span>${name}<small>${notes.filter(Boolean).join(' · ')}</small></span
    ><time datetime=${at}>${timeText(at)}</time>`;
}

/** @param {OrderRecord} record */
export function sideCards({ order, timeline }) {
  const courierId = order.delivery?.handledBy ? undefined : order.delivery?.courierId;
  const courier = courierId && cachedResource(`/v1/couriers/${courierId}`, order.endedAt ? NAME_MS : POSITION_MS);
  return html`${orderMap(order, order.endedAt ? undefined : courier?.position?.point)}${peopleCard(order, courier)}
  ${titledCard(
    texts.timeline,
    html`<ol class="steps">
      ${[...timeline]
        .reverse()
        .map(
          (entry, at) => html`<li aria-current=${at || order.endedAt ? nothing : 'step'}>${timelineRow(entry)}</li>`,
        )}
    </ol>`,
  )}`;
}
