/// One order's page: the arrival time, the code, the progress, the goods and the price.
import { loading, redraw, html, icon, nothing } from '../../shared/render.js';
import { inLanguage } from '../../shared/names.js';
import { topDown } from '../../shared/top-down.js';
import { lazyView } from '../../shared/lazy.js';
import { formatEnd, unlessToday } from '../../shared/end-time.js';
import { formatCode, formatMoney, formatTime, commonTexts } from '../../shared/i18n.js';
import { allOf } from '../../shared/lists.js';
import { saveStored, loadStored } from '../offline.js';
import {
  countdown,
  expectedAt,
  goodsSummary,
  hasEnded,
  isUnpaid,
  pickupPlaceName,
  shortNumber,
  stageOf,
  stageText,
  isDeliveredByStore,
  etaText,
} from '../orders.js';
import { agentScript, me } from '../shared/frame.js';
import { errorNote, cachedGet, forget, loadErrorOf } from '../shared/cache.js';
import { payingPage } from '../shared/wallet.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').TimelineEntry} Entry */
/**
 * @typedef {{order: Order, entries: Entry[], code: string, path?: string}} TrackedOrder `path` is the code's URL, which
 *   changes with the place of the hand-over
 */

const sections = topDown();

/** The timeline, the recipient, the bill and the buttons. */
const detailParts = lazyView(
  () => import('./details.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** The store, the invoice, the rating and refund claims. */
const afterSales = lazyView(
  () => import('./after-sales/parts.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** Why this store got the order. */
const storeChoiceModule = lazyView(
  () => import('../../shared/store-choice/store-choice.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** Changes by the shop, and the money of an ended order. */
const moneyParts = lazyView(
  () => import('./money/parts.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** The refunds of an online payment. */
const checkouts = lazyView(
  () => import('../pay/notes.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** Suggests another store when no store accepted an order on its terms. */
const nextStore = lazyView(
  () => import('./money/next-store.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** The group buy that the order has joined. */
const round = lazyView(
  () => import('../round/joined.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** @param {Order} order */
const checkoutRefunds = ({ orderId, payment, updatedAt }) =>
  payment?.checkout
    ? checkouts(({ refundsOf }) => refundsOf(`/v1/orders/${orderId}`, `${updatedAt} ${payment.status}`))
    : nothing;

/**
 * The parts that only an active order needs.
 * @type {typeof import('./delivery-parts.js') | null}
 */
let deliveryParts = null;
let isRequested = false;

function loadDeliveryParts() {
  if (!isRequested) {
    isRequested = true;
    import('./delivery-parts.js').then(
      module => {
        deliveryParts = module;
        redraw();
      },
      () => {
        isRequested = false;
      },
    );
  }
  if (!deliveryParts) loading.uses++;
  return deliveryParts;
}

/**
 * Returns the URL of the code that the resident needs next.
 * @param {Order} order
 */
function codePath({ orderId, state, fulfilment, delivery, locker }) {
  // The API gives codes only to the resident.
  if (me.isAgent) return '';
  if (locker?.state === 'stored' && locker.holdId) return `/v1/cell-holds/${locker.holdId}/code`;
  if (state !== 'accepted' && state !== 'ready') return '';
  if (fulfilment === 'pickup') return `/v1/orders/${orderId}/pickup-code`;
  return delivery && !['returned', 'cancelled'].includes(delivery.state) && locker?.state !== 'held'
    ? `/v1/deliveries/${delivery.deliveryId}/recipient-code`
    : '';
}

/**
 * Returns the order's current data, or the stored copy when offline.
 * @param {string} id
 * @returns {TrackedOrder | null}
 */
function trackedOrder(id) {
  const storageName = `order ${id}`;
  /** @type {TrackedOrder | null} */
  const stored = loadStored(storageName);
  /** @type {Order | undefined} */
  const order = cachedGet(`/v1/orders/${id}`) ?? stored?.order;
  if (!order) return null;
  const path = codePath(order);
  if (stored?.path && stored.path !== path) forget(stored.path);
  /** @type {TrackedOrder} */
  const next = {
    order,
    entries: cachedGet(allOf(`/v1/orders/${id}/events`))?.items ?? stored?.entries ?? [],
    code: path
      ? (cachedGet(path)?.bagName ??
        cachedGet(path)?.code ??
        ((stored?.path ?? path) === path ? (stored?.code ?? '') : ''))
      : '',
    path,
  };
  if (JSON.stringify(next) !== JSON.stringify(stored)) saveStored(storageName, hasEnded(order) && !path ? null : next);
  return next;
}

/** @param {Order} order */
const codeLabel = order =>
  order.locker?.state === 'stored'
    ? `${commonTexts.codes.locker} · ${texts.codeForLocker(inLanguage(order.locker.facilityName, order.locker.facilitySecondName), order.locker.cell ?? '')}`
    : order.fulfilment === 'pickup'
      ? `${commonTexts.codes.collection} · ${(order.unattended ? texts.codeForMachine : texts.codeForStore)(pickupPlaceName(order))}`
      : `${commonTexts.codes.delivery} · ${isDeliveredByStore(order) ? texts.codeForStaff : texts.codeForCourier}`;

/**
 * @param {Order} order
 * @param {boolean} isAtDoor
 */
const amountDue = ({ payment, total }, isAtDoor) =>
  isAtDoor
    ? html`<p class="due note hot">
        ${icon('till')}<b class="grow">${payment?.method === 'cash' ? texts.payInCash : texts.payByCard}</b
        ><b class="cost">${formatMoney(total)}</b>
      </p>`
    : html`<p class="due row">${icon('till')}<b>${texts.haveReady(formatMoney(total))}</b></p>`;

/**
 * At a pickup point, the buyer gives a name instead of a code.
 * @param {Order} order
 * @param {string} name
 * @param {string} [directions]
 */
const bagPart = (order, name, directions) =>
  html`<p class="written"><small>${texts.giveName(pickupPlaceName(order))}</small><b class="say">${name}</b></p>
    ${directions ? html`<p class="row">${icon('pin')}<b class="grow">${directions}</b></p>` : nothing}`;

/** @param {TrackedOrder} tracked */
const activeCard = ({ order, entries, code, path }) => {
  const isAtDoor = stageOf(order) === 'atDoor';
  const arrivedAt = isAtDoor && entries.filter(({ type }) => type === 'delivery.at_dropoff').pop()?.at;
  const countdownView = isAtDoor ? (deliveryParts?.doorDial(order) ?? nothing) : countdown(order);
  const collectBy = order.fulfilment === 'pickup' && path && cachedGet(path)?.collectBy;
  return html`<section class="card ${countdownView ? 'now' : 'warn'} ${isAtDoor ? 'at-door' : ''}">
      <header class=${countdownView ? 'head' : ''}>
        <p class="soft" role="status">
          ${order.unattended ? texts.machine : stageText(order)}${arrivedAt ? ` · ${formatTime(arrivedAt)}` : ''}
        </p>
        <h2 class="say">${order.unattended ? texts.collectAtMachine : etaText(order)}</h2>
        ${countdownView}
      </header>
      ${!code && pickupPlaceName(order) ? html`<p class="row">${icon('pin')}<b>${pickupPlaceName(order)}</b></p>` : nothing}
      ${
        code && order.pickupPlace?.pickupPointId
          ? bagPart(order, code, path && cachedGet(path)?.directions)
          : code
            ? html`<p><small>${codeLabel(order)}</small><b class="digits">${formatCode(code)}</b></p>`
            : me.isAgent
              ? html`<p class="soft">${texts.codeElsewhere(me.name)}</p>`
              : nothing
      }
      ${order.payment?.status === 'due' ? amountDue(order, isAtDoor) : nothing}
      ${isAtDoor ? deliveryParts?.waitingNote(order) : nothing}
      ${stageOf(order) === 'returning' && code ? html`<p>${texts.notTooLate}</p>` : nothing}
      ${stageOf(order) === 'returning' ? moneyParts(({ returningPart }) => returningPart(order, entries, path && cachedGet(path)?.courierPhone)) : nothing}
      ${collectBy ? html`<p class="soft">${(order.unattended ? texts.atMachine : order.pickupPlace && !order.pickupPlace.storeId ? texts.collectThereBy : texts.collectBy)(formatEnd(collectBy, unlessToday))}</p>` : nothing}
      ${order.ageRestricted ? html`<p class="row">${icon('user')}<span>${texts.showId}</span></p>` : nothing}
      ${
        isUnpaid(order)
          ? html`<a class="button go big" href=${payingPage('order', order.orderId)}
              >${texts.payNow(formatMoney(order.total))}</a
            >`
          : nothing
      }
    </section>
    ${checkoutRefunds(order)}`;
};

/** @param {TrackedOrder} tracked */
const endedCard = ({ order, entries, code }) =>
  html`<section class="card">
      <h2 class="say">${stageText(order)}</h2>
      ${moneyParts(({ endReason }) => endReason(order, entries))}
      ${code ? html`<p><small>${codeLabel(order)}</small><b class="digits">${formatCode(code)}</b></p>` : nothing}
      ${moneyParts(({ outcome }) => outcome(order))}${checkoutRefunds(order)}
    </section>
    ${
      (order.onlyStoreId || (order.nextStore && !order.platformId)) &&
      !order.roundId &&
      (order.state === 'unfulfilled' || (order.state === 'cancelled' && order.fault === 'store'))
        ? nextStore(({ nextStorePart }) => nextStorePart(order))
        : nothing
    }`;

/**
 * Leads to the checkout of the lines that this order left in the cart.
 * @param {string} id
 */
function restOfCart(id) {
  const cart = loadStored(`basket ${me.id}`);
  return cart?.afterOrderId === id && cart.lines.length
    ? html`<section class="card">
        <p><b>${texts.restInCart}</b></p>
        <a class="button go" href="/resident/shop/#/basket">${texts.orderRest}</a>
      </section>`
    : nothing;
}

/** @param {Order} order */
const movedNote = order =>
  order.pickupPlace?.changedAt
    ? html`<p class="note hot" role="status">
        ${icon('pin')}<span>${texts.pickupMoved(pickupPlaceName(order))}</span>
      </p>`
    : nothing;

/**
 * A decision comes first, then the time, the code and the amount. They must stay on a phone's first screen.
 * @param {TrackedOrder} tracked
 * @returns {(() => unknown)[]}
 */
function activeSections(tracked) {
  const { order, entries, code } = tracked;
  const isPostponed = entries.some(({ reason }) => reason === 'round_postponed');
  const top = () =>
    html`${isPostponed ? html`<p class="note hot">${icon('clock')}<span>${texts.handoverPostponed}</span></p>` : nothing}${movedNote(order)}${loadDeliveryParts()?.lockerChoiceCard(order)}${loadDeliveryParts()?.noCourierCard(order)}${activeCard(tracked)}`;
  // A known code does not wait for anything else, because the connection at the door may be poor.
  const atOnce = code && stageOf(order) !== 'noCourier' && top();
  return [
    () => atOnce || (trackedOrder(order.orderId) && top()),
    () =>
      html`${restOfCart(order.orderId)}${loadDeliveryParts()?.slowStoreNote(order, entries)}${loadDeliveryParts()?.carrierAndMap(order)}${changeNotes(tracked)}${joinedRound(order)}`,
  ];
}

/** @param {TrackedOrder} tracked */
const changeNotes = ({ order, entries }) => moneyParts(({ changes }) => changes(order, entries));

/** @param {Order} order */
const joinedRound = order => (order.roundId ? round(({ joinedPart }) => joinedPart(order)) : nothing);

/**
 * @param {TrackedOrder} tracked
 * @returns {(() => unknown)[]}
 */
const endedSections = tracked => [
  () => html`${endedCard(tracked)}${joinedRound(tracked.order)}${changeNotes(tracked)}`,
  () => afterSales(({ claimsPart, ratingPart }) => html`${claimsPart(tracked.order)}${ratingPart(tracked.order)}`),
];

/**
 * @param {string} id
 * @returns {import('../shared/frame.js').View}
 */
export function trackingView(id) {
  const tracked = trackedOrder(id);
  const frame = { title: texts.order, back: '/resident/order/', tab: /** @type {const} */ ('orders') };
  if (!tracked) {
    const failure = loadErrorOf(`/v1/orders/${id}`);
    return {
      ...frame,
      content: failure
        ? errorNote(failure)
        : html`<div class="card late">
            <p class="ghost"></p>
            <p class="ghost"></p>
          </div>`,
    };
  }
  const { order, entries } = tracked;
  const isDone = hasEnded(order);
  moneyParts(({ markRead }) => {
    markRead(id);
    return nothing;
  });
  const [top, middle, steps, ...details] = sections(
    ...(isDone ? endedSections(tracked) : activeSections(tracked)),
    () => trackedOrder(id) && detailParts(({ timeline }) => timeline(order, entries)),
    () =>
      isDone
        ? nothing
        : html`${detailParts(({ recipientCard }) => recipientCard(order))}${deliveryParts?.trackingLinkCard(order)}`,
    () => detailParts(({ bill }) => bill(order)),
    () => afterSales(({ invoicePart, shopPart }) => html`${shopPart(order)}${invoicePart(order)}`),
    () =>
      html`${storeChoiceModule(({ storeChoice }) => storeChoice(order, cachedGet, 'card'))}${detailParts(({ actions }) => actions(order))}`,
  );
  return {
    ...frame,
    title: order.number ? texts.numbered(shortNumber(order)) : texts.order,
    subtitle: `${goodsSummary(order)} · ${formatMoney(order.total)}`,
    content: html`${agentScript(voice =>
      voice.orderScript(
        goodsSummary(order),
        stageText(order),
        isDone ? 0 : expectedAt(order),
        order.payment?.status === 'due' ? order.total : undefined,
      ),
    )}${top}${middle}${isDone ? steps : nothing}`,
    aside: html`${isDone ? nothing : steps}${details}`,
  };
}
