/// The audit log of a tariff or of the help phone, in a sheet.
import { ask } from '../../shared/api.js';
import { draw, html, icon, nothing, sheet } from '../../shared/draw.js';
import { one } from '../../shared/fresh.js';
import { clock, date, longDay, reason } from '../../shared/words.js';
import { words } from './words.js';

/** @typedef {{changedAt: string, changedBy: string, changedByName?: string}} Change */
/** @typedef {{label: string, before: string, after: string}} Difference */

const USER_ID = /^[0-9a-f-]{36}$/;

/** Who made a change, and when. A client, or a user who no longer exists, is shown by id. @param {Change} change */
export function signature({ changedAt, changedBy, changedByName }) {
  const user = !changedByName && USER_ID.test(changedBy) ? one(`/v1/users/${changedBy}`) : undefined;
  return `${changedByName ?? user?.displayName ?? user?.username ?? changedBy} · ${longDay(date(changedAt))} ${clock(changedAt)}`;
}

/**
 * @param {string} title
 * @param {string} path of the list of changes
 * @param {(change: any) => Difference[]} differences
 * @returns {() => import('../../shared/draw.js').Part} a button, and the sheet while it is open
 */
export function historyOf(title, path, differences) {
  /** @type {{items: Change[], cursor?: string, isLoading: boolean, wrong: string} | null} */
  let open = null;

  async function load() {
    const log = open ??= { items: [], isLoading: false, wrong: '' };
    Object.assign(log, { isLoading: true, wrong: '' });
    draw();
    try {
      const page = await ask('GET', `${path}?limit=20${log.cursor ? `&cursor=${encodeURIComponent(log.cursor)}` : ''}`);
      Object.assign(log, { items: [...log.items, ...page.items], cursor: page.nextCursor });
    } catch (failure) {
      log.wrong = reason(failure);
    }
    log.isLoading = false;
    draw();
  }

  function close() {
    open = null;
    draw();
  }
  addEventListener('popstate', close);

  /** @param {Change} change */
  function entry(change) {
    const changed = differences(change).filter(({ before, after }) => before !== after);
    return html`<li><div class="grow"><b>${signature(change)}</b>${changed.length
      ? html`<dl class="bill">${changed.map(({ label, before, after }) => html`<div><dt>${label}</dt><dd>${before} → ${after}</dd></div>`)}</dl>`
      : html`<small>${words.savedUnchanged}</small>`}</div></li>`;
  }

  return () => html`<button class="plain" aria-label=${words.historyOf(title)} @click=${load}>${words.history}</button>
    ${open ? sheet(words.historyOf(title), html`<ul class="list">${open.items.map(entry)}</ul>
      ${open.isLoading ? html`<p class="ghost"></p>` : nothing}
      ${open.wrong ? html`<p class="wrong" role="alert">${icon('warn')}${open.wrong}</p>` : nothing}
      ${open.isLoading || open.wrong || open.items.length ? nothing : html`<p class="soft">${words.noChanges}</p>`}
      ${open.cursor ? html`<button ?disabled=${open.isLoading} @click=${load}>${words.older}</button>` : nothing}`, close) : nothing}`;
}
