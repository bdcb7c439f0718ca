/// Lockers: each cell's content and since when, and uncollected parcels.
import { UnavailableError, requestJson, requestWithRetry, sleep } from '../shared/api.js';
import { dialogView, openFormDialog } from '../shared/forms.js';
import { redraw, html, icon, nothing, modal, showToast } from '../shared/render.js';
import { formatCode, errorMessage, commonTexts } from '../shared/i18n.js';
import { fetchAll } from '../shared/lists.js';
import { isRunning, runAction } from './actions.js';
import { facilityState } from './facility.js';
import { relativeEnd, relativeTime } from './times.js';
import { texts as ruleTexts } from './rules/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Cell} Cell */
/** @typedef {import('../types.js').CellHold} CellHold */

const POLL_MS = 10_000;
const ACTIVE_HOLD_STATES = /** @type {const} */ (['uncollected', 'stored', 'held']);

export const locker = {
  /** @type {Cell[] | null} */
  cells: null,
  /** @type {Map<string, CellHold>} by the cell's label */
  holds: new Map(),
};

let error = '';
let code = '';
/** Whether the shown code is the lock's offline code. The keeper must then report the opening. */
let isOfflineCode = false;

export async function readCells() {
  const [{ items }, ...holds] = await Promise.all([
    requestJson('GET', `/v1/facilities/${facilityState.id}/cells`),
    ...ACTIVE_HOLD_STATES.map(state => fetchAll(`/v1/cell-holds?state=${state}`)),
  ]);
  locker.cells = items;
  facilityState.has.cells = items.some((/** @type {Cell} */ cell) => !cell.retired);
  locker.holds = new Map(
    holds
      .flat()
      .filter((/** @type {CellHold} */ hold) => hold.facilityId === facilityState.id)
      .map((/** @type {CellHold} */ hold) => [hold.cell, hold]),
  );
  redraw();
}

