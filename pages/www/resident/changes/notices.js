/// The places that show changes by others. Their texts load only if there is a change.
import { lazyView } from '../../shared/lazy.js';
import { html, nothing } from '../../shared/render.js';
import { allChanges, recordOf, unreadChanges } from './feed.js';

const views = lazyView(
  () => import('./views.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/**
 * The notices on Home and Orders, which stay until they are read: one for each record, the newest first.
 * @param {boolean} [isBrief] whether a row has one line
 * @returns {((after?: import('../../shared/render.js').Template) => unknown)[]} each renders a row, and loads its details
 */
export function noticeRows(isBrief) {
  const unread = unreadChanges();
  return [...new Set(unread.map(recordOf).reverse())].map(id => after => {
    const changes = unread.filter(change => recordOf(change) === id);
    const row = views(({ notice }) => notice(changes, after, isBrief));
    return html`<li class="notice">${row === nothing ? html`<p class="ghost grow"></p>` : row}</li>`;
  });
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
