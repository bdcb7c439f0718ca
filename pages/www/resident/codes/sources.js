/// Collects the resident's codes from orders, bookings and lockers. Offline, it uses the stored ones.
import { ApiError, now } from '../../shared/api.js';
import { allOf } from '../../shared/lists.js';
import { inLanguage, lineNameOf, nameOf } from '../../shared/names.js';
import { mayHaveKeypad, opensLock } from '../borrow/code-kind.js';
import { saveStored, loadStored } from '../offline.js';
import { etaText, expectedAt, formatMoment, pickupPlaceName } from '../orders.js';
import { me } from '../shared/frame.js';
import { cachedGet, loadErrorOf } from '../shared/cache.js';
import { dayAndSpan, dayAndEnd, dayAndTime } from '../shared/time-text.js';
import { openBookingsPath, openHoldsPath } from '../shared/under-way.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */
/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').CellHold} CellHold */
/**
 * @typedef {{
 *   kind?: keyof typeof import('../../shared/i18n.js').commonTexts.codes,
 *   code: string,
 *   title: string,
 *   small: string,
 *   from: number,
 *   until: number,
 *   due?: number,
 *   path: string,
 * }} Code `due` is when the resident will need it
 */

const HOUR = 3_600_000;
const ACTIVE_DELIVERY_STATES = ['assigned', 'at_pickup', 'picked_up', 'at_dropoff', 'returning'];

/**
 * @param {string} path
 * @returns {any} null if there is no code, undefined while loading
 */
const codeResponse = path => cachedGet(path) ?? (loadErrorOf(path) instanceof ApiError ? null : undefined);

/**
 * @param {Order} order
 * @returns {Code | null | undefined} undefined while loading
 */
function orderCode(order) {
  const path = `/resident/order/?id=${order.orderId}`;
  const goods = order.lines
    .slice(0, 2)
    .map(line => line.name && lineNameOf(line))
    .filter(Boolean)
    .join(texts.comma);
  // A pickup point hands out bags by name.
  if (order.pickupPlace?.pickupPointId) return undefined;
  if (order.fulfilment === 'pickup') {
    const response = codeResponse(`/v1/orders/${order.orderId}/pickup-code`);
    return (
      response && {
        kind: 'collection',
        code: response.code,
        title: texts.atStore(pickupPlaceName(order) || texts.aStore),
        small: [etaText(order), goods].filter(Boolean).join(' · '),
        from: 0,
        until: Math.max(now(), Date.parse(order.window?.end ?? '') || 0) + 24 * HOUR,
        path,
      }
    );
  }
  const { delivery } = order;
  if (!delivery || !ACTIVE_DELIVERY_STATES.includes(delivery.state) || order.locker?.state === 'stored') return null;
  const response = codeResponse(`/v1/deliveries/${delivery.deliveryId}/recipient-code`);
  const at = delivery.state === 'returning' ? 0 : expectedAt(order);
  return (
    response && {
      kind: 'delivery',
      code: response.code,
      title: texts.courier,
      small: at ? texts.comesAt(goods, formatMoment(at)).replace(/^[，,]\s*/, '') : goods,
      from: 0,
      until: now() + 2 * HOUR,
      due: at || now() + HOUR,
      path,
    }
  );
}

/**
 * @param {CellHold} hold
 * @returns {Code | null | undefined}
 */
function cellCode(hold) {
  const needsCode = hold.sent ? ['held', 'uncollected'].includes(hold.state) : hold.state === 'stored';
  if (!needsCode) return null;
  const response = codeResponse(`/v1/cell-holds/${hold.holdId}/code`);
  const until = Date.parse(response?.validUntil ?? hold.endsAt ?? '');
  return (
    response && {
      kind: response.use === 'drop' ? 'dropOff' : 'locker',
      code: response.code,
      title: response.use === 'drop' ? texts.putIn(hold.cell) : texts.locker(hold.cell),
      small: `${inLanguage(hold.facilityName, hold.facilitySecondName)}${texts.comma}${texts.until(dayAndEnd(until))}`,
      from: 0,
      until,
      path: '/resident/borrow/#/lockers',
    }
  );
}

/**
 * @param {Booking} booking
 * @returns {Code | null | undefined}
 */
