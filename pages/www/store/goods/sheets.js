/// Dialogs about an order's goods: the real weight, sold-out lines, and restocking.
import { scaleField, toGrams } from '../weight-input.js';
import { ApiError, requestJson, requestWithRetry } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { redraw, html, modal, showToast } from '../../shared/render.js';
import { formatMoney, errorMessage, isChinese, commonTexts } from '../../shared/i18n.js';
import { cachedResource } from '../../shared/polling.js';
import { pricePerWeight, weight } from '../../shared/weights.js';
import { amountOf, lineName, readItem, readReturned, replaceOffer } from '../store-state.js';
import { goodsTexts } from './texts.js';

/** @typedef {import('../../types.js').Offer} Offer */
/** @typedef {import('../../types.js').OfferLine} OfferLine */

/** @typedef {{view: () => ReturnType<typeof modal>, offerId?: string, line?: number}} OpenDialog */

/** @type {OpenDialog | null} */
let open = null;
let error = '';

export const view = () => open?.view();

/**
 * Whether the weight of this line is being asked for.
 * @param {Offer} offer
 * @param {number} line
 */
export const isWeighing = (offer, line) => open?.offerId === offer.id && open.line === line;

/** @param {OpenDialog | null} next */
function show(next) {
  open = next;
  error = '';
  redraw();
}

const close = () => show(null);

/** @param {(form: FormData) => unknown} work */
const submit = work => (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  work(new FormData(/** @type {HTMLFormElement} */ (event.target)));
};

/**
 * @param {Offer} offer
 * @param {number} number the line's number
 */
const packedOf = (offer, number) => offer.acceptedLines?.find(each => each.line === number && each.weightGrams);

/**
 * Sends a weight. If it is refused, the form opens with the reason.
 * @param {Offer} offer
 * @param {number} number
 * @param {number} weightGrams
 */
export const weigh = (offer, number, weightGrams) =>
  runAction('weigh', async () => {
    const packed = packedOf(offer, number);
    const change = packed?.substituteFor
      ? { quantity: 0, substitute: { sku: packed.sku, quantity: 1, weightGrams } }
      : { quantity: 1, weightGrams };
    try {
      const next = await requestWithRetry('POST', `/v1/offers/${offer.id}/accept`, {
        lines: [{ line: number, ...change }],
      });
      const price = packedOf(next, number)?.storeUnitPrice;
      close();
      replaceOffer(next);
      if (packed && price) showToast(`${lineName(packed)}: ${weight(weightGrams)}, ${formatMoney(price)}`);
    } catch (failure) {
      askWeight(offer, number);
      error = errorMessage(failure);
    }
  });

/**
 * @param {Offer} offer
 * @param {number} number the line's number
 */
export function askWeight(offer, number) {
  const packed = packedOf(offer, number);
  const ordered = offer.lines.find(each => each.line === number)?.weightGrams;
  if (!packed?.pricePerKg || !ordered) return;
  const how = goodsTexts.weighHow(weight(ordered), pricePerWeight(packed.pricePerKg));
  show({
    offerId: offer.id,
    line: number,
    view: () =>
      modal(
        lineName(packed),
        html` <form class="stack" @submit=${submit(form => weigh(offer, number, toGrams(form.get('grams'))))}>
          <p class="soft">${how}</p>
          <label class="field"
            >${scaleField.label}<input
              class="mid"
              name="grams"
              type="number"
              inputmode=${scaleField.mode}
              step=${scaleField.step}
              min=${scaleField.min}
              max=${scaleField.max}
              required
              autofocus
              autocomplete="off"
          /></label>
          <p class="wrong" role="alert">${error}</p>
          <button class="go big" ?disabled=${isRunning('weigh')}>${commonTexts.save}</button>
        </form>`,
        close,
      ),
  });
}

/**
 * @param {Pick<OfferLine, 'sku' | 'name' | 'quantity' | 'weightGrams'>[]} lines
 * @param {boolean} isTicked
 * @param {(event: Event) => void} [changed]
 */
