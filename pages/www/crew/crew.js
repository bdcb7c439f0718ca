// The crew app: the route on a map, the next stop in large type, then the others in order. It also works offline.
import { redraw, html, icon, loadingPage, nothing, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { connection } from '../shared/connection.js';
import { linePlaceholder, lazyView } from '../shared/lazy.js';
import { chooseMapApp, mapAppDialog } from '../shared/directions.js';
import { loadUserOrCached } from '../shared/offline-session.js';
import { removeActions, blockedActions, openOutbox, outbox, enqueue } from '../shared/outbox.js';
import { keepDeviceReady } from '../shared/sound.js';
import { nameOf } from '../shared/names.js';
import { showNoAccess, startApp } from '../shared/start-app.js';
import { onWake } from '../shared/wake.js';
import { formatTime, commonTexts, formatClock } from '../shared/i18n.js';
import {
  isRouteCurrent,
  loadRoute,
  fullness,
  correctableStop,
  unreadNotices,
  loadedKilograms,
  lastPlace,
  nextStopNumber,
  refreshRoute,
  route,
  shiftState,
  stateOf,
  openStops,
  visitsOf,
} from './route.js';
import { arriveButton, stopPart } from './stop.js';
import { loadSummary, placeOf, stairsText } from './stop-card.js';
import { ALMOST_FULL, plantName, unloadPage } from './unload.js';
import { texts } from './texts.js';

const cashModule = lazyView(() => import('./cash/cash.js'), linePlaceholder);
const cash = () => cashModule(({ cashCard }) => cashCard());
const corrections = lazyView(() => import('./corrections.js'), linePlaceholder);
const notices = lazyView(() => import('./notices/notices.js'), linePlaceholder);
const device = lazyView(() => import('../shared/device.js'), linePlaceholder);
const routeMap = lazyView(
  () => import('./route-map.js'),
  () => html`<div class="map route-map"></div>`,
);

const MAX_LISTED_STOPS = 30;

const crewName = () => (route.crew ? nameOf(route.crew) : texts.title);
const loadText = () => texts.loadedOf(loadedKilograms(), route.crew?.maxKilograms ?? 0);
const isLoaded = () => loadedKilograms() > 0 || fullness() > 0;

const canEndShift = () => !isLoaded() && !openStops().some(stop => stateOf(stop) === 'arrived');

function title() {
  if (shiftState() !== 'started') return crewName();
  const count = openStops().length;
  return count
    ? html`${texts.stopOf(nextStopNumber(), nextStopNumber() + count - 1)}<small>${crewName()} · ${loadText()}</small>`
    : html`${crewName()}<small>${loadText()}</small>`;
}

function bar() {
  const unsentCount = outbox.actions.filter(action => !action.wrong && action.due < Date.now() - 3000).length;
  const isWaiting = unsentCount > 0 || !connection.isUp;
  const idleText = connection.isUp ? texts.allSent : commonTexts.reconnecting;
  const hasRejected = outbox.actions.some(action => action.wrong);
  return html`<header class="bar">
    <h1>${title()}</h1>
    <span role="status"
      ><a class="chip ${hasRejected ? 'hot' : isWaiting ? 'dark' : ''}" href="#/waiting"
        >${icon(hasRejected ? 'warn' : isWaiting ? 'offline' : 'check')}${
          hasRejected ? texts.refused : unsentCount ? texts.waits(unsentCount) : idleText
        }</a
      ></span
    >
    <a class="button plain square" href="#/me" aria-label=${texts.settings}>${icon('user')}</a>
  </header>`;
}

const almostFullNote = () =>
  fullness() >= ALMOST_FULL
    ? html`<p class="note hot">
        ${icon('truck')}<span>${texts.almostFull}</span><a class="button" href="#/unload">${texts.unload}</a>
      </p>`
    : nothing;

/** @param {import('./route.js').Stop[]} visit */
function row(visit) {
  const [stop] = visit;
  return html`<li>
    <span class="number">${nextStopNumber() + openStops().indexOf(stop)}</span
    ><span class="grow"
      ><b>${placeOf(stop)}</b><small>${[loadSummary(visit), stairsText(stop)].filter(Boolean).join(' · ')}</small></span
    >${
      visit.some(each => route.fresh.includes(each.jobId))
        ? html`<span class="chip hot">${texts.isNew}</span>`
        : route.notices.some(({ jobId }) => jobId === stop.jobId)
          ? html`<span class="chip hot">${texts.isTold}</span>`
          : nothing
    }<time>${formatTime(stop.plannedAt)}</time>
  </li>`;
}

/**
 * Queues the start or end of the shift.
 * @param {'start' | 'end'} name
 */
const changeShift = name =>
  enqueue({
    about: route.id,
    name,
    title: texts[name],
    path: `/v1/crews/${route.id}/shift/${name}`,
    body: {},
    isTimed: true,
  });

function idlePage() {
  if (route.crew?.retiredAt)
    return html`<main>
      <p class="note hot">${texts.isRetired}</p>
      ${cash()}
    </main>`;
  const state = shiftState();
  if (state !== 'started') {
    return html`<main>
      <div class="card empty">
        ${icon('truck')}
        <p><b>${state === 'ended' ? texts.isOver : texts.notBegun}</b></p>
        <p class="soft">
          ${route.crew ? texts.shiftFrom(formatClock(route.crew.shiftStart), formatClock(route.crew.shiftEnd)) : ''}
        </p>
      </div>
      ${
        state === 'ended'
          ? html`${corrections(module => module.resumePart())}${isLoaded() ? html`<a class="button" href="#/unload">${texts.toThePlant(plantName())}</a>` : nothing}${cash()}`
          : html`<button class="go big end" @click=${() => changeShift('start')}>${texts.start}</button>`
      }
    </main>`;
  }
  if (!isRouteCurrent && connection.isUp) return loadingPage();
  const hasMore = isLoaded() && route.laterStops > 0;
  const hint = isLoaded() ? texts.unloadNow : texts.newOnesCome;
  return html`<main>
    <div class="card empty">
      ${icon(hasMore ? 'truck' : 'check')}
      <p><b>${hasMore ? texts.unloadFirst : texts.nothingToDo}</b></p>
      <p class="soft">${hasMore ? texts.afterUnloading(route.laterStops) : hint}</p>
    </div>
    ${lastStopRow()}
    ${isLoaded() ? html`<a class="button go big end" href="#/unload">${texts.toThePlant(plantName())}</a>` : nothing}
  </main>`;
}

const noticesCard = () =>
  unreadNotices().length || route.removed.length ? notices(module => module.noticesCard()) : nothing;

function lastStopRow() {
  const stop = correctableStop();
  return stop ? corrections(module => module.lastStopRow(stop)) : nothing;
}

/** @param {import('./route.js').Stop[][]} stops the visits after the next one */
const laterStops = stops =>
  html`<section class="card later">
    <div class="title">
      <h2>${texts.then}</h2>
      ${route.metres ? html`<small>${texts.toGo(route.metres)}</small>` : nothing}
    </div>
    <ol class="list">
      ${stops.slice(0, MAX_LISTED_STOPS).map(row)}${
        stops.length > MAX_LISTED_STOPS
          ? html`<li class="soft">${texts.moreStops(stops.length - MAX_LISTED_STOPS)}</li>`
          : nothing
      }
      <li>
        <span class="number">${icon('truck')}</span><b class="grow">${plantName()}</b>${
          isLoaded()
            ? html`<a class="button" href="#/unload">${texts.unload}</a>`
            : html`<small>${texts.unload}</small>`
        }
      </li>
      ${route.laterStops ? html`<li class="soft">${texts.afterUnloading(route.laterStops)}</li>` : nothing}
    </ol>
  </section>`;

function dayPage() {
  const [visit = [], ...rest] = visitsOf(openStops());
  const [first] = visit;
  if (!first || shiftState() !== 'started') return idlePage();
  if (stateOf(first) === 'arrived') return html`<main class="snug">${stopPart(visit)}</main>`;
  const places = [visit, ...rest.slice(0, MAX_LISTED_STOPS)].flat().map(stop => stop.place);
  return html`<main class="snug">
      ${routeMap(module => module.routeMap(lastPlace() ?? first.place, places, nextStopNumber()))}${almostFullNote()}${stopPart(visit)}${lastStopRow()}${laterStops(rest)}
    </main>
    <footer class="dock">${arriveButton(first)}</footer>`;
}

/** @param {import('../shared/outbox.js').QueuedAction} action */
const rejectedCard = action =>
  html`<section class="card warn">
    <h2>
      ${texts.didNotWork}<small
        >${formatTime(action.at)} ${action.title} ·
        ${
          /** @type {Record<string, string>} */ (commonTexts.problems)[action.wrong ?? ''] ??
          commonTexts.problems.internal_error
        }</small
      >
    </h2>
    ${
      openStops().some(stop => stop.stopId === action.about)
        ? html`<a class="button" href="#/">${texts.doAgain}</a>`
        : nothing
    }
    <button @click=${() => removeActions(blockedActions(action.about))}>${commonTexts.seen}</button>
  </section>`;

const outboxPage = () =>
  html`<main>
    ${outbox.actions.filter(action => action.wrong).map(rejectedCard)}
    <section class="card">
      <h2>${outbox.actions.length ? texts.kept : texts.allSent}<small>${texts.keptHow}</small></h2>
      <ol class="list">
        ${outbox.actions
          .filter(action => !action.wrong)
          .map(
            action =>
              html`<li>
                ${icon('send')}<span class="grow">${action.title}</span><time>${formatTime(action.at)}</time>
              </li>`,
          )}
      </ol>
    </section>
    <a class="button go big end" href="#/">${texts.goOn}</a>
  </main>`;

const settingsPage = () =>
  html`<main>
    <section class="card">
      <h2>
        ${crewName()}<small
          >${route.crew ? texts.shiftFrom(formatClock(route.crew.shiftStart), formatClock(route.crew.shiftEnd)) : ''}</small
        >
      </h2>
      ${
        shiftState() === 'started'
          ? html`<button
                ?disabled=${!canEndShift()}
                @click=${() => {
                  changeShift('end');
                  location.replace('#/');
                }}
              >
                ${texts.end}</button
              >${canEndShift() ? nothing : html`<small>${texts.beforeEnd}</small>`}`
          : nothing
      }
      <a class="button" href="#/corrections">${texts.corrections}</a>
      <button @click=${chooseMapApp}>${icon('way')}${commonTexts.chooseMap}</button>
      ${helpLink({ isInBar: false })}
    </section>
    ${cash()}${device(({ deviceCard }) => deviceCard())}
    <a class="button go big" href="#/">${texts.goOn}</a>
  </main>`;

function page() {
  const hash = location.hash;
  return html`${bar()}${noticesCard()}${
    hash === '#/waiting'
      ? outboxPage()
      : hash === '#/me'
        ? settingsPage()
        : hash === '#/unload'
          ? unloadPage()
          : hash === '#/corrections'
            ? corrections(module => module.correctionsPage())
            : dayPage()
  }${mapAppDialog()}`;
}

/** @param {import('../shared/api.js').Person} person */
async function startCrewApp(person) {
  const id = person.parties.find(party => party.startsWith('crew:'))?.slice('crew:'.length);
  if (!id) {
    showNoAccess('truck', texts.noCrew);
    return;
  }
  outbox.blocksAll = true;
  await openOutbox(id);
  await loadRoute(id);
  showPage(page);
  import('../shared/announcements/watch.js').catch(() => {});
  setInterval(redraw, 1000);
  import('../shared/offline-cache.js').then(({ cachePages }) => cachePages('crew', ['/crew/'])).catch(() => {});
}

addEventListener('hashchange', () => {
  scrollTo(0, 0);
  redraw();
});
onWake(() => {
  if (route.id && !document.hidden) refreshRoute().catch(() => {});
});
keepDeviceReady({ rings: false });
setTitle(texts.title);
startApp([], startCrewApp, { loadOfflineUser: () => loadUserOrCached('crew') });
