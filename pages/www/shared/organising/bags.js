/// A round's bags by name, each handed over with one tap.
import { now, requestWithRetry } from '../api.js';
import { openFormDialog } from '../forms.js';
import { commonTexts, errorMessage, formatMoney } from '../i18n.js';
import { nameOf } from '../names.js';
import { html, icon, live, nothing, redraw, repeat, showToast } from '../render.js';
import { loadStyles } from '../styles.js';
import { weight } from '../weights.js';
import { comparable } from './chat-list.js';
import { roundWithSheet } from './sheet.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').RoundBag} Bag */

await loadStyles(new URL('organising.css', import.meta.url));

/** A hand-over is final, so it is sent only after this time, in which a wrong tap can be undone. */
const UNDO_MS = 5000;

/**
 * The bags that were tapped, by order. `send` is set until the request starts.
 * @type {Map<string, {send?: () => void, timer?: ReturnType<typeof setTimeout>}>}
 */
const tapped = new Map();
/**
 * The tapped bags keep their rows until the filter changes, so that no other bag moves under the finger.
 * @type {Set<string>}
 */
const keptInPlace = new Set();
let search = '';
let showsOnlyWaiting = false;

// A phone that is put away stops its timers.
const sendAll = () => tapped.forEach(({ send }) => send?.());
document.addEventListener('visibilitychange', sendAll);
addEventListener('hashchange', () => {
  search = '';
  sendAll();
});

/**
 * @param {Round} round
 * @param {Bag} bag
 * @param {string} step
 */
const post = ({ roundId }, { orderId }, step) => requestWithRetry('POST', `${bagPath(roundId, orderId)}/${step}`);

/** @type {(roundId: string, orderId: string) => string} */
const bagPath = (roundId, orderId) => `/v1/rounds/${roundId}/bags/${orderId}`;

/**
 * The device remembers a tap until the service has answered, in case the tab is closed while it is offline.
 * @param {string} orderId
 */
const unsentKey = orderId => `handed over ${orderId}`;

/**
 * @param {Round} round
 * @param {Bag} bag
 */
function handOver(round, bag) {
  const send = () => {
    clearTimeout(tapped.get(bag.orderId)?.timer);
    tapped.set(bag.orderId, {});
    redraw();
    post(round, bag, 'hand-over')
      .catch(failure => {
        tapped.delete(bag.orderId);
        localStorage.removeItem(unsentKey(bag.orderId));
        showToast(commonTexts.inField(bag.bagName ?? '', errorMessage(failure)));
      })
      .then(() => localStorage.removeItem(unsentKey(bag.orderId)))
      .then(roundWithSheet(round.roundId).reload);
  };
  if (!tapped.has(bag.orderId)) tapped.set(bag.orderId, { send, timer: setTimeout(send, UNDO_MS) });
  localStorage.setItem(unsentKey(bag.orderId), '1');
  keptInPlace.add(bag.orderId);
  redraw();
}

/** @param {Bag} bag */
function undo({ orderId }) {
  clearTimeout(tapped.get(orderId)?.timer);
  localStorage.removeItem(unsentKey(orderId));
  tapped.delete(orderId);
  redraw();
}

/** @param {Bag['lines']} lines */
const goodsText = lines =>
  lines
    .map(line => `${nameOf(line)} ×\u00a0${line.weightGrams ? weight(line.weightGrams) : line.quantity}`)
    .join(commonTexts.comma);

/**
 * @param {Round} round
 * @param {Bag} bag
 * @param {string} step
 * @param {{button: string, text: string, isDestructive?: boolean}} dialog
 */
const ask = (round, bag, step, { text, ...dialog }) =>
  openFormDialog({
    ...dialog,
    title: bag.bagName ?? '',
    text: () =>
      html`<p>${goodsText(bag.lines)}</p>
        <p class="soft">${text}</p>`,
    run: () => post(round, bag, step).then(roundWithSheet(round.roundId).reload),
  });

/**
 * @param {Round} round
 * @param {Bag} bag
 */
const askToCancel = (round, bag) =>
  ask(round, bag, 'cancel', { button: texts.cancel, text: texts.cancelMeans, isDestructive: true });

/** @param {Bag} bag */
const isWaiting = ({ state, orderId }) => !['completed', 'returned'].includes(state) && !tapped.has(orderId);

/**
 * @param {Round} round
 * @param {Bag} bag
 * @param {boolean} isStore
 */
const canCancel = ({ window }, bag, isStore) =>
  bag.entered && isWaiting(bag) && (isStore || (bag.state !== 'ready' && now() < Date.parse(window.start)));

/**
 * @param {Round} round
 * @param {Bag} bag
 * @param {boolean} isStore
 */
