/// A canvas that covers a map. It is painted when the view is at rest, and is only shifted and scaled in between.

/** @typedef {import('./map-view.js').MapView} MapView */

/** The canvas extends beyond each edge by this share of the view, so that a short drag shows no blank. */
const MARGIN = 0.15;
/** A higher resolution would cost much memory and add little. */
const MAX_PIXEL_RATIO = 2;

/**
 * @param {HTMLElement} parent
 * @param {MapView} view
 */
export function mapCanvas(parent, view) {
  const canvas = parent.appendChild(document.createElement('canvas'));
  /** The zoom and the canvas's top left corner at the last painting. */
  let painted = { zoom: 0, left: 0, top: 0 };

  function place() {
    const scale = 2 ** (view.zoom - painted.zoom);
    const [left, top] = view.corner;
    canvas.style.transform = `translate(${painted.left * scale - left}px, ${painted.top * scale - top}px) scale(${scale})`;
  }

  return {
    place,
    /** Frees the canvas's memory now. Before iOS 17, a removed canvas counts towards the page's limit for some time. */
    release: () => void Object.assign(canvas, { width: 0, height: 0 }),
    /**
     * Clears the canvas, and returns a context that counts in the pixels of `view.toPixel`.
     * @returns {CanvasRenderingContext2D | null} null if the browser has no memory for it; the next painting tries again
     */
    begin() {
      const ratio = Math.min(MAX_PIXEL_RATIO, globalThis.devicePixelRatio);
      const [marginX, marginY] = [Math.round(view.width * MARGIN), Math.round(view.height * MARGIN)];
      const [width, height] = [view.width + 2 * marginX, view.height + 2 * marginY];
      Object.assign(canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
      Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
      painted = { zoom: view.zoom, left: view.corner[0] - marginX, top: view.corner[1] - marginY };
      place();
      const context = canvas.getContext('2d');
      if (!context) return null;
      context.setTransform(ratio, 0, 0, ratio, marginX * ratio, marginY * ratio);
      return Object.assign(context, { lineJoin: 'round', lineCap: 'round' });
    },
  };
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {MapView} view
 * @param {import('./map.js').Line} line
 * @param {(name: string) => string} colour
 */
export function paintLine(context, view, line, colour) {
  context.save();
  context.beginPath();
  for (const stroke of line.strokes ?? [line.points])
    stroke.forEach((point, at) => context[at ? 'lineTo' : 'moveTo'](...view.toPixel(point)));
  if (line.tint) {
    context.closePath();
    Object.assign(context, { fillStyle: colour(line.tint), globalAlpha: 0.1 }).fill();
  }
  context.setLineDash(line.isDotted ? [1, 7] : []);
  Object.assign(context, { strokeStyle: colour(line.colour ?? 'now'), lineWidth: line.width ?? 5, globalAlpha: 1 });
  context.stroke();
  context.restore();
}
