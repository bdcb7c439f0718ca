/// The page for an order with missing goods: the clerk reduces, removes or substitutes lines.
import { scaleField, scaleText, toGrams } from './weight-input.js';
import { ApiError, requestJson, requestWithRetry } from '../shared/api.js';
import { countdownDial, redraw, html, icon, loadingPage, nothing, showToast } from '../shared/render.js';
import { pricePerWeight, priceOfWeight, weight } from '../shared/weights.js';
import { formatMoney, errorMessage, commonTexts } from '../shared/i18n.js';
import { orderButtons, orderDialog } from './card.js';
import { goodsTexts } from './goods/texts.js';
import { dueText, scheduledText, respondToOffer, isSending } from './offers.js';
import { itemName, searchItems } from './goods/search.js';
import { sellingPrice } from './special/price.js';
import { itemOf, lineName, readItem, secondsTo, storeState, ensureItemsLoaded } from './store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Offer} Offer */
/** @typedef {import('../types.js').OfferLine} OfferLine */
/** @typedef {import('../types.js').Item} Item */

/** @typedef {{quantity: number, instead?: string, grams?: number, typed?: string, search?: string, error?: string}} Change */

let offerId = '';
/** @type {Map<number, Change>} by line */
let changes = new Map();

/**
 * Returns the substitute that was already accepted for a line.
 * @param {Offer} offer
 * @param {OfferLine} line
 */
const substituteOf = (offer, line) => offer.acceptedLines?.find(each => each.line === line.line && each.substituteFor);

/**
 * Returns how many pieces of the ordered item the customer currently gets.
 * @param {Offer} offer
 * @param {OfferLine} line
 */
const keptQuantity = (offer, line) =>
  offer.acceptedLines
    ? offer.acceptedLines
        .filter(each => each.line === line.line && !each.substituteFor)
        .reduce((sum, each) => sum + each.quantity, 0)
    : line.quantity;

/**
 * Returns the line's current pieces, including its substitute.
 * @param {Offer} offer
 * @param {OfferLine} line
 */
const totalQuantity = (offer, line) => keptQuantity(offer, line) + (substituteOf(offer, line)?.quantity ?? 0);

/**
 * @param {Offer} offer
 * @param {OfferLine} line
 * @returns {Change}
 */
const changeOf = (offer, line) =>
  changes.get(line.line) ?? {
    quantity: offer.acceptedLines ? keptQuantity(offer, line) : Math.min(line.quantity, line.reserved ?? Infinity),
    instead: substituteOf(offer, line)?.sku,
    grams: substituteOf(offer, line)?.weightGrams,
  };

/**
 * Whether the line differs from what the server has.
 * @param {Offer} offer
 * @param {OfferLine} line
 */
function isChanged(offer, line) {
  const { quantity, instead: chosen, grams } = changeOf(offer, line);
  return (
    quantity < keptQuantity(offer, line) ||
    chosen !== substituteOf(offer, line)?.sku ||
    grams !== substituteOf(offer, line)?.weightGrams
  );
}

/**
 * @param {Offer} offer
 * @param {OfferLine} line
 * @param {Change} next
 */
function change(offer, line, next) {
  changes.set(line.line, next);
  redraw();
}

/**
 * Returns possible substitutes: search results, or else stocked items of the same category, closest in price first. The
 * chosen one is always listed.
 * @param {Offer} offer
 * @param {OfferLine} line
 * @param {string} search
 * @param {string} [chosen]
 * @returns {Item[]}
 */
function substituteOptions(offer, line, search, chosen) {
  const found = suggested(offer, line, search);
  const first = found.some(item => item.sku === chosen) ? undefined : itemOf(chosen ?? '');
  return first ? [first, ...found] : found;
}

/**
 * @param {Offer} offer
 * @param {OfferLine} line
 * @param {string} search
 * @returns {Item[]}
 */
function suggested(offer, line, search) {
  const isCandidate = (/** @type {Item} */ item) =>
    item.available > 0 &&
    (item.unit !== 'weight' || line.weightGrams) &&
    !offer.lines.some(each => each.sku === item.sku);
  if (search.trim()) return searchItems(search).filter(isCandidate).slice(0, 5);
  const category = itemOf(line.sku)?.category;
  const priceDistance = (/** @type {Item} */ item) =>
    Math.abs(sellingPrice(item).amount - ((item.unit === 'weight' && line.pricePerKg) || line.storeUnitPrice).amount) +
    (isTooExpensive(line, item) ? 1e9 : 0);
  return (storeState.items ?? [])
    .filter(item => category && item.category === category && isCandidate(item))
    .sort((a, b) => priceDistance(a) - priceDistance(b))
    .slice(0, 3);
}

/**
 * @param {OfferLine} line
 * @param {Item} item
 */
const isTooExpensive = (line, item) => item.unit !== 'weight' && sellingPrice(item).amount > line.storeUnitPrice.amount;