const addCell = () =>
  openFormDialog({
    title: texts.newCell,
    button: texts.add,
    fields: [
      { name: 'label', label: texts.cellLabel, max: 40 },
      { name: 'size', label: texts.cellSize, kind: 'choice', value: 'medium', options: Object.entries(texts.sizes) },
      { name: 'lockId', label: texts.cellLock, max: 100, isOptional: true },
    ],
    async run({ label, size, lockId }) {
      await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/cells`, {
        label,
        size,
        ...(lockId && { lockId }),
      });
      await readCells();
    },
  });

/** @param {Cell} cell */
const editCell = ({ cellId, label, lockId, retired }) =>
  openFormDialog({
    title: texts.cell(label),
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      { name: 'lockId', label: texts.cellLock, value: lockId, max: 100, isOptional: true },
      { name: 'offlineCode', label: ruleTexts.offlineCode, min: 4, max: 12, isOptional: true },
      { name: 'retired', label: texts.cellRetired, kind: 'tick', value: retired },
    ],
    async run(typed) {
      await requestWithRetry('PUT', `/v1/cells/${cellId}`, {
        lockId: typed.lockId || undefined,
        offlineCode: typed.offlineCode || undefined,
        retired: Boolean(typed.retired),
      });
      await readCells();
    },
  });

/** @param {Cell[]} cells */
const chooseCell = cells =>
  openFormDialog({
    title: ruleTexts.editCell,
    button: ruleTexts.next,
    fields: [
      { name: 'id', label: ruleTexts.cell, kind: 'choice', options: cells.map(cell => [cell.cellId, cell.label]) },
    ],
    run: async ({ id }) => cells.filter(cell => cell.cellId === id).forEach(editCell),
  });

let isPolling = false;
async function pollCells() {
  if (isPolling) return;
  isPolling = true;
  while (location.hash.startsWith('#/cells')) {
    await readCells().catch(() => {});
    await sleep(POLL_MS);
  }
  isPolling = false;
}

/** @param {CellHold} hold */
export const contentOf = hold =>
  (hold.purpose === 'order' ? texts.bag : hold.sent ? texts.parcelOut : texts.parcel) +
  (hold.reference ? ` ${hold.reference}` : '');

function close() {
  error = code = '';
  isOfflineCode = false;
  location.replace('#/cells');
}

/**
 * Opens a cell. If the lock does not respond, shows its code instead.
 * @param {CellHold} hold
 */
const open = hold =>
  runAction(
    hold.holdId,
    async () => {
      try {
        await requestJson('POST', `/v1/cell-holds/${hold.holdId}/open`, { body: { byOfflineCode: isOfflineCode } });
        showToast(texts.isOpen(hold.cell));
        close();
        await readCells();
      } catch (failure) {
        const { offlineCode, code: onlineCode } = await requestJson('GET', `/v1/cell-holds/${hold.holdId}/code`);
        isOfflineCode = failure instanceof UnavailableError && !!offlineCode;
        code = isOfflineCode ? offlineCode : onlineCode;
      }
    },
    failure => {
      error = errorMessage(failure);
      redraw();
    },
  );

/** @param {CellHold} hold */
const holdSheet = hold =>
  modal(
    texts.cell(hold.cell),
    html` <dl class="bill">
        <div>
          <dt>${texts.inIt}</dt>
          <dd>${contentOf(hold)}</dd>
        </div>
        <div>
          <dt>${texts.since}</dt>
          <dd>${relativeTime(hold.createdAt)}</dd>
        </div>
        ${
          hold.endsAt && hold.state !== 'uncollected'
            ? html`<div>
                <dt>${texts.waitsUntil}</dt>
                <dd>${relativeEnd(hold.endsAt)}</dd>
              </div>`
            : nothing
        }
      </dl>
      <p class="soft">${texts.holdMeans[hold.state]}</p>
      ${
        code
          ? html`<section class="card">
              <h3>${texts.typeAtLocker}</h3>
              <p class="digits mid">${code.length === 6 ? formatCode(code) : code}</p>
            </section>`
          : nothing
      }
      <p class="wrong" role="alert">${error}</p>
      ${
        hold.state === 'uncollected' && (!code || isOfflineCode)
          ? html`<button class="go big" ?disabled=${isRunning(hold.holdId)} @click=${() => open(hold)}>
              ${code ? texts.tookOut : texts.takeOut}
            </button>`
          : nothing
      }`,
    close,
  );

/** @param {Cell} cell */
function row(cell) {
  const hold = locker.holds.get(cell.label);
  return html`<li class=${hold || !cell.free ? '' : 'over'}>
    <b class="cell">${cell.label}</b>
    <span class="grow"
      >${
        hold
          ? html`<b>${contentOf(hold)}</b
              ><small class=${hold.state === 'uncollected' ? 'hot' : ''}
                >${texts.holdStates[hold.state]}<br />${texts.sinceWhen(relativeTime(hold.createdAt))}</small
              >`
          : cell.retired
            ? texts.cellRetired
            : cell.free
              ? texts.free
              : texts.beingEmptied
      }</span
    >
    ${
      hold
        ? html`<a class="button" href="#/cells/${hold.holdId}"
            ><span class="sr">${cell.label}</span>${hold.state === 'uncollected' ? texts.takeOut : texts.look}</a
          >`
        : html`<small>${texts.sizes[cell.size]}</small>`
    }
  </li>`;
}

/** @param {string} id */
export function cellsPage(id) {
  pollCells();
  const cells = locker.cells ?? [];
  const rank = (/** @type {Cell} */ cell) => {
    const at = ACTIVE_HOLD_STATES.indexOf(
      /** @type {typeof ACTIVE_HOLD_STATES[number]} */ (locker.holds.get(cell.label)?.state),
    );
    return at < 0 ? ACTIVE_HOLD_STATES.length : at;
  };
  const sorted = [...cells].sort(
    (a, b) => rank(a) - rank(b) || a.label.localeCompare(b.label, commonTexts.language, { numeric: true }),
  );
  const held = sorted.filter(cell => locker.holds.has(cell.label) || !cell.free);
  const hold = [...locker.holds.values()].find(each => each.holdId === id);
  return html`<main class="narrow">
      ${
        locker.cells === null
          ? html`<div class="card">
              <p class="ghost"></p>
              <p class="ghost"></p>
            </div>`
          : cells.length
            ? html`<p class="soft">${texts.cellsFree(cells.filter(cell => cell.free).length, cells.length)}</p>
                ${
                  held.length
                    ? html`<ul class="card list">
                        ${held.map(row)}
                      </ul>`
                    : nothing
                }
                <ul class="row wrap free" aria-label=${texts.free}>
                  ${sorted
                    .filter(cell => !held.includes(cell))
                    .map(
                      cell =>
                        html`<li>
                          <b>${cell.label}</b
                          ><small>${cell.retired ? texts.cellRetired : texts.sizes[cell.size]}</small>
                        </li>`,
                    )}
                </ul>`
            : html`<div class="card empty">
                ${icon('lock')}
                <p><b>${texts.noCells}</b></p>
                <p class="soft">${texts.noCellsWhy}</p>
              </div>`
      }
      ${locker.cells ? html`<button @click=${addCell}>${icon('plus')}${texts.newCell}</button>` : nothing}
      ${cells.length ? html`<button class="plain" @click=${() => chooseCell(sorted)}>${ruleTexts.editCell}</button>` : nothing}
    </main>
    ${hold ? holdSheet(hold) : dialogView()}`;
}
