/// The price and terms of a chosen time, and the one button that books it, pays for it or joins the waiting list.
import { ApiError, logIn, requestWithRetry, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { html, nothing, showToast } from '../../shared/render.js';
import { isHomeService, isStall } from '../../shared/features.js';
import { formatMoney, commonTexts, localDate, localTime } from '../../shared/i18n.js';
import { feeOf, hasFee } from '../../shared/rates/fee.js';
import { tryAction, actionState } from '../shared/action.js';
import { consentNote, recordConsent } from '../shared/consent.js';
import { goTo, me } from '../shared/frame.js';
import { cachedGet, setCached, refresh } from '../shared/cache.js';
import { dayAndTime, formatDuration } from '../shared/time-text.js';
import { canPayOnline, onlinePayment, operatorWays, payingPage } from '../shared/wallet.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('./times.js').Time} Time */
/** @typedef {{resource: Resource, time: Time, minutes: number, people: number, quantity: number, sign?: string, visit?: import('../../types.js').NewVisit}} Wish */

const HOUR = 3_600_000;

/**
 * @param {Pick<Wish, 'resource' | 'minutes' | 'quantity'> & {time?: Pick<Time, 'start' | 'loan'>, day?: string}} wish
 * @param {number} [dates] of a weekly series
 */
export function costs({ resource: { pricing, callerGroups: groups }, time, day, minutes, quantity }, dates = 1) {
  if (time?.loan) {
    const { fee, deposit } = time.loan;
    return { fee, deposit, total: { ...fee, amount: fee.amount + deposit.amount } };
  }
  const currency = (pricing?.perBooking ?? pricing?.perHour ?? pricing?.deposit)?.currency ?? city.currency;
  const all = (/** @type {number} */ amount) => ({ amount: amount * quantity * dates, currency });
  const [date, clock] = time ? [localDate(time.start), localTime(time.start)] : [day || localDate(now()), '00:00'];
  const fee = feeOf(pricing, { date, time: clock, minutes, groups });
  const deposit = pricing?.deposit?.amount ?? 0;
  return { fee: all(fee), deposit: all(deposit), total: all(fee + deposit) };
}

/** @param {Booking} booking */
export const amountDue = booking => (booking.charges ? booking.charges.fee.amount + booking.charges.deposit.amount : 0);

/** @typedef {{facilityId: string}} AtFacility a resource or booking */

/**
 * The online payment methods: the facility's own if it is paid directly, and otherwise the operator's.
 * @param {AtFacility} subject
 * @returns {string[]}
 */
function waysFor({ facilityId }) {
  const facility = cachedGet(`/v1/facilities/${facilityId}`);
  return facility?.paidDirectly ? (facility.checkoutWays ?? []) : operatorWays();
}

/** @param {AtFacility} subject */
export const canPayFor = subject => canPayOnline(waysFor(subject));

/**
 * Returns the payment fields of a request. Without a usable payment method, the server rejects it and explains why.
 * @param {AtFacility} subject
 */
export const payment = subject => ({ method: 'provider', ...onlinePayment(waysFor(subject)) });

/**
 * Whether the facility takes online payment, but not in this browser.
 * @param {AtFacility} subject
 */
export const needsOtherBrowser = subject => waysFor(subject).length > 0 && !canPayFor(subject);

/**
 * The payment that waits for the resident to pay online.
 * @param {Booking} booking
 */
export const unpaidPaymentOf = ({ payments }) => payments?.find(each => each.checkout && each.state === 'pending');

/** @param {Booking} booking */
export function cacheBooking(booking) {
  setCached(`/v1/bookings/${booking.bookingId}`, booking);
  refresh('/v1/bookings?');
}

/**
 * Caches the booking, and goes to the payment page if a payment is due.
 * @param {Booking} booking
 */
export function showOrPay(booking) {
  cacheBooking(booking);
  if (unpaidPaymentOf(booking)) location.assign(payingPage('booking', booking.bookingId));
}

/**
 * Whether a held booking is paid on arrival unless the resident chooses otherwise. A visit always can be, but is paid
 * online if that is possible.
 * @param {Booking} booking
 */
export const isPaidOnArrival = booking => Boolean(booking.canPayAtCounter) && !(booking.visit && canPayFor(booking));

/**
 * The way of paying, as the body of a confirmation.
 * @param {Booking} booking a held booking
 * @param {boolean} isLater
 */
export const confirmation = (booking, isLater) =>
  isLater ? { payAtCounter: true } : amountDue(booking) ? { payment: payment(booking) } : {};

/** @param {Booking} booking */
export const payLaterLabel = booking => (booking.visit ? texts.bookAndPayWorker : texts.bookAndPayThere);

/**
 * @param {Booking} booking a held booking
 * @param {boolean} [isLater] whether it is paid on arrival
 * @returns {Promise<Booking>}
 */
export const confirmBooking = (booking, isLater = isPaidOnArrival(booking)) =>
  requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/confirm`, confirmation(booking, isLater));

/**
 * What the button does after it has held the time. An agent asks the resident before confirming.
 * @param {Wish} wish
 * @returns {'hold' | 'book' | 'payAndBook' | 'bookAndPayThere' | 'bookAndPayWorker'}
 */
function nextStep(wish) {
  if (me.isAgent) return 'hold';
  if (!costs(wish).total.amount) return 'book';
  if (canPayFor(wish.resource)) return 'payAndBook';
  if (isHomeService(wish.resource)) return 'bookAndPayWorker';
  return needsOtherBrowser(wish.resource) ? 'hold' : 'bookAndPayThere';
}

/** @param {Wish} wish */
export const bookingRequest = ({ resource, time, people, quantity, sign, visit }) => ({
  start: new Date(time.start).toISOString(),
  end: new Date(time.end).toISOString(),
  people,
  sign,
  visit,
  lines: [{ resourceId: resource.resourceId, quantity }],
  ...(me.name ? { residentName: me.name.slice(0, 120) } : {}),
  ...me.bodyFields,
});

/** @param {Wish} wish */
function hold(wish) {
  const { resource, time, quantity } = wish;
  const request = bookingRequest(wish);
  return time.loan
    ? requestWithRetry('POST', `/v1/resources/${resource.resourceId}/loans`, {
        day: time.loan.day,
        quantity,
        residentName: request.residentName,
        ...me.bodyFields,
      })
    : requestWithRetry('POST', '/v1/bookings', request);
}

/**
 * @param {Wish} wish
 * @param {ReturnType<typeof nextStep>} step what the button said
 */
const holdAndConfirm = (wish, step) =>
  tryAction(async () => {
    await recordConsent();
    /** @type {Booking} */
    const held = await hold(wish);
    // The booking stays held if its price or way of paying is not what the button said, or if the confirmation fails.
    // Its page then shows the real terms.
    const isAsShown =
      step !== 'hold' &&
      amountDue(held) === costs(wish).total.amount &&
      (step === 'bookAndPayWorker' || isPaidOnArrival(held) === (step === 'bookAndPayThere'));
    const isLater = step === 'bookAndPayThere' || step === 'bookAndPayWorker';
    const booking = isAsShown ? await confirmBooking(held, isLater).catch(() => held) : held;
    goTo(`booking/${booking.bookingId}`);
    showOrPay(booking);
  }).then(
    () =>
      actionState.error &&
      refresh(isStall(wish.resource) ? '/v1/markets' : wish.time.loan ? '/loan-days' : '/availability'),
  );

/** @param {Wish} wish */
const joinWaitingList = wish =>
  tryAction(async () => {
    const { resource, quantity } = wish;
    const { start, end, people, sign, residentName } = bookingRequest(wish);
    await recordConsent();
    await requestWithRetry('POST', '/v1/waiting-list', {
      resourceId: resource.resourceId,
      start,
      end,
      quantity,
      people,
      sign,
      residentName,
      ...me.bodyFields,
    });
    await refresh('/v1/waiting-list');
    showToast(isStall(resource) ? texts.youWaitForStall : texts.youWait);
    goTo('mine');
  });

/** @returns {number[][]} the start and end of the free times that the server suggests after a refusal */
export const suggestedSpans = () =>
  (actionState.error instanceof ApiError && actionState.error.code === 'taken' ? actionState.error.fields : [])
    .filter(each => each.code === 'next_free')
    .map(each => /** @type {{message?: string}} */ (each).message?.split('/').map(at => Date.parse(at)) ?? []);

/**
 * The sentences of the refund terms, with dates once a start is chosen. The first one applies now.
 * @param {Resource} resource
 * @param {number} [start]
 */
export function refundTerms({ pricing }, start) {
  if (!pricing || !hasFee(pricing)) return [];
  if (!pricing.refunds?.length) return [texts.freeToCancel];
  const tiers = pricing.refunds
    .filter(tier => !start || start - tier.untilHoursBefore * HOUR > now())
    .sort((one, other) => other.untilHoursBefore - one.untilHoursBefore)
    .map(({ untilHoursBefore: hours, percent }) =>
      texts.refund(start ? dayAndTime(start - hours * HOUR) : texts.ahead(formatDuration(hours * 60)), percent),
    );
  return [
    ...tiers,
    tiers.length ? texts.afterThatNothing : texts.noRefund,
    ...(pricing.deposit?.amount ? [texts.depositSafe] : []),
  ];
}

/**
 * The fee, the deposit and their sum, for one date or for all dates of a series.
 * @param {string} label what the fee is for
 * @param {Record<'fee' | 'deposit' | 'total', import('../../types.js').Money>} amounts only `total` is for all dates
 * @param {number} dates
 */
export function billOf(label, { fee, deposit, total }, dates) {
  const row = (/** @type {string} */ name, /** @type {typeof fee} */ sum) =>
    html`<div>
      <dt>${name}</dt>
      <dd>${sum.amount ? `${dates > 1 ? `${dates} × ` : ''}${formatMoney(sum)}` : texts.free}</dd>
    </div>`;
  return html`<dl class="bill">
      ${row(label, fee)}${deposit.amount ? row(texts.deposit, deposit) : nothing}${
        deposit.amount || dates > 1
          ? html`<div class="sum">
              <dt>${texts.total}</dt>
              <dd>${formatMoney(total)}</dd>
            </div>`
          : nothing
      }
    </dl>
    ${deposit.amount && dates > 1 ? html`<small>${texts.depositPerDate}</small>` : nothing}`;
}

/**
 * The bill and the refund terms. It is empty for a free resource,
 * and while the price depends on an hour that is not chosen.
 * @param {Pick<Wish, 'resource' | 'minutes' | 'quantity'> & {time?: Time, day?: string}} wish
 * @param {number} [dates] of a weekly series
 */
export function priceBill(wish, dates = 1) {
  const { total } = costs(wish, dates);
  if (!total.amount || (!wish.time && wish.resource.pricing?.rates?.some(rate => rate.from))) return nothing;
  const label = `${formatDuration(wish.minutes)}${wish.quantity > 1 ? ` × ${wish.quantity}` : ''}`;
  return html`${billOf(label, { ...costs(wish), total }, dates)}<small
      >${refundTerms(wish.resource, dates > 1 ? undefined : wish.time?.start).join(' ')}</small
    >`;
}

/**
 * @param {Wish} wish
 * @param {() => void} [beforeLogin] puts the choice into the URL, to which a guest returns after the login
 */
export function bookButton(wish, beforeLogin = () => {}) {
  const { total } = costs(wish);
  const { isFree } = wish.time;
  const [label, act] = !me.id
    ? [
        isFree ? texts.logInToBook : texts.logInToWait,
        () => {
          beforeLogin();
          logIn(true);
        },
      ]
    : isFree
      ? [texts[nextStep(wish)], () => holdAndConfirm(wish, nextStep(wish))]
      : [texts.wait, () => joinWaitingList(wish)];
  const sum = isFree && total.amount ? formatMoney(total) : '';
  return html`<button class="go big" ?disabled=${actionState.isBusy} @click=${act}>
      <span class=${sum ? 'grow' : ''}>${actionState.isBusy ? commonTexts.sending : label}</span> ${sum}
    </button>
    ${
      !isFree
        ? html`<small>${texts.fullButWait}</small>`
        : me.id && nextStep(wish) === 'hold'
          ? html`<small>${texts.holdMeans}</small>`
          : nothing
    }${
      wish.visit && nextStep(wish) === 'payAndBook'
        ? html`<button ?disabled=${actionState.isBusy} @click=${() => holdAndConfirm(wish, 'bookAndPayWorker')}>
            ${texts.bookAndPayWorker}
          </button>`
        : nothing
    }${me.id ? consentNote() : nothing}`;
}
