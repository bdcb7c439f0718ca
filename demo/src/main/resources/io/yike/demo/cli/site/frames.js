/// The web apps in the tour's frames. Each person has a host name below `demo.localhost`, so that the frames have
/// separate sessions and are still the same site as the tour, which browsers require for their cookies.
import { sleep } from '/0/shared/api.js';
import { language } from '/0/shared/i18n.js';
import { html, nothing, redraw } from '/0/shared/render.js';
import { canConnect, gatewayPort, loginLink } from './demo.js';

const TOUR_HOST = 'demo.localhost';
/** After this time, the page says that the apps are still loading. A slow check is not a failed one. */
const SLOW_MS = 8000;
const RETRY_MS = 2000;
const hostOf = person => `${person}.${TOUR_HOST}`;

/** The page that each app was last sent to. */
let pages = {};
const loggedIn = new Set();

/** `problem` is `names`, `port` or `frames` if the apps cannot be shown. */
export const frames = { problem: '', isSlow: false };

const slowTimer = setTimeout(() => {
  frames.isSlow = !frames.problem;
  redraw();
}, SLOW_MS);

const framesWork = () =>
  new Promise(done => {
    const frame = Object.assign(document.createElement('iframe'), {
      hidden: true,
      src: `http://${hostOf('resident')}:${location.port}/frame-check`,
    });
    addEventListener('message', ({ source, data }) => {
      if (source !== frame.contentWindow) return;
      frame.remove();
      done(data.framesWork);
    });
    // A frame whose script was blocked loads without a message.
    frame.onload = () => setTimeout(done, SLOW_MS, false);
    document.head.append(frame);
  });

/** Moves to the tour's host name if the browser resolves it. Returns false if this page is being left. */
export async function moveToTourHost() {
  if (location.hostname === TOUR_HOST) return true;
  if (await canConnect(TOUR_HOST)) {
    location.replace(`http://${TOUR_HOST}:${location.port}${location.pathname}?lang=${language}`);
    return false;
  }
  frames.problem = 'names';
  return true;
}

/** Retries until it succeeds, because a busy machine can fail a login. */
async function logIn(person) {
  const link = loginLink(person, hostOf(person), 'tour');
  while (!(await fetch(link, { credentials: 'include' }).catch(() => null))?.ok) await sleep(RETRY_MS);
  loggedIn.add(person);
  redraw();
}

async function findProblem() {
  const [hasGateway, hasFrames] = await Promise.all([canConnect(hostOf('resident'), gatewayPort), framesWork()]);
  return !hasGateway ? 'port' : !hasFrames ? 'frames' : '';
}

export async function logInFrames(people) {
  frames.problem ||= await findProblem();
  for (const person of frames.problem ? [] : people) await logIn(person);
  clearTimeout(slowTimer);
  frames.isSlow = false;
  redraw();
}

/** Sends each app to the page of the step. The resident's app goes by itself to what the visitor starts in it. */
export function followPages({ pages: next, subjectId, isStartedByTour }) {
  const staysPut = subjectId && !isStartedByTour && pages.resident;
  pages = staysPut ? { ...next, resident: pages.resident } : next;
}

/**
 * Asks an app to scroll to what the step names. The app does so once for each key.
 * @param {string} selector
 */
export const pointAt = (person, selector, key) =>
  document.querySelector(`#frame-${person}`)?.contentWindow.postMessage({ selector, key }, '*');

export const isShown = person => loggedIn.has(person) && Boolean(pages[person]);

export const frame = (person, title) =>
  isShown(person)
    ? html`<iframe
        id="frame-${person}"
        title=${title}
        allow="autoplay; screen-wake-lock"
        src="http://${hostOf(person)}:${gatewayPort}${pages[person]}"
      ></iframe>`
    : nothing;
