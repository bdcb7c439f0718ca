/// The order board: new orders, orders being packed, and orders that wait for pickup.
import { requestWithRetry } from '../shared/api.js';
import { countdownDial, redraw, html, icon, nothing, repeat, modal, showToast } from '../shared/render.js';
import { itemPicture } from '../shared/goods.js';
import { allowSound, isSoundEnabled } from '../shared/sound.js';
import { formatTime, formatMoney, commonTexts } from '../shared/i18n.js';
import {
  bagCodeView,
  cardActions,
  courierOnlySummary,
  orderDialog,
  courierState,
  offerBadges,
  sheets,
  withSheets,
} from './card.js';
import { respondToOffer, dueText, inState, isSending, pieces, titleOf } from './offers.js';
import { amountOf, lineName, secondsTo, storeState } from './store-state.js';
import { lookUpItem } from './item-search.js';
import {
  codeForm,
  handOverSheet,
  missedNotices,
  notices,
  waitingCard,
  waitingOffers,
  withCouriers,
} from './waiting.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Offer} Offer */

const READY_IN_MINUTES = [3, 5, 10];
const REASONS = /** @type {const} */ ([
  'store_too_busy',
  'item_sold_out',
  'store_closed',
  'price_wrong',
  'equipment_failure',
  'other',
]);

/** @type {Map<string, number>} the preparation minutes that the clerk chose, by offer */
const readyIn = new Map();
/** @type {Set<string>} the keys of the lines that are ticked as packed */
const packed = new Set();
/**
 * The number of scanned pieces, by line.
 * @type {Map<string, number>}
 */
const scanCounts = new Map();
/** @type {Offer | null} */
let declining = null;

/** @param {Offer} offer */
const minutes = offer => readyIn.get(offer.id) ?? usualMinutes();

const usualMinutes = () => Math.max(1, Math.round((storeState.profile?.preparationSeconds ?? 300) / 60));

/** The store's own time is always a choice, because the buyer's promise counts on it. */
const minuteChoices = () =>
  [
    usualMinutes(),
    ...READY_IN_MINUTES.filter(each => each < usualMinutes()).slice(-1),
    ...READY_IN_MINUTES.filter(each => each > usualMinutes()),
    usualMinutes() + 10,
    usualMinutes() + 20,
  ]
    .slice(0, 3)
    .sort((one, other) => one - other);

/** @param {Offer} offer */
const accept = offer =>
  respondToOffer(offer, () =>
    requestWithRetry('POST', `/v1/offers/${offer.id}/accept`, {
      readyInSeconds: minutes(offer) === usualMinutes() ? undefined : minutes(offer) * 60,
    }),
  );

/**
 * @param {Offer} offer
 * @param {string} reasonCode
 */
function decline(offer, reasonCode) {
  declining = null;
  const send = (/** @type {number[] | undefined} */ lines) =>
    respondToOffer(offer, () =>
      requestWithRetry('POST', `/v1/offers/${offer.id}/decline`, { reason: reasonCode, lines }),
    );
  return reasonCode === 'item_sold_out' ? withSheets(module => module.askSoldOut(offer, send)) : send(undefined);
}

/**
 * Whether the line must be weighed during packing. A counter order was already weighed when it was taken.
 * @param {Offer} offer
 * @param {{weightGrams?: number}} line
 */
const isForScale = (offer, line) => Boolean(line.weightGrams) && offer.kind !== 'counter';

/** @param {Offer} offer */
function markReady(offer) {
  const unweighed = offer.acceptedLines?.find(line => isForScale(offer, line) && !line.weighed);
  return unweighed
    ? withSheets(module => module.askWeight(offer, unweighed.line))
    : respondToOffer(offer, () => requestWithRetry('POST', `/v1/offers/${offer.id}/ready`));
}

