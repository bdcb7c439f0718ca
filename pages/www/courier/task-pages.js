/// The pages for the ride to the next stop, and for a courier without a task.
import { now } from '../shared/api.js';
import { connection } from '../shared/connection.js';
import { TOAST_MS, countdownDial, html, icon, loadingPage, nothing, redraw } from '../shared/render.js';
import { lazyView } from '../shared/lazy.js';
import { directionsButton } from '../shared/directions.js';
import { allowSound, isSoundEnabled } from '../shared/sound.js';
import { commonTexts } from '../shared/i18n.js';
import { failSheet } from './at-door.js';
import { problemButton, problemSheet } from './at-store.js';
import { correctionsOf, correctionsPart } from './corrections.js';
import { arriveAt, isPositionUnknown, ownPoint, watchPosition } from './position.js';
import {
  addressOf,
  callButton,
  collectNote,
  recordStep,
  form,
  numberOf,
  rejectionNote,
  runStepAction,
  storeOf,
  titleOf,
  directionsTo,
} from './step.js';
import { changeShift, openSteps } from './trip.js';
import { trip } from './trip-state.js';
import { tripMap } from './trip-map.js';
import { texts as courierTexts } from './texts.js';

/** @typedef {import('./trip-state.js').Step} Step */

const noPositionNote = () =>
  trip.courier?.onShift && isPositionUnknown()
    ? html`<p class="note hot" role="status">${icon('pin')}<span>${courierTexts.noPlace}</span></p>`
    : nothing;

const mutedNote = () =>
  trip.courier?.onShift && !isSoundEnabled()
    ? html`<p class="note">
        ${icon('sound')}<span>${courierTexts.soundIsOff}</span
        ><button @click=${allowSound}>${courierTexts.allowSound}</button>
      </p>`
    : nothing;

/**
 * The courier's own map marker, if the position is known.
 * @returns {import('./trip-map.js').Place[]}
 */
function ownMarker() {
  const at = ownPoint();
  return at ? [{ at, icon: 'way', colour: 'now' }] : [];
}

/** @param {Step} step */
function arrive(step) {
  arriveAt(step.stop.point);
  if (step.stop.kind === 'pickup') return recordStep(step, 'arrive-at-pickup', courierTexts.atStore, {}, {}, TOAST_MS);
  if (step.stop.kind === 'dropoff') return recordStep(step, 'arrive-at-dropoff', courierTexts.atDoor, {}, {}, TOAST_MS);
  Object.assign(form, { returningId: step.id, digits: '' });
  return redraw();
}

/**
 * A courier is due at the store when the bag is ready, but not before the ride from the acceptance can have ended.
 * @param {Step} step
 */
const dueAt = ({ id, stop, delivery }) =>
  stop.kind === 'dropoff'
    ? Date.parse(delivery?.promiseAt ?? stop.arrivalEta)
    : Math.max(
        Date.parse(delivery?.readyAt ?? stop.arrivalEta),
        trip.terms[id]?.atStoreBy ?? Date.parse(stop.arrivalEta),
      );

/**
 * The view on the way to a stop: the destination, the deadline and the arrival button.
 * @param {Step} step
 */
