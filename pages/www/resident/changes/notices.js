/// The places that show changes by others. Their texts load only if there is a change.
import { lazyView } from '../../shared/lazy.js';
import { nothing } from '../../shared/render.js';
import { allChanges, recordOf, unreadChanges } from './feed.js';

const views = lazyView(
  () => import('./views.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/** The notices on Home and Orders, which stay until they are read. */
export function unreadNotices() {
  const changes = unreadChanges();
  return changes.length ? views(({ notices }) => notices(changes)) : nothing;
}

/** @param {import('../../types.js').Booking} booking */
export const refusalNote = ({ refused }) => (refused ? views(({ refusalLines }) => refusalLines(refused)) : nothing);

/**
 * The changes on the page of a booking or pickup.
 * @param {string} recordId
 */
export function changeNote(recordId) {
  const changes = allChanges().filter(change => recordOf(change) === recordId);
  return changes.length ? views(({ noteOnPage }) => noteOnPage(recordId, changes)) : nothing;
}
