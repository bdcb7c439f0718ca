/// The board's third column: packed orders, bags that come back, and orders that were cancelled.
import { isRunning, runAction } from '../shared/forms.js';
import { html, nothing, redraw, showToast } from '../shared/render.js';
import { lazyView, queueImport } from '../shared/lazy.js';
import { errorMessage, commonTexts } from '../shared/i18n.js';
import {
  bagCodeView,
  cardActions,
  courierOnlySummary,
  orderButtons,
  courierState,
  offerBadges,
  withSheets,
} from './card.js';
import { awaited, dueText, inState, pieces, titleOf } from './offers.js';
import {
  dismissCancelled,
  isOverdue,
  lineName,
  seesDeliveries,
  sendAgain,
  storeState,
  confirmReturn,
} from './store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Offer} Offer */
/** @typedef {import('../types.js').Delivery} Delivery */

/** @type {typeof import('./hand-over/hand-over.js') | null} */
let handOver = null;
/** @param {(module: NonNullable<typeof handOver>) => unknown} work */
const withHandOver = work =>
  queueImport(() => import('./hand-over/hand-over.js')).then(
    module => work((handOver = module)),
    failure => showToast(errorMessage(failure)),
  );
export const handOverSheet = () => handOver?.view();

/** @param {Offer} offer */
const deliveryState = offer => storeState.deliveries.get(offer.orderId)?.state ?? '';

export const waitingOffers = () =>
  inState('ready').filter(
    offer => offer.fulfilment === 'pickup' || ['', 'pending', 'assigned', 'at_pickup'].includes(deliveryState(offer)),
  );

/** @param {SubmitEvent} event */
function findByCode(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.currentTarget);
  const code = String(new FormData(form).get('code'));
  form.reset();
  withHandOver(module => module.openByCode(code));
}

/** The form that finds a pickup order by the buyer's collection code. */
export const codeForm = () =>
  storeState.servesOrders && [...inState('accepted'), ...inState('ready')].some(offer => offer.fulfilment === 'pickup')
    ? html`<form class="find" @submit=${findByCode}>
        <input
          name="code"
          inputmode="numeric"
          pattern="[0-9]{6}"
          maxlength="6"
          required
          autocomplete="off"
          aria-label=${commonTexts.codes.collection}
          placeholder=${commonTexts.codes.collection}
        />
        <button class="plain">${texts.findOrder}</button>
      </form>`
    : nothing;

/** @param {Offer} offer */
export function waitingCard(offer) {
  const delivery = storeState.deliveries.get(offer.orderId);
  const isPickup = offer.fulfilment === 'pickup';
  const pickupText =
    isPickup || !seesDeliveries() ? dueText(offer) : delivery?.courierName && texts.courier(delivery.courierName);
  const summary = courierOnlySummary(offer);
  const isStranded = !isPickup && delivery && isOverdue(delivery);
  return html`<article class="card ${isStranded ? 'warn' : ''}" aria-labelledby="ready-${offer.id}">
    <header class="row wrap">
      <h3 class="no grow" id="ready-${offer.id}">${titleOf(offer)}</h3>
      ${isPickup ? html`<span class="chip">${texts.forCollection}</span>` : courierState(delivery)}
    </header>
    <p>
      ${[pickupText, !summary && commonTexts.pieces(pieces(offer.acceptedLines ?? offer.lines))].filter(Boolean).join(' · ')}
    </p>
    ${summary}${offerBadges(offer)}${isStranded ? html`<p class="hot" role="alert">${texts.noCourierHelp}</p>` : nothing}${bagCodeView(offer, 'mid')}
    ${
      isStranded && !awaited.has(delivery.deliveryId)
        ? html`<button
            @click=${() => {
              awaited.add(delivery.deliveryId);
              redraw();
            }}
          >
            ${texts.keepWaiting}
          </button>`
        : nothing
    }
    ${cardActions(offer, isPickup && storeState.servesOrders ? html`<button class="go" @click=${() => withHandOver(module => module.openFor(offer))}>${texts.handOver}</button>` : nothing)}
  </article>`;
}

