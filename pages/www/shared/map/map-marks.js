/// A map's spots: pins as elements, and dots on the canvas. Names are inserted as text, because users write them.
import { render } from '../../lib/lit/lit-html.js';
import { html, icon, nothing } from '../render.js';
import { coloursOf, pin, PINS } from './map-pins.js';

/** @typedef {import('./map.js').Spot} Spot */
/** @typedef {import('./map-view.js').Pixel} Pixel */

/**
 * The pin drawn for each icon name. Such a pin has its own default colour.
 * @type {Record<string, import('./map-pins.js').Pin>}
 */
const PIN_OF_ICON = {
  shop: 'store',
  scooter: 'courier',
  way: 'courier',
  again: 'bin',
  people: 'house',
  home: 'door',
  pin: 'place',
};

/** The least distance between the centres of spread pins, in pixels. */
const SPREAD_PIXELS = 34;
/** How far the head of a pin is above its tip, in pixels. */
const HEAD_PIXELS = 26;

/** @param {Spot} spot */
const pinOf = spot => spot.pin ?? PIN_OF_ICON[spot.icon ?? ''];

/** @param {Spot} spot */
const isDot = spot => !spot.icon && !spot.text && !spot.caption && !spot.tag && (!spot.pin || spot.radius);

/**
 * Makes an element work as a button, without the look of one.
 * @param {HTMLElement} element
 * @param {() => void} onPress
 */
export function asButton(element, onPress) {
  element.setAttribute('role', 'button');
  element.tabIndex = 0;
  element.onclick = event => {
    event.stopPropagation();
    onPress();
  };
  element.onkeydown = event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onPress();
  };
  return element;
}

/** @param {Spot} spot */
function markerOf(spot) {
  const { icon: iconName, text, caption, tag, label, name, onTap, colour = 'go' } = spot;
  const kind = pinOf(spot);
  const element = document.createElement('span');
  if (kind) element.dataset.pin = kind;
  else if (tag) element.className = 'map-tag';
  else element.className = caption ? 'caption' : colour === 'go' ? 'pinned' : `pinned pinned-${colour}`;
  const content = kind ? pin(kind, spot.pin && spot.colour) : iconName ? icon(iconName) : (tag ?? caption ?? text);
  render(html`${content}${label ? html`<span class="pin-label">${label}</span>` : nothing}`, element);
  if (kind) element.style.margin = `${-PINS[kind].tip}px -20px`;
  if (name) element.setAttribute('aria-label', name);
  else element.setAttribute('aria-hidden', 'true');
  if (onTap) return asButton(element, onTap);
  element.setAttribute('role', 'img');
  return element;
}

/**
 * Paints a dot or a small pin, of which there may be thousands.
 * @param {CanvasRenderingContext2D} context
 * @param {Spot} spot
 * @param {Pixel} pixel
 * @param {(name: string) => string} colour
 */
function paintDot(context, { radius = 6, pin: kind, colour: tone }, [x, y], colour) {
  const shape = kind && PINS[kind];
  const { fill, edge, ink } = coloursOf(tone ?? shape?.colour ?? 'go');
  const outline = new Path2D(shape?.outline);
  context.save();
  context.translate(x, y);
  if (shape) {
    context.scale(radius / 18, radius / 18);
    context.translate(-20, -24);
  } else outline.arc(0, 0, radius, 0, 2 * Math.PI);
  Object.assign(context, { fillStyle: colour(fill), strokeStyle: colour(edge), lineWidth: shape ? 2.5 : 2 });
  context.fill(outline);
  context.stroke(outline);
  if (shape) {
    Object.assign(context, { strokeStyle: colour(ink) }).translate(8, shape.top);
    context.stroke(new Path2D(shape.picture));
  }
  context.restore();
}

/**
 * Returns the shortest offset that keeps a marker clear of others; none if its surroundings are full.
 * @param {(right: number, down: number) => boolean} isFree
 * @returns {Pixel}
 */
function freeOffset(isFree) {
  for (let distance = 0; distance <= 3 * SPREAD_PIXELS; distance += SPREAD_PIXELS / 4)
    for (let turn = 0; turn < 1; turn += 1 / 12) {
      const [right, down] = [distance * Math.sin(2 * Math.PI * turn), distance * Math.cos(2 * Math.PI * turn)];
      if (isFree(right, down)) return [right, down];
    }
  return [0, 0];
}

