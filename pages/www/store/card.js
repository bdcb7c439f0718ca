/// The parts that the board's cards share.
import { requestJson } from '../shared/api.js';
import { isRunning, runAction } from '../shared/forms.js';
import { redraw, html, icon, nothing, showToast } from '../shared/render.js';
import { lazyView, queueImport } from '../shared/lazy.js';
import { formatCode, errorMessage, commonTexts } from '../shared/i18n.js';
import { scheduledText } from './offers.js';
import { printTicket } from './printing.js';
import { codeOf, isOverdue, reissueCode, secondsTo, seesDeliveries, storeState } from './store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Offer} Offer */
/** @typedef {import('../types.js').Delivery} Delivery */

/** @type {typeof import('./goods/sheets.js') | null} */
export let sheets = null;
/** @param {(module: NonNullable<typeof sheets>) => unknown} work */
export const withSheets = work =>
  queueImport(() => import('./goods/sheets.js')).then(
    module => work((sheets = module)),
    failure => showToast(errorMessage(failure)),
  );

/**
 * Whether the buyer wants an invoice. It is read again in each state, because the buyer may ask later.
 * @type {Map<string, {state: string, isWanted: boolean}>}
 */
const invoices = new Map();

/** @param {Offer} offer */
function wantsInvoice({ orderId, state }) {
  const cached = invoices.get(orderId);
  if (state !== 'open' && cached?.state !== state) {
    const next = { state, isWanted: Boolean(cached?.isWanted) };
    invoices.set(orderId, next);
    requestJson('GET', `/v1/orders/${orderId}/invoice`).then(
      invoice => {
        next.isWanted = Boolean(invoice);
        redraw();
      },
      () => {},
    );
  }
  return cached?.isWanted;
}

/**
 * The badges of an order: scheduled, pickup, age-restricted, invoice.
 * @param {Offer} offer
 * @param {unknown} [more]
 */
export const offerBadges = (offer, more) =>
  html`<p class="row wrap marks">
    ${more} ${offer.window ? html`<span class="chip hot">${scheduledText(offer.window)}</span>` : nothing}
    ${
      offer.fulfilment === 'pickup' && offer.state !== 'ready'
        ? html`<span class="chip">${texts.forCollection}</span>`
        : nothing
    }
    ${offer.storeDelivers && offer.state === 'open' ? html`<span class="chip hot">${texts.youDeliver}</span>` : nothing}
    ${offer.ageRestricted ? html`<span class="chip hot">${texts.ageRestricted}</span>` : nothing}
    ${wantsInvoice(offer) ? html`<span class="chip">${texts.invoiceWanted}</span>` : nothing}
  </p>`;

const unlisted = lazyView(
  () => import('./unlisted/summary.js'),
  () => html``,
);

/**
 * Describes an order for which the store only called a courier; undefined for any other.
 * @param {Offer} offer
 */
export const courierOnlySummary = offer =>
  offer.kind === 'counter' && offer.lines.every(line => line.sku === 'yike:unlisted')
    ? unlisted(module => module.summary(offer))
    : undefined;

const ownDelivery = lazyView(
  () => import('./deliver/deliver.js'),
  () => html``,
);

/** @param {Delivery | undefined} delivery */
export function courierState(delivery) {
  if (!storeState.hasDeliveries) return nothing;
  if (delivery?.handledBy) return ownDelivery(module => module.chip());
  if (delivery?.state === 'at_pickup') return html`<span class="chip hot">${texts.courierHere}</span>`;
  if (isOverdue(delivery)) return html`<span class="chip hot">${texts.noCourier}</span>`;
  if (delivery?.courierNearby) return html`<span class="chip">${texts.courierNearby}</span>`;
  return html`<span class="chip"
    >${
      delivery?.pickupEta
        ? texts.courierIn(Math.max(1, Math.round(secondsTo(delivery.pickupEta) / 60)))
        : texts.courierSought
    }</span
  >`;
}

