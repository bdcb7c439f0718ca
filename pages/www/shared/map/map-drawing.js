// Draws the city's own map data (the extract). This module and the tiles load after the map is ready for use.
import { drawLabels } from './map-labels.js';
import { paint, project } from './map-paint.js';
import { cachedTiles, loadTile, tilesOf } from './streets.js';

export { drawLabels, paint };

/**
 * Each tile level and the zoom from which it is used, the finest first. A large map may take the next level.
 * @type {[number, number][]}
 */
const LEVELS = [
  [18, 17.75],
  [17, 16.75],
  [16, 15.25],
  [15, 15],
  [13, 12.5],
  [11, 10.5],
  [9, 0],
];
const MAX_TILES = 48;

/**
 * The tiles in view, ready to draw.
 * @param {import('./map-view.js').MapView} view
 */
export async function tilesInView(view) {
  const box = view.bounds;
  const wanted =
    LEVELS.filter(([, zoom]) => view.zoom >= zoom)
      .map(([level]) => tilesOf(box, level))
      .find(each => each.length <= MAX_TILES) ?? [];
  const loaded = await Promise.all(wanted.map(loadTile));
  // Without a connection, any tile that was loaded before is better than none.
  return (loaded.every(Boolean) ? loaded.flatMap(tile => tile ?? []) : await cachedTiles(box)).map(tile =>
    project(tile, view),
  );
}
