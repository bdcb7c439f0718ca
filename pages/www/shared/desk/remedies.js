/// What a keeper or an operator can do when a booking has gone wrong, each with its dialog.
import { WallClock } from '../../resident/borrow/times.js';
import { now, requestJson, requestWithRetry } from '../api.js';
import { historyCard } from '../booking-history/history.js';
import { isStall } from '../features.js';
import { isRunning, openFormDialog, runAction } from '../forms.js';
import { commonTexts, formatMoney } from '../i18n.js';
import { formatPhone } from '../phone.js';
import { polledByKey } from '../polling.js';
import { openRefund } from '../refund/refund.js';
import { html, icon, nothing } from '../render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../forms.js').Field} Field */
/** @typedef {import('../forms.js').FormValues} FormValues */
/** @typedef {{label: string, means: string, open: () => unknown}} Remedy */
/**
 * @typedef {object} Desk
 * @property {Booking} booking
 * @property {import('../../types.js').Resource[]} resources those of its lines
 * @property {string} zone the facility's time zone
 * @property {(next?: Booking) => Promise<unknown>} changed gets the booking of a response, which may be a new one
 * @property {(bookingId: string) => string} linkTo
 * @property {boolean} [isOperator]
 */

const DAY = 86_400_000;
/** How long after its booked end the finish of a visit can be undone. */
const VISIT_UNDO_MS = 2 * 3_600_000;

/**
 * The texts for a booking. Those for a visit speak of a worker instead of items.
 * @param {Booking} booking
 */
export const textsFor = ({ visit }) => (visit ? { ...texts, ...texts.visit } : texts);

/**
 * An undo has the verb of its step: a tool is checked out and in, but a resident arrives at a room or stall.
 * @param {Desk} desk
 */
const correctionTexts = ({ booking, resources }) =>
  booking.visit || resources.some(resource => resource.kind === 'items' && !isStall(resource))
    ? textsFor(booking)
    : { ...texts, ...texts.room };

/** @param {Booking} booking */
const refundReasons = ({ visit }) =>
  visit
    ? {
        ...Object.fromEntries(Object.entries(texts.reasons).filter(([key]) => key !== 'not_usable')),
        faulty: texts.poorWork,
      }
    : texts.reasons;

/** @type {(bookingId: string) => import('../polling.js').Polled<import('../../types.js').BookingCorrections>} */
const historyOf = polledByKey(id => requestJson('GET', `/v1/bookings/${id}/corrections`), 10);

/** @type {(desk: Desk, next?: Booking) => Promise<unknown>} */
const reload = ({ booking, changed }, next) => Promise.all([changed(next), historyOf(booking.bookingId).reload()]);

/**
 * A remedy whose dialog sends one request.
 * @param {Desk} desk
 * @param {string} label
 * @param {string} means
 * @param {(values: FormValues) => Promise<Booking | undefined>} send
 * @param {Field[]} [fields]
 * @returns {Remedy}
 */
export const remedy = (desk, label, means, send, fields = []) => ({
  label,
  means,
  open: () =>
    openFormDialog({
      title: label,
      text: () => html`<p class="soft">${means}</p>`,
      fields,
      button: label,
      successText: commonTexts.saved,
      run: async values => reload(desk, await send(values)),
    }),
});

/**
 * @param {Desk} desk
 * @param {'swap' | 'undoHandOut' | 'undoReturn' | 'undoCash' | 'excuse'} name
 * @param {(values: FormValues) => object} request
 * @param {Field[]} [fields]
 * @param {string} [means]
 */
const correction = (desk, name, request, fields = [], means = correctionTexts(desk)[`${name}Means`]) =>
  remedy(
    desk,
    correctionTexts(desk)[name],
    means,
    values =>
      requestWithRetry('POST', `/v1/bookings/${desk.booking.bookingId}/corrections`, {
        ...request(values),
        note: values.note || undefined,
      }),
    [...fields, { name: 'note', label: texts.note, max: 500, isOptional: true }],
  );

/**
 * The date and time fields of a moment, in the facility's time zone.
 * @param {string} zone
 * @param {'start' | 'end'} name
 * @param {number} at
 * @returns {Field[]}
 */
