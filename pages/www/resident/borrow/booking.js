/// One booking: held for ten minutes, decided, used with its code, changed, cancelled.
import { Refused, ask, insist, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { dial, draw, html, icon, nothing, sheet, tell } from '../../shared/draw.js';
import { isCareSlot, isStall } from '../../shared/features.js';
import { later } from '../../shared/later.js';
import { mapSheet, wayTo } from '../../shared/maps.js';
import { date, inThrees, money, say } from '../../shared/words.js';
import { attempt, deed, whyRefused } from '../shared/deed.js';
import { aloud, me } from '../shared/frame.js';
import { known, learn, renew, shown, whyNot } from '../shared/known.js';
import { canPayOnline, online, ownWays, payingPage } from '../shared/wallet.js';
import { dayAndSpan, lasting, minutesTo, when } from '../shared/when.js';
import { damagePart } from './damage.js';
import { isOpen, whatOf } from './mine.js';
import { moveNews, movePart, unpaidOf } from './move.js';
import { wallOf } from './pick.js';
import { whereabouts } from './thing.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').AccessCode} AccessCode */
/** @typedef {{refund: import('../../types.js').Money, kept: import('../../types.js').Money, deposit: import('../../types.js').Money}} Terms */

/** What goes back, while somebody thinks about cancelling. @type {Terms | null} */
let terms = null;
/** What it costs to keep it longer, once the platform has said so. @type {import('../../types.js').Money | null} */
let surcharge = null;
addEventListener('hashchange', () => { terms = null; surcharge = null; });

/** @param {Booking} booking @param {string} [more] */
const path = (booking, more = '') => `/v1/bookings/${booking.bookingId}${more}`;

/** @param {Booking} next */
const take = next => { learn(path(next), next); renew('/v1/bookings?'); };

/** The first of what is booked; mostly the only one. @param {Booking} booking @returns {string} */
const thingOf = booking => booking.lines[0]?.resourceId ?? '';

/** @param {Booking} booking */
const isOfStall = booking => isStall(known(`/v1/resources/${thingOf(booking)}`));

/** @param {Booking} booking */
const due = booking => (booking.charges ? booking.charges.fee.amount + booking.charges.deposit.amount : 0);

/** Whoever has no card is told by the platform that they cannot pay like that. */
const payment = () => ({ method: 'provider', ...online(ownWays()) });

/** Whether the city takes online payment for bookings, but not in this browser. */
const needsOtherBrowser = () => ownWays().length > 0 && !canPayOnline(ownWays());

