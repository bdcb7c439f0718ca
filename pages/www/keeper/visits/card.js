/// A visit's card, on which a worker leaves, arrives and finishes.
import { ApiError, now, requestJson, requestWithRetry } from '../../shared/api.js';
import { directionsButton, mapAppDialog } from '../../shared/directions.js';
import { commonTexts, errorMessage, formatMoney, formatTime } from '../../shared/i18n.js';
import { html, icon, live, modal, nothing, redraw, repeat, showToast } from '../../shared/render.js';
import { distanceText } from '../../shared/visit/distance.js';
import { confirmForCash, handOut, isRunning, runAction, takeBack } from '../actions.js';
import { bookingLabel, bookingOf, facilityState, goToDayList, isWorker, replaceBooking } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { relativeTime } from '../times.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/**
 * @typedef {object} Card what a card holds besides its booking
 * @property {string} code the arrival code, as it is typed
 * @property {string} error
 * @property {boolean} asksAbsence whether the report of an absence awaits its second tap
 * @property {string} [loadedFor] the departure for which `home` was requested
 * @property {import('../../types.js').VisitAddress} [home] never stored on the device
 * @property {unknown} [homeFailure]
 */

const MINUTE = 60_000;
/** These follow the server's limits. */
const DEPARTURE_BEFORE = 180 * MINUTE;
const ABSENCE_AFTER = 15 * MINUTE;
const ADDRESS_AFTER = 120 * MINUTE;

/** @type {Map<string, Card>} by booking ID */
const cards = new Map();

/** @param {Booking} booking */
function cardOf({ bookingId }) {
  const card = cards.get(bookingId) ?? { code: '', error: '', asksAbsence: false };
  cards.set(bookingId, card);
  return card;
}

/**
 * @param {Booking} booking
 * @param {() => Promise<unknown>} work
 */
function act(booking, work) {
  const card = Object.assign(cardOf(booking), { error: '', asksAbsence: false });
  runAction(booking.bookingId, work, failure => {
    card.error =
      failure instanceof ApiError && failure.code === 'unit_is_out' ? texts.finishFirst : errorMessage(failure);
  });
}

/** @param {Booking} booking */
const leave = booking =>
  act(booking, async () =>
    replaceBooking(
      await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/visit/departure`, {
        workerName: facilityState.keeperName.slice(0, 120) || undefined,
      }),
    ),
  );

/**
 * The cash that the worker collects on arrival.
 * @param {Booking} booking
 */
const cashDue = ({ visit, dueAtCounter, charges }) => (visit?.unpaidNoShow ? charges?.fee : dueAtCounter);

/** @param {Booking} booking */
const arrive = booking =>
  act(booking, async () => {
    const card = cardOf(booking);
    if (booking.dueAtCounter) await confirmForCash(booking);
    await handOut(booking, [], {
      code: card.code.normalize('NFKC').replace(/\D/g, '') || undefined,
      cashReceived: booking.visit?.unpaidNoShow ? true : undefined,
    });
    card.code = '';
  });

/** @param {Booking} booking */
const reportAbsence = booking =>
  act(booking, async () =>
    replaceBooking(await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/visit/absence`)),
  );

/** @param {Booking} booking */
const finish = booking =>
  act(booking, async () => {
    const out = booking.lines.flatMap(line => line.units).filter(unit => unit.out);
    await takeBack(
      booking,
      out.map(({ unitId }) => ({ unitId, condition: 'good' })),
    );
    cards.delete(booking.bookingId);
    showToast(texts.finished);
    if (location.hash.startsWith('#/visit/')) goToDayList();
  });

/**
 * Shows the address to the worker. It is requested once for each departure, because each read is logged.
 * @param {Booking} booking
 */
function addressPart(booking) {
  const card = cardOf(booking);
  const { visit, state, end } = booking;
  if (
    !visit?.assignedToCaller ||
    !['confirmed', 'in_use', 'overdue'].includes(state) ||
    now() > Date.parse(end) + ADDRESS_AFTER
  ) {
    Object.assign(card, { loadedFor: undefined, home: undefined });
    return nothing;
  }
  if (card.loadedFor !== visit.departedAt) {
    Object.assign(card, { loadedFor: visit.departedAt, homeFailure: undefined });
    requestJson('GET', `/v1/bookings/${booking.bookingId}/visit/address`)
      .then(
        home => Object.assign(card, { home }),
        homeFailure => Object.assign(card, { homeFailure }),
      )
      .then(redraw);
  }
  const retry = () => {
    card.loadedFor = undefined;
    redraw();
  };
  if (card.homeFailure)
    return html`<p class="note hot">
      ${icon('warn')}<span>${errorMessage(card.homeFailure)}</span><button @click=${retry}>${commonTexts.again}</button>
    </p>`;
  if (!card.home) return html`<p class="ghost"></p>`;
  const { address, point, phone } = card.home;
  return html`<p class="sign"><b>${address}</b></p>
    <div class="pair">
      ${directionsButton(point, bookingLabel(booking))}${phone ? html`<a class="button" href="tel:${phone}">${icon('call')}${texts.call}</a>` : nothing}
    </div>`;
}

