/// The deliveries that an idle courier can take without an offer, such as one that they declined or missed.
import { ApiError, requestJson, requestWithRetry } from '../../shared/api.js';
import { redraw, html, nothing, repeat } from '../../shared/render.js';
import { UserError, formatMoney, formatTime, commonTexts } from '../../shared/i18n.js';
import { collectNote, form, runStepAction, storeOf } from '../step.js';
import { loadStore, refreshTrip } from '../trip.js';
import { trip } from '../trip-state.js';
import { texts as courierTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').OpenDelivery} OpenDelivery */

const POLL_MS = 5000;
let loadedAt = 0;

async function load() {
  loadedAt = Date.now();
  /** @type {{items: OpenDelivery[]}} */
  const { items } = await requestJson('GET', `/v1/couriers/${trip.id}/open-deliveries`);
  for (const { storeId, pickup } of items) await loadStore(storeId, pickup);
  trip.open = items;
  redraw();
}

/** @param {OpenDelivery} delivery */
const take = ({ deliveryId, pay }) =>
  runStepAction(async () => {
    trip.terms[deliveryId] = { pay };
    try {
      await requestWithRetry('POST', `/v1/couriers/${trip.id}/open-deliveries/${deliveryId}/take`);
      await refreshTrip();
      trip.open = [];
    } catch (failure) {
      loadedAt = 0;
      throw failure instanceof ApiError && failure.status === 409 ? new UserError(texts.gone) : failure;
    }
  });

/** @param {OpenDelivery} delivery */
const card = delivery =>
  html`<article class="card">
    <header class="row wrap">
      <h3 class="grow">${storeOf(delivery.storeId).name}</h3>
      <b class="digits mid">${formatMoney(delivery.pay)}</b>
    </header>
    <p class="soft">
      ${[
        courierTexts.readyAt(formatTime(delivery.readyAt)),
        commonTexts.deliverBy(formatTime(delivery.promiseAt)),
        delivery.rideMetres && courierTexts.distance(delivery.rideMetres),
        delivery.load && courierTexts.load(delivery.load.weightGrams / 1000, delivery.load.cold),
      ]
        .filter(Boolean)
        .join(' · ')}
    </p>
    ${delivery.collect ? collectNote(delivery.collect) : nothing}
    <button class="go" ?disabled=${form.isBusy} @click=${() => take(delivery)}>${texts.take}</button>
  </article>`;

/** The app renders the idle page every second, and the list is polled only while it does. */
export function openDeliveriesPart() {
  if (!document.hidden && Date.now() - loadedAt > POLL_MS) load().catch(() => {});
  return html`${
    trip.open.length
      ? html`<h2>${texts.title}<small>${texts.why}</small></h2>
          ${repeat(trip.open, delivery => delivery.deliveryId, card)}`
      : nothing
  }`;
}
