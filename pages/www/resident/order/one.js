/// One order: when it comes, the code for it, how far it is, what is in it and what it costs.
import { draw, html, icon, nothing } from '../../shared/draw.js';
import { picture } from '../../shared/goods.js';
import { later } from '../../shared/later.js';
import { weight } from '../../shared/weights.js';
import { inThrees, money, say } from '../../shared/words.js';
import { keep, recall } from '../offline.js';
import { phone } from '../../shared/phone.js';
import { countdown, due, goods, isOver, isUnpaid, moment, shortNumber, stage, whenDue } from '../orders.js';
import { words as common } from '../words.js';
import { aloud, me } from '../shared/frame.js';
import { failed, known, whyNot } from '../shared/known.js';
import { storeNameOf } from '../shared/order-store.js';
import { payingPage } from '../shared/wallet.js';
import { lineTotal } from './lines.js';
import { shownLines } from './pictures.js';
import { steps } from './steps.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').TimelineEntry} Entry */
/** @typedef {{order: Order, entries: Entry[], code: string, path?: string}} Story `path` of the code: another place has another */

/** The store, the invoice, the rating and refund claims. */
const afterSales = later(() => import('./after-sales/parts.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** Why this store got the order. */
const choice = later(() => import('../../shared/store-choice/store-choice.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** Changes by the shop, and the money of an ended order. */
const accounts = later(() => import('./money/parts.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** The refunds of an online payment. */
const checkouts = later(() => import('../pay/notes.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** For an order that its named store did not take. */
const nextStore = later(() => import('./money/next-store.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** The group buy that the order has joined. */
const round = later(() => import('../round/joined.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** @param {Order} order */
const comingBack = ({ orderId, payment, updatedAt }) => (payment?.checkout ? checkouts(({ refundsOf }) => refundsOf(`/v1/orders/${orderId}`, `${updatedAt} ${payment.status}`)) : nothing);

/** What only an order under way needs. @type {typeof import('./way.js') | null} */
let way = null;
let isAsked = false;

/** @param {Order} order */
function onTheWay(order) {
  // The map would lead to the store, and a round may be handed out elsewhere.
  if (order.roundId && order.fulfilment === 'pickup') return nothing;
  if (!isAsked) {
    isAsked = true;
    import('./way.js').then(module => { way = module; draw(); }, () => { isAsked = false; });
  }
  return way ? html`${way.ridePart(order)}${way.lockerQuestion(order)}` : nothing;
}

/** Where the code is, that is needed next. @param {Order} order */
function codePath({ orderId, state, fulfilment, delivery, locker }) {
  // Codes are told to residents alone.
  if (me.isAgent) return '';
  if (locker?.state === 'stored' && locker.holdId) return `/v1/cell-holds/${locker.holdId}/code`;
  if (state !== 'accepted' && state !== 'ready') return '';
  if (fulfilment === 'pickup') return `/v1/orders/${orderId}/pickup-code`;
  return delivery && !['returning', 'returned', 'cancelled'].includes(delivery.state) && locker?.state !== 'held' ? `/v1/deliveries/${delivery.deliveryId}/recipient-code` : '';
}

/** As it is, or as it was when there was a connection. @param {string} id @returns {Story | null} */
export function story(id) {
  const shelf = `order ${id}`;
  /** @type {Story | null} */
  const last = recall(shelf);
  /** @type {Order | undefined} */
  const order = known(`/v1/orders/${id}`) ?? last?.order;
  if (!order) return null;
  const path = codePath(order);
  /** @type {Story} */
  const next = { order, entries: known(`/v1/orders/${id}/events?limit=200`)?.items ?? last?.entries ?? [], code: path ? known(path)?.code ?? ((last?.path ?? path) === path ? last?.code ?? '' : '') : '', path };
  if (JSON.stringify(next) !== JSON.stringify(last)) keep(shelf, isOver(order) && !path ? null : next);
  return next;
}

/** @param {Order} order */
const codeFor = order => (order.roundId && order.fulfilment === 'pickup' ? say.codes.collection : order.locker?.state === 'stored' ? `${say.codes.locker} · ${words.codeForLocker(order.locker.facilityName ?? '', order.locker.cell ?? '')}`
  : order.fulfilment === 'pickup' ? `${say.codes.collection} · ${(order.unattended ? words.codeForMachine : words.codeForStore)(storeNameOf(order))}` : `${say.codes.delivery} · ${words.codeForCourier}`);

/** @param {Story} story */
const coming = ({ order, code, path }) => {
  const left = countdown(order);
  const collectBy = order.unattended && path && known(path)?.collectBy;
  return html`<section class="card ${left ? 'now' : 'warn'}">
    <header class=${left ? 'head' : ''}><p class="soft" role="status">${order.unattended ? words.machine : common.states[stage(order)]}</p><h2 class="say">${order.unattended ? words.collectAtMachine : whenDue(order)}</h2>${left}</header>
    ${code ? html`<p><small>${codeFor(order)}</small><b class="digits">${inThrees(code)}</b></p>` : me.isAgent ? html`<p class="soft">${words.codeElsewhere(me.name)}</p>` : nothing}
    ${order.payment?.status === 'due' ? html`<p class="row">${icon('till')}<b>${words.haveReady(money(order.total))}</b></p>` : nothing}
    ${collectBy ? html`<p class="soft">${words.atMachine(moment(collectBy))}</p>` : nothing}
    ${order.ageRestricted ? html`<p class="row">${icon('user')}<span>${words.showId}</span></p>` : nothing}
    ${isUnpaid(order) ? html`<a class="button go big" href=${payingPage('order', order.orderId)}>${words.payNow(money(order.total))}</a>` : nothing}
  </section>${comingBack(order)}`;
};

/** @param {Story} story */
const ended = ({ order, code }) => html`<section class="card">
  <h2 class="say">${common.states[stage(order)]}</h2>${accounts(({ endReason }) => endReason(order))}
  ${code ? html`<p><small>${codeFor(order)}</small><b class="digits">${inThrees(code)}</b></p>` : nothing}
  ${accounts(({ outcome }) => outcome(order))}${comingBack(order)}</section>
  ${order.onlyStoreId && !order.roundId && (order.state === 'unfulfilled' || (order.state === 'cancelled' && order.fault === 'store')) ? nextStore(({ nextStorePart }) => nextStorePart(order)) : nothing}`;

/** @param {ReturnType<typeof shownLines>[number]} line */
const lineRow = line => {
  const { name, sku, quantity, filled, substitute, look } = line;
  const { weightGrams, quantity: count } = filled ?? line;
  return html`<div><dt class="item">${picture(filled?.outcome === 'substituted' ? { name: filled.name } : { name, ...look })}<span>${filled?.outcome === 'substituted' ? html`<s>${name ?? sku}</s> ${filled.name ?? filled.sku}` : name ?? sku} ×&nbsp;${weightGrams ? weight(weightGrams) : count}${filled?.outcome === 'dropped' ? html` <b class="bad">${words.dropped}</b>` : filled?.outcome === 'reduced' ? html` <b class="bad">${words.fewer(quantity)}</b>` : nothing}
      ${substitute ? html`<br>${substitute.name ?? substitute.sku} × ${substitute.quantity}` : nothing}</span></dt>
    <dd>${money({ ...line.unitPrice, amount: lineTotal(line) })}</dd></div>`;
};

/** @param {Order} order */
const bill = order => html`<section class="card"><h2>${words.inside}</h2><dl class="bill items">${shownLines(order).map(lineRow)}
  ${order.deliveryFee.amount ? html`<div><dt>${words.delivery}</dt><dd>${money(order.deliveryFee)}</dd></div>` : nothing}
  <div class="sum"><dt>${words.total}</dt><dd>${money(order.total)}</dd></div></dl>
  ${order.programmeId && order.discount?.amount ? html`<p class="soft">${words.subsidised(money(order.discount))}</p>` : nothing}
  ${order.payment && !isOver(order) && !isUnpaid(order) ? html`<p class="soft">${words.methods[order.payment.method]}</p>` : nothing}</section>`;

/** @param {Order} order */
const wishes = ({ fulfilment, destination, recipient, delivery, locker }) => (fulfilment === 'delivery' && destination?.address ? html`<ul class="card list"><li>${icon(locker && locker.state !== 'at_door' ? 'box' : 'home')}<span class="grow"><b>${locker && locker.state !== 'at_door' ? locker.facilityName ?? words.locker : destination.address}</b>${recipient ? html`<small class="line">${recipient.name} · ${phone(recipient.phone)}${recipient.note ? ` · ${recipient.note}` : ''}</small>` : nothing}</span>
  ${!delivery || ['pending', 'assigned', 'at_pickup'].includes(delivery.state) ? html`<a class="button plain" href="#/wishes">${words.change}</a>` : nothing}</li></ul>` : nothing);

/** @param {string} id @returns {import('../shared/frame.js').View} */
export function oneView(id) {
  const told = story(id);
  const frame = { title: words.order, back: '/resident/order/', tab: /** @type {const} */ ('orders') };
  if (!told) {
    const failure = whyNot(`/v1/orders/${id}`);
    return { ...frame, content: failure ? failed(failure) : html`<div class="card late"><p class="ghost"></p><p class="ghost"></p></div>` };
  }
  const { order, entries } = told;
  const isDone = isOver(order);
  const news = accounts(({ changes }) => changes(order));
  const joined = order.roundId ? round(({ joinedPart }) => joinedPart(order)) : nothing;
  return {
    ...frame, title: order.number ? words.numbered(shortNumber(order)) : words.order, small: `${goods({ ...order, lines: shownLines(order) })} · ${money(order.total)}`,
    content: html`${aloud(voice => voice.ofOrder(goods(order), common.states[stage(order)], isDone ? 0 : due(order), order.payment?.status === 'due' ? order.total : undefined))}${isDone ? html`${ended(told)}${joined}${news}${afterSales(({ claimsPart, ratingPart }) => html`${claimsPart(order)}${ratingPart(order)}`)}${steps(order, entries)}` : html`${onTheWay(order)}${news}${coming(told)}${joined}`}`,
    aside: html`${isDone ? nothing : html`${steps(order, entries)}${wishes(order)}`}
      ${bill(order)}${afterSales(({ invoicePart, shopPart }) => html`${shopPart(order)}${invoicePart(order)}`)}${choice(({ storeChoice }) => storeChoice(order, known, 'card'))}
      ${isDone ? html`<div class="pair"><a class="button go" href="/resident/shop/?again=${id}#/basket">${words.again}</a>${(order.payment && !['released', 'refused'].includes(order.payment.status)) || (order.programmeId && order.state === 'completed') ? html`<a class="button" href="#/refund">${words.wrong}</a>` : nothing}</div>`
        : html`<a class="button" href="#/cancel">${words.cancel}</a>`}`,
  };
}
