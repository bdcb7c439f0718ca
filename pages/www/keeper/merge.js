/// Merges changed bookings and resources into loaded lists.

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {import('../types.js').Resource} Resource */

/**
 * Adds and replaces the changed bookings that belong in a list, and removes the others. A listed booking stays if it
 * is newer, as after the keeper's own action.
 * @param {Booking[]} list
 * @param {Booking[]} changed
 * @param {(booking: Booking) => boolean} belongs
 */
export function withBookings(list, changed, belongs) {
  const byId = new Map(list.map(booking => [booking.bookingId, booking]));
  for (const booking of changed) {
    if ((byId.get(booking.bookingId)?.version ?? 0) > booking.version) continue;
    if (belongs(booking)) byId.set(booking.bookingId, booking);
    else byId.delete(booking.bookingId);
  }
  return [...byId.values()];
}

/**
 * Adds and replaces the changed resources, in the order in which the API lists them.
 * @param {Resource[]} list
 * @param {Resource[]} changed
 */
export const withResources = (list, changed) =>
  [...new Map([...list, ...changed].map(resource => [resource.resourceId, resource])).values()]
    .map(resource => ({ resource, key: `${resource.name.normalize('NFD').toLowerCase()}\0${resource.resourceId}` }))
    .sort((one, other) => (one.key < other.key ? -1 : 1))
    .map(({ resource }) => resource);