/** @type {(one: DOMRect, other: DOMRect) => boolean} */
const overlap = (one, other) =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

/** @param {HTMLElement} element */
const boxOf = element => (element.firstElementChild ?? element).getBoundingClientRect();

/**
 * Shrinks the tags, and moves each one aside that still overlaps an earlier one.
 * @param {{spot: Spot, element: HTMLElement, offset: Pixel}[]} tags at their places, without an offset
 * @param {(spot: Spot) => DOMRect} placeOf
 */
function spreadTags(tags, placeOf) {
  for (const { element } of tags) element.className = 'map-tag crowded';
  /** @type {DOMRect[]} */
  const taken = [];
  const isFree = (/** @type {DOMRect} */ box) => !taken.some(other => overlap(box, other));
  for (const tag of tags) {
    const own = [boxOf(tag.element), placeOf(tag.spot)];
    if (own.every(isFree)) {
      taken.push(...own);
      continue;
    }
    tag.element.classList.add('moved');
    const { x, y, width, height } = boxOf(tag.element);
    /** @type {(right: number, down: number) => DOMRect} */
    const moved = (right, down) => new globalThis.DOMRect(x + right - 1, y + down - 1, width + 2, height + 2);
    tag.offset = freeOffset((right, down) => isFree(moved(right, down)));
    taken.push(moved(...tag.offset));
  }
}

/**
 * Restores the full size of each tag that has room for it. Earlier tags have the first choice.
 * @param {HTMLElement[]} elements
 * @param {DOMRect} frame the map's box
 * @param {DOMRect[]} controls
 * @param {DOMRect[]} places the spot of each tag, which no other tag may cover
 * @returns {DOMRect[]} the tags' boxes
 */
function widenTags(elements, frame, controls, places) {
  const boxes = elements.map(boxOf);
  elements.forEach((element, at) => {
    element.classList.remove('crowded');
    const box = boxOf(element);
    if (
      box.left < frame.left ||
      box.right > frame.right ||
      controls.some(control => overlap(box, control)) ||
      [boxes, places].some(others => others.some((other, own) => own !== at && overlap(box, other)))
    )
      element.classList.add('crowded');
    else boxes[at] = box;
  });
  return boxes;
}

/**
 * Hides each element whose content overlaps that of a later, visible one.
 * @param {HTMLElement[]} elements
 */
function hideOverlapping(elements) {
  /** @type {DOMRect[]} */
  const shown = [];
  for (const element of [...elements].reverse()) {
    const box = boxOf(element);
    const overlaps = shown.some(other => overlap(box, other));
    element.style.visibility = overlaps ? 'hidden' : '';
    if (!overlaps) shown.push(box);
  }
}

/**
 * @param {HTMLElement} pane
 * @param {import('./map-view.js').MapView} view
 * @param {(offset: Pixel) => void} panBy
 */
