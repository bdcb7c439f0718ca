/// The store's way out of an accepted order: cancelling it, or passing it to the next store.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { commonTexts, errorMessage, formatMoney } from '../../shared/i18n.js';
import { html, modal, nothing, redraw } from '../../shared/render.js';
import { goodsTexts } from '../goods/texts.js';
import { titleOf } from '../offers.js';
import { lineName, readDeliveries, replaceOffer } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Offer} Offer */
/** @typedef {keyof typeof texts.reasons} Reason */
/**
 * @typedef {{
 *   offer: Offer,
 *   reason: Reason,
 *   soldOut: Set<number>,
 *   order?: import('../../types.js').Order,
 *   terms?: import('../../types.js').CancellationTerms,
 *   error?: string,
 * }} Cancelling `soldOut` has the numbers of the ticked lines
 */

const STORE_REASONS = /** @type {const} */ (['store_too_busy', 'item_sold_out', 'store_closed', 'other']);
const COUNTER_REASONS = /** @type {const} */ (['ordered_by_mistake', 'changed_mind', 'item_sold_out', 'other']);

/** @type {Cancelling | null} */
let current = null;

/** @param {Offer} offer */
const reasonsFor = offer => (offer.kind === 'counter' ? COUNTER_REASONS : STORE_REASONS);

/**
 * The goods in the bag. A line with a substitute can have two names.
 * @param {Offer} offer
 */
function namesByLine({ acceptedLines, lines }) {
  /** @type {Map<number, string[]>} */
  const names = new Map();
  for (const part of acceptedLines ?? lines)
    if (part.quantity) names.set(part.line, [...(names.get(part.line) ?? []), lineName(part)]);
  return names;
}

/**
 * Opens the dialog, or shows the terms of another reason.
 * @param {Offer} offer
 * @param {Reason} [reason]
 */
export async function ask(offer, reason = reasonsFor(offer)[0]) {
  const before = current?.offer.id === offer.id ? current : undefined;
  const lines = [...namesByLine(offer).keys()];
  const soldOut = before?.soldOut ?? new Set(lines.length === 1 ? lines : []);
  /** @type {Cancelling} */
  const next = { offer, reason, soldOut, order: before?.order };
  current = next;
  redraw();
  try {
    [next.order, next.terms] = await Promise.all([
      requestJson('GET', `/v1/orders/${offer.orderId}`),
      requestJson('GET', `/v1/orders/${offer.orderId}/cancellation-terms?reason=${reason}`),
    ]);
  } catch (failure) {
    next.error = errorMessage(failure);
  }
  redraw();
}

function close() {
  current = null;
  redraw();
}

/**
 * @param {Cancelling} cancelling
 * @param {() => Promise<unknown>} send
 * @param {Offer['state']} state the offer's state afterwards
 * @param {string} successText
 */
const end = ({ offer, reason }, send, state, successText) =>
  runAction(
    'cancel order',
    async () => {
      try {
        await send();
      } catch (failure) {
        // The bag may have left in the meantime, which changes the terms.
        ask(offer, reason);
        throw failure;
      }
      current = null;
      replaceOffer({ ...offer, state });
      readDeliveries().catch(() => {});
    },
    successText,
  );

/** @param {Cancelling} cancelling */
function cost({ order, terms }) {
  if (!order || !terms) return html`<p class="ghost"></p>`;
  if (!terms.allowed) return html`<p>${texts.ended}</p>`;
  const hasLeft = ['picked_up', 'at_dropoff', 'returning'].includes(order.delivery?.state ?? '');
  const byCarrier = order.delivery?.handledBy ? texts.bringBack : texts.tripIsYours;
  // The customer also paid for items that went missing since, which the terms no longer count.
  const owed = order.payment?.paidAlready ? (order.payment.collected?.amount ?? 0) - terms.fee.amount : 0;
  return html`<p>${terms.fee.amount ? texts.customerPays(formatMoney(terms.fee)) : hasLeft ? byCarrier : texts.free}</p>
    ${owed > 0 ? html`<p class="note hot"><span>${texts.payBack(formatMoney({ ...terms.fee, amount: owed }))}</span></p>` : nothing}`;
}

/** @param {Cancelling} cancelling */
const soldOutChoice = ({ offer, soldOut }) =>
  html`<fieldset>
    <legend>${goodsTexts.whatIsSoldOut}</legend>
    ${[...namesByLine(offer)].map(
      ([line, names]) =>
        html`<label class="tick"
          ><input
            type="checkbox"
            .checked=${soldOut.has(line)}
            @change=${() => {
              if (!soldOut.delete(line)) soldOut.add(line);
              redraw();
            }}
          /><span>${names.join(commonTexts.comma)}</span></label
        >`,
    )}
    <p class="soft">${goodsTexts.goesOffSale}</p>
  </fieldset>`;

export function view() {
  if (!current) return nothing;
  const cancelling = current;
  const { offer, reason, order, terms, error } = cancelling;
  const lines = reason === 'item_sold_out' ? [...cancelling.soldOut] : undefined;
  const isDisabled = !terms?.allowed || lines?.length === 0 || isRunning('cancel order');
  const passOn = () => requestWithRetry('POST', `/v1/orders/${offer.orderId}/pass-on`, { reason, lines });
  const cancel = () =>
    requestWithRetry('POST', `/v1/orders/${offer.orderId}/cancel`, { reason, lines, feeAtMost: terms?.fee });
  return modal(
    texts.title(titleOf(offer)),
    html`<fieldset class="row wrap">
        <legend>${texts.why}</legend>
        ${reasonsFor(offer).map(
          each =>
            html`<label class="pick"
              ><input
                type="radio"
                name="cancel-reason"
                .checked=${each === reason}
                @change=${() => ask(offer, each)}
              /><span>${texts.reasons[each]}</span></label
            >`,
        )}
      </fieldset>
      ${lines ? soldOutChoice(cancelling) : nothing}
      <div class="stack" role="status">${error ? html`<p class="hot">${error}</p>` : cost(cancelling)}</div>
      ${
        order?.canPassOn
          ? html`<button
                class="go"
                ?disabled=${isDisabled}
                @click=${() => end(cancelling, passOn, 'declined', texts.passedOn)}
              >
                ${texts.passOn}
              </button>
              <p class="soft">${texts.passOnMeans}</p>`
          : nothing
      }
      <button class="hot" ?disabled=${isDisabled} @click=${() => end(cancelling, cancel, 'released', texts.cancelled)}>
        ${texts.cancel}
      </button>`,
    close,
  );
}
