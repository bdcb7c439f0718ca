/// When the order comes or is picked up: as soon as possible, or in a slot of the next seven days.
import { now } from '../../../shared/api.js';
import { redraw, html, nothing } from '../../../shared/render.js';
import { formatTime, localDate } from '../../../shared/i18n.js';
import { nameOf } from '../../../shared/names.js';
import { unserviceableText } from '../../orders.js';
import { cachedGet, withData } from '../../shared/cache.js';
import { dayLabel } from '../../shared/time-text.js';
import { basket, saveBasket, supplyOf } from '../basket.js';
import { nextGroup, orderLines, orderPoint } from '../groups/plan.js';
import { programmeFields } from '../programmes/allowances.js';
import { closeSheet, sheetWithClose } from '../sheets.js';
import { couponStoreField } from './coupon-choice.js';
import { quoteState } from './quote.js';
import { texts } from './texts.js';

/** @typedef {{start: string, end: string}} Slot */
/** @typedef {{asSoonAsPossible: boolean, slots: Slot[]}} Slots */

/** The day whose slots are listed. */
let shownDay = '';

/** Returns the API path of the time slots at the next order's store. */
function path() {
  const { onlyStoreId = nextGroup()?.storeId } = { ...programmeFields(), ...couponStoreField() };
  const packedFrom = Math.max(0, ...soldOutLines().map(line => Date.parse(supplyOf(line).soldOutUntil ?? '')));
  return `/v1/time-slots?lat=${orderPoint()?.lat}&lng=${orderPoint()?.lng}&fulfilment=${basket.fulfilment}${onlyStoreId ? `&onlyStoreId=${onlyStoreId}` : ''}${packedFrom ? `&packedFrom=${new Date(packedFrom).toISOString()}` : ''}`;
}

/** The order's lines that are sold out for today. */
const soldOutLines = () => orderLines().filter(line => Date.parse(supplyOf(line).soldOutUntil ?? '') > now());

/** @param {Slots} response */
const upcoming = ({ slots }) => slots.filter(slot => Date.parse(slot.start) > now());

/** @param {Slot} slot */
const hours = ({ start, end }) => `${formatTime(start)}–${formatTime(end)}`;

/**
 * Formats a slot, such as `Tomorrow 07:00–07:30`.
 * @param {Slot} slot
 */
export const slotName = slot => `${dayLabel(localDate(slot.start))} ${hours(slot)}`;

/** Whether the store cannot take this order for immediate delivery. */
export const isClosedNow = () => soldOutLines().length > 0 || cachedGet(path())?.asSoonAsPossible === false;

/** Why the store takes only scheduled orders now. */
export function closedText() {
  const soldOut = soldOutLines().map(line => nameOf(line));
  if (soldOut.length) return texts.soldOutToday(soldOut.join(' · '));
  const reason = cachedGet(path())?.noDeliveryReason;
  return reason === 'no_courier' ? unserviceableText(reason) : texts.closedNow;
}

/**
 * Whether the quote fails only because no courier and no store can deliver at that time.
 * @param {import('../../../types.js').Quote | null} quote
 */
export const hasNoCarrier = quote => quote?.reason === 'no_courier' || quote?.reason === 'outside_delivery_hours';

/**
 * Selects the earliest slot if the cart cannot be served now because the store is closed or goods are sold out for
 * today. If only couriers are missing, the buyer chooses between pickup and a slot.
 */
export function preselectSlot() {
  const { quote } = quoteState;
  const { window } = basket;
  const needsSlot =
    soldOutLines().length > 0 || (!window && quote?.serviceable === false && !hasNoCarrier(quote) && isClosedNow());
  const [first] = needsSlot ? upcoming(cachedGet(path()) ?? { slots: [] }) : [];
  if (!first || (window && Date.parse(window.start) >= Date.parse(first.start))) return;
  basket.window = first;
  saveBasket();
}

/** @param {Slot | null} slot */
function choose(slot) {
  basket.window = slot;
  shownDay = '';
  saveBasket();
  closeSheet();
}

/**
 * @param {Slot | null} slot
 * @param {string} text
 */
function slotButton(slot, text) {
  const isChosen = basket.window?.start === slot?.start;
  return html`<button
    class="${isChosen ? 'state' : ''} ${slot ? '' : 'across'}"
    aria-pressed=${String(isChosen)}
    @click=${() => choose(slot)}
  >
    ${text}
  </button>`;
}

/** @param {Slots} response */
function picker(response) {
  const slots = upcoming(response);
  const today = localDate(now());
  const isOpen = response.asSoonAsPossible && !soldOutLines().length;
  const days = [...new Set([...(isOpen ? [today] : []), ...slots.map(({ start }) => localDate(start))])];
  const day =
    [shownDay, basket.window ? localDate(basket.window.start) : ''].find(each => days.includes(each)) ?? days[0];
  if (!day) return html`<p class="note">${texts.noSlots}</p>`;
  return html`<div class="slots">
    <div role="group" aria-label=${texts.day}>
      ${days.map(
        each =>
          html`<button
            aria-pressed=${String(each === day)}
            @click=${() => {
              shownDay = each;
              redraw();
            }}
          >
            ${dayLabel(each)}
          </button>`,
      )}
    </div>
    <div role="group" aria-label=${dayLabel(day)}>
      ${day === today && isOpen ? slotButton(null, texts.asSoonAsPossible) : nothing}${slots
        .filter(({ start }) => localDate(start) === day)
        .map(slot => slotButton(slot, hours(slot)))}
    </div>
  </div>`;
}

export function timeSheet() {
  const title = basket.fulfilment === 'pickup' ? texts.pickupTime : texts.deliveryTime;
  return sheetWithClose(
    title,
    html`<h2>${title}</h2>
      ${withData(path(), picker)}`,
  );
}
