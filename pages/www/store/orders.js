/// The order board: new orders, orders being packed, and orders that wait for pickup.
import { insist } from '../shared/api.js';
import { dial, draw, html, icon, nothing, repeat, sheet, tell } from '../shared/draw.js';
import { picture } from '../shared/goods.js';
import { allowSound, sounds } from '../shared/sound.js';
import { clock, money, say } from '../shared/words.js';
import { codePart, courierState, marks, printButton, sheets, withSheets } from './card.js';
import { answer, due, inState, isSending, pieces, titleOf } from './offers.js';
import { amountOf, itemOf, lineName, readItem, secondsTo, seekItem, shop } from './shop.js';
import { codeForm, handOverSheet, notices, waitingCard, waitingOffers } from './waiting.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Offer} Offer */

const READY_IN = [3, 5, 10];
const REASONS = /** @type {const} */ (['store_too_busy', 'item_sold_out', 'store_closed', 'price_wrong', 'equipment_failure', 'other']);

/** @type {Map<string, number>} minutes chosen, by offer */
const readyIn = new Map();
/** @type {Set<string>} lines that lie in the bag, as `offer line` */
const packed = new Set();
/** How many of a line a scanner has read. @type {Map<string, number>} */
const read = new Map();
/** @type {Offer | null} */
let declining = null;

/** @param {Offer} offer */
const minutes = offer => readyIn.get(offer.id)
  ?? READY_IN.reduce((best, each) => (Math.abs(each - usual()) < Math.abs(best - usual()) ? each : best));
const usual = () => (shop.profile?.preparationSeconds ?? 300) / 60;

/** @param {Offer} offer */
const accept = offer => answer(offer, () => insist('POST', `/v1/offers/${offer.id}/accept`, { readyInSeconds: minutes(offer) * 60 }));

/** @param {Offer} offer @param {string} why */
function decline(offer, why) {
  declining = null;
  const send = (/** @type {number[] | undefined} */ lines) => answer(offer, () => insist('POST', `/v1/offers/${offer.id}/decline`, { reason: why, lines }));
  return why === 'item_sold_out' && offer.lines.length > 1 ? withSheets(module => module.askSoldOut(offer, send)) : send(undefined);
}

/** A counter order was weighed when it was taken. @param {Offer} offer @param {{weightGrams?: number}} line */
const isForScale = (offer, line) => Boolean(line.weightGrams) && offer.kind !== 'counter';

/** @param {Offer} offer */
function ready(offer) {
  const unweighed = offer.acceptedLines?.find(line => isForScale(offer, line) && !line.weighed);
  return unweighed ? withSheets(module => module.askWeight(offer, unweighed.line)) : answer(offer, () => insist('POST', `/v1/offers/${offer.id}/ready`));
}

/** The SKUs whose item was requested for its picture. @type {Set<string>} */
const pictured = new Set();
/** A longer order shows category pictures for the rest. */
const MOST_PICTURES = 8;

/** @param {Offer['lines'][number]} line */
function pictureOf({ line, sku, name, reserved }) {
  if (!itemOf(sku) && !pictured.has(sku) && line <= MOST_PICTURES && reserved !== 0) {
    pictured.add(sku);
    readItem(sku).catch(() => {});
  }
  return picture(itemOf(sku) ?? { name });
}

/** @param {Offer} offer */
function ringingCard(offer) {
  const left = Math.max(0, Math.ceil(secondsTo(offer.expiresAt)));
  const whole = (Date.parse(offer.expiresAt ?? '') - Date.parse(offer.offeredAt)) / 1000;
  const isAnswered = isSending(offer);
  return html`
    <article class="card now ${isAnswered ? '' : 'ring'}" aria-labelledby="new-${offer.id}">
      <header class="head">
        <h3 class="no" id="new-${offer.id}">${say.pieces(pieces(offer.lines))}</h3>
        <p>${money(offer.storeTotal)}<span class="line">${due(offer)}</span></p>
        ${left < 100 ? dial(left / whole, left, say.seconds) : dial(left / whole, Math.round(left / 60), say.minutes)}
      </header>
      ${marks(offer)}
      <ul class="list items">${offer.lines.map(line => html`
        <li>${pictureOf(line)}<b>${amountOf(line)}</b><span class="grow">${lineName(line)}${line.reserved !== undefined && line.reserved < line.quantity ? html`<small class="hot">${words.onlyThere(line.reserved)}</small>` : nothing}${line.substitution === 'refused' ? html`<small>${words.noSubstitute}</small>` : nothing}</span></li>`)}
      </ul>
      <fieldset class="row wrap">
        <legend class="sr">${words.readyIn}</legend>
        <span class="soft grow" aria-hidden="true">${words.readyIn}</span>
        ${READY_IN.map(each => html`<label class="pick"><input type="radio" name="ready-${offer.id}" .checked=${minutes(offer) === each} @change=${() => readyIn.set(offer.id, each)}><span>${each}</span></label>`)}
      </fieldset>
      <button class="go big" ?disabled=${isAnswered} @click=${() => accept(offer)}>${isAnswered ? say.sending : say.accept}</button>
      <div class="pair">
        <a class="button plain" href="#/part/${offer.id}">${words.somethingMissing}</a>
        <button class="plain" ?disabled=${isAnswered} @click=${() => { declining = offer; draw(); }}>${say.decline}</button>
      </div>
    </article>`;
}

/** @param {Offer} offer */
const toPack = offer => (offer.acceptedLines ?? offer.lines).filter(line => line.quantity > 0).map(line => ({ offer, line, key: `${offer.id} ${line.line} ${line.sku}` }));

/** @param {object} line */
const isWeighed = line => 'weighed' in line && Boolean(line.weighed);

