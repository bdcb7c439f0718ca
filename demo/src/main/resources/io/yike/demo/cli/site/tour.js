/// The frame of the tours: one line that says what to do, the apps side by side, and the events below them. The demo's
/// server knows the step.
///
/// A tour's module describes it. Its `people` each have an app in a frame, or a `panel`. Its `steps` each have a number
/// and the `app` that they concern; with `isTurn` the visitor acts, and `shows` selects what that app scrolls to.
/// `values` turns the server's facts into what the texts need, `explanation` into a card, and `cover` into something
/// that covers an app.
import { formatCode, language } from '/0/shared/i18n.js';
import { html, icon, nothing, redraw, setTitle, showPage } from '/0/shared/render.js';
import { busCard, eventsDialog, newestEventLink } from './bus.js';
import { demoIcon, gatewayPort, loginLink, names, texts } from './demo.js';
import { followPages, frame, frames, isShown, logInFrames, moveToTourHost, pointAt } from './frames.js';

const POLL_MS = 700;
/** How long "Play all steps" shows each step. */
const PLAY_MS = 4000;
/** Each tour's path, in the order in which one leads to the next. */
const PATHS = { order: '/tour', borrow: '/borrow', recycle: '/recycle' };

const tourName = Object.keys(PATHS).find(name => PATHS[name] === location.pathname) ?? 'order';
const nextTour = Object.keys(PATHS)[Object.keys(PATHS).indexOf(tourName) + 1];
const { default: tour } = await import(`./${tourName}-tour.js`);
const words = texts.tours[tourName];

let state = { step: 'PREPARING', view: { pages: {} } };
let events = [];
let stepBeganAt = 0;
let isOffline = false;
let isBusy = false;
let isPlaying = false;
/** The app that the visitor chose on a phone, until the next step. */
let chosenApp = '';
/** Counts the requests, so that a slow response cannot replace a newer one. */
let [sent, received] = [0, 0];

async function request(method, path) {
  const number = ++sent;
  try {
    const response = await fetch(`/tour/${tourName}/${path}?lang=${language}`, { method });
    const next = await response.json();
    isOffline = false;
    if (number > received) show(next);
    received = Math.max(received, number);
  } catch {
    isOffline = true;
  }
  redraw();
}

function show(next) {
  const step = tour.steps[next.state.step];
  if (next.state.step !== state.step) {
    stepBeganAt = performance.now();
    chosenApp = '';
    scrollTo(0, 0);
    // The code pad then takes the keyboard without a click.
    if (next.state.code)
      setTimeout(() => document.querySelector('.turn :is(iframe, .keypad)')?.focus({ preventScroll: true }));
  }
  ({ state, events } = next);
  if (step.isEnd) isPlaying = false;
  followPages(state.view);
  if (step.shows) pointAt(step.app, step.shows(state.view.facts), `${state.run} ${state.step}`);
}

async function command(path) {
  isBusy = true;
  redraw();
  await request('POST', path);
  isBusy = false;
  redraw();
}

const doStep = () => command(`steps/${state.step}`);

function restart() {
  isPlaying = false;
  command('restart');
}

function togglePlaying() {
  isPlaying = !isPlaying;
  stepBeganAt = -PLAY_MS;
  redraw();
}

function instruction(step) {
  if (isOffline) return html`${texts.offline}`;
  const { facts } = state.view;
  const values = { ...(facts && tour.values(facts)), ...names, code: formatCode(state.code ?? '') };
  const [situation, action] = words.steps[state.step](values);
  if (!action) return html`${situation}`;
  const hasPanel = tour.people.some(({ id, panel }) => panel && id === step.app);
  return html`${situation} <b>${frames.problem && step.isTurn && !hasPanel ? texts.useButton : action}</b>`;
}

function actions({ number, isTurn, isEnd }) {
  const again = classes => html`<button class=${classes} @click=${restart}>${texts.again}</button>`;
  const { subjectId } = state.view;
  if (number > tour.stepCount) {
    const operatorHost = frames.problem === 'names' ? location.hostname : 'operator.localhost';
    const asOperator =
      tour.operatorQuery &&
      html`<a
        class="button plain minor"
        target="_blank"
        href=${loginLink('operator', operatorHost, tour.operatorQuery(subjectId))}
        >${texts.asOperator}</a
      >`;
    return html`${again('plain')}${asOperator ?? nothing}<a
        class="button for-me"
        href="${PATHS[nextTour] ?? '/'}?lang=${language}"
        >${nextTour ? texts.tours[nextTour].title : texts.allApps}${demoIcon('arrow')}</a
      >`;
  }
  if (isEnd) return again('for-me');
  return html`${subjectId ? again('plain') : nothing}${
      !subjectId || isPlaying
        ? html`<button class="plain minor" @click=${togglePlaying}>${isPlaying ? texts.pause : texts.playAll}</button>`
        : nothing
    }<button class="for-me" ?disabled=${!isTurn || isBusy} @click=${doStep}>${demoIcon('play')}${texts.forMe}</button>`;
}

