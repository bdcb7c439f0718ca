/// A data request: exporting or erasing a resident's data, and the log of who looked the resident up.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts, errorMessage } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { cachedResource, polledByKey } from '../../shared/polling.js';
import { html, icon, nothing, redraw } from '../../shared/render.js';
import { stateChip } from '../../shared/table/table.js';
import { navigate } from '../../shared/url-state.js';
import { downloadExport, erasureEffects, waitList } from '../../resident/me/erasure.js';
import { timeText } from '../figures.js';
import { residentLink } from '../lists.js';
import { titledCard } from '../records/layout.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ErasurePreview} ErasurePreview */

const MAX_LOOKUPS = 50;
const USER_ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** @type {(id: string) => import('../../shared/polling.js').Polled<ErasurePreview>} */
export const previewOf = polledByKey(id => requestJson('GET', `/v1/residents/${id}/erasure-preview`), 15);

/**
 * Shows what an erasure ends and forfeits, and requests it on those terms.
 * @param {string} id
 * @param {{title: string, means: string, successText?: string}} wording
 * @param {() => unknown} afterwards
 */
export function confirmErasure(id, { title, means, successText }, afterwards) {
  const source = previewOf(id);
  openFormDialog({
    title,
    successText,
    text: () =>
      html`<p>${means}</p>
        ${source.value && erasureEffects(source.value)}`,
    button: texts.erase,
    isDestructive: true,
    run: async () => {
      await requestWithRetry('POST', '/v1/erasures', {
        residentId: id,
        lossAtMost: source.value?.losses.total,
      }).finally(source.reload);
      await afterwards();
    },
  });
}

/**
 * The login loses its role, after which only the resident's own address leads to the record.
 * @param {string} id
 */
const erase = id =>
  confirmErasure(id, { title: texts.erase, means: texts.eraseMeans }, () => navigate(residentLink(id), true));

/**
 * @param {import('../../types.js').Erasure} erasure
 * @param {() => Promise<void>} reload
 */
function progress({ erasureId, state, requestedAt, waitsFor = [] }, reload) {
  const cancel = () =>
    runAction(
      'cancel erasure',
      () => requestWithRetry('POST', `/v1/erasures/${erasureId}/call-off`).finally(reload),
      texts.erasureStates.called_off,
    );
  return html`<p class="row wrap" role="status">
      ${stateChip(texts.erasureStates[state], state === 'done' ? 'off' : 'hot')}<small
        >${texts.requestedAt(timeText(requestedAt))}</small
      >
    </p>
    ${
      state === 'waiting'
        ? html`${waitList(waitsFor)}
            <button ?disabled=${isRunning('cancel erasure')} @click=${cancel}>${texts.cancelErasure}</button>`
        : nothing
    }`;
}

/** @param {string} id */
export function dataCard(id) {
  const { value, reload } = previewOf(id);
  return titledCard(
    texts.data,
    html`<p class="soft">${texts.dataMeans}</p>
      <button ?disabled=${isRunning('export')} @click=${() => runAction('export', () => downloadExport(id))}>
        ${icon('down')}${texts.exportData}
      </button>
      ${
        value?.erasure
          ? progress(value.erasure, reload)
          : html`<button ?disabled=${!value} @click=${() => erase(id)}>${texts.erase}</button>`
      }`,
  );
}

/**
 * @type {(id: string) => import('../../shared/polling.js').Polled<{
 *   items: import('../../types.js').ResidentLookup[],
 *   nextCursor?: string,
 * }>}
 */
const lookupsOf = polledByKey(
  id => requestJson('GET', pageOf(`/v1/resident-lookups?residentId=${id}`, MAX_LOOKUPS)),
  30,
);

/** The resident whose log is open. It is requested only then. */
let openId = '';

/** @param {string} reader a user's ID, or the name of an API client */
function readerName(reader) {
  const user = USER_ID.test(reader) ? cachedResource(`/v1/users/${reader}`) : undefined;
  return user?.displayName || user?.username || reader;
}

/** @param {string} id */
function lookupList(id) {
  const { value, error } = lookupsOf(id);
  if (!value) return html`<p class="soft" role="status">${error ? errorMessage(error) : commonTexts.loading}</p>`;
  return html`<ul class="list">
      ${value.items.map(
        ({ reader, kind, readAt }) =>
          html`<li>
            <span class="grow"
              >${readerName(reader)}<small class="line"
                >${texts.lookupKinds[/** @type {'record'} */ (kind)]}</small
              ></span
            ><time datetime=${readAt}>${timeText(readAt)}</time>
          </li>`,
      )}
    </ul>
    ${value.nextCursor ? html`<p class="soft">${texts.latestLookups(MAX_LOOKUPS)}</p>` : nothing}`;
}

/** @param {string} id */
export const lookupLog = id =>
  html`<details
    class="card"
    ?open=${openId === id}
    @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ { target }) => {
      openId = target.open ? id : '';
      redraw();
    }}
  >
    <summary>${texts.lookups}</summary>
    ${openId === id ? lookupList(id) : nothing}
  </details>`;
