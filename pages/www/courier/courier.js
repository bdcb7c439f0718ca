/// The courier's page: one task, one next step, with or without a connection.
import { insist, logIn, logOut, now } from '../shared/api.js';
import { distance } from '../shared/distance.js';
import { ICONS, TOLD_FOR, dial, draw, ghost, html, icon, nothing, setTitle, sheet, show, tell } from '../shared/draw.js';
import { inTurn, later } from '../shared/later.js';
import { chooseMap, mapSheet, wayTo } from '../shared/maps.js';
import { whoIsThis } from '../shared/offline.js';
import { drop, heldOf, openOutbox, outbox } from '../shared/outbox.js';
import { allowSound, keepDeviceReady, ring, sounds } from '../shared/sound.js';
import { onWake } from '../shared/wake.js';
import { clock, money, reason, say } from '../shared/words.js';
import { handOverPage } from './at-door.js';
import { backPage, pickUpPage, problemButton, problemSheet } from './at-store.js';
import { arriveAt, isLost, place, watchPlace } from './place.js';
import { addressOf, ask, call, done, form, numberOf, once, sent, stopAsking, storeOf, titleOf, way } from './step.js';
import { enter, look, shift, steps, trip } from './trip.js';
import { fetchMap, wayPart } from './way.js';
import { words as road } from './words.js';

/** @typedef {import('./trip.js').Step} Step */

const TO_ANSWER = 20;
const DECLINE = /** @type {const} */ (['too_far', 'too_heavy', 'too_busy', 'vehicle_broken', 'shift_ending', 'other']);

const left = () => (trip.offer ? Math.max(0, Math.ceil((Date.parse(trip.offer.expiresAt) - now()) / 1000)) : 0);

const bar = () => html`<header class="bar">${sent(true)}
  <a class="button plain push" href="#/earnings">${trip.earned ? road.today(money(trip.earned)) : road.earnings}</a><a class="button plain square" href="#/me" aria-label=${road.me}>${icon('user')}</a></header>`;

const lostPlace = () => (trip.courier?.onShift && isLost() ? html`<p class="note hot" role="status">${icon('pin')}<span>${road.noPlace}</span></p>` : nothing);

const muted = () => (trip.courier?.onShift && !sounds() ? html`<p class="note">${icon('sound')}<span>${road.soundIsOff}</span><button @click=${allowSound}>${road.allowSound}</button></p>` : nothing);

/** @param {NonNullable<typeof trip.offer>} offer */
function offerPage(offer) {
  const store = storeOf(offer.storeId);
  const far = place.point ? road.distance(distance(place.point, offer.pickup)) : '';
  return html`<main>
    <section class="quarter" aria-labelledby="pay">
      <p class="sr" role="alert">${road.newTask}</p>
      <p role="timer"><svg aria-hidden="true"><use href="${ICONS}#arc"></use><use href="${ICONS}#arc" stroke-dasharray="${(left() / TO_ANSWER) * 100} 200"></use></svg><b class="mid">${left()}</b> ${say.seconds}</p>
      <h1 id="pay" class="digits">${offer.pay ? money(offer.pay) : road.newTask}</h1>
      ${offer.load ? html`<p>${road.load(offer.load.weightGrams / 1000, offer.load.cold)}</p>` : nothing}
      ${offer.addedSeconds === undefined ? nothing : html`<p>${road.longer(Math.max(1, Math.round(offer.addedSeconds / 60)))}</p>`}
    </section>
    <button class="corner" @click=${() => ask('decline')}>${say.decline}</button>
    <ol class="list">
      <li>${icon('shop')}<span class="grow"><b>${store.name}</b><small class="line">${store.address} · ${road.readyAt(clock(offer.readyAt))}</small></span><b>${far}</b></li>
      <li>${icon('home')}<span class="grow"><b>${road.customer}</b><small class="line">${say.deliverBy(clock(offer.promiseAt))}</small></span><b>${road.distance(distance(offer.pickup, offer.dropoff))}</b></li>
    </ol>
    ${wayPart([...here(), { at: offer.pickup, icon: 'shop', colour: 'edge' }, { at: offer.dropoff, icon: 'home', colour: 'go' }], 'rest')}
    <button class="go big end" ?disabled=${form.isBusy} @click=${() => once(async () => { await insist('POST', `/v1/courier-offers/${offer.offerId}/accept`); trip.offer = null; leaveEarnings(); await look(); })}>${say.accept}</button>
  </main>
  ${form.asking === 'decline' ? sheet(say.whyNot, html`<div class="pair">${DECLINE.map(why => html`<button @click=${() => { form.asking = ''; once(async () => { await insist('POST', `/v1/courier-offers/${offer.offerId}/decline`, { reason: why }); trip.offer = null; }); }}>${road.declines[why]}</button>`)}</div>`, stopAsking) : nothing}`;
}