/** @param {Offer} offer */
function ringingCard(offer) {
  const remaining = Math.max(0, Math.ceil(secondsTo(offer.expiresAt)));
  const totalSeconds = (Date.parse(offer.expiresAt ?? '') - Date.parse(offer.offeredAt)) / 1000;
  const isAnswered = isSending(offer);
  return html` <article class="card now ${isAnswered ? '' : 'ring'}" aria-labelledby="new-${offer.id}">
    <header class="head">
      <h3 class="no" id="new-${offer.id}">${commonTexts.pieces(pieces(offer.lines))}</h3>
      <p>${formatMoney(offer.storeTotal)}<span class="line">${dueText(offer)}</span></p>
      ${
        remaining < 100
          ? countdownDial(remaining / totalSeconds, remaining, commonTexts.seconds)
          : countdownDial(remaining / totalSeconds, Math.round(remaining / 60), commonTexts.minutes)
      }
    </header>
    ${offerBadges(offer)}
    <ul class="list items">
      ${offer.lines.map(
        line =>
          html` <li>
            ${itemPicture(line)}<b>${amountOf(line)}</b
            ><span class="grow"
              >${lineName(line)}${
                line.reserved !== undefined && line.reserved < line.quantity
                  ? html`<small class="hot">${texts.onlyThere(line.reserved)}</small>`
                  : nothing
              }${line.substitution === 'refused' ? html`<small>${texts.noSubstitute}</small>` : nothing}</span
            >
          </li>`,
      )}
    </ul>
    <fieldset class="row wrap">
      <legend class="sr">${texts.readyIn}</legend>
      <span class="soft grow" aria-hidden="true">${texts.readyIn}</span>
      ${minuteChoices().map(
        each =>
          html`<label class="pick"
            ><input
              type="radio"
              name="ready-${offer.id}"
              .checked=${minutes(offer) === each}
              @change=${() => readyIn.set(offer.id, each)}
            /><span>${each}</span></label
          >`,
      )}
    </fieldset>
    <button class="go big" ?disabled=${isAnswered} @click=${() => accept(offer)}>
      ${isAnswered ? commonTexts.sending : commonTexts.accept}
    </button>
    <div class="pair">
      <a class="button plain" href="#/part/${offer.id}">${texts.somethingMissing}</a>
      <button
        class="plain"
        ?disabled=${isAnswered}
        @click=${() => {
          declining = offer;
          redraw();
        }}
      >
        ${commonTexts.decline}
      </button>
    </div>
  </article>`;
}

/** @param {Offer} offer */
const toPack = offer =>
  (offer.acceptedLines ?? offer.lines)
    .filter(line => line.quantity > 0)
    .map(line => ({ offer, line, key: `${offer.id} ${line.line} ${line.sku}` }));

/** @param {object} line */
const isWeighed = line => 'weighed' in line && Boolean(line.weighed);

/** @param {ReturnType<typeof toPack>[number]} entry */
function packingRow({ offer, line, key }) {
  const ordered = offer.lines.find(each => each.line === line.line) ?? line;
  const note =
    'substituteFor' in line && line.substituteFor
      ? texts.insteadOf(lineName(ordered))
      : isWeighed(line)
        ? texts.ordered(String(amountOf(ordered)))
        : '';
  const text = html`<b>${amountOf(line)}</b
    ><span class="grow">${lineName(line)}${note ? html`<small>${note}</small>` : nothing}</span>`;
  if (isForScale(offer, line)) {
    return html`<li>
      ${text}<button @click=${() => withSheets(module => module.askWeight(offer, line.line))}>
        ${isWeighed(line) ? icon('check') : nothing}${texts.weigh}
      </button>
    </li>`;
  }
  return html`<li>
    <label class="tick grow"
      ><input
        type="checkbox"
        .checked=${packed.has(key)}
        @change=${() => {
          packed.has(key) ? packed.delete(key) : packed.add(key);
          redraw();
        }}
      />${text}</label
    >
  </li>`;
}

/**
 * Ticks the line of a scanned item, or warns that no order has it.
 * @param {string} code
 */
export async function scanned(code) {
  const lines = inState('accepted').flatMap(toPack);
  const { sku, labelGrams } =
    (lines.some(({ line }) => line.sku === code)
      ? { sku: code, labelGrams: undefined }
      : await lookUpItem(code).catch(() => undefined)) ?? {};
  const same = lines.filter(({ line }) => line.sku === sku);
  const found =
    same.find(({ offer, line }) => sheets?.isWeighing(offer, line.line)) ??
    same.find(({ line, key }) => !packed.has(key) && !isWeighed(line));
  if (!found) {
    showToast(texts.notOrdered);
    return;
  }
  const { offer, line, key } = found;
  if (isForScale(offer, line)) {
    await withSheets(module =>
      labelGrams ? module.weigh(offer, line.line, labelGrams) : module.askWeight(offer, line.line),
    );
    return;
  }
  const count = (scanCounts.get(key) ?? 0) + 1;
  scanCounts.set(key, count);
  if (count >= line.quantity) packed.add(key);
  else showToast(texts.moreOfIt(lineName(line), line.quantity - count));
  redraw();
}

