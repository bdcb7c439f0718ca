/// Finds the layout faults of the current screen. It reads only the DOM and the computed styles.
/* exported findFaults */

/** Rounding and antialiasing stay below this many pixels. */
const SLACK = 2;
const LEAST_MAP_HEIGHT = 48;
/** A very long list is checked only this many screens above and below the view. */
const REACH_SCREENS = 4;
/** A longer run of characters is an ID or a URL, which may break anywhere. */
const LONGEST_WORD = 20;

const CONTROLS = 'button, a[href], summary, select, textarea, input, [role=button]';
const PICTURES = 'yike-map, yike-photo, canvas, img, svg, video, iframe';
/** Dialogs, toasts and drop-down lists lie over the page on purpose, as do fixed and sticky elements. */
const OVERLAYS = 'dialog, .toast, .file-menu .card, .found, .gap-menu';
/** Elements whose inside the browser or a library lays out. */
const OPAQUE = 'select, textarea, .swagger-ui';

/**
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 * @typedef {{element: Element, box: Box, x: string, y: string}} Frame an ancestor that limits its content. On each
 *   axis it is `hidden`, `shortened` (with an ellipsis), `scroll`, `painted` (a background or border) or `visible`
 * @typedef {{frames: Frame[], absoluteFrames: Frame[], layer: Element | null, map: Element | null}} Surroundings
 *   the frames are listed from the inside out; `absoluteFrames` are those of an absolutely positioned child
 */

/** @type {WeakMap<CSSStyleSheet, Set<string>>} */
const sheetClasses = new WeakMap();

/**
 * @param {CSSRuleList} rules
 * @returns {string[]}
 */
const classesIn = rules =>
  [...rules].flatMap(rule => [
    ...[...(rule.selectorText ?? '').matchAll(/\.([\w-]+)/g)].map(match => match[1]),
    ...classesIn(rule.cssRules ?? rule.styleSheet?.cssRules ?? []),
  ]);

/** @param {string} name */
const isStyled = name =>
  [...document.styleSheets].some(sheet => {
    if (!sheetClasses.has(sheet)) sheetClasses.set(sheet, new Set(classesIn(sheet.cssRules)));
    return sheetClasses.get(sheet).has(name);
  });

/** @param {Element} element */
const selectorOf = element => [element.localName, ...element.classList].join('.');

/** @param {string} text */
const quote = text => `"${text.trim().replace(/\s+/g, ' ').slice(0, 30)}"`;

/** @param {Element} element */
function describe(element) {
  const label = element.getAttribute('aria-label') ?? element.getAttribute('label') ?? element.textContent;
  return `${selectorOf(element.parentElement ?? element)} > ${selectorOf(element)}${label.trim() && ` ${quote(label)}`}`;
}

/** @param {CSSStyleDeclaration} style */
const hasBackground = style => !/^rgba\(.*, 0\)$/.test(style.backgroundColor) || style.backgroundImage !== 'none';

/** @type {(one: Box, other: Box) => Box} */
const intersect = (one, other) => ({
  left: Math.max(one.left, other.left),
  top: Math.max(one.top, other.top),
  right: Math.min(one.right, other.right),
  bottom: Math.min(one.bottom, other.bottom),
});

/** @param {Box} box */
const hasArea = box => box.right - box.left > SLACK && box.bottom - box.top > SLACK;

/**
 * @param {Box} box
 * @param {Frame} frame
 * @returns {Box} the part of the box that the frame lets through
 */
function clip(box, frame) {
  const inside = intersect(box, frame.box);
  const { left, right } = ['visible', 'painted'].includes(frame.x) ? box : inside;
  const { top, bottom } = ['visible', 'painted'].includes(frame.y) ? box : inside;
  return { left, top, right, bottom };
}

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @returns {Frame | null}
 */
function frameOf(element, style) {
  const isInline = ['inline', 'contents'].includes(style.display) && element.localName !== 'svg';
  if (isInline || element === document.body || element === document.documentElement) return null;
  const isPainted = hasBackground(style) || (style.borderLeftWidth !== '0px' && style.borderRightWidth !== '0px');
  if (!isPainted && style.overflow === 'visible') return null;
  const isShortened = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
  const [x, y] = [style.overflowX, style.overflowY].map(overflow => {
    if (overflow === 'visible') return isPainted ? 'painted' : 'visible';
    if (overflow === 'auto' || overflow === 'scroll') return 'scroll';
    return isShortened ? 'shortened' : 'hidden';
  });
  return { element, box: element.getBoundingClientRect(), x, y };
}

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @param {Surroundings} outer those of the parent's content
 * @returns {Surroundings} those of the element's content
 */
