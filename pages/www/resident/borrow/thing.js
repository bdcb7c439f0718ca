/// One room or tool: when it is free, what it costs and on which terms; then it is held, or one waits for it.
import { Refused, insist, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { draw, html, icon, nothing, tell } from '../../shared/draw.js';
import { isCareSlot, isStall } from '../../shared/features.js';
import { later } from '../../shared/later.js';
import { nameOf } from '../../shared/names.js';
import { date, money, say } from '../../shared/words.js';
import { attempt, deed, whyRefused } from '../shared/deed.js';
import { counter } from '../shared/form.js';
import { go, here, me } from '../shared/frame.js';
import { known, learn, renew, shown } from '../shared/known.js';
import { metresTo, place, walkMinutes } from '../shared/place.js';
import { dayAndSpan, lasting } from '../shared/when.js';
import { words as ours } from '../shared/words.js';
import { NO_LIMIT, aboutCard } from './about.js';
import { choosing, pickTime } from './pick.js';
import { usualLength } from './times.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Facility} Facility */
/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('./times.js').Time} Time */
/** @typedef {{people: number, quantity: number, sign?: string}} Wanted */

const wish = { people: 1, quantity: 1 };
const membership = later(() => import('./membership.js'), () => /** @type {import('../../shared/draw.js').Part} */ (nothing));
const chosen = choosing(() => location.hash);

/** @param {Resource} resource @param {number} minutes */
export function costs({ pricing }, minutes) {
  const currency = (pricing?.perBooking ?? pricing?.perHour ?? pricing?.deposit)?.currency ?? city.currency;
  const fee = (pricing?.perBooking?.amount ?? 0) + Math.round(((pricing?.perHour?.amount ?? 0) * minutes) / 60);
  return { fee: { amount: fee, currency }, deposit: { amount: pricing?.deposit?.amount ?? 0, currency } };
}

/** What goes back to whoever cancels. @param {Resource} resource */
function terms({ pricing, rules }) {
  const tiers = [...(pricing?.refunds ?? [])].sort((one, other) => other.untilHoursBefore - one.untilHoursBefore);
  const isPaid = pricing?.perBooking?.amount || pricing?.perHour?.amount;
  if (!isPaid && !rules.approvalHours) return nothing;
  return html`<ul class="soft">${isPaid ? html`<li>${tiers.length ? tiers.map(tier => words.refund(lasting(tier.untilHoursBefore * 60), tier.percent)).join(words.comma) + words.afterThatNothing : words.freeToCancel}</li>` : nothing}
    ${rules.approvalHours ? html`<li>${words.keeperDecides(lasting(rules.approvalHours * 60))}</li>` : nothing}</ul>`;
}

/** What costs nothing is booked at once; an agent asks the resident first. @param {Resource} resource @param {Time} time @param {boolean} isBooked @param {Wanted} wanted */
const hold = (resource, time, isBooked, { people, quantity, sign }) => attempt(async () => {
  /** @type {Booking} */
  const booking = await insist('POST', '/v1/bookings', {
    start: new Date(time.start).toISOString(), end: new Date(time.end).toISOString(), people, sign,
    lines: [{ resourceId: resource.resourceId, quantity }],
    ...(me.name ? { residentName: me.name.slice(0, 120) } : {}),
    ...me.named,
  });
  // Where that is refused, it is held, and can be booked there.
  learn(`/v1/bookings/${booking.bookingId}`, isBooked ? await insist('POST', `/v1/bookings/${booking.bookingId}/confirm`, {}).catch(() => booking) : booking);
  renew('/v1/bookings?');
  go(`booking/${booking.bookingId}`);
}).then(() => deed.refusal && renew(isStall(resource) ? '/v1/markets' : '/availability'));

/** @param {Resource} resource @param {Time} time @param {Wanted} wanted */
const wait = (resource, time, { quantity, sign }) => attempt(async () => {
  await insist('POST', '/v1/waiting-list', { resourceId: resource.resourceId, start: new Date(time.start).toISOString(), end: new Date(time.end).toISOString(), quantity, sign, ...me.named });
  renew('/v1/waiting-list');
  tell(isStall(resource) ? words.youWaitForStall : words.youWait);
  go('mine');
});

/** When it is free next, where somebody was quicker: the platform names a few. */
function nextFree() {
  const refused = deed.refusal instanceof Refused && deed.refusal.code === 'taken' ? deed.refusal.fields : [];
  const spans = refused.filter(each => each.code === 'next_free').map(each => /** @type {{message?: string}} */ (each).message?.split('/').map(at => Date.parse(at)) ?? []);
  return spans.length ? html`<div class="pair times">${spans.map(([start = 0, end = 0]) => html`<button @click=${() => { deed.refusal = null; chosen.choose({ start, end, isFree: true }); }}>${dayAndSpan(start, end)}</button>`)}</div>` : nothing;
}

