/// Moves a map's view by dragging, pinching, double taps, the wheel and the keyboard.
import { clamp } from './map-view.js';

/** @typedef {import('./map-view.js').Pixel} Pixel */

/** A pointer that moves less than this many pixels taps. */
const TAP_SLOP = { mouse: 3, touch: 8 };
const DOUBLE_TAP_MS = 300;
const DOUBLE_TAP_PIXELS = 24;
const STEP_MS = 250;
const KEY_PIXELS = 80;
/** A released map glides on at the speed that it had during this time. */
const FLICK_MS = 100;
const GLIDE_MS = 500;
const WHEEL_PIXELS_PER_ZOOM = 150;
const WHEEL_LINE_PIXELS = 20;
const WHEEL_PAUSE_MS = 150;

/** @type {Record<string, Pixel>} */
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
/** @type {Record<string, number>} */
const ZOOM_KEYS = { '+': 1, '=': 1, '-': -1, _: -1 };

const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @type {(one: Pixel, other: Pixel) => number} */
const between = (one, other) => Math.hypot(one[0] - other[0], one[1] - other[1]);

/**
 * @param {HTMLElement} box
 * @param {import('./map-view.js').MapView} view
 * @param {{
 *   onMove: () => void,
 *   onRest: () => void,
 *   onTap: (at: Pixel) => void,
 *   onHover: (at: Pixel | null) => void,
 * }} listeners `onMove` follows each change of the view, and `onRest` the last one of a gesture
 */