const checkouts = later(() => import('../pay/notes.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));

/** The refunds of what was paid online, and what is still to be refunded. @param {Booking} booking */
function moneyPart(booking) {
  const paid = booking.payments?.filter(each => each.checkout) ?? [];
  const fee = booking.charges?.fee;
  if (!paid.length || !fee) return nothing;
  const held = paid.filter(each => each.state === 'authorised');
  const deposit = held.find(each => each.purpose === 'deposit');
  const surplus = held.filter(each => each.purpose === 'fee').reduce((sum, each) => sum + each.amount.amount, -fee.amount);
  return checkouts(({ heldDeposit, laterRefund, refundsOf }) => html`${deposit ? heldDeposit(deposit.amount) : nothing}${booking.state === 'requested' ? nothing : laterRefund({ ...fee, amount: surplus })}
    ${refundsOf(path(booking), paid.map(each => each.state).join())}`);
}

/** Shows the answer to a request that pays, on the paying page if that is next. @param {Booking} next */
function takeOrPay(next) {
  take(next);
  if (unpaidOf(next)) location.assign(payingPage('booking', next.bookingId));
}

/** @param {Booking} booking */
const confirm = booking => attempt(async () => takeOrPay(await insist('POST', `/v1/bookings/${booking.bookingId}/confirm`, booking.canPayAtCounter ? { payAtCounter: true } : due(booking) ? { payment: payment() } : {})));

/** @param {Booking} booking */
const askTerms = booking => attempt(async () => { terms = await ask('GET', `/v1/bookings/${booking.bookingId}/cancellation-terms`); });

/** @param {Booking} booking @param {Terms} [agreed] */
const cancel = (booking, agreed) => attempt(async () => {
  try {
    take(await insist('POST', `/v1/bookings/${booking.bookingId}/cancel`, agreed ? { keptAtMost: agreed.kept } : {}));
    terms = null;
    tell(words.cancelled);
  } catch (failure) {
    if (failure instanceof Refused && failure.code === 'terms_changed') terms = await ask('GET', `/v1/bookings/${booking.bookingId}/cancellation-terms`);
    throw failure;
  }
});

/** @param {Booking} booking @param {Terms} shownTerms */
const cancelSheet = (booking, shownTerms) => sheet(words.cancelIt(whatOf(booking)), html`
  <dl class="bill">
    ${shownTerms.refund.amount || shownTerms.kept.amount ? html`<div class="sum"><dt>${words.comesBack}</dt><dd>${money(shownTerms.refund)}</dd></div>` : html`<div><dt>${words.costsNothing}</dt></div>`}
    ${shownTerms.kept.amount ? html`<div><dt>${words.isKept}</dt><dd>${money(shownTerms.kept)}</dd></div>` : nothing}
    ${shownTerms.deposit.amount ? html`<div><dt>${words.depositBack}</dt><dd>${money(shownTerms.deposit)}</dd></div>` : nothing}
  </dl>${whyRefused()}
  <button class="hot" ?disabled=${deed.isBusy} @click=${() => cancel(booking, shownTerms)}>${words.cancelNow}</button>`, () => { terms = null; draw(); });

/**
 * How paying goes: for the booking itself, or for more time, which has an `until`.
 * @param {Booking} booking @param {(payment: NonNullable<Booking['payments']>[number]) => boolean} isMeant
 */
function paymentsOf(booking, isMeant) {
  const states = (booking.payments ?? []).filter(each => isMeant(each) && !each.checkout).map(each => each.state);
  const isPaying = states.includes('pending');
  return { isPaying, isRefused: !isPaying && states.includes('refused') };
}

/** @param {Booking} booking */
function heldCard(booking) {
  const left = minutesTo(booking.heldUntil ?? now());
  const { isPaying, isRefused } = paymentsOf(booking, each => !each.until);
  if (!left && !isPaying) return overCard(booking, words.holdOver);
  return html`<section class="card now" aria-labelledby="held">
    <header class="head"><h2 id="held">${words.heldFor}</h2><p>${dayAndSpan(booking.start, booking.end)}</p>${left > 60 ? nothing : dial(left / 15, left, say.minutes)}</header>
    ${left > 60 ? html`<p>${words.confirmBy(when(booking.heldUntil ?? now()))}</p>` : nothing}${booking.sign ? html`<p class="written"><small>${words.sign}</small>${booking.sign}</p>` : nothing}
    ${booking.charges && due(booking) ? html`<dl class="bill"><div><dt>${words.fee}</dt><dd>${money(booking.charges.fee)}</dd></div>
      ${booking.charges.deposit.amount ? html`<div><dt>${words.deposit}</dt><dd>${money(booking.charges.deposit)}</dd></div>` : nothing}</dl>` : nothing}
    ${isRefused ? html`<p class="wrong" role="alert">${icon('warn')}${words.notPaid}</p>` : nothing}${whyRefused()}
    ${due(booking) && !booking.canPayAtCounter && needsOtherBrowser() ? html`<p class="note" role="status">${icon('card')}<span>${words.payElsewhere}</span></p>` : html`
    <button class="go big" ?disabled=${deed.isBusy || isPaying} @click=${() => confirm(booking)}>${isPaying ? words.paying : booking.canPayAtCounter ? words.bookAndPayThere : due(booking) ? words.pay(money({ amount: due(booking), currency: booking.charges?.fee.currency ?? city.currency })) : words.book}</button>`}
    <button class="plain" ?disabled=${deed.isBusy || isPaying} @click=${() => cancel(booking)}>${words.giveUp}</button>
  </section>`;
}

/** What has ended, and the way to begin again. @param {Booking} booking @param {string} why */
const overCard = (booking, why) => html`<section class="card"><h2>${why}<small>${dayAndSpan(booking.start, booking.end)}</small></h2>
  ${booking.refused?.note ? html`<p>${booking.refused.note}</p>` : nothing}
  ${booking.kept?.amount ? html`<p class="soft">${words.kept(money(booking.kept))}</p>` : nothing}
  <a class="button" href="#/thing/${thingOf(booking)}/${Date.parse(booking.start) > now() ? date(booking.start) : date(now())}/${Math.round((Date.parse(booking.end) - Date.parse(booking.start)) / 60_000)}">${words.bookAgain}</a></section>`;

/** @param {Booking} booking */
const openDoor = booking => attempt(async () => {
  await insist('POST', `/v1/bookings/${booking.bookingId}/open`);
  tell(words.doorOpen);
  renew();
});

/** The code of the door or the tool's box, large as soon as it opens. @param {Booking} booking */
function codeCard(booking) {
  if (booking.dueAtCounter) {
    return html`<section class="card" aria-labelledby="due"><h2 id="due">${words.payAtCounter(money(booking.dueAtCounter))}<small>${booking.charges?.deposit.amount ? words.withDeposit(money(booking.charges.deposit)) : words.payOnArrival}</small></h2>
      <p><small>${say.codes.booking} · ${words.atDesk}</small><b class="digits mid">${booking.deskCode}</b></p></section>`;
  }
  /** @type {AccessCode | undefined} */
  const access = known(path(booking, '/access-code'));
  const isNow = access && Date.parse(access.validFrom) <= now();
  const isRoom = booking.lines.every(line => known(`/v1/resources/${line.resourceId}`)?.kind === 'room');
  if (!access) return whyNot(path(booking, '/access-code')) ? html`<p class="note">${icon('key')}<span>${say.problems.no_access_code}</span></p>` : nothing;
  // The keeper lends a tool against the booking code. Its door code is of use only at a self-service box.
  const isAttended = isOfStall(booking) || isCareSlot(known(`/v1/resources/${thingOf(booking)}`));
  if ((!isRoom || isAttended) && !access.locks?.length && booking.deskCode) {
    return html`<section class="card code" aria-labelledby="code"><h2 id="code">${say.codes.booking}<small>${words.atDesk}</small></h2>
      <p class="digits">${booking.deskCode}</p>
      ${isAttended ? nothing : html`<details><summary>${words.selfService}</summary><p><small>${say.codes.door}</small><b class="say">${inThrees(access.code)}</b></p></details>`}</section>`;
  }
  return html`<section class="card ${isNow ? 'code' : ''}" aria-labelledby="code">
    <h2 id="code">${say.codes.door}<small>${isNow ? words.validUntil(when(access.validUntil)) : words.validFrom(when(access.validFrom))}</small></h2>
    <p class="digits ${isNow ? '' : 'mid faded'}">${inThrees(access.code)}</p>
    ${access.offlineCode ? html`<p><small>${words.ifLockRefuses}</small><b class="digits mid">${access.offlineCode}</b></p>` : nothing}
    ${isNow && access.locks?.length && !me.isAgent ? html`${whyRefused()}<button ?disabled=${deed.isBusy} @click=${() => openDoor(booking)}>${icon('lock')}${words.openDoor}</button>` : nothing}
    ${booking.deskCode && !isRoom ? html`<p><small>${say.codes.booking} · ${words.atDesk}</small><b class="say">${booking.deskCode}</b></p>` : nothing}
  </section>`;
}

/** Where, when, and what comes back. @param {Booking} booking */
const facts = booking => shown(`/v1/facilities/${booking.facilityId}`, facility => {
  const units = booking.lines.flatMap(line => line.units.map(({ unitId }) => known(`/v1/resources/${line.resourceId}`)?.units.find((/** @type {{unitId: string}} */ unit) => unit.unitId === unitId)?.code)).filter(Boolean);
  return html`<dl class="card facts">
    <dt>${words.when}</dt><dd>${dayAndSpan(booking.start, booking.end)}</dd>
    <dt>${words.where}</dt><dd>${whereabouts(facility)}</dd>
    ${booking.sign ? html`<dt>${words.sign}</dt><dd class="written">${booking.sign}</dd>` : nothing}
    ${units.length && (booking.state === 'in_use' || !isOfStall(booking)) ? html`<dt>${isOfStall(booking) ? words.stall : words.bringBack}</dt><dd>${units.join(words.comma)}</dd>` : nothing}
  </dl>`;
});

/** A little longer, if nobody comes after. What that costs is said first. @param {Booking} booking @param {number} minutes */
const extend = (booking, minutes) => attempt(async () => {
  const time = { start: booking.start, end: new Date(Date.parse(booking.end) + minutes * 60_000).toISOString() };
  try {
    /** @type {Booking} */
    const next = await insist('PUT', `/v1/bookings/${booking.bookingId}/time`, surcharge ? { ...time, payment: payment(), costsAtMost: surcharge } : time);
    takeOrPay(next);
    // What is paid for ends later once the money is held.
    if (!unpaidOf(next)) tell(Date.parse(next.end) < Date.parse(time.end) ? words.paying : words.longer);
    surcharge = null;
  } catch (failure) {
    const costs = failure instanceof Refused ? /** @type {{code: string, message?: string}[]} */ (failure.fields).find(each => each.code === 'costs_now') : undefined;
    if (!costs) throw failure;
    surcharge = { amount: Number(costs.message), currency: booking.charges?.fee.currency ?? city.currency };
  }
});

/** @param {Booking} booking */
function deeds(booking) {
  const thing = thingOf(booking);
  /** @type {import('../../types.js').Facility | undefined} */
  const house = known(`/v1/facilities/${booking.facilityId}`);
  const step = known(`/v1/resources/${thing}`)?.rules.stepMinutes ?? 30;
  const longer = Math.ceil(30 / step) * step;
  const { isPaying, isRefused } = paymentsOf(booking, each => !!each.until && Date.parse(each.until) > Date.parse(booking.end));
  return html`${terms ? nothing : whyRefused()}${isRefused && booking.state === 'in_use' ? html`<p class="wrong" role="alert">${icon('warn')}${words.notPaid}</p>` : nothing}
  ${surcharge && !canPayOnline(ownWays()) ? html`<p role="status">${needsOtherBrowser() ? words.payElsewhere : words.longerCosts(money(surcharge))}</p>` : nothing}<div class="pair">
    ${surcharge && !canPayOnline(ownWays()) ? (needsOtherBrowser() ? nothing : html`<a class="button go" href="#/thing/${thing}">${words.bookMoreTime}</a>`)
      : booking.state === 'in_use' && !isOfStall(booking) ? html`<button ?disabled=${deed.isBusy || isPaying} class=${surcharge ? 'go' : ''} @click=${() => extend(booking, longer)}>${isPaying ? words.paying : surcharge ? words.payLonger(money(surcharge), lasting(longer)) : words.keepLonger(lasting(longer))}</button>` : nothing}
    ${['requested', 'confirmed'].includes(booking.state) && !isOfStall(booking) ? html`<a class="button" href="#/booking/${booking.bookingId}/time">${words.changeTime}</a>` : nothing}
    ${['requested', 'confirmed'].includes(booking.state) ? html`<button ?disabled=${deed.isBusy} @click=${() => askTerms(booking)}>${words.cancel}</button>` : nothing}
    ${house ? wayTo(house.location, house.name) : nothing}
  </div>${mapSheet()}`;
}

/** @param {Booking} booking */
function unpaidChange(booking) {
  const change = unpaidOf(booking);
  return change?.until ? html`<p class="note hot">${icon('clock')}<span>${words.changeUnpaid(dayAndSpan(change.from ?? booking.start, change.until))}</span>
    <a class="button go" href=${payingPage('booking', booking.bookingId)}>${words.payNow(money(change.amount))}</a></p>` : nothing;
}

/** @param {Booking} booking */
function stateCard(booking) {
  if (booking.state === 'held') return heldCard(booking);
  if (booking.state === 'requested') {
    return html`<p class="note">${icon('clock')}<span>${words.waitsForKeeper(booking.decideBy ? when(booking.decideBy) : '')}${booking.presentTime ? html`<small class="line">${words.untilThenYours(dayAndSpan(booking.start, booking.end), dayAndSpan(booking.presentTime.start, booking.presentTime.end))}</small>` : nothing}</span></p>`;
  }
  if (booking.state === 'overdue') return html`<p class="note hot" role="alert">${icon('warn')}<span>${isOfStall(booking) ? words.stallIsOver : words.overdue}</span></p>`;
  if (!isOpen(booking)) return overCard(booking, words.states[booking.state]);
  const news = moveNews(booking);
  return html`${news ? html`<p class="note" role="status">${icon('clock')}<span>${news}</span></p>` : nothing}${booking.notMoved ? html`<p class="note hot">${icon('clock')}<span>${words.notMoved}${booking.notMoved.note ? html`<small class="line">${booking.notMoved.note}</small>` : nothing}</span></p>` : nothing}${codeCard(booking)}`;
}

/** @param {string} id @param {string} [what] `time`: another time for it @returns {import('../shared/frame.js').View} */
export function bookingView(id, what) {
  /** @type {Booking | undefined} */
  const booking = known(`/v1/bookings/${id}`);
  const facility = booking && known(`/v1/facilities/${booking.facilityId}`);
  if (facility) wallOf(facility);
  return {
    title: what === 'time' ? words.changeTime : booking ? whatOf(booking) : words.mine,
    small: what === 'time' && booking ? whatOf(booking) : undefined,
    back: what === 'time' ? `#/booking/${id}` : '#/mine',
    content: shown(`/v1/bookings/${id}`, (/** @type {Booking} */ it) => (what === 'time' ? movePart(it, thingOf(it)) : html`
      ${aloud(voice => voice.ofBooking(it, whatOf(it), facility?.name ?? '', ['confirmed', 'in_use'].includes(it.state) && !it.dueAtCounter ? known(path(it, '/access-code')) : undefined))}${unpaidChange(it)}${stateCard(it)}${isOpen(it) && it.state !== 'held' ? html`${facts(it)}${deeds(it)}` : nothing}${moneyPart(it)}
      ${!me.isAgent && ['in_use', 'overdue', 'completed'].includes(it.state) ? damagePart(it) : nothing}
      ${terms ? cancelSheet(it, terms) : nothing}`)),
  };
}
