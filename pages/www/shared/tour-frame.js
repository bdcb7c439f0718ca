/// An app inside a frame of the demo's tour, the only page that may frame it. The tour says which control to show.
import { loadStyles } from './styles.js';

/** Leaves room for tabs or a button that stick to the bottom. */
const MARGIN_PIXELS = 112;
/** The app is scrolled for this long after the control appears, because the content around it may still load. */
const SETTLE_MS = 2000;

const shown = { key: '', foundAt: 0 };

/** @param {Element} element */
function scrollerOf(element) {
  for (let parent = element.parentElement; parent && parent !== document.body; parent = parent.parentElement)
    if (parent.scrollHeight > parent.clientHeight && /auto|scroll/.test(getComputedStyle(parent).overflowY))
      return parent;
  return document.documentElement;
}

/**
 * Scrolls only this frame. `scrollIntoView` would also scroll the tour.
 * @param {Element} element
 */
function reveal(element) {
  const { top, bottom, left, width } = element.getBoundingClientRect();
  const isAt = (/** @type {number} */ y) => element.contains(document.elementFromPoint(left + width / 2, y));
  if (isAt(top + 2) && isAt(bottom - 2)) return;
  const margin = element.matches('.pad') ? 8 : MARGIN_PIXELS;
  scrollerOf(element).scrollBy(0, bottom + margin - globalThis.innerHeight);
}

addEventListener('message', ({ source, data: { selector, key } }) => {
  if (source !== globalThis.parent) return;
  if (key !== shown.key) Object.assign(shown, { key, foundAt: 0 });
  const element = document.querySelector(selector);
  if (!element?.clientHeight) return;
  shown.foundAt ||= performance.now();
  if (performance.now() - shown.foundAt < SETTLE_MS) reveal(element);
});

loadStyles(new URL('tour-frame.css', import.meta.url));
