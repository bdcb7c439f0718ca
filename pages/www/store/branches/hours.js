/// Changes the weekly hours or single dates of all branches, or of some. It starts from the first branch's hours.
import { requestJson } from '../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { hoursCards } from '../../shared/hours.js';
import { commonTexts } from '../../shared/i18n.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, live, loadingPage, nothing, redraw, showToast } from '../../shared/render.js';
import { activeBranches, branches, chain, titleOf } from './chain.js';
import { changeOf, differences } from './hours-changes.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Hours} Hours */

/** @type {(id: string) => import('../../shared/polling.js').Polled<import('../../types.js').Store>} */
const stores = polledByKey(id => requestJson('GET', `/v1/stores/${id}`), 300);

/**
 * The edited hours, and the saved ones that they began as; null while nothing is edited.
 * @type {{hours: Hours, before: Hours} | null}
 */
let draft = null;
let setsWeek = false;
/**
 * The chosen branches; null for all.
 * @type {Set<string> | null}
 */
let chosen = null;
let search = '';

/** @param {import('../../types.js').ChainHoursResult['stores']} changed */
function effects(changed) {
  const isAffecting = changed.some(store => store.affectedOrders.length);
  return html`<p class=${isAffecting ? 'hot' : ''}>${isAffecting ? texts.ordersAffected : texts.noOrdersAffected}</p>
    <ul class="list">
      ${[...changed]
        .sort((a, b) => b.affectedOrders.length - a.affectedOrders.length)
        .map(
          ({ before, after, affectedOrders, ...store }) =>
            html`<li>
              <span class="grow"
                >${titleOf(store)}${before && after ? differences(before, after).map(line => html`<small class="line">${line}</small>`) : nothing}</span
              >${affectedOrders.length ? html`<b class="hot">${texts.orderCount(affectedOrders.length)}</b>` : nothing}
            </li>`,
        )}
    </ul>`;
}

/**
 * @param {ReturnType<typeof changeOf>} change
 * @param {() => unknown} reload
 */
async function check(change, reload) {
  const request = { ...change, storeIds: [...(chosen ?? [])] };
  const send = (/** @type {boolean} */ trial, cancelsAtMost = 0) =>
    requestJson('POST', `/v1/chains/${chain.id}/hours-changes?cancelsAtMost=${cancelsAtMost}`, {
      body: { ...request, trial },
      timeoutMs: 60_000,
    });
  /** @type {import('../../types.js').ChainHoursResult} */
  const { stores: changed } = await send(true);
  if (!changed.length) return showToast(texts.sameHours);
  openFormDialog({
    title: texts.changeHours(changed.length),
    text: () => effects(changed),
    button: commonTexts.save,
    successText: commonTexts.saved,
    run: async () => {
      await send(false, changed.flatMap(store => store.affectedOrders).length);
      await reload();
      draft = null;
      setsWeek = false;
    },
  });
}

/**
 * @param {string} label
 * @param {boolean} isTicked
 * @param {() => unknown} toggle
 */
const tick = (label, isTicked, toggle) =>
  html`<label class="tick"
    ><input
      type="checkbox"
      .checked=${live(isTicked)}
      @change=${() => {
        toggle();
        redraw();
      }}
    /><span>${label}</span></label
  >`;

/** @param {Set<string>} ids */
const picker = ids =>
  html`<label class="find"
      >${icon('search')}<input
        type="search"
        aria-label=${texts.find}
        placeholder=${texts.find}
        .value=${live(search)}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
          search = event.target.value;
          redraw();
        }}
    /></label>
    <div class="branch-ticks">
      ${activeBranches()
        .filter(branch => `${titleOf(branch)} ${branch.address}`.toLowerCase().includes(search.trim().toLowerCase()))
        .map(branch => tick(titleOf(branch), ids.has(branch.id), () => ids.delete(branch.id) || ids.add(branch.id)))}
    </div>
    <p class="soft">${texts.chosen(ids.size)}</p>`;

export function hoursPage() {
  const first = activeBranches().find(branch => (chosen?.size ? chosen.has(branch.id) : !branch.unattended));
  if (!first && branches().value) return html`<main><p class="note">${texts.branchesFirst}</p></main>`;
  const source = first && stores(first.id);
  const before = draft?.before ?? source?.value?.hours;
  if (!first || !source || !before) return loadingPage();
  const hours = draft?.hours ?? before;
  const edit = (/** @type {Hours} */ next) => {
    draft = { hours: next, before };
    redraw();
  };
  const { week, special } = hoursCards(hours, edit, false);
  const change = changeOf(before, hours, setsWeek);
  const isEmpty = Object.values(change).every(part => !part.length) || chosen?.size === 0;
  return html`<main class="split">
    <p class="note across">${texts.hoursFrom(titleOf(first))}</p>
    ${week}
    <section class="stack">
      ${special}
      <div class="card">
        ${tick(texts.setsWeek, setsWeek, () => (setsWeek = !setsWeek))}
        ${tick(texts.onlySome, Boolean(chosen), () => (chosen = chosen ? null : new Set()))}${chosen ? picker(chosen) : nothing}
        <button
          class="go"
          ?disabled=${isEmpty || isRunning('hours')}
          @click=${() => runAction('hours', () => check(change, source.reload))}
        >
          ${texts.checkHours}
        </button>
      </div>
    </section>
  </main>`;
}
