/// The screen after a hand-over: the pay, the day's total and the cash to hand in.
import { now, requestJson } from '../../shared/api.js';
import { connection } from '../../shared/connection.js';
import { formatMoney, formatTime } from '../../shared/i18n.js';
import { blockedActions, outbox } from '../../shared/outbox.js';
import { html, icon, nothing, redraw } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { correctionsPart } from '../corrections.js';
import { openSteps } from '../trip.js';
import { trip } from '../trip-state.js';
import { texts as courierTexts } from '../texts.js';
import { texts } from './texts.js';

await loadStyles(new URL('closing.css', import.meta.url));

/** @typedef {import('../../types.js').Money} Money */
/** @typedef {import('../../shared/outbox.js').QueuedAction} QueuedAction */
/**
 * @typedef {{
 *   action: QueuedAction,
 *   delivery: import('../../types.js').Delivery,
 *   address?: string,
 *   tripIds: string[],
 *   sentAt?: number,
 *   pay?: Money,
 *   cashHeld?: Money,
 * }} Closing `tripIds` are the trip's deliveries at the hand-over. `pay` is set once the ledger has it
 */

/** The screen closes this long after the server has the hand-over, because it hides the waiting courier's notes. */
const SHOWN_MS = 120_000;

/** @type {Closing | null} */
let current = null;
/**
 * The keys of the hand-overs whose screen was closed.
 * @type {Set<string>}
 */
const closed = new Set();

trip.showPay = (orderId, pay) => {
  if (current?.delivery.orderId !== orderId) return false;
  const closing = Object.assign(current, { pay });
  const party = `courier:${trip.id}`;
  requestJson('GET', `/v1/accounts/${party}`).then(
    ({ cashHeld }) => {
      closing.cashHeld = cashHeld;
      redraw();
    },
    () => {},
  );
  return true;
};

function close() {
  for (const { key, name } of outbox.actions) if (name === 'hand-over') closed.add(key);
  if (trip.lastHandOver) closed.add(trip.lastHandOver.action.key);
  current = null;
  redraw();
}

/** Follows the queue, so that the screen also returns after a reload while the hand-over is unsent. */
function follow() {
  const sent = trip.lastHandOver;
  const queued = outbox.actions.filter(({ name }) => name === 'hand-over').pop();
  const action = queued ?? sent?.action;
  const delivery = queued ? trip.deliveries[queued.about] : sent?.delivery;
  if (action && delivery && !closed.has(action.key) && action.key !== current?.action.key) {
    const address = trip.recipients[action.about]?.details?.address;
    current = { action, delivery, address, tripIds: Object.keys(trip.deliveries) };
  }
  if (!current) return;
  if (sent?.action.key === current.action.key) current.sentAt = sent.sentAt;
  const { sentAt, tripIds } = current;
  // A rejected step must be repeated, and a discarded one did not happen.
  if (!sentAt && (!queued || blockedActions(current.action.about).length)) current = null;
  else if (
    trip.offer ||
    openSteps().some(({ id }) => !tripIds.includes(id)) ||
    (sentAt && Date.now() - sentAt > SHOWN_MS)
  )
    close();
}

/** @param {Closing} closing */
function summary({ action, delivery, address, sentAt }) {
  const at = now() - (Date.now() - action.at);
  const time = formatTime(at);
  const isOnTime = sentAt && at <= Date.parse(delivery.promiseAt);
  return [delivery.number && `#${delivery.number}`, address, isOnTime ? texts.onTime(time) : time]
    .filter(Boolean)
    .join(' · ');
}

/** @type {(label: string, detail: string, sum: Money) => unknown} */
const totalRow = (label, detail, sum) =>
  html`<li>
    <span class="grow">${label}${detail ? html`<small>${detail}</small>` : nothing}</span
    ><b class="cost">${formatMoney(sum)}</b>
  </li>`;

/** @param {Closing} closing */
function totals({ delivery, cashHeld }) {
  // The courier may have corrected the way of paying since.
  const collected = trip.handedOver.find(each => each.deliveryId === delivery.deliveryId)?.collected;
  const fromThis = collected?.method === 'cash' ? texts.fromThisOrder(formatMoney(collected.amount)) : '';
  return html`<ul class="list">
    ${trip.earned ? totalRow(courierTexts.earnedToday, texts.deliveries(trip.paidCount), trip.earned) : nothing}
    ${cashHeld?.amount ? totalRow(texts.cashToHandIn, fromThis, cashHeld) : nothing}
  </ul>`;
}

const unsentNote = () =>
  html`<p class="note">
    ${icon(connection.isUp ? 'clock' : 'offline')}<span
      ><b class="line">${texts.saved}</b>${connection.isUp ? texts.beingSent : texts.sentLater}</span
    >
  </p>`;

/** Returns undefined unless a delivery has just ended. Call it in every render, so that it sees each hand-over. */
export function closingPage() {
  follow();
  if (!current) return undefined;
  const { sentAt, pay, action } = current;
  const shownPay = pay ?? trip.terms[action.about]?.pay;
  return html`<main class="closing">
    <section class="stack closing-head ${sentAt ? 'confirmed' : ''}" role="status">
      <span class="badge">${icon(sentAt ? 'check' : 'clock')}</span>
      <h1>${sentAt ? courierTexts.handedOver : texts.handedOver}<small>${summary(current)}</small></h1>
      ${
        shownPay
          ? html`<p>
              <b class="digits line">${pay ? '+' : ''}${formatMoney(shownPay)}</b
              >${pay ? texts.yourPay : texts.payOnceConfirmed}
            </p>`
          : nothing
      }
    </section>
    ${pay ? totals(current) : sentAt ? nothing : unsentNote()}
    <div class="stack end">
      ${correctionsPart()}
      <button class="go big" @click=${close}>${openSteps().length ? texts.nextStop : texts.done}</button>
    </div>
  </main>`;
}
