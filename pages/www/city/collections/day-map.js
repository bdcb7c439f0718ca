/// The map of today's collection. A point has the colour of its bin that is furthest from being emptied.
import { lazyView } from '../../shared/lazy.js';
import { materialName } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { html, live, nothing } from '../../shared/render.js';
import { navigate, urlState, viewLink } from '../../shared/url-state.js';
import { recordLink } from '../lists.js';
import { dueBins } from './due-bins.js';
import { texts } from './texts.js';

/**
 * @typedef {import('../../types.js').DayPoint} Point
 * @typedef {import('../../shared/map/map.js').Spot} Spot
 */

/** In the order of painting. Size tells them apart as well as colour. */
const LOOKS = /** @type {const} */ ([
  { kind: 'resting', label: texts.notDueToday, colour: 'edge', radius: 2.25 },
  { kind: 'emptied', label: texts.emptied, colour: 'walk', radius: 4 },
  { kind: 'planned', label: texts.planned, colour: 'go', radius: 4 },
  { kind: 'unplanned', label: texts.unplannedBins, colour: 'now', radius: 5 },
]);
const LOOK_OF_STATE = { emptied: 1, on_route: 2, later_today: 2, unplanned: 3 };

const maps = lazyView(
  () => import('../../shared/map/map.js'),
  () => html`<div class="map"></div>`,
);

/** @type {{key: unknown[], spots: Spot[]}} */
let shown = { key: [], spots: [] };
/** @type {import('../../shared/map/map.js').Point[] | undefined} */
let fit;

/**
 * @param {Point[]} points
 * @param {import('../../types.js').DueBin[] | null} bins
 * @param {string} material empty for all
 */
function spotsOf(points, bins, material) {
  const key = [points, bins, material];
  if (key.every((part, at) => part === shown.key[at])) return shown.spots;
  /** @param {{materialCode?: string}} bin */
  const isChosen = bin => !material || bin.materialCode === material;
  /** @type {Map<string, number>} */
  const looks = new Map();
  for (const bin of (bins ?? []).filter(isChosen))
    looks.set(bin.pointId, Math.max(looks.get(bin.pointId) ?? 0, LOOK_OF_STATE[bin.state]));
  const spots = points
    .filter(point => !material || point.materialCodes.includes(material))
    .map(point => ({ point, look: looks.get(point.pointId) ?? 0 }))
    .sort((a, b) => a.look - b.look)
    .map(({ point, look }) => ({
      at: point.place,
      name: `${nameOf(point)} · ${LOOKS[look].label}`,
      colour: LOOKS[look].colour,
      radius: LOOKS[look].radius,
      onTap: () => navigate(recordLink('points', point.pointId)),
    }));
  shown = { key, spots };
  return spots;
}

/**
 * @param {Point[]} points
 * @param {import('../../types.js').MaterialDay[]} materials
 */
export function dayMap(points, materials) {
  const { material = '' } = urlState();
  const spots = spotsOf(points, dueBins().value, material);
  if (spots.length) fit ??= spots.map(spot => spot.at);
  const choices = [['', texts.allMaterials], ...materials.map(each => [each.materialCode, materialName(each)])];
  return html`<section class="card day-map">
    ${
      materials.length > 1
        ? html`<fieldset>
            <legend class="sr">${texts.material}</legend>
            ${choices.map(
              ([code, name]) =>
                html`<label class="pick"
                  ><input
                    type="radio"
                    name="material"
                    .checked=${live(material === code)}
                    @change=${() => navigate(viewLink({ material: code }), true)}
                  /><span>${name}</span></label
                >`,
            )}
          </fieldset>`
        : nothing
    }
    ${maps(({ map }) => map(texts.map, { spots, fit, margin: 12 }))}
    <ul class="day-key">
      ${[...LOOKS.slice(1), LOOKS[0]].map(({ kind, label }) => html`<li><i class="day-mark ${kind}"></i>${label}</li>`)}
    </ul>
  </section>`;
}