function enter(element, style, outer) {
  const { position } = style;
  const screen = { element: document.documentElement, box: viewport(), x: 'hidden', y: 'hidden' };
  const inherited = position === 'fixed' ? [screen] : position === 'absolute' ? outer.absoluteFrames : outer.frames;
  const own = frameOf(element, style);
  const frames = own ? [own, ...inherited] : inherited;
  const isOverlay = position === 'fixed' || position === 'sticky' || element.matches(OVERLAYS);
  return {
    frames,
    absoluteFrames: position === 'static' ? outer.absoluteFrames : frames.filter(frame => frame.x !== 'painted'),
    layer: isOverlay ? element : outer.layer,
    map: element.localName === 'yike-map' ? element : outer.map,
  };
}

const viewport = () => ({ left: 0, top: 0, right: document.documentElement.clientWidth, bottom: innerHeight });

/** Lists the displayed elements and text nodes, each with its surroundings. */
function displayedNodes() {
  const [elements, texts] = [[], []];
  const visit = (element, outer) => {
    const style = getComputedStyle(element);
    const isHidden =
      style.display !== 'contents' && !element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    // The clip path marks a text for screen readers.
    if (isHidden || style.clipPath === 'inset(50%)') return;
    const box = element.getBoundingClientRect();
    if (box.top > REACH_SCREENS * innerHeight || box.bottom < -REACH_SCREENS * innerHeight) return;
    const inner = enter(element, style, outer);
    elements.push({ element, box, ...inner });
    if (element.matches(OPAQUE)) return;
    for (const node of element.childNodes) {
      if (node instanceof Element) visit(node, inner);
      else if (node instanceof Text && node.data.trim())
        texts.push({ node, size: parseFloat(style.fontSize), ...inner });
    }
  };
  const frames = [{ element: document.documentElement, box: viewport(), x: 'hidden', y: 'visible' }];
  visit(document.documentElement, { frames, absoluteFrames: frames, layer: null, map: null });
  return { elements, texts };
}

function sizeFault({ element, box }) {
  const isMap = element.localName === 'yike-map';
  if (!element.matches(`${CONTROLS}, ${PICTURES}`) || getComputedStyle(element).display === 'contents') return null;
  if (box.width >= SLACK && box.height >= (isMap ? LEAST_MAP_HEIGHT : SLACK)) return null;
  return `${describe(element)} has no size: ${Math.round(box.width)} × ${Math.round(box.height)} px`;
}

/**
 * Whether scrolling moves a point of the element out from under a bar.
 * @param {Element} element
 * @param {number} y
 * @param {Element} bar
 */
function canScrollClear(element, y, bar) {
  const { top, bottom } = bar.getBoundingClientRect();
  let [up, down] = [0, 0];
  for (let each = element.parentElement; each; each = each.parentElement) {
    up += each.scrollTop;
    down += each.scrollHeight - each.clientHeight - each.scrollTop;
  }
  return getComputedStyle(bar).position === 'sticky' || down > y - top || up > bottom - y;
}

/** @param {Map<Element, Element | null>} layers the layer of each displayed element */
function coverFault({ element, frames, layer }, layers) {
  // A map's pins may cover each other, and a modal dialog covers all else.
  if (!element.matches(`${CONTROLS}, yike-map, img`) || element.closest('.map-view, [inert]')) return null;
  if (document.querySelector(':modal')?.contains(element) === false) return null;
  const [first] = element.getClientRects();
  const shown = first && intersect(frames.reduce(clip, first), viewport());
  if (!shown || !hasArea(shown) || shown.bottom - shown.top < first.height / 2) return null;
  const [x, y] = [(shown.left + shown.right) / 2, (shown.top + shown.bottom) / 2];
  const hit = document.elementFromPoint(x, y);
  if (!hit || hit.contains(element) || element.contains(hit) || hit.closest('label')?.control === element) return null;
  const cover = layers.get(hit) ?? null;
  if (cover !== layer && (hit.closest(OVERLAYS) || (cover && canScrollClear(element, y, cover)))) return null;
  return `${describe(element)} is covered by ${describe(hit)}`;
}

/**
 * Returns the boxes of a text's lines, without the empty space above and below the letters.
 * @returns {Box[]}
 */
