/// Tells a worker which of her next visits were added, moved or taken from her since she last looked.
import { now } from '../../shared/api.js';
import { addDays, commonTexts, startOfDay } from '../../shared/i18n.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { bookingsOfDay, facilityState, today } from '../facility.js';
import { spanText } from '../times.js';
import { texts } from './texts.js';

/** @typedef {{start: string, end: string}} Span */
/** @typedef {Span & {bookingId: string, kind: 'added' | 'moved' | 'gone'}} Change */
/** @typedef {{until: number, visits: Record<string, Span>, unread: Change[]}} Known */

const DAYS = 7;
const POLL_MS = 20_000;

const storageKey = () => `kept visits ${facilityState.services.join()}`;

/** @returns {Known | null} */
const stored = () => JSON.parse(localStorage.getItem(storageKey()) ?? 'null');

/** @param {Known} known */
function store(known) {
  localStorage.setItem(storageKey(), JSON.stringify(known));
  redraw();
}

/**
 * @param {Known} before
 * @param {Known['visits']} visits
 * @returns {Change[]}
 */
const changesSince = (before, visits) =>
  Object.entries({ ...before.visits, ...visits }).flatMap(([bookingId, span]) => {
    const [was, is] = [before.visits[bookingId], visits[bookingId]];
    const kind = !is ? 'gone' : !was ? 'added' : 'moved';
    // A visit beyond the days that were known has only come into view.
    return was?.start === is?.start || Date.parse(span.start) >= before.until ? [] : [{ ...span, bookingId, kind }];
  });

async function compare() {
  const day = today();
  const visits = Object.fromEntries(
    (await bookingsOfDay(day, DAYS))
      .filter(({ state }) => !['held', 'requested', 'expired', 'refused', 'cancelled'].includes(state))
      .map(({ bookingId, start, end }) => [bookingId, { start, end }]),
  );
  const before = stored();
  const changes = before ? [...before.unread, ...changesSince(before, visits)] : [];
  const latest = [...new Map(changes.map(change => [change.bookingId, change])).values()];
  store({ until: startOfDay(addDays(day, DAYS)), visits, unread: latest.filter(({ end }) => Date.parse(end) > now()) });
}

export function watchVisits() {
  // The next poll repeats a failed one, and the app shows a lost connection itself.
  const read = () => document.hidden || compare().catch(() => {});
  setInterval(read, POLL_MS);
  document.addEventListener('visibilitychange', read);
  read();
}

export function newsCard() {
  const known = stored();
  return known?.unread.length
    ? html`<div class="card warn row wrap">
        <p class="grow" role="alert">
          ${known.unread.map(change => html`<b class="line">${texts.news[change.kind](spanText(change))}</b>`)}
        </p>
        <button class="push" @click=${() => store({ ...known, unread: [] })}>${commonTexts.seen}</button>
      </div>`
    : nothing;
}