/** @param {Offer} offer */
function packingCard(offer) {
  const delivery = storeState.deliveries.get(offer.orderId);
  const remaining = Math.round(secondsTo(offer.readyAt) / 60);
  return html` <article class="card now" aria-labelledby="pack-${offer.id}">
    <header class="head">
      <h3 class="no" id="pack-${offer.id}">${titleOf(offer)}</h3>
      <p>${texts.readyBy(formatTime(offer.readyAt ?? offer.promiseAt))}</p>
      ${countdownDial(
        remaining / 15,
        Math.abs(remaining) < 100 ? Math.abs(remaining) : '···',
        remaining < 0 ? commonTexts.minutesLate : commonTexts.minutes,
      )}
    </header>
    ${offerBadges(offer, delivery?.state === 'at_pickup' ? courierState(delivery) : nothing)}
    ${
      courierOnlySummary(offer) ??
      html`<ul class="list items">
        ${toPack(offer).map(packingRow)}
      </ul>`
    }
    <div class="row wrap">${bagCodeView(offer, 'say')}</div>
    ${cardActions(offer, html`<button class="go" ?disabled=${isSending(offer)} @click=${() => markReady(offer)}>${texts.ready}</button>`)}
  </article>`;
}

const declineSheet = (/** @type {Offer} */ offer) =>
  modal(
    commonTexts.whyNot,
    html` <div class="pair">
      ${REASONS.map(
        reasonCode => html`<button @click=${() => decline(offer, reasonCode)}>${texts.reasons[reasonCode]}</button>`,
      )}
    </div>`,
    () => {
      declining = null;
      redraw();
    },
  );

const loadingCard = html`<div class="card">
  <p class="sr">${commonTexts.loading}</p>
  <p class="ghost"></p>
</div>`;

/**
 * @param {keyof typeof texts.columns} name
 * @param {Offer[]} offers
 * @param {(offer: Offer) => unknown} card
 * @param {{above?: unknown, below?: unknown}} [more]
 */
const column = (name, offers, card, { above, below } = {}) =>
  html`<section class="stack" aria-labelledby="column-${name}">
    <h2 id="column-${name}">${texts.columns[name]}${storeState.offers ? ` · ${offers.length}` : ''}</h2>
    ${above}${repeat(offers, offer => offer.id, card)}
    ${offers.length ? nothing : storeState.offers ? html`<p class="soft empty">${texts.noneIn[name]}</p>` : loadingCard}${below}
  </section>`;

/** Whether the orders of rounds are listed. They are hidden by default, because they would crowd out the others. */
let showsRounds = false;
/**
 * Whether a round's order is hidden by default. A packed delivery stays visible, because the courier needs its code.
 * @param {Offer} offer
 */
const isFolded = offer => offer.roundId && (offer.state === 'accepted' || offer.fulfilment === 'pickup');
/** @param {Offer[]} offers */
const unfolded = offers => offers.filter(offer => showsRounds || !isFolded(offer));

function roundsNote() {
  const folded = [...inState('accepted'), ...inState('ready')].filter(isFolded);
  return folded.length
    ? html`<p class="note">
        <span
          ><a href="#/rounds/${folded.every(({ roundId }) => roundId === folded[0]?.roundId) ? folded[0]?.roundId : ''}"
            >${texts.ofRounds(folded.length)}</a
          ></span
        >
        <label class="tick"
          ><input
            type="checkbox"
            .checked=${showsRounds}
            @change=${() => {
              showsRounds = !showsRounds;
              redraw();
            }}
          />${texts.showRounds}</label
        >
      </p>`
    : nothing;
}

export const orders = () =>
  html` <main class="snug">
      ${
        isSoundEnabled()
          ? nothing
          : html`<p class="note">
              ${icon('sound')}<span>${texts.soundIsOff}</span><button @click=${allowSound}>${texts.allowSound}</button>
            </p>`
      }
      ${roundsNote()}
      <div class="board">
        ${column('open', inState('open'), ringingCard, {
          above: missedNotices(),
          below: storeState.servesOrders
            ? html`<a class="button" href="#/counter">${icon('till')}${texts.counter.title}</a
                ><a class="button" href="#/courier">${icon('scooter')}${texts.counter.onlyCourier}</a>`
            : nothing,
        })}
        ${column('accepted', unfolded(inState('accepted')), packingCard)}
        ${column('ready', unfolded(waitingOffers()), waitingCard, { above: html`${codeForm()}${notices()}`, below: withCouriers() })}
      </div>
    </main>
    ${declining ? declineSheet(declining) : (handOverSheet() ?? sheets?.view() ?? nothing)}${orderDialog()}`;
