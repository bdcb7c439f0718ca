/// The third step: the summary and the payment. One tap holds the slot and books it.
import { ApiError, newIdempotencyKey, requestWithRetry } from '../../../shared/api.js';
import { redraw, html, icon, nothing, showToast } from '../../../shared/render.js';
import { readPhone } from '../../../shared/phone.js';
import { errorMessage } from '../../../shared/i18n.js';
import { loadStored } from '../../offline.js';
import { consentNote, recordConsent } from '../../shared/consent.js';
import { textField } from '../../shared/form.js';
import { goTo, me } from '../../shared/frame.js';
import { refresh } from '../../shared/cache.js';
import { photoField } from '../../shared/photos.js';
import { setHome } from '../../shared/place.js';
import { dayAndSpan } from '../../shared/time-text.js';
import { linesList, standingText } from './amounts.js';
import { cancellationText } from './cancellation.js';
import {
  album,
  chosenItems,
  chosenSlot,
  clearDraft,
  conditionMatters,
  contactName,
  forgetStoredDraft,
  knownPhone,
  pickupDraft,
  pickupPlace,
  requestedItems,
  requote,
  standing,
  updateDraft,
} from './draft.js';
import { cachePickup, confirmPickup, leaveForCheckout, paymentChoice, possiblePayment } from './payment.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').PickupQuote} Quote */

let isNoteOpen = false;

/** Whether the crew has no number to call unless the resident types one here. */
const asksForPhone = () => Boolean(me.id) && !knownPhone();

/**
 * A number is required if the crew must get in. An agent may be helping a resident who has no phone.
 * @returns {import('./form.js').OpenQuestion | undefined}
 */
export const openContactQuestion = () =>
  asksForPhone() && !me.isAgent && standing().where !== 'kerbside' && !pickupDraft().phone?.trim()
    ? { text: texts.typePhone, field: '[type=tel]' }
    : undefined;

/**
 * Returns the same key for the same request, so that a second tap after a reload books no second pickup.
 * @param {object} body
 */
function keyFor(body) {
  const request = JSON.stringify(body);
  if (pickupDraft().sent?.request !== request) updateDraft({ sent: { request, key: newIdempotencyKey() } });
  return pickupDraft().sent?.key;
}

/**
 * @param {{payment: string, maxPrice: Quote['price'], minCredit: Quote['credit']}} [confirm] books it at once
 * @returns {Promise<import('../../../types.js').Pickup>}
 */
async function requestPickup(confirm) {
  const { slotId, note, photoIds, phone } = pickupDraft();
  const place = pickupPlace();
  const body = {
    place: place?.point,
    address: place?.address,
    standing: { ...standing(), note: note.trim() || undefined },
    items: requestedItems(),
    slotId,
    contact: contactName().trim().slice(0, 80) || undefined,
    phone: phone?.trim() ? await readPhone(phone) : knownPhone() || undefined,
    photoIds,
    confirm,
    ...me.bodyFields,
  };
  try {
    return await requestWithRetry('POST', '/v1/pickups', body, { key: keyFor(body) });
  } catch (failure) {
    if (failure instanceof ApiError && /^(slot_|item_unknown|no_crew_)/.test(failure.code)) {
      // With the new lists, the form returns to the step whose answer is no longer on offer.
      showToast(errorMessage(failure));
      await refresh('/v1/pickup-');
      requote();
    }
    throw failure;
  }
}

/**
 * Books the pickup in one request, so that leaving the page loses nothing. Only a payment online needs a second one.
 * The pickup stays held, to be confirmed on its page, if its terms are worse than the ones shown, if the confirmation
 * fails, or if an agent must first read it to the resident.
 * @param {Quote} shown
 */
export async function book(shown) {
  const payment = possiblePayment(pickupDraft().payment, shown.price);
  const place = pickupPlace();
  await recordConsent();
  const isAtOnce = !me.isAgent && payment !== 'provider';
  const held = await requestPickup(isAtOnce ? { payment, maxPrice: shown.price, minCredit: shown.credit } : undefined);
  const isWorse = held.price.amount > shown.price.amount || held.credit.amount < shown.credit.amount;
  if (place && !loadStored('home')) setHome(place);
  cachePickup(held);
  // A reload during the confirmation must not offer to hold a second slot.
  forgetStoredDraft();
  let pickup = held;
  if (isWorse) showToast(texts.priceChanged);
  // For a refused booking, this request returns the reason.
  else if (!me.isAgent && held.state === 'held')
    pickup = await confirmPickup(held, payment).catch(failure => {
      showToast(errorMessage(failure));
      return held;
    });
  clearDraft();
  isNoteOpen = false;
  goTo(`pickup/${held.pickupId}`, true);
  leaveForCheckout(pickup);
}

/** @param {Quote} quote */
function cancellationNote({ price }) {
  const slot = chosenSlot();
  if (!slot || !price.amount) return nothing;
  const inAdvance = possiblePayment(pickupDraft().payment, price) === 'at_door' ? 0 : price.amount;
  const lateFee = { ...price, amount: Math.round((inAdvance * (slot.lateFeePercent ?? 0)) / 100) };
  return html`<small class="centred"
    >${cancellationText(slot.window.start, slot.freeCancellationUntil, lateFee)}</small
  >`;
}

function extras() {
  const { note } = pickupDraft();
  return html`${
      note || isNoteOpen
        ? textField(
            texts.note,
            note,
            next => {
              isNoteOpen = true;
              updateDraft({ note: next });
            },
            { placeholder: texts.noteExample },
          )
        : nothing
    }
    <div class="extras">
      ${me.id ? photoField(album, () => updateDraft({ photoIds: album.photos.map(photo => photo.id) })) : nothing}${
        note || isNoteOpen
          ? nothing
          : html`<button
              type="button"
              @click=${() => {
                isNoteOpen = true;
                redraw();
                queueMicrotask(() =>
                  /** @type {HTMLElement | null} */ (document.querySelector('.field [type=text]'))?.focus(),
                );
              }}
            >
              ${icon('help')}${texts.addNote}
            </button>`
      }
    </div>`;
}

/** @param {Quote} quote */
export function reviewStep(quote) {
  const slot = chosenSlot();
  const { phone = '', payment } = pickupDraft();
  const lines = quote.lines.map(line => {
    const item = chosenItems().find(each => each.item.code === line.code)?.item;
    return {
      ...line,
      picture: item?.picture,
      detail: item && conditionMatters(item) ? texts.conditions[line.condition] : '',
    };
  });
  return html`<section class="card tight">
      <div class="title">
        <h2>${slot ? dayAndSpan(slot.window.start, slot.window.end) : texts.chooseTime}</h2>
        <a href="#/fetch/where">${texts.change}</a>
      </div>
      <small>${pickupPlace()?.address} · ${standingText(standing())}</small>
      ${linesList(lines, quote.carrying, standing())}
    </section>
    ${
      asksForPhone()
        ? html`<section class="card snug">
            ${textField(texts.phoneForCrew, phone, next => updateDraft({ phone: next }), { type: 'tel', maxLength: 30, autocomplete: 'tel' })}<small
              >${texts.phoneWhy}</small
            >
          </section>`
        : nothing
    }${paymentChoice(quote.price, possiblePayment(payment, quote.price), next => updateDraft({ payment: next }))}${extras()}${cancellationNote(quote)}${consentNote()}`;
}
