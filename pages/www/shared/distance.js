/// Distances within a city.

/** The length of a degree of latitude. */
export const METRES_PER_DEGREE = 111_195;

/**
 * Returns the straight-line distance in metres.
 * @param {{lat: number, lng: number}} from
 * @param {{lat: number, lng: number}} to
 */
export function distance(from, to) {
  const north = (to.lat - from.lat) * METRES_PER_DEGREE;
  const east = (to.lng - from.lng) * METRES_PER_DEGREE * Math.cos((from.lat * Math.PI) / 180);
  return Math.hypot(north, east);
}