function linesOf({ node, size }) {
  const range = new Range();
  range.selectNodeContents(node);
  const [start, end] = [node.data.search(/\S/), node.data.trimEnd().length];
  range.setStart(node, start);
  range.setEnd(node, end);
  return [...range.getClientRects()].map(({ left, top, right, bottom, height }) => {
    const space = Math.min(height / 3, Math.max(0, (height - 0.7 * size) / 2));
    return { left, right, top: top + space, bottom: bottom - space };
  });
}

/** @param {Box} line */
function cutFault({ node, frames }, line) {
  let shown = line;
  for (const frame of frames) {
    if (!hasArea(shown)) break;
    const { left, top, right, bottom } = frame.box;
    const exceeded = [
      (shown.left < left - SLACK || shown.right > right + SLACK) && frame.x,
      (shown.top < top - SLACK || shown.bottom > bottom + SLACK) && frame.y,
    ];
    const where = () => `${quote(node.data)} in ${selectorOf(node.parentElement)}`;
    if (exceeded.includes('hidden')) return `${where()} is cut off by ${selectorOf(frame.element)}`;
    if (exceeded.includes('painted')) return `${where()} sticks out of ${selectorOf(frame.element)}`;
    shown = clip(shown, frame);
  }
  return null;
}

function brokenWordFault({ node }) {
  if (node.parentElement.closest('code, pre') || getComputedStyle(node.parentElement).hyphens === 'auto') return null;
  const range = new Range();
  for (const run of node.data.matchAll(/[\p{Script=Latin}\d!-~]+/gu))
    for (const word of run[0].length > LONGEST_WORD ? [] : run[0].matchAll(/[\p{Script=Latin}\d]+(?:[.,:]\d+)*/gu)) {
      range.setStart(node, run.index + word.index);
      range.setEnd(node, run.index + word.index + word[0].length);
      const parts = [...range.getClientRects()].filter(part => part.width);
      if (parts.some(part => part.top >= parts[0].top + part.height / 2))
        return `${quote(word[0])} in ${selectorOf(node.parentElement)} is broken inside the word`;
    }
  return null;
}

/** @param {Box} line */
function bareTextFault({ node, layer }, line, maps) {
  const under = maps.find(each => each.layer === layer && hasArea(intersect(each.box, line)));
  if (!under) return null;
  for (let each = node.parentElement; !each.contains(under.element); each = each.parentElement) {
    const { left, right } = intersect(each.getBoundingClientRect(), line);
    const isBehind = right - left > line.right - line.left - 2 * SLACK && !each.matches('.map-view');
    if (isBehind && hasBackground(getComputedStyle(each))) return null;
  }
  return `${quote(node.data)} in ${selectorOf(node.parentElement)} lies on a map without a background`;
}

/** @param {{node: Text, layer: Element | null, box: Box}[]} lines */
function* overlapFaults(lines) {
  lines.sort((one, other) => one.box.top - other.box.top);
  for (const [at, one] of lines.entries())
    for (let next = at + 1; lines[next]?.box.top < one.box.bottom; next++) {
      const other = lines[next];
      if (other.node !== one.node && other.layer === one.layer && hasArea(intersect(one.box, other.box)))
        yield `${quote(one.node.data)} in ${selectorOf(one.node.parentElement)} overlaps ${quote(other.node.data)}`;
    }
}

/**
 * @param {string[]} selectedClasses the classes that need no style, because a script or test selects elements by them
 * @returns {string[]} one sentence for each fault
 */
function findFaults(selectedClasses) {
  const { elements, texts } = displayedNodes();
  const layers = new Map(elements.map(({ element, layer }) => [element, layer]));
  const maps = elements.filter(({ element }) => element.localName === 'yike-map');
  const classes = new Set(elements.flatMap(({ element }) => (element.matches(OPAQUE) ? [] : [...element.classList])));
  const faults = elements.map(each => sizeFault(each) ?? coverFault(each, layers));
  for (const name of classes)
    if (!isStyled(name) && !selectedClasses.includes(name))
      faults.push(`no loaded stylesheet or script knows the class .${name}`);

  const shownLines = [];
  for (const text of texts) {
    const lines = linesOf(text);
    if (lines.length > 1) faults.push(brokenWordFault(text));
    for (const line of lines) {
      const box = text.frames.reduce(clip, line);
      faults.push(bareTextFault(text, box, maps));
      // A map's labels move with it: over its edge, and over each other.
      if (text.map) continue;
      faults.push(cutFault(text, line));
      shownLines.push({ ...text, box });
    }
  }
  return [...new Set([...faults, ...overlapFaults(shownLines)])].filter(Boolean);
}