/** @param {Booking} booking */
function departureStep(booking) {
  const { workerName = '', departedAt } = booking.visit ?? {};
  const from = Date.parse(booking.start) - DEPARTURE_BEFORE;
  if (now() < from) return html`<small>${texts.leaveFrom(relativeTime(new Date(from).toISOString()))}</small>`;
  return html`${departedAt ? html`<p class="soft">${texts.onTheWay(workerName, formatTime(departedAt))}</p>` : nothing}
    <button class=${departedAt ? '' : 'go'} ?disabled=${isRunning(booking.bookingId)} @click=${() => leave(booking)}>
      ${departedAt ? texts.takeOver : texts.leave}
    </button>`;
}

/** @param {Booking} booking */
function absenceStep(booking) {
  const card = cardOf(booking);
  const from = Date.parse(booking.start) + ABSENCE_AFTER;
  if (now() < from) return html`<small>${texts.absentFrom(formatTime(from))}</small>`;
  const ask = () => {
    card.asksAbsence = true;
    redraw();
  };
  return card.asksAbsence
    ? html`<p>${texts.absentMeans}</p>
        <button class="hot" @click=${() => reportAbsence(booking)}>${texts.surelyAbsent}</button>`
    : html`<button ?disabled=${isRunning(booking.bookingId)} @click=${ask}>${texts.absent}</button>`;
}

/** @param {Booking} booking */
function arrivalStep(booking) {
  const card = cardOf(booking);
  const cash = cashDue(booking);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    arrive(booking);
  };
  return html`${booking.state === 'no_show' ? html`<p class="soft">${texts.wasAbsent}</p>` : nothing}
    <form class="stack" @submit=${submit}>
      ${
        booking.visit?.needsCode
          ? html`<label class="field"
              >${commonTexts.codes.arrival}<input
                inputmode="numeric"
                autocomplete="off"
                maxlength="12"
                required
                .value=${live(card.code)}
                @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
                  card.code = event.target.value;
                }}
            /></label>`
          : nothing
      }
      <button class="go" ?disabled=${isRunning(booking.bookingId)}>
        ${cash ? texts.arrivedWithCash(formatMoney(cash)) : texts.arrived}
      </button>
    </form>
    ${booking.state === 'confirmed' ? absenceStep(booking) : nothing}`;
}

/** @param {Booking} booking */
function nextStep(booking) {
  const { state, visit } = booking;
  if ((state === 'in_use' || state === 'overdue') && (!isWorker() || visit?.assignedToCaller))
    return html`<button class="go" ?disabled=${isRunning(booking.bookingId)} @click=${() => finish(booking)}>
      ${keeperTexts.finish}
    </button>`;
  if (visit?.assignedToCaller && (state === 'confirmed' || state === 'no_show')) return arrivalStep(booking);
  return state === 'confirmed' ? departureStep(booking) : html`<p>${keeperTexts.states[state]}</p>`;
}

/** @param {Booking} booking */
function moneyLine({ state, dueAtCounter, charges, end }) {
  const late = Math.max(1, Math.floor((now() - Date.parse(end)) / MINUTE));
  return html`${
    dueAtCounter
      ? html`<small class="hot">${keeperTexts.toPay(formatMoney(dueAtCounter))}</small>`
      : charges?.fee.amount && state !== 'no_show'
        ? html`<small>${texts.paid(formatMoney(charges.fee))}</small>`
        : nothing
  }${state === 'overdue' ? html`<small class="hot">${keeperTexts.late(late)}</small>` : nothing}`;
}

/** @param {Booking} booking */
function content(booking) {
  const { distanceMetres, note } = booking.visit ?? {};
  const { error } = cardOf(booking);
  const time = `${relativeTime(booking.start, facilityState.day)}–${formatTime(booking.end)}`;
  const facts = [booking.residentName ?? keeperTexts.resident, distanceMetres && distanceText(distanceMetres)];
  return html`<div class="row">
      <p class="grow">
        <b>${time} ${bookingLabel(booking)}</b><small>${facts.filter(Boolean).join(' · ')}</small>${moneyLine(booking)}
      </p>
      ${isWorker() ? nothing : html`<a class="button plain" href="#/booking/${booking.bookingId}">${texts.more}</a>`}
    </div>
    ${note ? html`<p class="note"><span class="sign">${note}</span></p>` : nothing}${addressPart(booking)}${nextStep(booking)}${
      error ? html`<p class="wrong" role="alert">${icon('warn')}${error}</p>` : nothing
    }`;
}

/** @param {Booking[]} visits */
export const visitsPart = visits =>
  html`<section class="stack" aria-labelledby="visits">
      <h2 id="visits">${keeperTexts.kinds.visits}</h2>
      ${repeat(
        [...visits].sort((one, other) => one.start.localeCompare(other.start)),
        each => each.bookingId,
        each => html`<article class="card">${content(each)}</article>`,
      )}
    </section>
    ${location.hash.startsWith('#/visit/') ? nothing : mapAppDialog()}`;

/**
 * The card as a dialog, for the week and the search.
 * @param {string} id
 */
export function visitSheet(id) {
  const booking = bookingOf(id);
  const mapChoice = mapAppDialog();
  if (mapChoice !== nothing) return mapChoice;
  return booking?.visit ? modal(keeperTexts.kinds.visits, content(booking), goToDayList) : nothing;
}
