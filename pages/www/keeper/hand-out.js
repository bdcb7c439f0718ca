/// Handing items out in two taps, and letting a resident into a room.
import { ApiError, UnavailableError, requestJson } from '../shared/api.js';
import { redraw, html, icon, nothing, modal, showToast } from '../shared/render.js';
import { isStall } from '../shared/features.js';
import { formatCode, formatMoney, errorMessage, localDate, commonTexts } from '../shared/i18n.js';
import { residentLabel } from './holder.js';
import { confirmForCash, heldDepositOf, handOut, isRunning, runAction, openDoor } from './actions.js';
import {
  bookingOf,
  unitLabel,
  facilityState,
  isToolBooking,
  goToDayList,
  bookingLabel,
  linkBooking,
  resourceName,
  today,
} from './facility.js';
import { relativeTime, spanText } from './times.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {Booking['lines'][number]} Line */

/**
 * The units that the keeper has chosen, by line. Without a choice, the planned ones apply.
 * @type {Map<string, string[]>}
 */
const chosen = new Map();
let error = '';
/** The code to type at a door that cannot be opened remotely. */
let doorCode = '';
/** Whether the keeper has received the cash that reviving a no-show needs. */
let hasCash = false;

/**
 * @param {Booking} booking
 * @param {Line} line
 */
const keyOf = (booking, line) => `${booking.bookingId} ${line.resourceId}`;

/**
 * Returns a resource's usable units, sorted by code.
 * @param {Line} line
 */
const lendableUnits = line =>
  (facilityState.resources.get(line.resourceId)?.units ?? [])
    .filter(unit => !unit.retired && unit.condition !== 'damaged')
    .sort((a, b) => a.code.localeCompare(b.code, commonTexts.language, { numeric: true }));

/**
 * Returns the units to hand out. Planned ones that are still out are replaced by others.
 * @param {Booking} booking
 * @param {Line} line
 */
function unitsOf(booking, line) {
  const selected = chosen.get(keyOf(booking, line));
  if (selected) return selected;
  const planned = line.units.map(unit => unit.unitId);
  const availableIds = lendableUnits(line)
    .filter(unit => unit.status === 'on_shelf')
    .map(unit => unit.unitId);
  return [
    ...availableIds.filter(id => planned.includes(id)),
    ...availableIds.filter(id => !planned.includes(id)),
  ].slice(0, line.quantity);
}

/**
 * Opens the dialog with those of the scanned units that the booking is for, and returns them.
 * @param {Booking} booking
 * @param {string[]} unitIds
 */
export function beginHandOut(booking, unitIds) {
  linkBooking(booking);
  location.hash = `#/${booking.state === 'requested' ? 'ask' : 'out'}/${booking.bookingId}`;
  return booking.lines.flatMap(line => {
    const scanned = unitIds
      .filter(id => facilityState.units.get(id)?.resourceId === line.resourceId)
      .slice(0, line.quantity);
    if (scanned.length)
      chosen.set(keyOf(booking, line), [...new Set([...scanned, ...unitsOf(booking, line)])].slice(0, line.quantity));
    return scanned;
  });
}

export function close() {
  chosen.clear();
  hasCash = false;
  error = '';
  doorCode = '';
  goToDayList();
}

/**
 * Selects or deselects a unit. If too many are selected, the first is dropped.
 * @param {Booking} booking
 * @param {Line} line
 * @param {string} id
 */
function toggleUnit(booking, line, id) {
  const before = unitsOf(booking, line);
  chosen.set(
    keyOf(booking, line),
    before.includes(id) ? before.filter(each => each !== id) : [...before, id].slice(-line.quantity),
  );
  error = '';
  redraw();
}

/**
 * @param {Booking} booking
 * @param {Line} line
 */
function unitPicker(booking, line) {
  const resource = facilityState.resources.get(line.resourceId);
  if (resource?.kind !== 'items') return nothing;

  const selected = unitsOf(booking, line);
  return html`<fieldset class="row wrap">
    <legend>
      ${
        isStall(resource)
          ? texts.whichStall
          : line.quantity > 1
            ? texts.whichOnes(resourceName(resource.resourceId), line.quantity)
            : texts.whichOne
      }
    </legend>
    ${lendableUnits(line).map(
      unit =>
        html`<label class="pick"
          ><input
            type=${line.quantity > 1 ? 'checkbox' : 'radio'}
            name=${line.resourceId}
            ?autofocus=${selected.includes(unit.unitId) && globalThis.parent === globalThis.self}
            .checked=${selected.includes(unit.unitId)}
            ?disabled=${unit.status !== 'on_shelf'}
            @change=${() => toggleUnit(booking, line, unit.unitId)}
          /><span
            >${unit.code}${
              unit.status !== 'on_shelf'
                ? html`<small>${isStall(resource) ? texts.states.in_use : texts.isOut}</small>`
                : nothing
            }</span
          ></label
        >`,
    )}
  </fieldset>`;
}

/**
 * Whether fewer units are chosen than were booked.
 * @param {Booking} booking
 */
const isShort = booking =>
  booking.lines.some(
    line =>
      facilityState.resources.get(line.resourceId)?.kind === 'items' && unitsOf(booking, line).length < line.quantity,
  );

/**
 * A no-show's deposit was released, so the keeper can take it again in cash, with a fee that was never paid.
 * @param {Booking} booking
 */
