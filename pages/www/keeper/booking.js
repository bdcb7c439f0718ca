/// One booking's details, and the keeper's less common actions.
import { requestJson } from '../shared/api.js';
import { city } from '../shared/city.js';
import { redraw, html, icon, nothing, modal, showToast } from '../shared/render.js';
import { queueImport } from '../shared/lazy.js';
import { photosOf } from '../shared/photo.js';
import { formatMoney, errorMessage, commonTexts } from '../shared/i18n.js';
import { nextActionOf } from './day.js';
import { residentLabel } from './holder.js';
import {
  approve,
  confirmForCash,
  heldDepositOf,
  isCashDeposit,
  isRunning,
  isSeriesRequest,
  runAction,
  refuse,
  settleDeposit,
} from './actions.js';
import { isRenewable } from './desk/shelf.js';
import { bookingOf, facilityState, isToolBooking, goToDayList, bookingLabel, resourceName } from './facility.js';
import { relativeEnd, spanText } from './times.js';
import { texts } from './texts.js';
import { substitutePart } from './visits/substitute.js';

/** @typedef {import('../types.js').Booking} Booking */

const REASONS = /** @type {const} */ (['unsuitable', 'needed_otherwise', 'not_for_this_resident', 'other']);

/** @type {typeof REASONS[number] | ''} the reason that the keeper chose for refusing */
let refusalReason = '';
let isRefusing = false;
let note = '';
let error = '';

function close() {
  damages.clear();
  isRefusing = false;
  refusalReason = note = error = '';
  goToDayList();
}

const fail = (/** @type {unknown} */ failure) => {
  error = errorMessage(failure);
  redraw();
};

/**
 * Returns the cash to give back: the part of a fee paid in cash that is no longer charged.
 * @param {Booking} booking
 */
const cashBack = booking =>
  (booking.payments ?? [])
    .filter(each => each.purpose === 'fee' && each.method === 'cash' && ['captured', 'released'].includes(each.state))
    .reduce((sum, each) => sum + each.amount.amount - (each.taken?.amount ?? 0), 0);

/** @param {Booking} booking */
export const bookingDetails = booking =>
  html`${booking.delayed && !booking.visit ? html`<p class="note hot">${icon('warn')}<span>${texts.noUnitYet}</span></p>` : nothing}
    <dl class="bill">
      <div>
        <dt>${texts.when}</dt>
        <dd>${spanText(booking)}</dd>
      </div>
      <div>
        <dt>${texts.who}</dt>
        <dd>${residentLabel(booking)}</dd>
      </div>
      ${
        booking.seriesId
          ? html`<div>
              <dt>${texts.what}</dt>
              <dd><a href="#/series/${booking.seriesId}">${texts.allDates}</a></dd>
            </div>`
          : nothing
      }
      ${
        booking.sign
          ? html`<div>
              <dt>${texts.sign}</dt>
              <dd class="sign">${booking.sign}</dd>
            </div>`
          : nothing
      }
      ${
        booking.visit?.bookedResourceId
          ? html`<div>
              <dt>${texts.bookedWith}</dt>
              <dd>${resourceName(booking.visit.bookedResourceId)}</dd>
            </div>`
          : nothing
      }
      ${
        booking.visit?.note
          ? html`<div>
              <dt>${texts.note}</dt>
              <dd class="sign">${booking.visit.note}</dd>
            </div>`
          : nothing
      }
      ${
        booking.people > 1
          ? html`<div>
              <dt>${texts.howMany}</dt>
              <dd>${texts.people(booking.people)}</dd>
            </div>`
          : nothing
      }
      ${
        booking.charges?.fee.amount
          ? html`<div>
              <dt>${texts.fee}</dt>
              <dd>${formatMoney(booking.charges.fee)}</dd>
            </div>`
          : nothing
      }
      ${
        booking.charges?.deposit.amount
          ? html`<div>
              <dt>${texts.deposit}</dt>
              <dd>${formatMoney(booking.charges.deposit)}</dd>
            </div>`
          : nothing
      }
      ${
        cashBack(booking)
          ? html`<div>
              <dt>${texts.cashBack}</dt>
              <dd>
                ${formatMoney({ amount: cashBack(booking), currency: booking.charges?.fee.currency ?? city.currency })}
              </dd>
            </div>`
          : nothing
      }
      ${
        booking.decideBy
          ? html`<div>
              <dt>${texts.decideBy}</dt>
              <dd>${relativeEnd(booking.decideBy)}</dd>
            </div>`
          : nothing
      }
      ${
        booking.refused
          ? html`<div>
              <dt>${texts.refused}</dt>
              <dd>
                ${texts.refusals[booking.refused.reason]}${booking.refused.note ? ` · ${booking.refused.note}` : ''}
              </dd>
            </div>`
          : nothing
      }
    </dl>`;

