/// Lockers: collecting a parcel, and naming another collector.
import { requestWithRetry } from '../../shared/api.js';
import { redraw, html, icon, nothing, modal, showToast } from '../../shared/render.js';
import { formatCode, commonTexts } from '../../shared/i18n.js';
import { saveStored, loadStored } from '../offline.js';
import { tryAction, actionState, submitHandler, actionError } from '../shared/action.js';
import { textField } from '../shared/form.js';
import { agentScript, me } from '../shared/frame.js';
import { cachedGet, refresh, withFullList, pagedList } from '../shared/cache.js';
import { dayAndEnd, dayAndTime } from '../shared/time-text.js';
import { openHoldsPath } from '../shared/under-way.js';
import { myBookingsLink } from './find.js';
import { facilityNameOf } from './listing/listing.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CellHold} CellHold */
/** @typedef {import('../../types.js').CellCode} CellCode */

const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/i;

/**
 * The parcel for which the collector dialog is open.
 * @type {CellHold | null}
 */
let delegatedHold = null;
let link = '';

/** @param {CellHold} hold */
const isOver = hold => hold.state === 'released';

/**
 * Whether the cell was just opened for collection. A drop-off also opens the door, but does not end the hold.
 * @param {CellHold} hold
 */
const isBeingEmptied = ({ opensAgainUntil, endsAt }) => !!opensAgainUntil && (!endsAt || endsAt <= opensAgainUntil);