function momentFields(zone, name, at) {
  const wall = new Date(new WallClock(zone).wallTime(at)).toISOString();
  return [
    { name: `${name}Day`, label: texts[`${name}Day`], kind: 'date', value: wall.slice(0, 10) },
    { name: `${name}Time`, label: texts[`${name}Time`], kind: 'time', value: wall.slice(11, 16) },
  ];
}

/** @type {(zone: string, name: 'start' | 'end', values: FormValues) => string} */
const momentIn = (zone, name, values) =>
  new Date(new WallClock(zone).at(values[`${name}Day`] ?? '', values[`${name}Time`])).toISOString();

/**
 * Changes both times of an upcoming booking, or the end of one that has started.
 * @param {Desk} desk
 */
export function changeTime(desk) {
  const {
    booking: { bookingId, state, start, end },
    zone,
  } = desk;
  const hasStarted = state === 'in_use' || state === 'overdue';
  return remedy(
    desk,
    hasStarted ? texts.changeEnd : texts.changeTime,
    texts.changeTimeMeans,
    values =>
      requestWithRetry('PUT', `/v1/bookings/${bookingId}/time`, {
        start: hasStarted ? start : momentIn(zone, 'start', values),
        end: momentIn(zone, 'end', values),
      }),
    [
      ...(hasStarted ? [] : momentFields(zone, 'start', Date.parse(start))),
      ...momentFields(zone, 'end', Date.parse(end)),
    ],
  );
}

/** @param {Booking} booking */
async function showContact({ bookingId, residentName }) {
  const { typedPhone, phone = typedPhone, email } = await requestJson('GET', `/v1/bookings/${bookingId}/contact`);
  openFormDialog({
    title: residentName ?? texts.call,
    text: () =>
      html`${phone ? html`<a class="button" href="tel:${phone}">${icon('call')}${formatPhone(phone)}</a>` : nothing}${
        email
          ? html`<a class="button" href="mailto:${encodeURIComponent(email).replace('%40', '@')}"
              >${icon('send')}${email}</a
            >`
          : nothing
      }${phone || email ? nothing : html`<p>${texts.noContact}</p>`}`,
    button: texts.close,
    run: async () => {},
  });
}

/** @param {Desk} desk */
async function cutShort(desk) {
  const id = desk.booking.bookingId;
  const { kept } = await requestJson('GET', `/v1/bookings/${id}/cancellation-terms`);
  const means = `${texts.cutShortMeans} ${desk.booking.charges ? texts.pays(formatMoney(kept)) : ''}`;
  remedy(desk, texts.cutShort, means, () => requestWithRetry('POST', `/v1/bookings/${id}/cancel`, {})).open();
}

/** @type {(name: string, label: string, units: {unitId: string, code: string}[]) => Field} */
const unitField = (name, label, units) => ({
  name,
  label,
  kind: 'choice',
  options: units.map(unit => [unit.unitId, unit.code]),
});

/**
 * The remedies that concern units.
 * @param {Desk} desk
 * @param {boolean} isContinued whether another booking continues this one
 * @returns {(Remedy | false)[]}
 */
function unitRemedies(desk, isContinued) {
  const { booking, resources, zone } = desk;
  const { state } = booking;
  const claimed = new Map(booking.lines.flatMap(line => line.units).map(unit => [unit.unitId, unit.out]));
  const units = resources.flatMap(resource => resource.units);
  const out = units.filter(unit => claimed.get(unit.unitId));
  const back = units.filter(unit => claimed.get(unit.unitId) === false);
  const spare = units.filter(unit => !claimed.get(unit.unitId) && unit.status === 'on_shelf');
  const isCompleted = state === 'completed';
  const end = Date.parse(booking.end);
  const kinds = historyOf(booking.bookingId).value?.items.map(each => each.kind) ?? [];
  const isRevived = kinds.lastIndexOf('revived') > kinds.lastIndexOf('hand_out_undone');
  return [
    !booking.visit &&
      out.length > 0 &&
      spare.length > 0 &&
      correction(
        desk,
        'swap',
        ({ unitId, newUnitId, damaged }) => ({ action: 'swap_unit', unitId, newUnitId, damaged: Boolean(damaged) }),
        [
          unitField('unitId', texts.recorded, out),
          unitField('newUnitId', texts.actual, spare),
          { name: 'damaged', label: texts.firstIsDamaged, kind: 'tick' },
        ],
      ),
    state === 'in_use' &&
      !(out.length && back.length) &&
      !booking.payments?.some(payment => payment.taken) &&
      correction(
        desk,
        'undoHandOut',
        () => ({ action: 'undo_hand_out' }),
        [],
        isRevived ? texts.undoRevivalMeans : undefined,
      ),
    (isCompleted
      ? !isContinued && (!booking.visit || now() < end + VISIT_UNDO_MS)
      : out.length > 0 && back.length > 0) &&
      correction(
        desk,
        'undoReturn',
        values => ({
          action: 'undo_return',
          unitId: values.unitId || undefined,
          end: isCompleted ? momentIn(zone, 'end', values) : undefined,
        }),
        [
          ...(back.length > 1 && !booking.visit
            ? [{ ...unitField('unitId', texts.which, [{ unitId: '', code: texts.all }, ...back]), isOptional: true }]
            : []),
          ...(isCompleted
            ? momentFields(zone, 'end', end > now() ? end : now() + (booking.visit ? DAY / 24 : DAY))
            : []),
        ],
      ),
  ];
}