/** @typedef {import('../types.js').Damage} Damage */
/**
 * The damage reports, by booking.
 * @type {Map<string, Damage[]>}
 */
const damages = new Map();

/**
 * Lists the damage that the resident or the keeper reported.
 * @param {Booking} booking
 */
function damagesPart(booking) {
  const id = booking.bookingId;
  if (!damages.has(id)) {
    damages.set(id, []);
    requestJson('GET', `/v1/bookings/${id}/damages`).then(
      ({ items }) => {
        damages.set(id, items);
        redraw();
      },
      () => {},
    );
  }
  return damages.get(id)?.map(
    damage =>
      html`<p class="note hot">
          ${icon('warn')}<span
            >${damage.description}${
              damage.kept?.amount ? html`<br />${texts.kept(formatMoney(damage.kept))}` : nothing
            }</span
          >
        </p>
        <div class="row wrap photos">${photosOf(damage.photoIds ?? [], damage.description)}</div>`,
  );
}

/**
 * Opens the dialog for a request at its second step, which asks why it is declined.
 * @param {string} id
 */
export function beginRefusal(id) {
  isRefusing = true;
  location.hash = `#/ask/${id}`;
}

/**
 * The dialog for approving or refusing a request.
 * @param {string} id
 */
export function approvalDialog(id) {
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isBusy = isRunning(id);
  if (isRefusing) {
    return modal(
      texts.whyNot,
      html` <fieldset class="pair">
          <legend class="sr">${texts.whyNot}</legend>
          ${REASONS.map(
            each =>
              html`<label class="pick line"
                ><input
                  type="radio"
                  name="why"
                  .checked=${refusalReason === each}
                  @change=${() => {
                    refusalReason = each;
                    redraw();
                  }}
                /><span>${texts.refusals[each]}</span></label
              >`,
          )}
        </fieldset>
        <label class="field"
          >${texts.tellThem}<input
            maxlength="500"
            autocomplete="off"
            .value=${note}
            @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
              note = event.target.value;
            }}
        /></label>
        <p class="wrong" role="alert">${error}</p>
        <button
          class="go big"
          ?disabled=${isBusy || !refusalReason}
          @click=${() =>
            runAction(
              id,
              async () => {
                await refuse(booking, refusalReason, note.trim());
                showToast(texts.isRefused);
                close();
              },
              fail,
            )}
        >
          ${texts.refuse}
        </button>`,
      () => {
        isRefusing = false;
        redraw();
      },
    );
  }
  return modal(
    bookingLabel(booking),
    html`${bookingDetails(booking)}${booking.sign ? html`<p class="soft">${texts.signIsPublic}</p>` : nothing}${isSeriesRequest(booking) ? html`<p class="soft">${texts.decidesSeries}</p>` : nothing}
      <p class="wrong" role="alert">${error}</p>
      <button
        class="go big"
        ?disabled=${isBusy}
        @click=${() =>
          runAction(
            id,
            async () => {
              await approve(booking);
              showToast(texts.isApproved);
              close();
            },
            fail,
          )}
      >
        ${isBusy ? commonTexts.sending : texts.approve}
      </button>
      <button
        ?disabled=${isBusy}
        @click=${() => {
          isRefusing = true;
          error = '';
          redraw();
        }}
      >
        ${texts.refuse}
      </button>`,
    close,
  );
}

