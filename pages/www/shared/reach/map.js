/// A map around one place, with the areas within a 5, 10 and 15 minute walk. Without street data it has no areas.
import { METRES_PER_DEGREE } from '../distance.js';
import { lazyView } from '../lazy.js';
import { redraw, html } from '../render.js';
import { commonTexts } from '../i18n.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {import('../map/map.js').Spot} Spot */
/** @typedef {import('./walking.js').Walks} Walks */

const RING_MINUTES = [5, 10, 15];
/** The walks are searched this far, in metres: 15 minutes at a brisk pace. */
const FARTHEST = 1300;

const mapModule = lazyView(
  () => import('../map/map.js'),
  () => html`<div class="map reach"></div>`,
);

/** @type {{key: string, walks?: Walks | null}} */
let last = { key: '' };

/**
 * Returns the walks from a place; undefined while they load, and null without street data.
 * @param {Point} from
 */
function walksAround(from) {
  const key = `${from.lat} ${from.lng}`;
  if (last.key !== key) {
    const current = (last = /** @type {typeof last} */ ({ key }));
    import('./walking.js')
      .then(({ walksFrom }) => walksFrom(from, FARTHEST))
      .catch(() => null)
      .then(walks => {
        current.walks = walks;
        redraw();
      });
  }
  return last.walks;
}

/**
 * Returns the outline of each walking area, and its caption at the south-west.
 * @param {Walks} walks
 * @param {number} metresPerMinute
 * @returns {{line: import('../map/map.js').Line, caption: Spot}[]}
 */
const rings = (walks, metresPerMinute) =>
  RING_MINUTES.map(minutes => ({ minutes, points: walks.outline(Math.min(FARTHEST, minutes * metresPerMinute)) }))
    .filter(({ points }) => points.length > 2)
    .map(({ minutes, points }) => ({
      line: { points, colour: 'go-text', width: 1.2, tint: 'near' },
      caption: {
        at: points.reduce((best, each) => (each.lat + each.lng / 2 < best.lat + best.lng / 2 ? each : best)),
        caption: `${minutes} ${commonTexts.minutes}`,
      },
    }));

/** The map's content, which is rebuilt only when its key changes, so that the view stays where the user moved it. */
const drawn = {
  key: '',
  ringKey: '',
  captions: /** @type {Spot[]} */ ([]),
  content: /** @type {import('../map/map.js').MapContent} */ ({ isSpread: true }),
};

/**
 * @param {string} label
 * @param {{
 *   from: Point,
 *   isHome: boolean,
 *   metresPerSecond: number | undefined,
 *   spots: Spot[],
 *   radius: number,
 *   onTap?: (at: Point) => void,
 * }} view the map shows at least `radius` metres around `from`
 */
export function reachMap(label, { from, isHome, metresPerSecond, spots, radius, onTap }) {
  const walks = walksAround(from);
  const key = JSON.stringify([from, radius, spots.map(({ at, name }) => [at, name])]);
  if (key !== drawn.key) {
    const north = radius / METRES_PER_DEGREE;
    const east = north / Math.cos((from.lat * Math.PI) / 180);
    drawn.content.fit = [1, -1].map(side => ({ lat: from.lat + side * north, lng: from.lng + side * east }));
  }
  const ringKey = JSON.stringify([from, metresPerSecond, Boolean(walks)]);
  if (ringKey !== drawn.ringKey) {
    const areas = walks && metresPerSecond ? rings(walks, 60 * metresPerSecond) : [];
    drawn.content.lines = areas.map(area => area.line);
    drawn.captions = areas.map(area => area.caption);
  }
  if (key !== drawn.key || ringKey !== drawn.ringKey)
    drawn.content.spots = [...drawn.captions, ...spots, { at: from, pin: isHome ? 'door' : 'place' }];
  Object.assign(drawn, { key, ringKey });
  return mapModule(({ map }) => map(label, { ...drawn.content, onTap }, 'reach'));
}
