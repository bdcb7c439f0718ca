/// The resident's personal data: export and erasure.
import { requestWithRetry } from '../../shared/api.js';
import { redraw, html, icon, nothing, modal, showToast } from '../../shared/render.js';
import { commonTexts } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { tryAction, actionState, actionError } from '../shared/action.js';
import { goTo, me } from '../shared/frame.js';
import { cachedGet, refresh, withData } from '../shared/cache.js';
import { downloadExport, erasureEffects, waitList } from './erasure.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ErasurePreview} ErasurePreview */

let isConfirming = false;

const previewPath = () => `/v1/residents/${me.id}/erasure-preview`;

/** @param {boolean} isOpen */
function setConfirming(isOpen) {
  isConfirming = isOpen;
  redraw();
}

/** @param {ErasurePreview} shown */
const erase = shown =>
  tryAction(async () => {
    const erasure = await requestWithRetry('POST', '/v1/erasures', {
      residentId: me.id,
      lossAtMost: shown.losses.total,
    }).catch(async failure => {
      await refresh(previewPath());
      throw failure;
    });
    // The erasure deletes the login too, so the page makes no further requests.
    if (erasure.state === 'waiting') await refresh(previewPath());
    else goTo('gone', true);
    isConfirming = false;
  });

/** @param {string} erasureId */
const cancelErasure = erasureId =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/erasures/${erasureId}/call-off`);
    await refresh(previewPath());
    showToast(texts.keptAfterAll);
  });

/**
 * Shows what must end before the erasure can start, and what it will cost.
 * @param {ErasurePreview} preview
 * @param {import('../../types.js').Erasure} erasure
 */
function progress(preview, erasure) {
  if (erasure.state !== 'waiting') {
    queueMicrotask(() => goTo('gone', true));
    return nothing;
  }
  return html`<section class="card warn" aria-labelledby="erasing">
      <h2 id="erasing">${texts.eraseWaits}</h2>
      ${waitList(erasure.waitsFor ?? [])} ${actionError()}<button
        ?disabled=${actionState.isBusy}
        @click=${() => cancelErasure(erasure.erasureId)}
      >
        ${texts.keepMe}
      </button>
    </section>
    ${erasureEffects({ ...preview, waitsFor: [] })}`;
}

const confirmation = () =>
  modal(
    texts.eraseSure,
    withData(
      previewPath(),
      (/** @type {ErasurePreview} */ preview) =>
        html`<p>${texts.eraseWhy}</p>
          ${cachedGet(pageOf('/v1/pickup-points', 1))?.items.length ? html`<p class="note hot">${icon('warn')}<span>${texts.settleFirst}</span></p>` : nothing}
          ${erasureEffects(preview)}${actionError()}
          <button class="hot" ?disabled=${actionState.isBusy} @click=${() => erase(preview)}>
            ${texts.eraseNow}
          </button>`,
    ),
    () => setConfirming(false),
  );

/** @returns {import('../shared/frame.js').View} */
export const erasedView = () => ({
  title: texts.data,
  content: html`<div class="card empty" role="status">
    ${icon('check')}
    <p><b>${texts.erasing}</b></p>
    <p class="soft">${texts.loginGoes}</p>
    <p><a class="button" href="/">${commonTexts.yike}</a></p>
  </div>`,
});

/** @returns {import('../shared/frame.js').View} */
export function dataView() {
  /** @type {ErasurePreview | undefined} */
  const preview = cachedGet(previewPath());
  return {
    title: texts.data,
    back: '#/',
    content: html` <section class="card" aria-labelledby="file">
        <h2 id="file">${texts.exportIt}<small>${texts.exportWhy}</small></h2>
        ${isConfirming ? nothing : actionError()}
        ${globalThis.miniProgram ? html`<p>${texts.exportInBrowser(location.host)}</p>` : nothing}
        <button
          data-needs-browser
          ?disabled=${actionState.isBusy}
          @click=${() => tryAction(() => downloadExport(me.id))}
        >
          ${icon('down')}${actionState.isBusy && !isConfirming ? texts.making : texts.exportIt}
        </button>
      </section>
      ${
        preview?.erasure
          ? progress(preview, preview.erasure)
          : html`<section class="card" aria-labelledby="erase">
              <h2 id="erase">${texts.erase}</h2>
              <p>${texts.eraseWhy}</p>
              <button @click=${() => setConfirming(true)}>${texts.eraseNow}</button>
            </section>`
      }
      ${isConfirming ? confirmation() : nothing}`,
  };
}