function bookingCode(booking) {
  if (!['confirmed', 'in_use'].includes(booking.state) || (booking.visit && !booking.visit.needsCode)) return null;
  // A booking that is paid at the counter has no door code until then.
  const access = booking.dueAtCounter ? null : codeResponse(`/v1/bookings/${booking.bookingId}/access-code`);
  const resources = booking.lines.map(line => cachedGet(`/v1/resources/${line.resourceId}`));
  if (access === undefined || resources.includes(undefined)) return undefined;
  const title = resources.map(nameOf).join(texts.comma);
  const path = `/resident/borrow/#/booking/${booking.bookingId}`;
  const from = Date.parse(access?.validFrom ?? booking.start);
  if (access && opensLock(access)) {
    const small = from > now() ? texts.from(dayAndTime(from)) : texts.until(dayAndEnd(access.validUntil));
    return { kind: 'door', code: access.code, title, small, from, until: Date.parse(access.validUntil), path };
  }
  const small = dayAndSpan(booking.start, booking.end);
  if (booking.visit)
    return (
      access && { kind: 'arrival', code: access.code, title, small, from, until: Date.parse(booking.end) + HOUR, path }
    );
  // Only this page works offline, so it also has the code for a keypad.
  const keypad = access && mayHaveKeypad(resources) ? ` · ${texts.keypad(access.code)}` : '';
  return booking.deskCode
    ? {
        kind: 'booking',
        code: booking.deskCode,
        title,
        small: small + keypad,
        from,
        until: Date.parse(booking.end),
        path,
      }
    : null;
}

/**
 * @template T
 * @param {string} name
 * @param {T[] | undefined} items
 * @param {(resource: T) => Code | null | undefined} codeOf
 * @returns {Code[]}
 */
function codesWithFallback(name, items, codeOf) {
  const codes = items?.map(codeOf);
  /** @type {Code[]} */
  const stored = loadStored(`codes ${name}`) ?? [];
  // While loading or offline, the stored codes replace those that have not loaded.
  if (!codes || codes.includes(undefined))
    return [
      ...(codes ?? []).filter(code => !!code),
      ...stored.filter(old => !codes?.some(code => code?.path === old.path)),
    ];
  const next = codes.filter(code => !!code);
  if (JSON.stringify(next.map(code => code.code)) !== JSON.stringify(stored.map(code => code.code)))
    saveStored(`codes ${name}`, next);
  return next;
}

/**
 * The medicine and bin codes that this device has just requested.
 * @returns {Code[]}
 */
const recentCodes = () =>
  [
    [loadStored('medicine'), texts.medicine, '/resident/borrow/#/medicine/', 'facilityId'],
    [me.isAgent ? null : loadStored('drop'), '', '/resident/away/#/drop-off/', 'dropOffId'],
  ]
    .filter(([code]) => code?.code)
    .map(([code, title, path, id]) => ({
      kind: title ? 'medicine' : 'bin',
      code: code.code,
      title: title || texts.bin(nameOf(code)),
      small: texts.until(dayAndEnd(code.validUntil)),
      from: 0,
      until: Date.parse(code.validUntil),
      due: Date.parse(code.validUntil),
      path: path + code[id],
    }));

/** Each code costs a request, so a series lists only its next dates. A later date has its code on its own page. */
const DATES_PER_SERIES = 2;

/** @param {Booking[] | undefined} bookings */
function nextDates(bookings) {
  const open = bookings?.filter(({ state }) => state === 'confirmed' || state === 'in_use');
  const isNext = (/** @type {Booking} */ { seriesId, start }) =>
    (open ?? []).filter(other => other.seriesId === seriesId && other.start < start).length < DATES_PER_SERIES;
  return open?.filter(booking => !booking.seriesId || isNext(booking));
}

/** Returns all current and future codes, the most urgent first. */
export function allCodes() {
  const codes = [
    ...recentCodes(),
    ...codesWithFallback('bookings', nextDates(cachedGet(allOf(openBookingsPath()))?.items), bookingCode),
    ...codesWithFallback('cells', cachedGet(allOf(openHoldsPath()))?.items, cellCode),
  ];
  // An agent must not see the codes for orders.
  if (!me.isAgent)
    codes.push(
      ...codesWithFallback('orders', cachedGet(allOf('/v1/orders?state=accepted&state=ready'))?.items, orderCode),
    );
  // Codes that are due within the hour come before those without a due time.
  const rank = (/** @type {Code} */ code) =>
    code.from > now() ? code.from + 1000 * HOUR : (code.due ?? Math.max(code.until, now() + HOUR));
  return codes.filter(code => code.until > now()).sort((one, other) => rank(one) - rank(other));
}