function leaveEarnings() { if (location.hash.startsWith('#/earnings')) location.hash = '#/'; }

/** Where the courier is, as far as that is known. @returns {import('./way.js').Place[]} */
const here = () => (place.point ? [{ at: place.point, icon: 'way', colour: 'now' }] : []);

/** @param {Step} step @param {string} name @param {string} title */
function arrive(step, name, title) {
  arriveAt(step.stop.point);
  return done(step, name, title, {}, {}, TOLD_FOR);
}

/** On the way: where, until when, and one button. @param {Step} step */
function goPage(step) {
  const isStore = step.stop.kind !== 'dropoff';
  const store = storeOf(step.stop.storeId);
  const recipient = trip.recipients[step.id]?.details;
  const minutes = Math.round((Date.parse(isStore ? step.delivery?.readyAt ?? step.stop.arrivalEta : step.delivery?.promiseAt ?? step.stop.arrivalEta) - now()) / 60_000);
  const rest = steps().slice(1, 4);
  return html`<main>
    ${wayPart([...here(), { at: step.stop.point, icon: isStore ? 'shop' : 'home', colour: 'go' }])}
    ${lostPlace()}
    <section class="card now">
      <header class="head">
        <p><b>${numberOf(step)}</b> ${isStore ? road.fetchFrom : road.bringTo(recipient?.name ?? '')}</p>
        <h1 class="say">${isStore ? store.name : addressOf(step)}${isStore ? html`<span class="line">${store.address}</span>` : nothing}</h1>
        ${dial(minutes / 15, Math.abs(minutes), minutes < 0 ? say.minutesLate : say.minutes)}
      </header>
      ${!isStore && recipient?.note ? html`<p class="note">${icon('bell')}<span>${recipient.note}</span></p>` : nothing}
      ${!isStore && step.delivery?.collect ? html`<p class="note hot">${icon('till')}<span>${road.collect(money(step.delivery.collect.amount))}</span></p>` : nothing}
      ${!isStore && step.delivery?.ageRestricted ? html`<p class="note hot">${icon('user')}<span>${road.checkAge}</span></p>` : nothing}
      <div class="pair">${way(step)}${call(isStore ? store.phone : recipient?.phone)}</div>
    </section>
    ${muted()}${isStore ? problemButton() : nothing}
    ${rest.length ? html`<p class="soft">${road.nextStops(rest.map(titleOf).join(say.comma))}</p>` : nothing}
    <button class="go big end" @click=${() => (isStore ? arrive(step, 'arrive-at-pickup', road.atStore) : arrive(step, 'arrive-at-dropoff', road.atDoor))}>${isStore ? road.atStore : road.atDoor}</button>
  </main>${isStore ? problemSheet(step) : nothing}`;
}

const stations = later(() => import('./stations/stations.js'), () => /** @type {import('../shared/draw.js').Part} */ (nothing));

/** Nothing to do: where it is best to wait, if not here. */
const restPage = () => html`<main>${lostPlace()}${muted()}<div class="card empty">${icon('scooter')}<p><b>${trip.courier?.onShift ? road.noTask : road.offShift}</b></p><p class="soft">${trip.courier?.onShift ? road.noTaskYet : road.beginWhenever}</p></div>
  ${trip.courier?.onShift && trip.waitAt ? html`${wayPart([...here(), { at: trip.waitAt.point, icon: 'shop', colour: 'edge' }])}
    <section class="card now"><h2>${road.waitNear(storeOf(trip.waitAt.storeId).name)}<small>${road.waitWhy}</small></h2>${wayTo(trip.waitAt.point, storeOf(trip.waitAt.storeId).name)}</section>` : nothing}
  ${trip.courier?.onShift ? stations(({ stationsPart }) => stationsPart()) : html`<button class="go big end" ?disabled=${form.isBusy} @click=${() => once(async () => { watchPlace(); await shift('start'); })}>${road.begin}</button>`}</main>`;