const checkboxList = (lines, isTicked, changed) =>
  html`<ul class="list ${isTicked ? '' : 'items'}">
    ${lines.map(
      (line, index) =>
        html` <li>
          <label class="tick grow"
            ><input type="checkbox" name="line" value=${index} ?checked=${isTicked} @change=${changed} /><b
              >${amountOf(line)}</b
            ><span>${lineName(line)}</span></label
          >
        </li>`,
    )}
  </ul>`;

/**
 * @template T
 * @param {T[]} lines
 * @param {FormData} form
 */
const ticked = (lines, form) => lines.filter((_, index) => form.getAll('line').includes(String(index)));

/**
 * @param {Offer} offer
 * @param {(lines: number[]) => Promise<unknown>} decline
 */
export function askSoldOut(offer, decline) {
  const isOnly = offer.lines.length === 1;
  let isChosen = isOnly;
  /** @param {Event} event */
  const changed = ({ target }) => {
    isChosen = Boolean(/** @type {HTMLInputElement} */ (target).form?.querySelector(':checked'));
    redraw();
  };
  /** @param {FormData} form */
  const send = async form => {
    const lines = ticked(offer.lines, form);
    close();
    await decline(lines.map(line => line.line));
    for (const line of lines) readItem(line.sku).catch(() => {});
  };
  show({
    view: () =>
      modal(
        goodsTexts.whatIsSoldOut,
        html`<form class="stack" @submit=${submit(send)}>
          ${checkboxList(offer.lines, isOnly, changed)}
          <p class="soft">${goodsTexts.goesOffSale}</p>
          <button class="go big" ?disabled=${!isChosen}>${goodsTexts.declineOrder}</button>
        </form>`,
        close,
      ),
  });
}

/**
 * Refunds these lines if the buyer is charged for them.
 * @param {Offer} offer
 * @param {number[]} lines
 */
async function refundRestocked({ orderId }, lines) {
  if ((await requestJson('GET', `/v1/orders/${orderId}/money`)).resalePossible)
    await requestWithRetry('POST', `/v1/orders/${orderId}/resale`, { lines });
}

/** @param {Offer} offer */
export function askRestock(offer) {
  const lines = (offer.acceptedLines ?? []).filter(line => line.quantity > 0);
  const isRuined = offer.reason === 'goods_damaged' || offer.reason === 'bag_lost';
  /** @param {FormData} form */
  const send = form =>
    runAction('restock', async () => {
      const saleable = ticked(lines, form);
      try {
        await requestWithRetry('POST', `/v1/offers/${offer.id}/restock`, {
          lines: saleable.map(({ line, sku }) => ({ line, sku })),
        });
      } catch (failure) {
        // A colleague has already restocked this bag.
        if (failure instanceof ApiError && failure.status === 409) await finish();
        throw failure;
      }
      // A line with a substitute has two parts, and is refunded only as a whole.
      const completeLines = saleable.filter(part =>
        lines.every(other => other.line !== part.line || saleable.includes(other)),
      );
      const result = await refundRestocked(offer, [...new Set(completeLines.map(part => part.line))]).then(
        () => commonTexts.saved,
        failure => [errorMessage(failure), goodsTexts.refundLater].join(isChinese ? '' : ' '),
      );
      await finish();
      showToast(result);
    });
  const finish = () => {
    close();
    for (const { sku } of lines) readItem(sku).catch(() => {});
    return readReturned();
  };
  show({
    view: () =>
      modal(
        goodsTexts.whatIsSaleable,
        html`<form class="stack" @submit=${submit(send)}>
          ${checkboxList(lines, !isRuined && !cachedResource(`/v1/orders/${offer.orderId}`)?.meal)}
          <p class="soft">${goodsTexts.restockMeans}</p>
          <button class="go big" ?disabled=${isRunning('restock')}>${goodsTexts.addToStock}</button>
        </form>`,
        close,
      ),
  });
}