/**
 * The code that the courier enters at the store, and the buttons of a store that can deliver itself.
 * @param {Pick<Offer, 'orderId' | 'fulfilment' | 'storeDelivers'>} offer
 * @param {string} size the CSS class that sets the code's size
 */
export function bagCodeView({ orderId, fulfilment, storeDelivers }, size) {
  if (fulfilment === 'pickup' || !seesDeliveries()) return nothing;
  const delivery = storeState.deliveries.get(orderId);
  const mayDeliver = isOverdue(delivery) || (storeState.profile?.ownDelivery ?? 'never') !== 'never';
  const buttons =
    delivery && storeState.isStaff && (delivery.ownDelivery || delivery.handledBy || (mayDeliver && !delivery.cell))
      ? ownDelivery(module => module.buttons(delivery))
      : nothing;
  if (delivery ? delivery.handledBy : storeDelivers) return buttons;
  const code = codeOf(delivery);
  const name = delivery?.state === 'returning' ? commonTexts.codes.return : commonTexts.codes.bag;
  if (delivery && code?.locked)
    return html`<button
        class="hot"
        ?disabled=${isRunning(orderId)}
        @click=${() => runAction(orderId, () => reissueCode(delivery))}
      >
        ${texts.newCode(name)}</button
      >${buttons}`;
  return html`<p class="grow">
      <small>${name}</small
      ><b class="digits ${size}">${code ? formatCode(code.code) : html`<span class="faint">··· ···</span>`}</b>
    </p>
    ${buttons}`;
}

/** @typedef {{ask: (offer: Offer) => unknown, view: () => unknown}} OrderDialog */

/** @type {OrderDialog | undefined} */
let dialog;
export const orderDialog = () => dialog?.view() ?? nothing;

/**
 * @param {Offer} offer
 * @param {string} label
 * @param {() => Promise<OrderDialog>} load
 */
const dialogButton = (offer, label, load) =>
  html`<button class="plain" @click=${() => runAction(label, async () => (dialog = await load()).ask(offer))}>
    ${label}
  </button>`;

/**
 * The buttons that change or cancel an accepted order.
 * @param {Offer | undefined} offer
 */
export const orderButtons = offer =>
  offer && storeState.servesOrders
    ? [
        offer.kind === 'counter' && offer.fulfilment !== 'pickup'
          ? dialogButton(offer, texts.changeOrder, () => queueImport(() => import('./change/change.js')))
          : nothing,
        dialogButton(offer, texts.cancel, () => queueImport(() => import('./cancel/cancel.js'))),
      ]
    : nothing;

/** @param {Offer} offer */
const printButton = offer =>
  html`<button class="plain" ?disabled=${isRunning(`print ${offer.id}`)} @click=${() => printTicket(offer)}>
    ${texts.printTicket}
  </button>`;

/** The offer whose card shows its rare actions. */
let expandedId = '';

/** @param {string} id */
function expand(id) {
  expandedId = id;
  redraw();
}

/**
 * The end of an accepted order's card: its next step, and the other actions under More.
 * @param {Offer} offer
 * @param {unknown} nextStep
 */
export function cardActions(offer, nextStep) {
  const isExpanded = expandedId === offer.id;
  const delivery = storeState.deliveries.get(offer.orderId);
  return html`<div class="row wrap next-step">
      ${nextStep}<button
        class="plain push"
        aria-expanded=${isExpanded}
        @click=${() => expand(isExpanded ? '' : offer.id)}
      >
        ${texts.more}${icon('down')}
      </button>
    </div>
    ${
      isExpanded
        ? html`<div class="rare-actions" @click=${() => expand('')}>
            ${offer.state === 'accepted' && offer.lines.some(line => line.substitution === 'allowed') ? html`<a class="button plain" href="#/part/${offer.id}">${texts.somethingMissing}</a>` : nothing}
            ${printButton(offer)}${delivery?.handledBy && storeState.isStaff ? ownDelivery(module => module.callCourierButton(delivery)) : nothing}${orderButtons(offer)}
          </div>`
        : nothing
    }`;
}