/** The price and the button for a chosen time. @param {Resource} resource @param {Time} time @param {number} minutes @param {Wanted} [wanted] */
export function decide(resource, time, minutes, wanted = wish) {
  const { fee, deposit } = costs(resource, minutes);
  const isBooked = !me.isAgent && !fee.amount && !deposit.amount;
  const times = (/** @type {typeof fee} */ price) => money({ ...price, amount: price.amount * wanted.quantity });
  if (!time.isFree) {
    return html`<section class="card end" aria-label=${words.yourChoice}><p><b>${dayAndSpan(time.start, time.end)}</b><small class="line">${words.fullButWait}</small></p>${whyRefused()}
      <button class="go big" ?disabled=${deed.isBusy} @click=${() => wait(resource, time, wanted)}>${words.wait}</button></section>`;
  }
  return html`<section class="card end" aria-label=${words.yourChoice}>
    <dl class="bill"><div><dt>${dayAndSpan(time.start, time.end)}</dt><dd>${fee.amount ? times(fee) : words.free}</dd></div>
      ${deposit.amount ? html`<div><dt>${words.deposit}</dt><dd>${times(deposit)}</dd></div>` : nothing}</dl>
    ${terms(resource)}${whyRefused()}${isStall(resource) ? nothing : nextFree()}
    <button class="go big" ?disabled=${deed.isBusy} @click=${() => hold(resource, time, isBooked, wanted)}>${deed.isBusy ? say.sending : isBooked ? words.book : words.hold}</button>
    ${isBooked ? nothing : html`<p class="soft">${words.holdMeans}</p>`}
  </section>`;
}

/** @param {Resource} resource */
const howMany = ({ kind, rules, units }) => {
  const most = kind === 'items' ? Math.min(20, units.filter(unit => !unit.retired).length) : rules.capacity ?? NO_LIMIT;
  const name = kind === 'items' ? 'quantity' : 'people';
  if (most <= 1 || most >= NO_LIMIT) return nothing;
  return counter(words.howMany[name], wish[name], 1, most, next => { wish[name] = next; draw(); }, { less: words.oneLess, more: words.oneMore });
};

/** @param {Facility} facility */
const walkTo = facility => (place.point ? ours.walk(walkMinutes(metresTo(facility.location))) : '');

/** @param {Facility} facility */
export const whereabouts = facility => [facility.name, facility.address, walkTo(facility)].filter(Boolean).join(' · ');

/** For how long, as the address says. @param {Resource} resource */
const lengthOf = ({ rules }) => Number(here()[3]) || usualLength(rules);

/** What it costs before a time is chosen. @param {Resource} resource */
function priceCard(resource) {
  const { fee, deposit } = costs(resource, lengthOf(resource));
  return html`<section class="card" aria-label=${words.fee}><dl class="bill"><div><dt>${lasting(lengthOf(resource))}</dt><dd>${fee.amount ? money(fee) : words.free}</dd></div>
    ${deposit.amount ? html`<div><dt>${words.deposit}</dt><dd>${money(deposit)}</dd></div>` : nothing}</dl>${terms(resource)}</section>`;
}

/** @param {Resource} resource @param {Facility} facility */
function whenPart(resource, facility) {
  const [,, day = date(now())] = here();
  const minutes = lengthOf(resource);
  return html`
    ${aboutCard(resource, facility)}
    ${resource.rules.groups?.length ? membership(it => it.membershipCard(resource)) : nothing}
    ${howMany(resource)}
    ${pickTime({ resource, facility, day, minutes, quantity: wish.quantity, chosen: chosen.time, choose: chosen.choose, mayWait: true, turnTo: (next, long) => go(`thing/${resource.resourceId}/${next}/${long}`, true) })}`;
}

/** @param {string} id @returns {import('../shared/frame.js').View} */
export function thingView(id) {
  /** @type {Resource | undefined} */
  const resource = known(`/v1/resources/${id}`);
  /** @type {Facility | undefined} */
  const facility = resource && known(`/v1/facilities/${resource.facilityId}`);
  // A stall is booked for a whole date of its market.
  if (resource && isStall(resource)) go(`market/${resource.facilityId}`, true);
  return {
    title: resource ? nameOf(resource) : words.borrow,
    small: facility && [facility.name, walkTo(facility)].filter(Boolean).join(' · '),
    back: resource?.kind === 'items' ? '#/tools' : isCareSlot(resource) ? '#/care' : '#/rooms',
    content: shown(`/v1/resources/${id}`, (/** @type {Resource} */ it) => (it.retired ? html`<p class="note">${icon('lock')}<span>${say.problems.resource_retired}</span></p>`
      : shown(`/v1/facilities/${it.facilityId}`, house => whenPart(it, house)))),
    aside: !resource || !facility || resource.retired ? undefined : chosen.time ? decide(resource, chosen.time, lengthOf(resource)) : priceCard(resource),
  };
}