/**
 * Returns the weight of a substitute: the ordered weight, or less if the substitute is more expensive.
 * @param {OfferLine} line
 * @param {Item} item
 */
const substituteGrams = (line, item) =>
  item.unit === 'weight'
    ? Math.min(
        line.weightGrams ?? 0,
        Math.floor((line.storeUnitPrice.amount * 1000) / Math.max(1, sellingPrice(item).amount)),
      )
    : undefined;

/**
 * @param {Offer} offer
 * @param {OfferLine} line
 */
function lineCard(offer, line) {
  const wanted = totalQuantity(offer, line);
  const { quantity, instead: chosen, grams, typed, search = '', error } = changeOf(offer, line);
  const missing = wanted - quantity;
  const name = lineName(line);
  const set = (/** @type {Partial<Change>} */ next) =>
    change(offer, line, { quantity, instead: chosen, grams, search, typed: undefined, ...next, error: undefined });
  if (line.substitution === 'refused') {
    return html`<div class="card">
      <div class="row wrap">
        <h2 class="grow">
          ${name}<small>${line.weightGrams ? texts.ordered(weight(line.weightGrams)) : texts.wanted(wanted)}</small>
        </h2>
        <span class="chip off">${icon('lock')}${texts.noSubstitute}</span>
      </div>
      <p class="soft">${offer.state === 'open' ? texts.wholeOrderGoes : texts.staysAsItIs}</p>
    </div>`;
  }
  return html`<section class="card" aria-labelledby="line-${line.line}">
    <div class="row wrap">
      <h2 id="line-${line.line}" class="grow">
        ${name}<small
          >${
            line.weightGrams
              ? `${texts.ordered(weight(line.weightGrams))}, ${formatMoney(line.storeUnitPrice)}`
              : texts.wantedAt(wanted, formatMoney(line.storeUnitPrice))
          }</small
        >
      </h2>
      <p class="count">
        <button
          aria-label=${texts.oneLess(name)}
          ?disabled=${quantity === 0}
          @click=${() => set({ quantity: quantity - 1 })}
        >
          ${icon('minus')}</button
        ><output>${quantity}</output
        ><button
          aria-label=${texts.oneMore(name)}
          ?disabled=${quantity >= keptQuantity(offer, line)}
          @click=${() => set({ quantity: quantity + 1, instead: missing === 1 ? undefined : chosen, grams: undefined })}
        >
          ${icon('plus')}
        </button>
      </p>
    </div>
    ${
      missing === 0
        ? nothing
        : html`<fieldset class="stack">
            <legend>${texts.missingInstead(missing)}</legend>
            ${substituteOptions(offer, line, search, chosen).map(
              item =>
                html`<label class="pick line"
                  ><input
                    type="radio"
                    name="line-${line.line}"
                    ?disabled=${isTooExpensive(line, item)}
                    .checked=${chosen === item.sku}
                    @change=${() => set({ instead: item.sku, grams: substituteGrams(line, item) })}
                  /><span
                    ><b class="grow"
                      >${itemName(item)}${
                        isTooExpensive(line, item)
                          ? html`<small>${commonTexts.problems.substitute_too_expensive}</small>`
                          : nothing
                      }</b
                    >${item.unit === 'weight' ? pricePerWeight(sellingPrice(item)) : formatMoney(sellingPrice(item))}</span
                  ></label
                >`,
            )}
            ${
              grams === undefined
                ? nothing
                : html`<label class="field"
                    >${scaleField.label}<input
                      inputmode=${scaleField.mode}
                      autocomplete="off"
                      .value=${typed ?? scaleText(grams)}
                      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
                        set({ grams: toGrams(event.target.value), typed: event.target.value })}
                  /></label>`
            }
            <label class="pick line"
              ><input
                type="radio"
                name="line-${line.line}"
                .checked=${!chosen}
                @change=${() => set({ instead: undefined, grams: undefined })}
              /><span><b class="grow">${texts.nothingInstead(missing)}</b></span></label
            >
            <label class="find"
              >${icon('search')}<input
                type="search"
                aria-label=${texts.findInstead}
                placeholder=${texts.findInstead}
                .value=${search}
                @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
                  set({ search: event.target.value })}
            /></label>
          </fieldset>`
    }
    ${error ? html`<p class="wrong" role="alert">${icon('warn')}${error}</p>` : nothing}
  </section>`;
}

