/// The courier app: it shows one task and its next step, online or offline.
import { logOut } from '../shared/api.js';
import { redraw, html, icon, nothing, setTitle, showPage, showToast } from '../shared/render.js';
import { queueImport, lazyView } from '../shared/lazy.js';
import { chooseMapApp, mapAppDialog } from '../shared/directions.js';
import { loadUserOrCached } from '../shared/offline-session.js';
import { blockedActions, openOutbox } from '../shared/outbox.js';
import { keepDeviceReady, playRing, isSoundEnabled } from '../shared/sound.js';
import { showNoAccess, startApp } from '../shared/start-app.js';
import { onWake } from '../shared/wake.js';
import { formatMoney, commonTexts } from '../shared/i18n.js';
import { handOverPage } from './at-door.js';
import { returnPage, pickUpPage } from './at-store.js';
import { watchPositionOnShift } from './position.js';
import { form, runStepAction, outboxStatus } from './step.js';
import { loadTrip, refreshTrip, changeShift, openSteps } from './trip.js';
import { connection } from '../shared/connection.js';
import { trip } from './trip-state.js';
import { fetchMap } from './trip-map.js';
import { offerPage, offerSecondsLeft } from './offer.js';
import { idlePage, travelPage } from './task-pages.js';
import { texts as courierTexts } from './texts.js';

/** The day's earnings make room for the longer status while the app reconnects. */
const bar = () =>
  html`<header class="bar">
    ${outboxStatus(true)}
    <a class="button plain push" href="#/earnings"
      >${trip.earned && connection.isUp ? courierTexts.today(formatMoney(trip.earned)) : courierTexts.earnings}</a
    ><a class="button plain square" href="#/me" aria-label=${courierTexts.me}>${icon('user')}</a>
  </header>`;

/**
 * The settings module, loaded when the settings are first opened: undefined until then, and null if that failed.
 * @type {typeof import('./settings.js') | null | undefined}
 */
let settingsModule;
let ownParty = '';

const moreSettings = () =>
  html`${settingsModule?.helpLink({ isInBar: false })}
    ${settingsModule && trip.courier ? settingsModule.equipmentCard(trip.courier) : nothing}
    <button @click=${chooseMapApp}>${icon('way')}${commonTexts.chooseMap}</button>
    ${settingsModule ? html`<a class="button" href="#/alerts">${icon('bell')}${settingsModule.alertTexts.setUp}</a>` : nothing}
    ${
      settingsModule
        ? settingsModule.deviceCard()
        : html`<button @click=${() => runStepAction(logOut)}>${commonTexts.logOut}</button>`
    }
    <a class="button go big" href="#/">${openSteps().length ? courierTexts.goOn : commonTexts.back}</a>`;

const settingsPage = () =>
  html`<main>
    <section class="card">
      <h2>${courierTexts.earnedToday}</h2>
      <p class="digits mid">${trip.earned ? formatMoney(trip.earned) : '—'}</p>
      <a class="button" href="#/earnings">${courierTexts.earnings}</a>
    </section>
    ${
      trip.courier?.onShift
        ? html`<button
            ?disabled=${form.isBusy}
            @click=${() =>
              runStepAction(async () => {
                await changeShift('end');
                showToast(courierTexts.offShift);
                location.hash = '#/';
              })}
          >
            ${courierTexts.end}
          </button>`
        : nothing
    }
    ${settingsModule === undefined ? nothing : moreSettings()}
  </main>`;

const alerts = lazyView(() => import('../shared/alerts/page.js'));
const unsent = lazyView(() => import('./outbox-page.js'));
const earnings = lazyView(() => import('./earnings/earnings.js'));

const changes = lazyView(
  () => import('./changes/changes.js'),
  () => /** @type {unknown} */ (nothing),
);

const closing = lazyView(
  () => import('./closing/closing.js'),
  () => /** @type {unknown} */ (undefined),
);

/** An offer needs the whole screen and an answer within seconds, so notices wait for it. */
function page() {
  const notices = changes(module => module.noticesView());
  const closingPage = closing(module => module.closingPage());
  return trip.offer && offerSecondsLeft() > 0 ? offerPage(trip.offer) : html`${notices}${view(closingPage)}`;
}

/** @param {unknown} closingPage undefined unless a delivery has just ended */
function view(closingPage) {
  if (location.hash === '#/waiting') return html`${bar()}${unsent(({ outboxPage }) => outboxPage())}`;
  if (location.hash.startsWith('#/earnings')) return earnings(({ earningsPage }) => earningsPage());
  if (location.hash === '#/alerts') return html`${bar()}${alerts(({ alertsPage }) => alertsPage('courier', ownParty))}`;
  if (location.hash === '#/me') {
    if (!settingsModule)
      queueImport(() => import('./settings.js'))
        .catch(() => null)
        .then(found => {
          if (found === settingsModule) return;
          settingsModule = found;
          redraw();
        });
    return html`${bar()}${settingsPage()}${mapAppDialog()}`;
  }
  if (closingPage) return html`${bar()}${closingPage}`;
  const remaining = openSteps();
  const step = remaining.find(each => each.id === form.retryingId) ?? remaining[0];
  if (!step) return html`${bar()}${idlePage()}${mapAppDialog()}`;
  const late = remaining.find(each => each.id === form.lateId && each.state === 'returning');
  if (late) return handOverPage(late, refreshTrip);
  if (
    step.stop.kind === 'bring_back' &&
    (form.returningId === step.id || blockedActions(step.id)[0]?.name === 'return')
  )
    return returnPage(step);
  if (step.state === 'at_pickup') return pickUpPage(step);
  if (step.state === 'at_dropoff') return handOverPage(step, refreshTrip);
  return html`${bar()}${travelPage(step)}${mapAppDialog()}`;
}

/** @param {import('../shared/api.js').Person} person */
async function startCourierApp(person) {
  const id = person.parties
    .find((/** @type {string} */ party) => party.startsWith('courier:'))
    ?.slice('courier:'.length);
  if (!id) {
    showNoAccess('scooter', courierTexts.noCourier);
    return;
  }
  ownParty = `courier:${id}`;
  await openOutbox(id);
  await loadTrip(id);
  showPage(page);
  // The unsent steps are wanted when there is no signal, which may be before the app is cached.
  unsent(() => nothing);
  import('../shared/announcements/watch.js').catch(() => {});
  watchPositionOnShift();
  setInterval(() => {
    watchPositionOnShift();
    // An offer that is kept open may wait for minutes, so it rings only now and then.
    if (
      trip.offer &&
      offerSecondsLeft() > 0 &&
      !form.isBusy &&
      (!trip.offer.keptOpen || offerSecondsLeft() % 10 === 0)
    ) {
      playRing();
      if (isSoundEnabled()) navigator.vibrate?.(200);
    }
    redraw();
  }, 1000);
  import('../shared/offline-cache.js')
    .then(({ cachePages }) => cachePages('courier', ['/courier/']))
    .catch(() => {})
    // The app is cached first; the service worker caches the map code as it loads.
    .then(fetchMap);
  // In a frame of the demo's tour, the map matters more than the cache.
  if (globalThis.parent !== globalThis.self) fetchMap();
}

addEventListener('hashchange', redraw);
onWake(() => {
  if (trip.id && !document.hidden) refreshTrip().catch(() => {});
});
keepDeviceReady({ rings: true });
setTitle(courierTexts.title);
startApp([], startCourierApp, { loadOfflineUser: () => loadUserOrCached('courier') });