/**
 * The remedies that fit a booking's state.
 * @param {Desk} desk
 * @returns {(Remedy | false)[]}
 */
function remedies(desk) {
  const { booking } = desk;
  const { bookingId: id, state, charges, payments = [] } = booking;
  const corrections = historyOf(id).value?.items ?? [];
  const hasStarted = state === 'in_use' || state === 'overdue';
  const isOpen = hasStarted || ['held', 'requested', 'confirmed'].includes(state);
  const isRefundable =
    (isOpen && Boolean(charges?.fee.amount)) ||
    payments.some(
      ({ state: step, taken, refunded }) => step === 'capturing' || (taken?.amount ?? 0) > (refunded?.amount ?? 0),
    );
  // A cancellation after the start keeps the fee, unless staff cancelled.
  const isLateCancellation =
    state === 'cancelled' &&
    Date.parse(booking.start) < now() &&
    (booking.kept?.amount ?? 0) === (charges?.fee.amount ?? 0);
  return [
    isRefundable && {
      label: texts.refund,
      means: texts.refundMeans,
      open: () =>
        openRefund({
          path: `/v1/bookings/${id}`,
          title: texts.refund,
          reasons: refundReasons(booking),
          itemNames: texts.items,
          reload: () => reload(desk),
        }),
    },
    // A visit's worker finds the phone number on its card, and other keepers may not read it.
    !['held', 'expired'].includes(state) &&
      (!booking.visit || Boolean(desk.isOperator)) && {
        label: texts.call,
        means: texts.callMeans,
        open: () => showContact(booking),
      },
    hasStarted && changeTime(desk),
    state === 'in_use' &&
      !booking.lines.some(line => line.units.some(unit => unit.out)) && {
        label: texts.cutShort,
        means: texts.cutShortMeans,
        open: () => cutShort(desk),
      },
    ...unitRemedies(
      desk,
      corrections.some(each => each.kind === 'return_undone' && each.otherBookingId),
    ),
    state === 'confirmed' &&
      payments.some(payment => payment.method === 'cash' && payment.state === 'authorised') &&
      correction(desk, 'undoCash', () => ({ action: 'undo_cash' })),
    (state === 'no_show' || isLateCancellation) &&
      !corrections.some(each => each.kind === 'no_show_excused') &&
      correction(desk, 'excuse', () => ({ action: 'excuse_no_show' })),
  ];
}

/**
 * Renders the remedies and the booking's history. The page must have called `startPolling`, and must render `dialogView`.
 * @param {Desk} desk
 * @param {(Remedy | false)[]} own the page's own remedies
 */
export function remediesCards(desk, own) {
  const all = [...remedies(desk), ...own].flatMap(each => each || []);
  return html`${
    all.length
      ? html`<section class="card" aria-labelledby="remedies">
          <h2 id="remedies">${texts.title}</h2>
          ${all.map(
            ({ label, means, open }) =>
              html`<div>
                <button ?disabled=${isRunning('remedy')} @click=${() => runAction('remedy', async () => open())}>
                  ${label}</button
                ><small class="line">${means}</small>
              </div>`,
          )}
        </section>`
      : nothing
  }${historyCard(historyOf(desk.booking.bookingId).value, desk.linkTo)}`;
}
