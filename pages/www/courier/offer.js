/// An offer: its route on the map, the pay, the countdown and the two stops.
import { requestWithRetry, now } from '../shared/api.js';
import { countdownDial, html, icon, nothing, modal } from '../shared/render.js';
import { formatTime, formatMoney, commonTexts } from '../shared/i18n.js';
import { ownPoint } from './position.js';
import { openStepDialog, collectText, form, runStepAction, closeStepDialog, storeOf } from './step.js';
import { refreshTrip } from './trip.js';
import { trip } from './trip-state.js';
import { fetchMap, firstLegMetres, placeName, tripMap } from './trip-map.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').CourierOffer} Offer */

const DECLINE_REASONS = /** @type {const} */ ([
  'too_far',
  'too_heavy',
  'too_busy',
  'vehicle_broken',
  'shift_ending',
  'other',
]);

export const offerSecondsLeft = () =>
  trip.offer ? Math.max(0, Math.ceil((Date.parse(trip.offer.expiresAt) - now()) / 1000)) : 0;

/** @param {Offer} offer */
const accept = ({ offerId }) =>
  runStepAction(async () => {
    trip.isAccepting = true;
    try {
      await requestWithRetry('POST', `/v1/courier-offers/${offerId}/accept`);
      trip.offer = null;
      if (location.hash.startsWith('#/earnings')) location.hash = '#/';
      await refreshTrip();
    } finally {
      trip.isAccepting = false;
    }
  });

/**
 * @param {Offer} offer
 * @param {string} reason
 */
function decline({ offerId }, reason) {
  form.openDialog = '';
  runStepAction(async () => {
    await requestWithRetry('POST', `/v1/courier-offers/${offerId}/decline`, { reason });
    trip.offer = null;
  });
}

/** @param {Offer} offer */
const declineSheet = offer =>
  modal(
    commonTexts.whyNot,
    html`<div class="pair">
      ${DECLINE_REASONS.map(reason => html`<button @click=${() => decline(offer, reason)}>${texts.declines[reason]}</button>`)}
    </div>`,
    closeStepDialog,
  );

/** @param {Offer} offer */
function countdown({ offeredAt, expiresAt }) {
  const left = offerSecondsLeft();
  const share = (1000 * left) / (Date.parse(expiresAt) - Date.parse(offeredAt));
  return left < 100
    ? countdownDial(share, left, commonTexts.seconds)
    : countdownDial(share, Math.round(left / 60), commonTexts.minutes);
}

let mapOfferId = '';

/** @param {Offer} offer */
function routeMap({ offerId, pickup, dropoff }) {
  // The app otherwise loads the map only after it has been cached.
  if (offerId !== mapOfferId) fetchMap();
  mapOfferId = offerId;
  const here = ownPoint();
  /** @type {import('./trip-map.js').Place[]} */
  const stops = [
    { at: pickup, icon: 'shop', colour: 'go', isDotted: true },
    { at: dropoff, icon: 'home', colour: 'ink' },
  ];
  return tripMap(here ? [{ at: here, icon: 'scooter', colour: 'edge' }, ...stops] : stops, true);
}

/** @type {(picture: string, name: string, time: string, metres?: number) => unknown} */
const stopRow = (picture, name, time, metres) =>
  html`<li>
    <span class="badge">${icon(picture)}</span><span class="grow"><b>${name}</b><small>${time}</small></span
    ><b>${metres === undefined ? '' : texts.distance(metres)}</b>
  </li>`;

/** @param {Offer} offer */
function stopList({ storeId, dropoff, rideMetres, readyAt, pickupEta, promiseAt }) {
  const isReady = Date.parse(readyAt) <= Math.max(now(), Date.parse(pickupEta));
  return html`<ol class="list">
    ${stopRow('shop', storeOf(storeId).name, isReady ? texts.readyOnArrival : texts.readyAt(formatTime(readyAt)), firstLegMetres())}
    ${stopRow('home', placeName(dropoff) || texts.customer, commonTexts.deliverBy(formatTime(promiseAt)), rideMetres)}
  </ol>`;
}

/** @param {Offer} offer */
function loadAndCash({ load, collect }) {
  const loadText = load && texts.load(load.weightGrams / 1000, load.cold);
  return loadText || collect
    ? html`<p class="row wrap">
        ${loadText ? html`<span class="chip off">${icon('bag')}${loadText}</span>` : nothing}
        ${collect ? html`<span class="chip off">${icon('till')}${collectText(collect)}</span>` : nothing}
      </p>`
    : nothing;
}

/** @param {Offer} offer */
export const offerPage = offer =>
  html`<main class="offer">
      <div class="offer-map">
        ${routeMap(offer)}
        <button class="corner" ?disabled=${form.isBusy} @click=${() => openStepDialog('decline')}>
          ${commonTexts.decline}
        </button>
      </div>
      <section class="card ${offer.keptOpen ? '' : 'timed'}" aria-labelledby="pay">
        <p class="sr" role="alert">${texts.newTask}</p>
        <header class=${offer.keptOpen ? '' : 'head'}>
          <h1 id="pay" class=${offer.pay ? 'digits mid' : ''}>${offer.pay ? formatMoney(offer.pay) : texts.newTask}</h1>
          ${offer.addedSeconds === undefined ? nothing : html`<p class="soft">${texts.longer(Math.max(1, Math.round(offer.addedSeconds / 60)))}</p>`}
          ${offer.keptOpen ? nothing : countdown(offer)}
        </header>
        ${offer.keptOpen ? html`<p class="note">${texts.keptOpen}</p>` : nothing}${stopList(offer)}${loadAndCash(offer)}
        <button class="go big end" ?disabled=${form.isBusy} @click=${() => accept(offer)}>
          ${trip.isAccepting ? commonTexts.sending : commonTexts.accept}
        </button>
      </section>
    </main>
    ${form.openDialog === 'decline' ? declineSheet(offer) : nothing}`;