/** @param {ReturnType<typeof toPack>[number]} entry */
function packingRow({ offer, line, key }) {
  const ordered = offer.lines.find(each => each.line === line.line) ?? line;
  const note = 'substituteFor' in line && line.substituteFor ? words.insteadOf(ordered.name ?? ordered.sku) : isWeighed(line) ? words.ordered(String(amountOf(ordered))) : '';
  const text = html`<b>${amountOf(line)}</b><span class="grow">${lineName(line)}${note ? html`<small>${note}</small>` : nothing}</span>`;
  if (isForScale(offer, line)) {
    return html`<li>${text}<button @click=${() => withSheets(module => module.askWeight(offer, line.line))}>${isWeighed(line) ? icon('check') : nothing}${words.weigh}</button></li>`;
  }
  return html`<li><label class="tick grow"><input type="checkbox" .checked=${packed.has(key)} @change=${() => { packed.has(key) ? packed.delete(key) : packed.add(key); draw(); }}>${text}</label></li>`;
}

/** Whoever packs with a scanner ticks what it has read, and hears of what nobody ordered. @param {string} code */
export async function scanned(code) {
  const lines = inState('accepted').flatMap(toPack);
  const { sku, labelGrams } = (lines.some(({ line }) => line.sku === code) ? { sku: code, labelGrams: undefined } : await seekItem(code).catch(() => undefined)) ?? {};
  const same = lines.filter(({ line }) => line.sku === sku);
  const found = same.find(({ offer, line }) => sheets?.isWeighing(offer, line.line)) ?? same.find(({ line, key }) => !packed.has(key) && !isWeighed(line));
  if (!found) { tell(words.notOrdered); return; }
  const { offer, line, key } = found;
  if (isForScale(offer, line)) {
    await withSheets(module => (labelGrams ? module.weigh(offer, line.line, labelGrams) : module.askWeight(offer, line.line)));
    return;
  }
  const count = (read.get(key) ?? 0) + 1;
  read.set(key, count);
  if (count >= line.quantity) packed.add(key); else tell(words.moreOfIt(lineName(line), line.quantity - count));
  draw();
}

/** @param {Offer} offer */
function packingCard(offer) {
  const delivery = shop.deliveries.get(offer.orderId);
  const left = Math.round(secondsTo(offer.readyAt) / 60);
  return html`
    <article class="card now" aria-labelledby="pack-${offer.id}">
      <header class="head">
        <h3 class="no" id="pack-${offer.id}">${titleOf(offer)}</h3>
        <p>${words.readyBy(clock(offer.readyAt ?? offer.promiseAt))}</p>
        ${dial(left / 15, Math.abs(left) < 100 ? Math.abs(left) : '···', left < 0 ? say.minutesLate : say.minutes)}
      </header>
      ${marks(offer, delivery?.state === 'at_pickup' ? courierState(delivery) : nothing)}
      <ul class="list items">${toPack(offer).map(packingRow)}</ul>
      <div class="pair">
        <a class="button" href="#/part/${offer.id}">${words.somethingMissing}</a>
        <button class="go" ?disabled=${isSending(offer)} @click=${() => ready(offer)}>${words.ready}</button>
      </div>
      <div class="row wrap">${codePart(offer, 'say')}${printButton(offer)}</div>
    </article>`;
}

const declineSheet = (/** @type {Offer} */ offer) => sheet(say.whyNot, html`
  <div class="pair">${REASONS.map(why => html`<button @click=${() => decline(offer, why)}>${words.reasons[why]}</button>`)}</div>`, () => { declining = null; draw(); });

/**
 * @param {keyof typeof words.columns} name
 * @param {Offer[]} offers
 * @param {(offer: Offer) => unknown} card
 * @param {{above?: unknown, below?: unknown}} [more]
 */
const column = (name, offers, card, { above, below } = {}) => html`<section class="stack" aria-labelledby="column-${name}">
  <h2 id="column-${name}">${words.columns[name]} · ${offers.length}</h2>
  ${above}${repeat(offers, offer => offer.id, card)}
  ${offers.length ? nothing : html`<p class="soft empty">${words.noneIn[name]}</p>`}${below}
</section>`;

/** The many orders of a round would bury the others, so they are listed only on request. */
let showsRounds = false;
/** A courier needs the code of a packed delivery. @param {Offer} offer */
const isFolded = offer => offer.roundId && (offer.state === 'accepted' || offer.fulfilment === 'pickup');
/** @param {Offer[]} offers */
const unfolded = offers => offers.filter(offer => showsRounds || !isFolded(offer));

function roundsNote() {
  const folded = [...inState('accepted'), ...inState('ready')].filter(isFolded);
  return folded.length ? html`<p class="note"><span><a href="#/rounds/${folded[0]?.roundId}">${words.ofRounds(folded.length)}</a></span>
    <label class="tick"><input type="checkbox" .checked=${showsRounds} @change=${() => { showsRounds = !showsRounds; draw(); }}>${words.showRounds}</label></p>` : nothing;
}

export const orders = () => html`
  <main class="snug">
    ${sounds() ? nothing : html`<p class="note">${icon('sound')}<span>${words.soundIsOff}</span><button class="go" @click=${allowSound}>${words.allowSound}</button></p>`}
    ${roundsNote()}<div class="board">
      ${column('open', inState('open'), ringingCard, { below: shop.isStaff ? html`<a class="button" href="#/counter">${icon('till')}${words.counter.title}</a>` : nothing })}
      ${column('accepted', unfolded(inState('accepted')), packingCard)}
      ${column('ready', unfolded(waitingOffers()), waitingCard, { above: html`${codeForm()}${notices()}` })}
    </div>
  </main>
  ${declining ? declineSheet(declining) : handOverSheet() ?? sheets?.view() ?? nothing}`;