export function spotLayer(pane, view, panBy) {
  /** @type {{spot: Spot, element: HTMLElement, offset: Pixel}[]} */
  let markers = [];
  /** @type {{spot: Spot, pixel: Pixel}[]} */
  let dots = [];
  const tooltip = Object.assign(document.createElement('span'), { className: 'tooltip', hidden: true });

  /** @type {(element: HTMLElement, pixel: Pixel) => void} */
  const moveTo = (element, [x, y]) => {
    element.style.transform = `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
  };

  /** Moves the markers with the view. A lower one covers a higher one, and the courier covers all. */
  function place() {
    tooltip.hidden = true;
    for (const { spot, element, offset } of markers) {
      const [x, y] = view.toPixel(spot.at);
      moveTo(element, [x + offset[0], y + offset[1]]);
      element.style.zIndex = String(Math.round(y) + (pinOf(spot) === 'courier' ? 1e4 : spot.caption ? -1e4 : 0));
    }
  }

  /** @param {Spot} spot */
  function reveal(spot) {
    const [x, y] = view.toPixel(spot.at);
    if (x < 0 || y < 0 || x > view.width || y > view.height) panBy([x - view.width / 2, y - view.height / 2]);
  }

  return {
    place,

    /** @param {Spot[]} spots */
    set(spots) {
      markers = spots.filter(spot => !isDot(spot)).map(spot => ({ spot, element: markerOf(spot), offset: [0, 0] }));
      dots = spots.filter(isDot).map(spot => ({ spot, pixel: [0, 0] }));
      for (const { spot, element } of markers) element.onfocus = () => reveal(spot);
      pane.replaceChildren(...markers.map(marker => marker.element), tooltip);
    },

    /**
     * Arranges the spots for a view that has come to rest.
     * @param {boolean} isSpread whether round pins move apart
     * @returns {Pixel[]} the places that the map's names must avoid
     */
    arrange(isSpread) {
      const pins = markers.filter(({ spot }) => (pinOf(spot) ?? 'courier') !== 'courier');
      const taken = pins.map(({ spot }) => view.toPixel(spot.at));
      const heads = taken.map(([x, y]) => /** @type {Pixel} */ ([x, y - HEAD_PIXELS]));
      for (const { spot } of markers.filter(marker => marker.spot.caption)) {
        const [x, y] = view.toPixel(spot.at);
        heads.push([x - 12, y], [x + 12, y]);
        taken.push([x - 12, y + HEAD_PIXELS], [x + 12, y + HEAD_PIXELS]);
      }
      for (const marker of isSpread ? markers.filter(({ spot }) => spot.text) : []) {
        const [x, y] = view.toPixel(marker.spot.at);
        const [right, down] = (marker.offset = freeOffset((east, south) =>
          heads.every(other => Math.hypot(other[0] - x - east, other[1] - y - south) >= SPREAD_PIXELS),
        ));
        heads.push([x + right, y + down]);
        taken.push([x + right, y + down + HEAD_PIXELS]);
      }
      for (const dot of dots) dot.pixel = view.toPixel(dot.spot.at);
      const tags = markers.filter(({ spot }) => spot.tag);
      for (const tag of tags) tag.offset = [0, 0];
      place();
      hideOverlapping(markers.filter(({ spot }) => spot.isOptional).map(({ element }) => element));
      const frame = tags[0] && pane.parentElement?.getBoundingClientRect();
      if (!frame) return taken;
      const placeOf = (/** @type {Spot} */ spot) => {
        const [x, y] = view.toPixel(spot.at);
        return new globalThis.DOMRect(frame.left + x - 7, frame.top + y - 7, 14, 14);
      };
      spreadTags(tags, placeOf);
      place();
      const controls = [...(pane.closest('yike-map')?.querySelectorAll('.zoom') ?? [])];
      for (const { left, right, top, height } of widenTags(
        tags.map(tag => tag.element),
        frame,
        controls.map(control => control.getBoundingClientRect()),
        tags.map(tag => placeOf(tag.spot)),
      ))
        for (let x = left + 8; x < right; x += 24)
          taken.push([x - frame.left, top + height / 2 - frame.top + HEAD_PIXELS]);
      return taken;
    },

    /**
     * Paints the dots, and a line from each spread pin to its place.
     * @param {CanvasRenderingContext2D} context
     * @param {(name: string) => string} colour
     */
    paint(context, colour) {
      for (const { spot, pixel } of dots)
        if (Math.abs(pixel[0] - view.width / 2) < view.width && Math.abs(pixel[1] - view.height / 2) < view.height)
          paintDot(context, spot, pixel, colour);
      Object.assign(context, { strokeStyle: colour('go-text'), lineWidth: 1.5 });
      for (const { spot, offset } of markers.filter(marker => Math.hypot(...marker.offset))) {
        const [x, y] = view.toPixel(spot.at);
        context.stroke(new Path2D(`M${x} ${y}l${offset[0]} ${offset[1]}`));
        paintDot(context, { at: spot.at, radius: 3.5 }, [x, y], colour);
      }
    },

    /**
     * Shows the name of the topmost dot at a pixel.
     * @param {Pixel | null} at
     * @returns {Spot | undefined} that dot, if it has a name or an action
     */
    pointAt(at) {
      const dot = dots
        .filter(({ spot, pixel: [x, y] }) => {
          const reach = (spot.radius ?? 6) * (spot.pin ? 1.5 : 1) + 2;
          return at && (spot.name || spot.onTap) && Math.hypot(x - at[0], y - at[1]) <= reach;
        })
        .at(-1);
      Object.assign(tooltip, { hidden: !dot?.spot.name, textContent: dot?.spot.name ?? '' });
      if (dot) {
        const [x, y] = dot.pixel;
        moveTo(tooltip, [x > view.width / 2 ? x - 14 - tooltip.offsetWidth : x + 14, y - tooltip.offsetHeight / 2]);
      }
      return dot?.spot;
    },
  };
}
