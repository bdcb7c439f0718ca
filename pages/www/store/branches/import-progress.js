/// Shows how far a catalogue's import has come, also after a reload of the page.
import { requestJson, sleep } from '../../shared/api.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { chain } from './chain.js';
import { texts } from './texts.js';

const POLL_MS = 1000;
/** An import that finishes no branch in so many responses was cut off, as when the reload came during the upload. */
const QUIET_POLLS = 60;

const storageKey = () => `catalogue-import:${chain.id}`;

/**
 * The import that was running when the page was reloaded; undefined until the page has looked.
 * @type {{finished: number, branchCount: number, hasStopped: boolean} | null | undefined}
 */
let earlier;

/**
 * @param {string} key the request's idempotency key
 * @param {number} branchCount
 */
export function rememberImport(key, branchCount) {
  earlier = null;
  sessionStorage.setItem(storageKey(), JSON.stringify({ key, branchCount }));
}

export const forgetImport = () => sessionStorage.removeItem(storageKey());

/**
 * @param {number} finished
 * @param {number} branchCount
 */
export const branchProgress = (finished, branchCount) =>
  html`<p role="status">${texts.finished(finished, branchCount)}</p>
    <progress
      class="branch-progress"
      aria-label=${texts.views.catalogue}
      max=${branchCount}
      value=${finished}
    ></progress>`;

/** @param {{key: string, branchCount: number}} running */
async function follow({ key, branchCount }) {
  const state = { finished: 0, branchCount, hasStopped: false };
  earlier = state;
  for (let quiet = 0; earlier === state && !state.hasStopped && state.finished < branchCount; await sleep(POLL_MS)) {
    const found = await requestJson('GET', `/v1/chains/${chain.id}/import-progress?key=${key}`).catch(() => null);
    if (!found) continue;
    quiet = found.finishedBranches > state.finished ? 0 : quiet + 1;
    Object.assign(state, { finished: found.finishedBranches, hasStopped: quiet >= QUIET_POLLS });
    redraw();
  }
  if (earlier === state) forgetImport();
}

export function earlierImportPart() {
  if (earlier === undefined) {
    earlier = null;
    const running = sessionStorage.getItem(storageKey());
    if (running) follow(JSON.parse(running));
  }
  return earlier
    ? html`<section class="card">
        <h2>${texts.lastImport}</h2>
        ${branchProgress(earlier.finished, earlier.branchCount)}
        ${earlier.hasStopped ? html`<p class="hot">${texts.importStopped}</p>` : nothing}
      </section>`
    : nothing;
}