/** @type {{id: string, module: typeof import('./cancel.js')} | undefined} */
let cancelling;

/** @param {Booking} booking */
const cancel = booking =>
  runAction(
    booking.bookingId,
    async () => {
      const module = await queueImport(() => import('./cancel.js'));
      await module.askToCancelBooking(booking, close);
      cancelling = { id: booking.bookingId, module };
    },
    fail,
  );

/** @param {string} id */
export function bookingSheet(id) {
  const question = cancelling?.id === id ? cancelling.module.dialogView() : nothing;
  // The week behind this dialog renders the question itself.
  if (question !== nothing) return facilityState.week ? nothing : question;
  const booking = bookingOf(id);
  if (!booking) return nothing;
  const isBusy = isRunning(id);
  const next = nextActionOf(booking);
  const deposit = booking.state === 'completed' ? heldDepositOf(booking) : undefined;
  const price =
    booking.dueAtCounter?.amount ?? (booking.charges?.fee.amount ?? 0) + (booking.charges?.deposit.amount ?? 0);
  return modal(
    bookingLabel(booking),
    html` <p><span class="chip ${booking.state === 'overdue' ? 'hot' : ''}">${texts.states[booking.state]}</span></p>
      ${bookingDetails(booking)}${damagesPart(booking)}
      <p class="wrong" role="alert">${error}</p>
      ${
        next && next.path !== 'booking' && next.path !== 'visit'
          ? html`<a class="button go" href="#/${next.path}/${id}">${next.text}</a>`
          : nothing
      }
      ${
        booking.state === 'confirmed' && next?.path === 'booking'
          ? html`<a class="button" href="#/out/${id}"
              >${isToolBooking(booking) ? texts.handOutNow : texts.letInByKey}</a
            >`
          : nothing
      }
      ${
        (booking.state === 'held' && price) || booking.dueAtCounter
          ? html`<button
              class="go"
              ?disabled=${isBusy}
              @click=${() =>
                runAction(
                  id,
                  async () => {
                    await confirmForCash(booking);
                    close();
                  },
                  fail,
                )}
            >
              ${icon('till')}${texts.gotCash(
                formatMoney({ amount: price, currency: booking.charges?.fee.currency ?? city.currency }),
              )}
            </button>`
          : nothing
      }
      ${
        deposit
          ? html`<button
                class="go"
                ?disabled=${isBusy}
                @click=${() =>
                  runAction(
                    id,
                    async () => {
                      await settleDeposit(booking, { amount: 0, currency: deposit.currency });
                      showToast(texts.allGoesBack);
                      close();
                    },
                    fail,
                  )}
              >
                ${(isCashDeposit(booking) ? texts.gaveBack : texts.giveBack)(formatMoney(deposit))}</button
              ><a class="button" href="#/back/${id}">${texts.keepSome}</a>`
          : nothing
      }
      ${substitutePart(booking)}
      ${booking.state === 'confirmed' ? html`<a class="button" href="#/move/${id}">${texts.move}</a>` : nothing}
      ${isRenewable(booking) ? html`<a class="button" href="#/renew/${id}">${texts.renew}</a>` : nothing}
      <a class="button" href="#/fix/${id}">${texts.wentWrong}</a>
      ${
        ['held', 'confirmed'].includes(booking.state)
          ? html`<button ?disabled=${isBusy} @click=${() => cancel(booking)}>${texts.cancel}</button>`
          : nothing
      }`,
    close,
  );
}
