/// One booking's record, on which an operator refunds, corrects and adjusts it.
import { ApiError, now, requestJson, requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { askToCancel } from '../../shared/desk/cancellation.js';
import { changeTime, remediesCards, remedy, textsFor } from '../../shared/desk/remedies.js';
import { texts as deskTexts } from '../../shared/desk/texts.js';
import { formatEnd, unlessToday } from '../../shared/end-time.js';
import { formatMoney } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { adjustmentsCard } from '../../shared/refund/adjustment.js';
import { html } from '../../shared/render.js';
import { stateChip } from '../../shared/table/table.js';
import { navigate, viewLink } from '../../shared/url-state.js';
import { timeText } from '../figures.js';
import { facilities, recordLink } from '../lists.js';
import { factList, recordLayout, recordPlaceholder, titledCard } from '../records/layout.js';
import { bookedNames, isLive, isOut, isWaiting, resourcesIn } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */

/** @type {(id: string) => import('../../shared/polling.js').Polled<Booking>} */
const bookingOf = polledByKey(id => requestJson('GET', `/v1/bookings/${id}`), 10);

/** @param {string} id */
const linkTo = id => recordLink('bookings', id);

/** @param {Booking} booking */
const unitsOut = booking => booking.lines.flatMap(line => line.units).filter(unit => unit.out);

/** @param {Booking} booking */
async function takeBack(booking) {
  try {
    return await requestWithRetry('POST', `/v1/bookings/${booking.bookingId}/take-back`, {
      units: unitsOut(booking).map(({ unitId }) => ({ unitId, condition: 'good' })),
    });
  } catch (failure) {
    // An earlier attempt may have succeeded although its response was lost.
    /** @type {Booking} */
    const after = await requestJson('GET', `/v1/bookings/${booking.bookingId}`);
    if (!(failure instanceof ApiError) || isOut(after)) throw failure;
    return after;
  }
}

/**
 * The keeper's ordinary steps, which an operator takes when the keeper is away.
 * @param {import('../../shared/desk/remedies.js').Desk} desk
 */
function keepersSteps(desk) {
  const { booking } = desk;
  const { bookingId: id, state } = booking;
  const isRevivable = state === 'no_show' && Date.parse(booking.end) > now();
  const isUpcoming = state === 'requested' || state === 'confirmed';
  const deposit = booking.payments?.find(each => each.purpose === 'deposit' && each.state === 'authorised')?.amount;
  return [
    (isRevivable || (state === 'confirmed' && !booking.dueAtCounter)) &&
      remedy(desk, isRevivable ? deskTexts.revive : deskTexts.start, textsFor(booking).startMeans, () =>
        requestWithRetry('POST', `/v1/bookings/${id}/hand-out`, {}),
      ),
    isOut(booking) && remedy(desk, textsFor(booking).finish, textsFor(booking).finishMeans, () => takeBack(booking)),
    isUpcoming && changeTime(desk),
    isUpcoming && {
      label: deskTexts.cancel,
      means: deskTexts.cancelMeans,
      open: () =>
        askToCancel(deskTexts.cancel, [id], request =>
          requestWithRetry('POST', `/v1/bookings/${id}/cancel`, request).then(desk.changed),
        ),
    },
    state === 'completed' &&
      deposit !== undefined &&
      remedy(desk, deskTexts.releaseDeposit, deskTexts.releaseDepositMeans, () =>
        requestWithRetry('POST', `/v1/bookings/${id}/deposit`, { keep: { ...deposit, amount: 0 } }),
      ),
  ];
}

/** @param {(import('../../types.js').Money | undefined)[]} amounts */
function total(amounts) {
  const amount = amounts.reduce((sum, each) => sum + (each?.amount ?? 0), 0);
  return amount ? formatMoney({ amount, currency: city.currency }) : '';
}

/** @param {string} id */
export function bookingPage(id) {
  const source = bookingOf(id);
  const booking = source.value;
  const back = viewLink({ view: 'bookings' }, {});
  if (!booking) return recordPlaceholder(back, source.error, source.reload);
  const { facilityId, charges, payments = [] } = booking;
  const facility = facilities().value?.find(each => each.facilityId === facilityId);
  const facilityName = facility ? nameOf(facility) : texts.facility;
  const resources = resourcesIn(booking);
  const desk = {
    booking,
    resources,
    zone: facility?.zone ?? city.timeZone,
    linkTo,
    isOperator: true,
    changed: async (/** @type {Booking | undefined} */ next) =>
      next && next.bookingId !== id ? navigate(linkTo(next.bookingId)) : source.reload(),
  };
  const out = resources
    .flatMap(resource => resource.units)
    .filter(unit => unitsOut(booking).some(each => each.unitId === unit.unitId));
  return recordLayout({
    back,
    title: bookedNames(booking),
    chip: stateChip(texts.states[booking.state], isWaiting(booking) ? 'hot' : isLive(booking) ? '' : 'off'),
    subtitle: `${timeText(booking.start)} – ${formatEnd(booking.end, unlessToday)}`,
    main: html`${remediesCards(desk, keepersSteps(desk))}${adjustmentsCard(`/v1/bookings/${id}`, source.reload, () => facilityName)}`,
    side: titledCard(
      deskTexts.booking,
      factList([
        [texts.resident, booking.residentName],
        [deskTexts.code, booking.deskCode],
        [texts.facility, html`<a href=${recordLink('facilities', facilityId)}>${facilityName}</a>`],
        [deskTexts.onLoan, booking.visit ? '' : out.map(unit => unit.code).join(', ')],
        [deskTexts.fee, total([charges?.fee])],
        [deskTexts.deposit, total([charges?.deposit])],
        [deskTexts.charged, total(payments.map(each => each.taken))],
        [deskTexts.refunded, total(payments.map(each => each.refunded))],
      ]),
    ),
  });
}