/** The bags that couriers have taken, which the store can still call back. */
export function withCouriers() {
  const out = inState('ready').filter(
    offer =>
      ['picked_up', 'at_dropoff'].includes(deliveryState(offer)) &&
      !storeState.deliveries.get(offer.orderId)?.handledBy,
  );
  return out.length && storeState.servesOrders
    ? html`<details class="card">
        <summary>${texts.withCourier(out.length)}</summary>
        <ul class="list">
          ${out.map(offer => html`<li><b class="grow">${titleOf(offer)}</b>${orderButtons(offer)}</li>`)}
        </ul>
      </details>`
    : nothing;
}

/**
 * @param {string} title
 * @param {string} text
 * @param {unknown} more
 */
const notice = (title, text, more) =>
  html`<article class="card warn">
    <h3 class="no">${title}</h3>
    <p class="hot"><b>${text}</b></p>
    ${more}
  </article>`;

const endings = lazyView(
  () => import('./changes/endings.js'),
  () => /** @type {unknown} */ (nothing),
);

/** @param {Offer} offer */
const contents = offer =>
  html`${offer.number ? endings(module => module.endingLines(offer)) : nothing}
    <p class="soft">
      ${(offer.acceptedLines ?? offer.lines)
        .filter(line => line.quantity)
        .map(lineName)
        .join(commonTexts.comma)}
    </p>`;

/** @param {Delivery} delivery */
const returningCard = delivery =>
  notice(
    delivery.number ? `#${delivery.number}` : texts.tabs.orders,
    texts.comesBack,
    html`${endings(module => module.reasonLine(delivery.reason))}${bagCodeView({ orderId: delivery.orderId, fulfilment: 'delivery' }, 'mid')}
      ${
        delivery.canSendAgain
          ? html`<button
                class="go"
                ?disabled=${isRunning(delivery.deliveryId)}
                @click=${() => runAction(delivery.deliveryId, () => sendAgain(delivery))}
              >
                ${texts.sendAgain}
              </button>
              ${delivery.fault === 'resident' && !delivery.handledBy ? html`<p class="soft">${texts.firstTripIsYours}</p>` : nothing}`
          : nothing
      }
      <button
        ?disabled=${isRunning(delivery.deliveryId)}
        @click=${() => runAction(delivery.deliveryId, () => confirmReturn(delivery))}
      >
        ${texts.gotIt}
      </button>`,
  );

/** @param {Offer} offer */
const returnedCard = offer =>
  notice(
    titleOf(offer),
    texts.cameBack,
    html`${contents(offer)}<button @click=${() => withSheets(module => module.askRestock(offer))}>
        ${texts.restock}
      </button>`,
  );

/** @param {Offer} offer */
const cancelledCard = offer =>
  notice(
    titleOf(offer),
    offer.state === 'expired'
      ? texts.nobodyAnswered[offer.orderOutcome ?? 'unknown']
      : offer.state === 'released'
        ? texts.putItBack
        : texts.calledOff,
    html`${contents(offer)}<button @click=${() => dismissCancelled(offer)}>${commonTexts.seen}</button>`,
  );

/** @param {Offer} offer */
const isMissed = offer => offer.state === 'expired';

/** The orders that were not accepted in time. They belong with the new orders, because nothing was packed. */
export const missedNotices = () => storeState.gone.filter(isMissed).map(cancelledCard);

export function notices() {
  const returning = [...storeState.deliveries.values()].filter(delivery => delivery.state === 'returning');
  // A bag that is still out is listed as returning, and can be restocked once it is back.
  const isInStore = (/** @type {Offer} */ offer) =>
    !['picked_up', 'at_dropoff', 'returning'].includes(deliveryState(offer));
  return [
    ...returning.map(returningCard),
    ...storeState.returned.filter(isInStore).map(returnedCard),
    ...storeState.gone.filter(offer => !isMissed(offer) && deliveryState(offer) !== 'returning').map(cancelledCard),
  ];
}
