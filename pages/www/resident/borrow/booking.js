/// One booking's page: the ten-minute hold, approval, access code and details.
import { now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { countdownDial, html, icon, nothing } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { localDate, formatMoney, commonTexts } from '../../shared/i18n.js';
import { changeNote, refusalNote } from '../changes/notices.js';
import { receiptLink } from '../receipt/link.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { agentScript, me } from '../shared/frame.js';
import { cachedGet, loadErrorOf, withData } from '../shared/cache.js';
import { payingPage } from '../shared/wallet.js';
import { dayAndSpan, minutesTo, dayAndEnd } from '../shared/time-text.js';
import { facilityLabel } from './about.js';
import {
  amountDue,
  confirmBooking,
  isPaidOnArrival,
  needsOtherBrowser,
  payLaterLabel,
  showOrPay,
  unpaidPaymentOf,
} from './book.js';
import { accessOf, bookedHeader, codeCard, hasLoaded, nextSteps } from './booked.js';
import { bookingPath, isOfStall, paymentsOf, resourceIdOf } from './booking-facts.js';
import { cancel, cancelDialog, changeRows, isCancelling } from './cancel.js';
import { damagePart } from './damage.js';
import { extendPart } from './extend.js';
import { isOpen, bookingSummary } from './my-bookings.js';
import { moveStatusText, movePart } from './move.js';
import { useFacilityClock } from './time-picker.js';
import { visitFacts, visitOutcome, visitProgress } from './visit/progress.js';
import { texts as visitTexts } from './visit/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

const checkouts = lazyView(
  () => import('../pay/notes.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const history = lazyView(
  () => import('../../shared/booking-history/history.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const series = lazyView(
  () => import('./weekly/series.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/**
 * What staff corrected or refunded, and the links to the series and to the keeper.
 * @param {Booking} booking
 * @param {string} [phone] the keeper's
 */
function helpPart(booking, phone) {
  /** @type {import('../../types.js').BookingCorrections | undefined} */
  const entries =
    me.isAgent || booking.state === 'held' ? undefined : cachedGet(`/v1/bookings/${booking.bookingId}/corrections`);
  return html`${booking.state === 'no_show' && !booking.visit && Date.parse(booking.end) > now() ? html`<p class="note">${icon('clock')}<span>${texts.noShowMayCome}</span></p>` : nothing}${
    entries?.items.length || entries?.refunds.length
      ? history(({ historyCard }) => historyCard(entries, id => `#/booking/${id}`))
      : nothing
  }${booking.seriesId ? html`<a class="button" href="#/series/${booking.seriesId}">${texts.allDates}</a>` : nothing}${
    phone
      ? html`<a class="button" href="tel:${phone}"
          >${icon('call')}${booking.visit ? visitTexts.call : texts.callKeeper}</a
        >`
      : nothing
  }`;
}

/**
 * The refunds of what was paid online, and what is still to be refunded.
 * @param {Booking} booking
 */
function moneyPart(booking) {
  const paid = booking.payments?.filter(each => each.checkout) ?? [];
  const fee = booking.charges?.fee;
  if (!paid.length || !fee) return nothing;
  const held = paid.filter(each => each.state === 'authorised');
  const deposit = held.find(each => each.purpose === 'deposit');
  const surplus = held
    .filter(each => each.purpose === 'fee')
    .reduce((sum, each) => sum + each.amount.amount, -fee.amount);
  return checkouts(
    ({ heldDeposit, laterRefund, refundsOf }) =>
      html`${deposit ? heldDeposit(deposit.amount) : nothing}${
        booking.state === 'requested' ? nothing : laterRefund({ ...fee, amount: surplus })
      }
      ${refundsOf(bookingPath(booking), paid.map(each => each.state).join())}`,
  );
}

/**
 * @param {Booking} booking
 * @param {boolean} [isLater] whether it is paid on arrival
 */
const confirm = (booking, isLater) => tryAction(async () => showOrPay(await confirmBooking(booking, isLater)));

/** @param {Booking} booking */
function heldCard(booking) {
  const left = minutesTo(booking.heldUntil ?? now());
  const { isPaying, isRefused } = paymentsOf(booking, each => !each.until);
  if (!left && !isPaying) return endedCard(booking, texts.holdOver);
  const head = html`<header class="head">
      <h2 id="held">${texts.heldFor}</h2>
      <p>${dayAndSpan(booking.start, booking.end)}</p>
      ${left > 60 ? nothing : countdownDial(left / 15, left, commonTexts.minutes)}
    </header>
    ${left > 60 ? html`<p>${texts.confirmBy(dayAndEnd(booking.heldUntil ?? now()))}</p>` : nothing}${
      booking.sign ? html`<p class="written"><small>${texts.sign}</small>${booking.sign}</p>` : nothing
    }`;
  const giveUp = html`<button class="plain" ?disabled=${actionState.isBusy || isPaying} @click=${() => cancel(booking)}>
    ${texts.giveUp}
  </button>`;
  // One payment covers all held dates of a series.
  if (booking.seriesId && amountDue(booking))
    return html`<section class="card now" aria-labelledby="held">${head}</section>
      ${actionError()}${withData(`/v1/booking-series/${booking.seriesId}`, dates => series(({ payPart }) => payPart(dates, booking.bookingId)))}${giveUp}`;
  return html`<section class="card now" aria-labelledby="held">
    ${head}
    ${
      booking.charges && amountDue(booking)
        ? html`<dl class="bill">
            <div>
              <dt>${texts.fee}</dt>
              <dd>${formatMoney(booking.charges.fee)}</dd>
            </div>
            ${
              booking.charges.deposit.amount
                ? html`<div>
                    <dt>${texts.deposit}</dt>
                    <dd>${formatMoney(booking.charges.deposit)}</dd>
                  </div>`
                : nothing
            }
          </dl>`
        : nothing
    }
    ${isRefused ? html`<p class="wrong" role="alert">${icon('warn')}${texts.notPaid}</p>` : nothing}${actionError()}
    ${
      amountDue(booking) && !booking.canPayAtCounter && needsOtherBrowser(booking)
        ? html`<p class="note" role="status">${icon('card')}<span>${texts.payElsewhere}</span></p>`
        : html` <button class="go big" ?disabled=${actionState.isBusy || isPaying} @click=${() => confirm(booking)}>
            ${
              isPaying
                ? texts.paying
                : isPaidOnArrival(booking)
                  ? payLaterLabel(booking)
                  : amountDue(booking)
                    ? texts.pay(
                        formatMoney({
                          amount: amountDue(booking),
                          currency: booking.charges?.fee.currency ?? city.currency,
                        }),
                      )
                    : texts.book
            }
          </button>`
    }
    ${
      booking.canPayAtCounter && !isPaidOnArrival(booking)
        ? html`<button ?disabled=${actionState.isBusy || isPaying} @click=${() => confirm(booking, true)}>
            ${payLaterLabel(booking)}
          </button>`
        : nothing
    }
    ${giveUp}
  </section>`;
}

/**
 * Says that a deposit which was held on a card is free again. One that was paid at a checkout is shown as a refund.
 * @param {Booking} booking
 */
function depositNote({ payments }) {
  const deposit = payments?.find(
    each =>
      each.purpose === 'deposit' &&
      each.method === 'provider' &&
      !each.checkout &&
      each.state === 'released' &&
      !each.neverPaid,
  );
  return deposit
    ? html`<p class="note">${icon('check')}<span>${texts.depositReleased(formatMoney(deposit.amount))}</span></p>`
    : nothing;
}

/**
 * The card of an ended booking, with a link to book again.
 * @param {Booking} booking
 * @param {string} title
 */
const endedCard = (booking, title) =>
  html`<section class="card">
    <h2>${title}<small>${dayAndSpan(booking.start, booking.end)}</small></h2>
    ${refusalNote(booking)}${booking.visit ? visitOutcome(booking) : nothing}
    ${booking.kept?.amount ? html`<p class="soft">${texts.kept(formatMoney(booking.kept))}</p>` : nothing}
    ${depositNote(booking)}${booking.state === 'completed' ? receiptLink('booking', booking.bookingId) : nothing}
    <a
      class="button"
      href="#/thing/${resourceIdOf(booking)}/${
        Date.parse(booking.start) > now() ? localDate(booking.start) : localDate(now())
      }/${Math.round((Date.parse(booking.end) - Date.parse(booking.start)) / 60_000)}"
      >${texts.bookAgain}</a
    >
  </section>`;

/**
 * Whether the booking's page leads with its code.
 * @param {Booking} booking
 */
const hasCode = booking =>
  booking.state === 'confirmed' || booking.state === 'in_use' || (booking.state === 'overdue' && !!booking.visit);

/**
 * The stall's sign and the units to return, and the time and place unless the page has shown them already.
 * @param {Booking} booking
 */
function detailsCard(booking) {
  const facility = cachedGet(`/v1/facilities/${booking.facilityId}`);
  const units = booking.lines
    .flatMap(line =>
      line.units.map(
        ({ unitId }) =>
          cachedGet(`/v1/resources/${line.resourceId}`)?.units.find(
            (/** @type {{unitId: string}} */ unit) => unit.unitId === unitId,
          )?.code,
      ),
    )
    .filter(Boolean);
  const isOut = booking.state === 'in_use' || booking.state === 'overdue';
  const rows = [
    [texts.when, !hasCode(booking) && dayAndSpan(booking.start, booking.end)],
    ...(booking.visit
      ? visitFacts(booking)
      : [
          [texts.where, !hasCode(booking) && facility && facilityLabel(facility)],
          [texts.sign, booking.sign],
          [isOfStall(booking) ? texts.stall : texts.bringBack, isOut && units.join(texts.comma)],
        ]),
  ].filter(([, value]) => value);
  return rows.length
    ? html`<dl class="card facts">
        ${rows.map(
          ([label, value]) =>
            html`<dt>${label}</dt>
              <dd>${value}</dd>`,
        )}
      </dl>`
    : nothing;
}

/** @param {Booking} booking */
const chargesLine = ({ charges }) =>
  charges
    ? html`<small class="centred"
        >${[
          charges.fee.amount && `${texts.fee} ${formatMoney(charges.fee)}`,
          charges.deposit.amount && `${texts.deposit} ${formatMoney(charges.deposit)}`,
        ]
          .filter(Boolean)
          .join(' · ')}</small
      >`
    : nothing;

/** @param {Booking} booking */
const actionButtons = booking =>
  html`${isCancelling() ? nothing : actionError()}${extendPart(booking)}
  ${['requested', 'confirmed'].includes(booking.state) ? changeRows(booking) : nothing}${chargesLine(booking)}`;

/** @param {Booking} booking */
function unpaidChange(booking) {
  const change = unpaidPaymentOf(booking);
  return change?.until
    ? html`<p class="note hot">
        ${icon('clock')}<span>${texts.changeUnpaid(dayAndSpan(change.from ?? booking.start, change.until))}</span>
        <a class="button go" href=${payingPage('booking', booking.bookingId)}
          >${texts.payNow(formatMoney(change.amount))}</a
        >
      </p>`
    : nothing;
}

/** @param {Booking} booking */
function stateCard(booking) {
  if (booking.state === 'held') return heldCard(booking);
  if (booking.state === 'requested') {
    return html`<p class="note">
      ${icon('clock')}<span
        >${texts.waitsForKeeper(booking.decideBy ? dayAndEnd(booking.decideBy) : '')}${
          booking.presentTime
            ? html`<small class="line"
                >${texts.untilThenYours(
                  dayAndSpan(booking.start, booking.end),
                  dayAndSpan(booking.presentTime.start, booking.presentTime.end),
                )}</small
              >`
            : nothing
        }</span
      >
    </p>`;
  }
  if (booking.state === 'overdue' && !booking.visit)
    return html`<p class="note hot" role="alert">
      ${icon('warn')}<span>${isOfStall(booking) ? texts.stallIsOver : texts.overdue}</span>
    </p>`;
  if (!isOpen(booking)) return endedCard(booking, texts.states[booking.state]);
  const moveNotice = moveStatusText(booking);
  return html`${
    moveNotice ? html`<p class="note" role="status">${icon('clock')}<span>${moveNotice}</span></p>` : nothing
  }${
    booking.notMoved
      ? html`<p class="note hot">
          ${icon('clock')}<span
            >${texts.notMoved}${
              booking.notMoved.note ? html`<small class="line">${booking.notMoved.note}</small>` : nothing
            }</span
          >
        </p>`
      : nothing
  }${booking.visit ? visitProgress(booking) : html`${codeCard(booking)}${nextSteps(booking)}`}`;
}

/**
 * @param {string} id
 * @param {string} [subview] `time` shows the form for moving the booking
 * @returns {import('../shared/frame.js').View}
 */
export function bookingView(id, subview) {
  /** @type {Booking | undefined} */
  const booking = cachedGet(`/v1/bookings/${id}`);
  const facility = booking && cachedGet(`/v1/facilities/${booking.facilityId}`);
  if (facility) useFacilityClock(facility);
  const isBooked = !!booking && hasCode(booking) && subview !== 'time';
  if (booking ? isBooked && !hasLoaded(booking) : !loadErrorOf(`/v1/bookings/${id}`))
    return {
      title: texts.mine,
      header: nothing,
      key: 'blank',
      content: html`<div class="card late"><p class="ghost"></p></div>`,
    };
  return {
    header: isBooked ? bookedHeader(booking) : undefined,
    key: booking?.state,
    layout: 'snug',
    title: subview === 'time' ? texts.changeTime : booking ? bookingSummary(booking) : texts.mine,
    subtitle: subview === 'time' && booking ? bookingSummary(booking) : undefined,
    back: subview === 'time' ? `#/booking/${id}` : '/resident/order/',
    content: withData(`/v1/bookings/${id}`, (/** @type {Booking} */ loaded) =>
      subview === 'time'
        ? movePart(loaded, resourceIdOf(loaded))
        : html` ${agentScript(voice =>
            voice.bookingScript(
              loaded,
              bookingSummary(loaded),
              facility ? nameOf(facility) : '',
              hasCode(loaded) ? accessOf(loaded) : undefined,
            ),
          )}${unpaidChange(loaded)}${stateCard(loaded)}${changeNote(id)}${
            loaded.state === 'held'
              ? loaded.visit
                ? detailsCard(loaded)
                : nothing
              : isOpen(loaded)
                ? html`${detailsCard(loaded)}${actionButtons(loaded)}`
                : nothing
          }${moneyPart(loaded)}${helpPart(loaded, facility?.phone)}
          ${!me.isAgent && (loaded.visit ? ['completed', 'no_show'] : ['in_use', 'overdue', 'completed']).includes(loaded.state) ? damagePart(loaded) : nothing}
          ${cancelDialog(loaded)}`,
    ),
  };
}
