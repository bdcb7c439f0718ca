/// Decides when a screen is checked: before each of the user's steps, and whenever the page has come to rest.
/* global findFaults, copyScreen, layoutKey */
/* exported watchScreens */

/** A page has come to rest when its elements have not changed for this long. */
const REST_MS = 40;
/** How often a page that is still loading or moving is looked at again. */
const RETRY_MS = 200;
/** The placeholders of content that is loading. */
const PLACEHOLDERS = '.ghost, .awaited, yike-map:empty';

/**
 * @param {object} options
 * @param {string[]} options.selectedClasses see `findFaults`
 * @param {number} options.graceMillis how long a fault must last on a screen that the user does not act on
 * @param {boolean} options.savesScreens whether each new layout is sent to the gallery
 */
function watchScreens({ selectedClasses, graceMillis, savesScreens }) {
  // A test may replace these later.
  const { setTimeout, clearTimeout, fetch } = globalThis;
  const now = performance.now.bind(performance);
  const reported = new Set();
  const savedLayouts = new Set();
  /** When each unreported fault was first seen. */
  let suspects = new Map();
  let hasChanged = true;
  let hasLostStyles = false;
  let pendingReads = 0;
  let timer;

  const isSettled = () =>
    document.readyState === 'complete' &&
    document.fonts.status === 'loaded' &&
    !pendingReads &&
    !document.querySelector(PLACEHOLDERS) &&
    [...document.querySelectorAll('link[rel=stylesheet]')].every(link => link.sheet) &&
    document.getAnimations().every(animation => animation.playState !== 'running');

  function checkLater(millis = REST_MS) {
    clearTimeout(timer);
    timer = setTimeout(check, millis, false);
  }

  /** @param {boolean} isStep whether the user acts on this screen */
  function check(isStep) {
    // A change of this same task has not been delivered yet.
    if (observer.takeRecords().length) hasChanged = true;
    // A browser's own view of a picture or of plain text has no stylesheet.
    if (!(hasChanged || suspects.size) || hasLostStyles || !document.styleSheets.length || !innerWidth) return;
    if (!isSettled()) return checkLater(RETRY_MS);
    hasChanged = false;
    const found = findFaults(selectedClasses).filter(fault => !reported.has(fault));
    suspects = new Map(found.map(fault => [fault, suspects.get(fault) ?? now()]));
    const faults = found.filter(fault => isStep || now() - suspects.get(fault) >= graceMillis);
    const place = `${location.pathname}${location.search}${location.hash} at ${innerWidth} px`;
    for (const fault of faults) {
      suspects.delete(fault);
      reported.add(fault);
      console.error(`Screen check: ${fault} (${place})`);
    }
    if (suspects.size) checkLater(graceMillis);
    if (savesScreens) save(place, faults);
  }

  /**
   * @param {string} place
   * @param {string[]} faults
   */
  function save(place, faults) {
    const layout = `${layoutKey()} ${faults}`;
    if (savedLayouts.has(layout)) return;
    savedLayouts.add(layout);
    console.debug(`Screen copy: ${JSON.stringify({ layout, place, faults, html: copyScreen() })}`);
  }

  globalThis.fetch = (resource, options) => {
    const response = fetch(resource, options);
    const isLongPoll = /waitSeconds=[1-9]/.test(String(resource));
    if ((options?.method ?? 'GET') !== 'GET' || isLongPoll) return response;
    pendingReads++;
    return response.finally(() => {
      pendingReads--;
      checkLater();
    });
  };

  const observer = new MutationObserver(changes => {
    hasChanged = true;
    // A ticking countdown or a moving pin waits for the next step.
    if (changes.some(change => change.type !== 'characterData' && change.attributeName !== 'style')) checkLater();
  });
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });

  for (const step of ['pointerdown', 'keydown', 'beforeinput', 'beforeunload'])
    addEventListener(step, () => check(true), true);
  addEventListener('load', () => checkLater());
  addEventListener('resize', () => {
    hasChanged = true;
    checkLater();
  });
  // A test that breaks the connection may leave the page without a stylesheet.
  addEventListener('error', ({ target }) => void (hasLostStyles ||= target.rel === 'stylesheet'), true);
  globalThis.checkScreen = () => check(false);
}
