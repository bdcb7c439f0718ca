/// Chooses the points that decide a map's view. A mistyped coordinate or a stray GPS fix must not empty it.
import { city } from '../city.js';
import { METRES_PER_DEGREE } from '../distance.js';

/** @typedef {{lat: number, lng: number}} Point */

/** In km. Points within the first distance always belong together, and points beyond the second never do. */
const [NEAR, FAR] = [5, 40];

/**
 * @param {Point} one
 * @param {Point} other
 */
const kilometres = (one, other) =>
  (METRES_PER_DEGREE / 1000) *
  Math.hypot(one.lat - other.lat, (one.lng - other.lng) * Math.cos((one.lat * Math.PI) / 180));
/**
 * @param {number[]} values
 * @param {number} share
 */
const quantile = (values, share) =>
  values.sort((one, other) => one - other)[Math.floor(share * (values.length - 1))] ?? 0;

/**
 * @template {Point} P
 * @param {P[]} all
 * @param {import('../map/streets.js').Box} [bounds] the city's bounds
 * @returns {P[]} the points that are not outliers; at least one, unless there are no points
 */
export function withoutOutliers(all, bounds = city.bounds) {
  const inCity = all.filter(
    ({ lat, lng }) =>
      !bounds ||
      kilometres(
        { lat, lng },
        {
          lat: Math.max(bounds.south, Math.min(bounds.north, lat)),
          lng: Math.max(bounds.west, Math.min(bounds.east, lng)),
        },
      ) < NEAR,
  );
  const points = inCity.length ? inCity : all;
  const [first] = points;
  if (!first) return [];
  // With fewer than three points a median is meaningless, so the city's centre or the first point is used.
  const median =
    points.length < 3
      ? (city.centre ?? first)
      : {
          lat: quantile(
            points.map(({ lat }) => lat),
            0.5,
          ),
          lng: quantile(
            points.map(({ lng }) => lng),
            0.5,
          ),
        };
  const middle = points.reduce((best, point) => (kilometres(point, median) < kilometres(best, median) ? point : best));
  const usual =
    points.length < 4
      ? FAR
      : quantile(
          points.map(point => kilometres(point, middle)),
          0.75,
        );
  return points.filter(point => kilometres(point, middle) <= Math.min(FAR, Math.max(NEAR, 3 * usual)));
}