/** @param {Offer} offer */
function outcome(offer) {
  let pieces = 0;
  let amount = 0;
  for (const line of offer.lines) {
    const { quantity, instead: chosen, grams } = changeOf(offer, line);
    const missing = chosen ? totalQuantity(offer, line) - quantity : 0;
    pieces += quantity + missing;
    const before = substituteOf(offer, line);
    const item = itemOf(chosen ?? '');
    const price = before?.sku === chosen ? (before?.pricePerKg ?? before?.storeUnitPrice) : item && sellingPrice(item);
    const each = price && grams !== undefined ? priceOfWeight(price, grams) : price;
    const packed = offer.acceptedLines?.find(some => some.line === line.line && !some.substituteFor) ?? line;
    amount += quantity * packed.storeUnitPrice.amount + missing * (each?.amount ?? 0);
  }
  return { pieces, price: { amount, currency: offer.storeTotal.currency } };
}

/**
 * A round's bags are worked through on its sheet.
 * @param {Offer} [offer]
 */
const listOf = offer => (offer?.roundId ? `#/rounds/${offer.roundId}` : '#/');

/** @param {Offer} offer */
async function acceptWithChanges(offer) {
  const changed = offer.lines.filter(line => isChanged(offer, line));
  const lines = changed.map(line => {
    const { quantity, instead: chosen, grams } = changeOf(offer, line);
    return {
      line: line.line,
      quantity,
      substitute: chosen
        ? { sku: chosen, quantity: totalQuantity(offer, line) - quantity, weightGrams: grams }
        : undefined,
    };
  });
  const isAccepted = await respondToOffer(offer, async () => {
    try {
      return await requestWithRetry('POST', `/v1/offers/${offer.id}/accept`, { lines });
    } catch (failure) {
      if (failure instanceof ApiError) {
        for (const field of failure.fields) {
          const line = changed[Number(/^lines\[(\d+)]/.exec(field.field)?.[1] ?? -1)];
          if (line) changes.set(line.line, { ...changeOf(offer, line), error: errorMessage(failure) });
        }
      }
      throw failure;
    }
  });
  if (isAccepted) {
    changes = new Map();
    for (const line of changed) readItem(line.sku).catch(() => {});
    location.hash = listOf(offer);
    const order = await requestJson('GET', `/v1/orders/${offer.orderId}`).catch(() => null);
    showToast(order?.payment?.paidAlready && !order.platformId ? texts.payBackDifference : texts.acceptedLikeThis);
  }
}

/** @param {string} id */
export function partialAcceptPage(id) {
  if (id !== offerId) {
    offerId = id;
    changes = new Map();
  }
  ensureItemsLoaded();
  if (!storeState.offers) return loadingPage();
  const offer = storeState.offers.find(each => each.id === id);
  const isOver = !offer || !['open', 'accepted'].includes(offer.state);
  const left = Math.max(0, Math.ceil(secondsTo(offer?.expiresAt)));
  const totalSeconds = offer ? (Date.parse(offer.expiresAt ?? '') - Date.parse(offer.offeredAt)) / 1000 : 1;
  return html` <header class="bar">
      <a class="button plain square" href=${listOf(offer)} aria-label=${commonTexts.back}>${icon('back')}</a>
      <h1>
        ${offer?.number ? `#${offer.number} · ` : ''}${offer?.state === 'accepted' ? texts.somethingMissing : texts.acceptInPart}${
          offer ? html`<small>${offer.window ? scheduledText(offer.window) : dueText(offer)}</small>` : nothing
        }
      </h1>
      ${offer?.state === 'open' ? countdownDial(left / totalSeconds, `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`, '', 'lone') : nothing}
    </header>
    ${
      isOver
        ? html`<main>
            <div class="card empty">
              ${icon('bag')}
              <p><b>${texts.offerIsOver}</b></p>
              <a class="button" href=${listOf(offer)}>${texts.toOrders}</a>
            </div>
          </main>`
        : linesView(offer)
    }${orderDialog()}`;
}

/** @param {Offer} offer */
function linesView(offer) {
  const { pieces, price } = outcome(offer);
  const flexible = offer.lines.filter(line => line.substitution === 'allowed');
  const fixed = offer.lines.filter(line => line.substitution === 'refused');
  return html`<main class="split">
    <section class="stack">${flexible.map(line => lineCard(offer, line))}</section>
    <section class="stack">
      ${fixed.map(line => lineCard(offer, line))}
      <div class="end card">
        <p class="row wrap">
          <span class="grow">${texts.customerGets(pieces)}</span><b class="sum">${formatMoney(price)}</b>
        </p>
        ${
          offer.lines.some(line => isChanged(offer, line))
            ? html`<p class="soft">${goodsTexts.goesOffSale}</p>`
            : nothing
        }
        <button class="go big" ?disabled=${pieces === 0 || isSending(offer)} @click=${() => acceptWithChanges(offer)}>
          ${isSending(offer) ? commonTexts.sending : offer.state === 'open' ? texts.acceptThis : texts.changeThis}
        </button>
        ${
          offer.state === 'accepted' && (!pieces || fixed.length)
            ? html`<p class="soft">${texts.cancelIfMissing}</p>
                ${orderButtons(offer)}`
            : nothing
        }
      </div>
    </section>
  </main>`;
}