export function mapGestures(box, view, { onMove, onRest, onTap, onHover }) {
  /**
   * The pointers that are down, where each last moved the map.
   * @type {Map<number, Pixel>}
   */
  const pointers = new Map();
  /** @type {{at: Pixel, time: number}[]} */
  let trail = [];
  /** @type {{at: Pixel, time: number} | undefined} */
  let lastTap;
  let isDragged = false;
  let hasPinched = false;
  let isMoving = false;
  /**
   * Applies the running animation up to a progress from 0 to 1.
   * @type {((progress: number) => void) | undefined}
   */
  let animation;
  let wheelTimer = 0;

  /** @type {(event: MouseEvent) => Pixel} */
  function pixelOf({ clientX, clientY }) {
    const { left, top } = box.getBoundingClientRect();
    return [clientX - left, clientY - top];
  }

  function moved() {
    isMoving = true;
    onMove();
  }

  function rest() {
    if (!isMoving || animation || pointers.size) return;
    isMoving = false;
    onRest();
  }

  /**
   * @param {(share: number) => void} advance makes a share of the whole change
   * @param {number} milliseconds
   */
  function animate(advance, milliseconds) {
    // Completes the running step, so that two quick presses of a button count twice.
    animation?.(1);
    const start = performance.now();
    const isInstant = prefersReducedMotion();
    let done = 0;
    const own = (animation = progress => {
      const eased = 1 - (1 - progress) ** 3;
      advance(eased - done);
      done = eased;
    });
    const frame = () => {
      if (animation !== own) return;
      const progress = isInstant ? 1 : Math.min(1, (performance.now() - start) / milliseconds);
      own(progress);
      moved();
      if (progress < 1) requestAnimationFrame(frame);
      else animation = undefined;
      rest();
    };
    frame();
  }

  /** @type {(offset: Pixel, milliseconds?: number) => void} */
  const panBy = ([x, y], milliseconds = STEP_MS) => animate(share => view.panBy([x * share, y * share]), milliseconds);
  /** @type {(change: number, anchor?: Pixel) => void} */
  const zoomBy = (change, anchor = view.middle) =>
    animate(share => view.zoomTo(view.zoom + change * share, anchor), STEP_MS);

  /** The midpoint and the distance of the first two pointers. */
  function grip() {
    const [one = view.middle, other = one] = pointers.values();
    return { at: /** @type {Pixel} */ ([(one[0] + other[0]) / 2, (one[1] + other[1]) / 2]), span: between(one, other) };
  }

  /** @param {number} time when the last pointer was lifted */
  function glide(time) {
    const recent = trail.filter(each => time - each.time < FLICK_MS);
    const [first, last] = [recent[0], recent.at(-1)];
    if (hasPinched || !first || !last || first === last || prefersReducedMotion()) return;
    // The eased glide starts at three times its average speed.
    const factor = GLIDE_MS / 3 / Math.max(FLICK_MS / 2, time - first.time);
    panBy([(first.at[0] - last.at[0]) * factor, (first.at[1] - last.at[1]) * factor], GLIDE_MS);
  }

  box.addEventListener('pointerdown', event => {
    if (event.button) return;
    // A new gesture also forgets a pointer whose release never arrived.
    if (event.isPrimary) {
      pointers.clear();
      // A finger that stops a gliding map does not tap it.
      isDragged = Boolean(animation);
      hasPinched = false;
      trail = [];
    } else isDragged = hasPinched = true;
    animation = undefined;
    pointers.set(event.pointerId, pixelOf(event));
  });

  box.addEventListener('pointermove', event => {
    const [from, at] = [pointers.get(event.pointerId), pixelOf(event)];
    if (!from) {
      onHover(at);
      return;
    }
    if (!isDragged && between(from, at) < TAP_SLOP[event.pointerType === 'mouse' ? 'mouse' : 'touch']) return;
    isDragged = true;
    // Capturing the pointer earlier would take the click away from a pin.
    box.setPointerCapture(event.pointerId);
    const before = grip();
    pointers.set(event.pointerId, at);
    const after = grip();
    if (before.span && after.span) view.zoomTo(view.zoom + Math.log2(after.span / before.span), before.at);
    view.panBy([before.at[0] - after.at[0], before.at[1] - after.at[1]]);
    trail = [...trail.filter(each => event.timeStamp - each.time < FLICK_MS), { at, time: event.timeStamp }];
    moved();
  });

  for (const type of /** @type {const} */ (['pointerup', 'pointercancel', 'pointerleave']))
    box.addEventListener(type, event => {
      if (type === 'pointerleave' && event.pointerType === 'mouse') onHover(null);
      if (!pointers.delete(event.pointerId) || pointers.size) return;
      if (type === 'pointerup') glide(event.timeStamp);
      rest();
    });

  box.addEventListener(
    'click',
    event => {
      // The click of a screen reader has no `detail`, and ends no drag.
      if (isDragged && event.detail) event.stopPropagation();
    },
    { capture: true },
  );

  box.addEventListener('click', event => {
    const tap = { at: pixelOf(event), time: event.timeStamp };
    if (lastTap && tap.time - lastTap.time < DOUBLE_TAP_MS && between(tap.at, lastTap.at) < DOUBLE_TAP_PIXELS) {
      lastTap = undefined;
      zoomBy(event.shiftKey ? -1 : 1, tap.at);
    } else {
      lastTap = tap;
      onTap(tap.at);
    }
  });

  box.addEventListener(
    'wheel',
    event => {
      // The wheel zooms only a focused map, so that the page can scroll past it.
      if (document.activeElement !== box) return;
      event.preventDefault();
      animation = undefined;
      const pixels = event.deltaY * (event.deltaMode ? WHEEL_LINE_PIXELS : 1);
      view.zoomTo(view.zoom - clamp(pixels / WHEEL_PIXELS_PER_ZOOM, -1, 1), pixelOf(event));
      moved();
      clearTimeout(wheelTimer);
      wheelTimer = setTimeout(rest, WHEEL_PAUSE_MS);
    },
    { passive: false },
  );

  box.addEventListener('keydown', event => {
    const [arrow, change] = [ARROWS[event.key], ZOOM_KEYS[event.key]];
    if (event.ctrlKey || event.metaKey || event.altKey || !(arrow || change)) return;
    event.preventDefault();
    const pixels = KEY_PIXELS * (event.shiftKey ? 3 : 1);
    if (arrow) panBy([arrow[0] * pixels, arrow[1] * pixels]);
    if (change) zoomBy(change);
  });

  return {
    panBy,
    zoomBy,
    isMoving: () => isMoving,
    /** Ends a glide without calling `onRest`. */
    stop() {
      animation = undefined;
      isMoving = false;
    },
  };
}
