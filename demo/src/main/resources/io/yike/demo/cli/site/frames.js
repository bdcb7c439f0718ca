/// The web apps in the tour's frames. Each person has a host name below `demo.localhost`, so that the frames have
/// separate sessions and are still the same site as the tour, which browsers require for their cookies.
import { language } from '/0/shared/i18n.js';
import { html, nothing, redraw } from '/0/shared/render.js';
import { gatewayPort, isReachable, loginLink, passes } from './demo.js';

const TOUR_HOST = 'demo.localhost';
const hostOf = person => `${person}.${TOUR_HOST}`;

/** The page that each app was last sent to. */
let pages = {};
const loggedIn = new Set();

/** `problem` is `names`, `port` or `frames` if the apps cannot be shown. */
export const frames = { problem: '' };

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
    document.head.append(frame);
  });

/** Moves to the tour's host name if the browser resolves it. Returns false if this page is being left. */
export async function moveToTourHost() {
  if (location.hostname === TOUR_HOST) return true;
  if (await isReachable(TOUR_HOST)) {
    location.replace(`http://${TOUR_HOST}:${location.port}${location.pathname}?lang=${language}`);
    return false;
  }
  frames.problem = 'names';
  return true;
}

export async function logInFrames(people) {
  if (frames.problem) return;
  const [hasGateway, hasFrames] = await Promise.all([
    isReachable(hostOf('resident'), gatewayPort),
    passes(framesWork()),
  ]);
  frames.problem = !hasGateway ? 'port' : !hasFrames ? 'frames' : '';
  redraw();
  if (frames.problem) return;
  for (const person of people) {
    await fetch(loginLink(person, hostOf(person), 'tour'), { mode: 'no-cors', credentials: 'include' });
    loggedIn.add(person);
    redraw();
  }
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