function action(round, bag, isStore) {
  const chip = (/** @type {string} */ text) => html`<span class="chip off">${text}</span>`;
  if (bag.state === 'returned') return html`<span class="chip hot">${texts.notCollected}</span>`;
  if (bag.state === 'completed')
    return chip(bag.handedOverBy === 'organiser' || isStore ? texts.handedOver : texts.byStore);
  if (tapped.get(bag.orderId)?.send) return html`<button @click=${() => undo(bag)}>${commonTexts.undo}</button>`;
  if (tapped.has(bag.orderId)) return chip(commonTexts.sending);
  if (bag.state !== 'ready' && (bag.state !== 'accepted' || now() < Date.parse(round.window.start)))
    return chip(bag.state === 'accepted' ? texts.beingPacked : texts.ordered);
  if (bag.ageRestricted && !isStore) return chip(texts.onlyStore);
  const tap = () =>
    bag.ageRestricted
      ? ask(round, bag, 'hand-over?ageChecked=true', { button: texts.ageChecked, text: texts.checkAge })
      : handOver(round, bag);
  return html`<button class="go" aria-label="${texts.handOver}: ${bag.bagName}" @click=${tap}>
    ${texts.handOver}
  </button>`;
}

/**
 * @param {Round} round
 * @param {Bag} bag
 * @param {boolean} isStore
 */
function bagRow(round, bag, isStore) {
  const facts = html`<b>${bag.bagName}${bag.number ? html` <span class="soft">#${bag.number}</span>` : nothing}</b
    >${bag.lines.map(line => html`<span class="line">${goodsText([line])}</span>`)}${bag.missing?.length ? html`<small class="hot">${texts.missing(goodsText(bag.missing))}</small>` : nothing}${
      bag.due
        ? html`<b class="hot">${texts.collect(formatMoney(bag.due))}</b>`
        : bag.taken
          ? html`<small>${texts.taken(formatMoney(bag.taken))}</small>`
          : isWaiting(bag)
            ? html`<small>${texts.paid}</small>`
            : nothing
    }`;
  return html`<li class=${isWaiting(bag) ? '' : 'over'}>
    ${
      canCancel(round, bag, isStore)
        ? html`<button class="grow bag" aria-haspopup="dialog" @click=${() => askToCancel(round, bag)}>
            ${facts}
          </button>`
        : html`<span class="grow">${facts}</span>`
    }${action(round, bag, isStore)}
  </li>`;
}

/** @param {Bag[]} bags */
function summary(bags) {
  const waiting = bags.filter(isWaiting);
  const due = waiting.flatMap(bag => bag.due ?? []);
  const amount = due.reduce((sum, each) => sum + each.amount, 0);
  return html`<h2>
    ${texts.waiting(waiting.length, bags.length)}${due[0] ? html`<small>${texts.toCollect(formatMoney({ ...due[0], amount }))}</small>` : nothing}
  </h2>`;
}

const filters = () =>
  html`<div class="find">
      ${icon('search')}<input
        type="search"
        aria-label=${texts.search}
        placeholder=${texts.search}
        .value=${live(search)}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
          search = target.value;
          keptInPlace.clear();
          redraw();
        }}
      />
    </div>
    <label class="tick"
      ><input
        type="checkbox"
        .checked=${showsOnlyWaiting}
        @change=${() => {
          showsOnlyWaiting = !showsOnlyWaiting;
          keptInPlace.clear();
          redraw();
        }}
      /><span>${texts.onlyWaiting}</span></label
    >`;

/**
 * The page must include `dialogView()`.
 * @param {Round} round
 * @param {import('../../types.js').RoundSheet} sheet
 * @param {boolean} [isStore]
 */
export function bagsView(round, sheet, isStore = false) {
  const bags = sheet.bags.filter(bag => bag.bagName && bag.fulfilment === 'pickup');
  for (const bag of bags.filter(each => localStorage.getItem(unsentKey(each.orderId)) && !tapped.has(each.orderId)))
    if (isWaiting(bag)) handOver(round, bag);
    else localStorage.removeItem(unsentKey(bag.orderId));
  const dropped = (sheet.dropped ?? []).filter(bag => bag.bagName);
  const shown = bags.filter(
    bag =>
      comparable(`${bag.bagName}#${bag.number ?? ''}`).includes(comparable(search)) &&
      (!showsOnlyWaiting || isWaiting(bag) || keptInPlace.has(bag.orderId)),
  );
  return html`${
    bags.length
      ? html`<section class="card named-bags">
          ${summary(bags)}${filters()}
          <ul class="list">
            ${repeat(
              shown,
              bag => bag.orderId,
              bag => bagRow(round, bag, isStore),
            )}
          </ul>
          ${shown.length ? nothing : html`<p class="soft">${commonTexts.noChoices}</p>`}
          ${bags.some(bag => canCancel(round, bag, isStore)) ? html`<p class="soft">${texts.howToCancel}</p>` : nothing}
        </section>`
      : html`<p class="card soft">${texts.noBags}</p>`
  }${
    dropped.length
      ? html`<section class="card warn">
          <h2>${texts.dropped}<small>${texts.droppedMeans}</small></h2>
          <ul class="list">
            ${dropped.map(
              bag =>
                html`<li>
                  <span class="grow"><b>${bag.bagName}</b><small>${goodsText(bag.lines)}</small></span
                  ><span class="chip off">${bag.state === 'cancelled' ? texts.cancelled : texts.notSupplied}</span>
                </li>`,
            )}
          </ul>
        </section>`
      : nothing
  }`;
}