const waitingPage = () => html`<main>
  <section class="card"><h2>${outbox.deeds.length ? road.kept : road.allSent}<small>${road.keptHow}</small></h2>
    <ol class="list">${outbox.deeds.filter(deed => !deed.wrong).map(deed => html`<li>${icon('send')}<span class="grow">${deed.title}<small class="line">${trip.recipients[deed.about]?.details?.address ?? ''}</small></span><time>${clock(deed.at)}</time></li>`)}</ol></section>
  ${outbox.deeds.filter(deed => deed.wrong).map(deed => html`<section class="card warn"><h2>${road.didNotWork}<small>${clock(deed.at)} ${deed.title} · ${/** @type {Record<string, string>} */ (say.problems)[deed.wrong ?? ''] ?? say.problems.internal_error}</small></h2>${steps().some(step => step.id === deed.about)
    ? html`<button @click=${() => { form.mending = deed.about; location.hash = '#/'; }}>${road.doAgain}</button>`
    : html`<button @click=${() => drop(heldOf(deed.about))}>${say.seen}</button>`}</section>`)}
  <a class="button go big end" href="#/">${steps().length ? road.goOn : say.back}</a></main>`;

/** Fetched when it is looked at. @type {typeof import('./me.js') | null} */
let me = null;

const mePage = () => html`<main>
  <section class="card"><h2>${road.earnedToday}</h2><p class="digits mid">${trip.earned ? money(trip.earned) : '—'}</p><a class="button" href="#/earnings">${road.earnings}</a></section>
  ${trip.courier?.onShift ? html`<button ?disabled=${form.isBusy} @click=${() => once(async () => { await shift('end'); tell(road.offShift); location.hash = '#/'; })}>${road.end}</button>` : nothing}
  ${me && trip.courier ? me.outfit(trip.courier) : nothing}
  <button @click=${chooseMap}>${icon('way')}${say.chooseMap}</button>
  ${me ? me.deviceCard() : html`<button @click=${() => once(logOut)}>${say.logOut}</button>`}
  <a class="button go big" href="#/">${steps().length ? road.goOn : say.back}</a></main>`;

const earnings = later(() => import('./earnings/earnings.js'));

function page() {
  if (trip.offer && left() > 0) return offerPage(trip.offer);
  if (location.hash === '#/waiting') return html`${bar()}${waitingPage()}`;
  if (location.hash.startsWith('#/earnings')) return earnings(({ earningsPage }) => earningsPage());
  if (location.hash === '#/me') {
    if (!me) inTurn(() => import('./me.js')).then(found => { me = found; draw(); }).catch(() => {});
    return html`${bar()}${mePage()}${mapSheet()}`;
  }
  const open = steps();
  const step = open.find(each => each.id === form.mending) ?? open[0];
  if (!step) return html`${bar()}${restPage()}${mapSheet()}`;
  if (step.stop.kind === 'bring_back') return html`${backPage(step)}${mapSheet()}`;
  if (step.state === 'at_pickup') return pickUpPage(step);
  if (step.state === 'at_dropoff') return handOverPage(step);
  return html`${bar()}${goPage(step)}${mapSheet()}`;
}

async function begin() {
  const person = await whoIsThis('courier');
  if (!person) {
    show(() => html`<main><div class="card empty">${icon('user')}<p><b>${say.loggedOut}</b></p><button class="go" @click=${() => logIn(true)}>${say.logIn}</button></div></main>`);
    logIn();
    return;
  }
  const id = person.parties.find((/** @type {string} */ party) => party.startsWith('courier:'))?.slice('courier:'.length);
  if (!id) {
    show(() => html`<main><div class="card empty">${icon('scooter')}<p><b>${road.noCourier}</b></p><button @click=${logOut}>${say.logOut}</button></div></main>`);
    return;
  }
  await openOutbox(id);
  await enter(id);
  show(page);
  if (trip.courier?.onShift) watchPlace();
  setInterval(() => {
    if (trip.offer && left() > 0 && !form.isBusy) { ring(); if (sounds()) navigator.vibrate?.(200); }
    draw();
  }, 1000);
  import('../shared/shelf.js').then(({ keepPages }) => keepPages('courier', ['/courier/'])).catch(() => {})
    // What is needed to work is kept first; then the map, which is kept as it comes.
    .then(fetchMap);
}

addEventListener('hashchange', draw);
onWake(() => { if (!document.hidden) look().catch(() => {}); });
keepDeviceReady({ rings: true });
setTitle(road.title);
const waits = setTimeout(() => show(ghost), 300);
begin()
  .catch(failure => show(() => html`<main><p class="note hot" role="alert">${icon('warn')}<span>${reason(failure)}</span><button @click=${() => location.reload()}>${say.again}</button></p></main>`))
  .finally(() => clearTimeout(waits));