const guide = step =>
  html`<header class="guide" data-step=${state.step}>
    <a class="home" href="/?lang=${language}" aria-label=${texts.yikeDemo}>${icon('mark', 'mark')}<span>${texts.yikeDemo}</span></a>
    <div class="where">
      ${step.number > tour.stepCount ? texts.done : texts.stepOf(step.number, tour.stepCount)}
      <ol class="dots" aria-hidden="true">
        ${Array.from(
          { length: tour.stepCount },
          (_, at) => html`<li class=${at + 1 < step.number ? 'was' : at + 1 === step.number ? 'is' : ''}></li>`,
        )}
      </ol>
    </div>
    <h1 aria-live="polite">${instruction(step)}</h1>
    <div class="acts">${actions(step)}</div>
  </header>`;

function heading(person, at, step) {
  const isDone = step.number > person.lastStep;
  const choose = () => {
    chosenApp = person.id;
    redraw();
  };
  return html`<li class=${isDone ? 'was' : ''} aria-current=${!isDone && step.app === person.id ? 'step' : nothing}>
    <span class="badge">${icon(isDone ? 'check' : person.icon)}</span
    ><button @click=${choose}><b>${words.acts[at]}</b><small>${words.devices(names)[at]}</small></button>${
      at < tour.people.length - 1 ? html`<span class="then">${icon('go')}</span>` : nothing
    }
  </li>`;
}

const loadingApp = html`<div class="summary">
  <p class="ghost"></p>
  <p class="ghost"></p>
</div>`;

/** Stands in for an app that cannot be shown: what its person has done so far. */
const summary = (person, step) =>
  html`<div class="summary">
    <span class="badge">${icon(person.icon)}</span>
    <h2>${texts.people[person.id][0]}</h2>
    <ol class="steps">
      ${words.summaries[person.id].map(
        ([number, text]) =>
          html`<li
            class=${number > step.number ? 'next' : ''}
            aria-current=${number === step.number ? 'step' : nothing}
          >
            ${text}
          </li>`,
      )}
    </ol>
  </div>`;

function screen(person, step) {
  if (person.panel) return state.view.facts ? person.panel(state.view.facts) : loadingApp;
  if (frames.problem) return summary(person, step);
  return isShown(person.id) ? frame(person.id, texts.appOf[person.id]) : loadingApp;
}

function device(person, step) {
  const isTurn = step.isTurn && step.app === person.id && (person.panel || !frames.problem);
  const cover = state.view.facts && tour.cover?.(person.id, step, state.view.facts);
  const isChosen = (chosenApp || step.app) === person.id;
  return html`<div class="device ${isTurn ? 'turn' : ''} ${isChosen ? 'shown' : ''} ${cover ? 'covered' : ''}">
    <div class="screen">${screen(person, step)}</div>
    ${cover ? html`<div class="cover">${cover}</div>` : nothing}${
      isTurn ? html`<span class="chip">${texts.yourTurn}</span>` : nothing
    }
  </div>`;
}

const note = (text, classes = '') => html`<p class="note ${classes}" role="status"><span>${text}</span></p>`;

function page() {
  const step = tour.steps[state.step];
  const { facts } = state.view;
  return html`${guide(step)}
    <main data-devices=${tour.people.map(person => person.device).join(' ')}>
      ${frames.problem ? note(`${texts.problems[frames.problem](gatewayPort)} ${words.stillPlays}`) : nothing}
      ${frames.isSlow ? note(`${texts.stillLoading} ${words.stillPlays}`) : nothing}
      ${state.failure ? note(texts.failed(state.failure), 'hot') : nothing}
      <ol class="headings">
        ${tour.people.map((person, at) => heading(person, at, step))}
      </ol>
      <div class="stage">${tour.people.map(person => device(person, step))}</div>
      ${state.rescued ? note(texts.rescued[state.rescued], 'rescued') : nothing}${newestEventLink(tour.bus, events)}
      <div class="under">
        ${facts ? tour.explanation(facts, step) : html`<div class="card"></div>`}${busCard(tour.bus, words.bus, events)}
      </div>
    </main>
    ${eventsDialog(words.bus, events)}`;
}

async function poll() {
  if (!document.hidden) await request('GET', 'state');
  // The demo was restarted while this page stayed open.
  if (state.run === 0 && !isOffline) await request('POST', 'open');
  if (isPlaying && tour.steps[state.step].isTurn && !isBusy && performance.now() - stepBeganAt > PLAY_MS)
    await doStep();
  setTimeout(poll, POLL_MS);
}

/** On a phone, the guide lies over the page, and its height depends on the step and the language. */
function leaveRoomForGuide() {
  new ResizeObserver(([{ target }]) =>
    document.body.style.setProperty('--guide-height', `${target.clientHeight}px`),
  ).observe(document.querySelector('.guide'));
}

setTitle(words.title);
showPage(page);
if (await moveToTourHost()) {
  const leave = () => navigator.sendBeacon(`/tour/${tourName}/leave`);
  addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', () => document.hidden && leave());
  logInFrames(tour.people.filter(person => !person.panel).map(person => person.id));
  await request('POST', 'open');
  leaveRoomForGuide();
  poll();
}