export function travelPage(step) {
  const isStore = step.stop.kind !== 'dropoff';
  const isReturn = step.stop.kind === 'bring_back';
  const fault = isReturn && step.delivery?.fault;
  const store = storeOf(step.stop.storeId ?? step.delivery?.storeId);
  const recipient = trip.recipients[step.id]?.details;
  const minutes = Math.round((dueAt(step) - now()) / 60_000);
  const laterSteps = openSteps().slice(1, 4);
  return html`<main>
      ${tripMap([...ownMarker(), { at: step.stop.point, icon: isStore ? 'shop' : 'home', colour: 'go' }])}
      ${noPositionNote()}
      <section class="card ${isReturn ? 'warn' : 'now'}">
        <header class=${isReturn ? '' : 'head'}>
          <p>
            <b>${numberOf(step)}</b>
            ${isReturn ? courierTexts.bringBack : isStore ? courierTexts.fetchFrom : courierTexts.bringTo(recipient?.name ?? '')}
          </p>
          <h1>${isStore ? html`${store.name}<small>${store.address}</small>` : addressOf(step)}</h1>
          ${isReturn ? nothing : countdownDial(minutes / 15, Math.abs(minutes), minutes < 0 ? commonTexts.minutesLate : commonTexts.minutes)}
        </header>
        ${fault ? html`<p>${fault === 'courier' ? courierTexts.tripUnpaid : courierTexts.tripPaid}</p>` : nothing}${rejectionNote(step)}
        ${
          !isStore && recipient?.note
            ? html`<p class="note">${icon('bell')}<span>${recipient.note}</span></p>`
            : nothing
        }
        ${!isStore && step.delivery?.collect ? collectNote(step.delivery.collect) : nothing}
        ${
          !isStore && step.delivery?.ageRestricted
            ? html`<p class="note hot">${icon('user')}<span>${courierTexts.checkAge}</span></p>`
            : nothing
        }
        <div class="pair">${directionsTo(step)}${callButton(isStore ? store.phone : recipient?.phone)}</div>
      </section>
      ${isReturn ? [step.delivery, ...trip.handedOver].flatMap(correctionsOf) : problemButton(isStore ? 'withdraw' : 'fail')}
      ${mutedNote()}
      ${
        laterSteps.length
          ? html`<p class="soft">${courierTexts.nextStops(laterSteps.map(titleOf).join(commonTexts.comma))}</p>`
          : nothing
      }
      <button class="go big end" @click=${() => arrive(step)}>
        ${isStore ? courierTexts.atStore : courierTexts.atDoor}
      </button>
    </main>
    ${isReturn ? nothing : isStore ? problemSheet(step) : failSheet(step)}`;
}

const stations = lazyView(
  () => import('./stations/stations.js'),
  () => /** @type {import('../shared/render.js').Template} */ (nothing),
);

const openDeliveries = lazyView(
  () => import('./open/open.js'),
  () => /** @type {import('../shared/render.js').Template} */ (nothing),
);

/** The view without a task. It may suggest a better place to wait. */
export const idlePage = () =>
  trip.courier?.onShift && (trip.isAccepting || (!trip.hasLoaded && connection.isUp)) ? loadingPage() : noTaskPage();

const noTaskPage = () =>
  html`<main>
    ${noPositionNote()}${mutedNote()}${correctionsPart()}
    ${trip.courier?.onShift ? openDeliveries(({ openDeliveriesPart }) => openDeliveriesPart()) : nothing}
    ${
      trip.courier?.onShift && trip.open.length
        ? nothing
        : html`<div class="card empty">
            ${icon('scooter')}
            <p><b>${trip.courier?.onShift ? courierTexts.noTask : courierTexts.offShift}</b></p>
            <p class="soft">${trip.courier?.onShift ? courierTexts.noTaskYet : courierTexts.beginWhenever}</p>
          </div>`
    }
    ${
      trip.courier?.onShift && trip.waitAt
        ? html`${tripMap([...ownMarker(), { at: trip.waitAt.point, icon: 'shop', colour: 'edge' }])}
            <section class="card">
              <h2>${courierTexts.waitNear(storeOf(trip.waitAt.storeId).name)}<small>${courierTexts.waitWhy}</small></h2>
              ${directionsButton(trip.waitAt.point, storeOf(trip.waitAt.storeId).name)}
            </section>`
        : nothing
    }
    ${
      trip.courier?.onShift
        ? stations(({ stationsPart }) => stationsPart())
        : html`<button
            class="go big end"
            ?disabled=${form.isBusy}
            @click=${() =>
              runStepAction(async () => {
                watchPosition();
                await changeShift('start');
              })}
          >
            ${courierTexts.begin}
          </button>`
    }
  </main>`;