/** @param {CellHold} hold */
const openCell = hold =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/cell-holds/${hold.holdId}/open`, {});
    showToast(texts.cellOpen(hold.cell));
    await refresh('/v1/cell-holds');
  });

/**
 * Releases the cell, so that the next user gets it sooner.
 * @param {CellHold} hold
 */
const release = hold =>
  tryAction(async () => {
    await requestWithRetry('POST', `/v1/cell-holds/${hold.holdId}/release`);
    await refresh('/v1/cell-holds');
  });

/**
 * @param {CellHold} hold
 * @param {string} residentId
 */
async function nameCollector(hold, residentId) {
  await requestWithRetry('PUT', `/v1/cell-holds/${hold.holdId}/collectors/${residentId}`);
  delegatedHold = null;
  link = '';
  showToast(texts.mayCollect);
  await refresh('/v1/cell-holds');
}

/**
 * @param {CellHold} hold
 * @param {string} residentId
 */
const dropCollector = (hold, residentId) =>
  tryAction(async () => {
    await requestWithRetry('DELETE', `/v1/cell-holds/${hold.holdId}/collectors/${residentId}`);
    await refresh('/v1/cell-holds');
  });

/** @param {CellHold} hold */
const collectorSheet = hold =>
  modal(
    texts.somebodyElse,
    html`<p>${texts.askForLink}</p>
      <form
        class="stack"
        @submit=${submitHandler(async () => nameCollector(hold, UUID.exec(link)?.[0].toLowerCase() ?? ''))}
      >
        ${textField(
          texts.theirLink,
          link,
          next => {
            link = next;
            redraw();
          },
          { isRequired: true, maxLength: 400 },
        )}${actionError()}
        <button class="go" ?disabled=${actionState.isBusy || !UUID.test(link)}>${texts.letThem}</button>
      </form>`,
    () => {
      delegatedHold = null;
      redraw();
    },
  );

/**
 * Tells the resident what to do next with the cell.
 * @param {CellHold} hold
 * @param {CellCode | undefined} code
 */
const nextStepText = (hold, code) =>
  code?.use === 'drop'
    ? texts.putIn(hold.cell)
    : code?.use === 'take_back'
      ? texts.takeBack(hold.cell)
      : hold.state === 'stored'
        ? texts.collect(hold.cell)
        : texts.onItsWay(hold.cell);

/** @param {CellHold} hold */
function card(hold) {
  /** @type {CellCode | undefined} */
  const code = cachedGet(`/v1/cell-holds/${hold.holdId}/code`);
  const canDelegate = !me.isAgent && hold.purpose === 'parcel' && !hold.sent && hold.state === 'stored';
  return html`${code ? agentScript(voice => voice.codeScript(nextStepText(hold, code), code.code)) : nothing}
    <article class="card">
      <h2>
        ${nextStepText(hold, code)}<small
          >${facilityNameOf(hold)}${hold.endsAt ? ` · ${texts.until(dayAndEnd(hold.endsAt))}` : ''}</small
        >
      </h2>
      ${
        code
          ? html`<small>${code.use === 'drop' ? commonTexts.codes.dropOff : commonTexts.codes.locker}</small>
              <p class="digits ${hold.state === 'held' && !hold.sent ? 'mid' : ''}">${formatCode(code.code)}</p>
              ${
                code.offlineCode ? html`<p class="soft">${texts.ifLockRefuses} <b>${code.offlineCode}</b></p>` : nothing
              }
              <div class="pair">
                <button ?disabled=${actionState.isBusy} @click=${() => openCell(hold)}>
                  ${icon('lock')}${texts.openCell}
                </button>
                ${
                  isBeingEmptied(hold) && !me.isAgent
                    ? html`<button ?disabled=${actionState.isBusy} @click=${() => release(hold)}>
                        ${texts.isEmpty}
                      </button>`
                    : canDelegate
                      ? html`<button
                          @click=${() => {
                            delegatedHold = hold;
                            redraw();
                          }}
                        >
                          ${icon('people')}${texts.somebodyElse}
                        </button>`
                      : nothing
                }
              </div>`
          : nothing
      }
      ${
        hold.collectors.length && !me.isAgent
          ? html`<ul class="list">
              ${hold.collectors.map(
                (id, at) =>
                  html`<li>
                    <span class="grow">${loadStored('friends')?.[id] || texts.collector(at + 1)}</span
                    ><button ?disabled=${actionState.isBusy} @click=${() => dropCollector(hold, id)}>
                      ${texts.notAnyMore}
                    </button>
                  </li>`,
              )}
            </ul>`
          : nothing
      }
    </article>`;
}

/** @returns {import('../shared/frame.js').View} */
export const parcelsView = () => ({
  title: texts.kinds.lockers,
  back: '#/',
  side: myBookingsLink(),
  content: html`${delegatedHold ? nothing : actionError()}
  ${withFullList(openHoldsPath(), (/** @type {CellHold[]} */ holds) => {
    const open = holds.filter(each => !isOver(each));
    const { items, more } = pagedList(`/v1/cell-holds?state=released${me.query}`);
    const ended = items.filter(isOver);
    return html`${
      open.length
        ? open.map(card)
        : html`<div class="card empty">
            ${icon('box')}
            <p><b>${texts.noParcel}</b></p>
            <p class="soft">${texts.noParcelWhy}</p>
          </div>`
    }
    ${me.isAgent ? nothing : html`<a class="button" href="#/send">${icon('send')}${texts.sendOne}</a>`}
    ${
      ended.length
        ? html`<details>
            <summary>${texts.before}</summary>
            <ul class="card list over">
              ${ended.map(
                each =>
                  html`<li>
                    <span class="grow">${facilityNameOf(each)} · ${each.cell}</span
                    ><time>${dayAndTime(each.createdAt)}</time>
                  </li>`,
              )}
            </ul>
            ${more}
          </details>`
        : nothing
    }`;
  })}
  ${delegatedHold ? collectorSheet(delegatedHold) : nothing}`,
});

/**
 * The view behind a link with which another resident offers to collect parcels.
 * @param {string} id
 * @param {string} name
 * @returns {import('../shared/frame.js').View}
 */
export const collectorView = (id, name) => ({
  title: texts.mayTheyCollect(name),
  back: '#/lockers',
  content: withFullList('/v1/cell-holds?open=true', (/** @type {CellHold[]} */ holds) => {
    const ownParcels = holds.filter(each => each.purpose === 'parcel' && !each.sent && !isOver(each));
    return html`${actionError()}${
      ownParcels.length
        ? html`<ul class="card list">
            ${ownParcels.map(
              each =>
                html`<li>
                  <span class="grow"><b>${each.cell}</b><small class="line">${facilityNameOf(each)}</small></span> ${
                    each.collectors.includes(id)
                      ? html`<span class="chip">${icon('check')}${texts.letThem}</span>`
                      : html`<button
                          class="go"
                          ?disabled=${actionState.isBusy}
                          @click=${() => {
                            saveStored('friends', { ...loadStored('friends'), [id]: name });
                            tryAction(() => nameCollector(each, id));
                          }}
                        >
                          ${texts.letThem}
                        </button>`
                  }
                </li>`,
            )}
          </ul>`
        : html`<div class="card empty">
            ${icon('box')}
            <p><b>${texts.noParcel}</b></p>
          </div>`
    }`;
  }),
});