function revivalPart({ state, charges, payments = [] }) {
  if (state !== 'no_show') return nothing;
  const fee = payments.every(payment => payment.state === 'refused') ? (charges?.fee.amount ?? 0) : 0;
  const due = charges && { ...charges.deposit, amount: charges.deposit.amount + fee };
  return html`<p class="note">${icon('clock')}<span>${texts.reviveMeans}</span></p>
    ${
      due?.amount
        ? html`<label class="tick"
            ><input
              type="checkbox"
              .checked=${hasCash}
              @change=${() => {
                hasCash = !hasCash;
              }}
            /><span>${texts.gotCash(formatMoney(due))}${fee ? '' : ` (${texts.deposit})`}</span></label
          >`
        : nothing
    }`;
}

/** @param {Booking} booking */
function confirmHandOut(booking) {
  const units = booking.lines.flatMap(line =>
    facilityState.resources.get(line.resourceId)?.kind === 'items' ? unitsOf(booking, line) : [],
  );
  const label = isToolBooking(booking) ? units.map(id => unitLabel(id)).join(', ') : bookingLabel(booking);
  runAction(
    booking.bookingId,
    async () => {
      await handOut(booking, units, { onlyNamed: isShort(booking) || undefined, cashReceived: hasCash || undefined });
      showToast(isToolBooking(booking) ? texts.isHandedOut(label) : texts.isLetIn(label));
      if (location.hash.endsWith(booking.bookingId)) close();
    },
    failure => {
      const fields = /** @type {{code: string, message?: string}[]} */ (
        failure instanceof ApiError ? failure.fields : []
      );
      const freeFrom = fields.find(field => field.code === 'free_from')?.message;
      error = freeFrom ? texts.freeFrom(relativeTime(freeFrom)) : errorMessage(failure);
      redraw();
    },
  );
}

/** @param {Booking} booking */
const takeCash = booking =>
  runAction(
    booking.bookingId,
    () => confirmForCash(booking),
    failure => {
      error = errorMessage(failure);
      redraw();
    },
  );

/**
 * Opens the door. If the lock does not respond, shows the resident's code instead.
 * @param {Booking} booking
 */
const openDoorRemotely = booking =>
  runAction(
    booking.bookingId,
    async () => {
      try {
        await openDoor(booking);
        showToast(texts.isOpen(bookingLabel(booking)));
        close();
      } catch (failure) {
        if (!(failure instanceof UnavailableError)) throw failure;
        doorCode = (await requestJson('GET', `/v1/bookings/${booking.bookingId}/access-code`)).code;
      }
    },
    failure => {
      error = errorMessage(failure);
      redraw();
    },
  );

/** @param {string} id */
export function handOutDialog(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isTool = isToolBooking(booking);
  const hasLock = booking.lines.some(line => facilityState.resources.get(line.resourceId)?.lockId);
  const hasNoUnit =
    isShort(booking) &&
    booking.lines.every(
      line => !facilityState.resources.get(line.resourceId)?.units.length || !unitsOf(booking, line).length,
    );
  const deposit = heldDepositOf(booking);
  const isBusy = isRunning(booking.bookingId);
  return modal(
    booking.lines.map(line => resourceName(line.resourceId)).join(' + '),
    html` <p class="row wrap">
        ${icon('user')}<span class="grow"
          >${residentLabel(booking)}<small class="line"
            >${spanText(booking)}${
              booking.people > 1 ? `${commonTexts.comma}${texts.people(booking.people)}` : ''
            }</small
          ></span
        >
        ${deposit ? html`<span class="chip">${texts.depositHeld(formatMoney(deposit))}</span>` : nothing}
      </p>
      ${localDate(booking.start) > today() ? html`<p class="note">${icon('clock')}<span>${texts.earlyMeans}</span></p>` : nothing}
      ${revivalPart(booking)}${booking.lines.map(line => unitPicker(booking, line))}
      ${
        doorCode
          ? html`<section class="card">
              <h3>${texts.typeAtDoor}</h3>
              <p class="digits mid">${formatCode(doorCode)}</p>
            </section>`
          : nothing
      }
      <p class="wrong" role="alert">${error}</p>
      ${
        booking.dueAtCounter
          ? html`<p class="note">${icon('till')}<span>${texts.cashFirst(formatMoney(booking.dueAtCounter))}</span></p>
              <button class="go big" ?disabled=${isBusy} @click=${() => takeCash(booking)}>
                ${texts.gotCash(formatMoney(booking.dueAtCounter))}
              </button>`
          : hasLock && !isTool && booking.state !== 'no_show'
            ? html`<button class="go big" ?disabled=${isBusy} @click=${() => openDoorRemotely(booking)}>
                  ${texts.openDoor}</button
                ><button ?disabled=${isBusy} @click=${() => confirmHandOut(booking)}>${texts.letInByKey}</button>`
            : html`<button class="go big" ?disabled=${isBusy || hasNoUnit} @click=${() => confirmHandOut(booking)}>
                ${isBusy ? commonTexts.sending : isShort(booking) && !hasNoUnit ? (booking.charges?.fee.amount ? texts.handOutFewer : texts.handOutFewerFree) : isTool ? texts.handOut : texts.letInByKey}
              </button>`
      }`,
    close,
  );
}
