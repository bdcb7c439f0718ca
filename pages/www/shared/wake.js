/// Detects that the page resumes after sleep or a network change. Its data is then stale, and open requests may have
/// died silently.

const TICK_MS = 1000;
/** A longer gap between two ticks means that the device slept. */
const SLEEP_GAP_MS = 5000;

/** @type {Set<() => void>} */
const listeners = new Set();

/** @param {() => void} listener also called while the page is hidden */
export const onWake = listener => listeners.add(listener);

/** Makes the page load its data again. */
export const wake = () => {
  for (const listener of listeners) listener();
};

let last = Date.now();
setInterval(() => {
  const before = last;
  last = Date.now();
  if (Math.abs(last - before) > SLEEP_GAP_MS) wake();
}, TICK_MS);
document.addEventListener('visibilitychange', () => {
  if (!document.hidden) wake();
});
document.addEventListener('resume', wake);
addEventListener('pageshow', event => {
  if (event.persisted) wake();
});
addEventListener('online', wake);
