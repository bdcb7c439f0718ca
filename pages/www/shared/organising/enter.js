/// Enters the orders of neighbours who have no account, one after the other, from a pasted chat list or by hand.
import { ApiError, newIdempotencyKey, requestWithRetry } from '../api.js';
import { loadDraft, saveDraft } from '../draft.js';
import { formValuesOf, isRunning, runAction } from '../forms.js';
import { itemPicture } from '../goods.js';
import { commonTexts, errorMessage, formatMoney } from '../i18n.js';
import { nameOf } from '../names.js';
import { cachedResource } from '../polling.js';
import { html, icon, live, nothing, redraw } from '../render.js';
import { canJoin, itemsOf, itemsPath, stateText } from '../rounds/round.js';
import { loadStyles } from '../styles.js';
import { pricePerWeight, weight } from '../weights.js';
import { comparable, entriesOf, suggestedName } from './chat-list.js';
import { roundWithSheet } from './sheet.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').RoundSheet} Sheet */
/** @typedef {ReturnType<typeof itemsOf>[number]} Item */
/** @typedef {{key: string, text: string, name: string, counts: Record<string, number>}} Row `key` is the idempotency key */
/**
 * @typedef {{rows: Row[], known: Row[]}} Draft the first of `rows` is on the screen. `known` were entered or skipped
 *   before
 */

await loadStyles(new URL('organising.css', import.meta.url));

/** One step of an item that is sold by weight. */
const GRAMS = 500;

let error = '';
let lastEntered = '';
addEventListener('hashchange', () => {
  [error, lastEntered] = ['', ''];
});

/** @returns {Row} */
const newRow = (text = '', name = '') => ({ key: newIdempotencyKey(), text, name, counts: {} });

/**
 * Returns the round's draft, which stays in this tab. It always has a row.
 * @param {Round} round
 * @param {(draft: Draft & {rows: [Row, ...Row[]]}) => unknown} [change]
 * @returns {Draft & {rows: [Row, ...Row[]]}}
 */
function draftOf({ roundId }, change) {
  const draft = loadDraft(`entering ${roundId}`) ?? { rows: [newRow()], known: [] };
  change?.(draft);
  if (!draft.rows.length) draft.rows.push(newRow());
  saveDraft(`entering ${roundId}`, draft);
  if (change) redraw();
  return draft;
}

/**
 * @param {Sheet} sheet
 * @param {string} name
 */
const hasBag = ({ bags }, name) =>
  Boolean(name) && bags.some(bag => comparable(bag.bagName ?? '') === comparable(name));

/** The device remembers this many lines that were entered or skipped, also when the tab is closed. */
const REMEMBERED_LINES = 2000;

/** @returns {number[]} */
const doneLines = () => JSON.parse(localStorage.getItem('entered lines') ?? '[]');

/**
 * A line is remembered by a checksum, so that no neighbour's name stays on the device.
 * @param {Round} round
 * @param {Row} row
 */
const checksumOf = ({ roundId }, { text }) =>
  [...(roundId + text)].reduce((sum, letter) => (sum * 31 + (letter.codePointAt(0) ?? 0)) % (2 ** 47 - 115), 0);

/**
 * Makes rows of a list. The list grows all day, so the entries of an earlier paste are set aside.
 * @param {Round} round
 * @param {Item[]} items
 * @param {string} list
 */
const readList = (round, items, list) =>
  draftOf(round, draft => {
    const names = items.flatMap(({ name, secondName = '' }) => [name, secondName]);
    const rows = entriesOf(list).map(text => newRow(text, suggestedName(text, names)));
    const done = doneLines();
    // A neighbour may order the same again, so each remembered line stands for one entry.
    const known = rows.filter(
      row => done.includes(checksumOf(round, row)) && done.splice(done.indexOf(checksumOf(round, row)), 1),
    );
    Object.assign(draft, { rows: rows.filter(row => !known.includes(row)), known });
  });

/**
 * @param {Round} round
 * @param {Row} row
 */
const finish = (round, row) =>
  draftOf(round, draft => {
    error = '';
    if (row.text)
      localStorage.setItem(
        'entered lines',
        JSON.stringify([...doneLines(), checksumOf(round, row)].slice(-REMEMBERED_LINES)),
      );
    Object.assign(draft, { rows: draft.rows.filter(({ key }) => key !== row.key) });
    scrollTo(0, 0);
  });

/**
 * @param {Round} round
 * @param {Item[]} chosen
 */
const submit = (round, chosen) =>
  runAction('enter', async () => {
    const [row] = draftOf(round).rows;
    const order = {
      entered: true,
      roundId: round.roundId,
      fulfilment: 'pickup',
      bagName: row.name.trim(),
      payment: { method: 'cash' },
      lines: chosen.map(({ sku, unit }) => {
        const count = row.counts[sku] ?? 0;
        return unit === 'weight' ? { sku, quantity: 1, weightGrams: count * GRAMS } : { sku, quantity: count };
      }),
    };
    try {
      await requestWithRetry('POST', '/v1/orders', order, { key: row.key });
      lastEntered = texts.entered(order.bagName);
    } catch (failure) {
      const code = failure instanceof ApiError ? failure.code : '';
      if (code !== 'idempotency_key_reused') {
        error = code === 'price_unknown' ? texts.soldOut : errorMessage(failure);
        return;
      }
      // An attempt before a reload has arrived, and the row was changed since.
      lastEntered = texts.enteredBefore(order.bagName);
    }
    finish(round, row);
    roundWithSheet(round.roundId).reload();
  });

/**
 * @param {Round} round
 * @param {Item} item
 * @param {number} count
 */
function itemRow(round, item, count) {
  const isWeighed = item.unit === 'weight';
  const step = (/** @type {number} */ by) =>
    draftOf(round, ({ rows: [row] }) => {
      row.counts[item.sku] = count + by;
    });
  return html`<li>
    ${itemPicture(item)}<span class="grow"
      ><b>${nameOf(item)}</b><small>${(isWeighed ? pricePerWeight : formatMoney)(item.price)}</small></span
    >
    <span class="count"
      ><button type="button" aria-label=${texts.less(nameOf(item))} ?disabled=${!count} @click=${() => step(-1)}>
        ${icon('minus')}</button
      ><output>${isWeighed && count ? weight(count * GRAMS) : count}</output
      ><button type="button" aria-label=${texts.more(nameOf(item))} @click=${() => step(1)}>
        ${icon('plus')}
      </button></span
    >
  </li>`;
}

/**
 * @param {Round} round
 * @param {Sheet} sheet
 * @param {Item[]} items
 */
function rowForm(round, sheet, items) {
  const { rows } = draftOf(round);
  const [row] = rows;
  const chosen = items.filter(({ sku }) => row.counts[sku]);
  const amount = chosen.reduce(
    (sum, { sku, unit, price }) =>
      sum + Math.round(price.amount * (row.counts[sku] ?? 0) * (unit === 'weight' ? GRAMS / 1000 : 1)),
    0,
  );
  const rename = (/** @type {Event & {target: HTMLInputElement}} */ { target }) =>
    draftOf(round, draft => {
      draft.rows[0].name = target.value;
    });
  return html`<form
    class="card entering"
    @submit=${(/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      submit(round, chosen);
    }}
  >
    <div class="title">
      <h2>${row.text ? texts.linesLeft(rows.length) : texts.oneOrder}</h2>
      ${row.text ? html`<button type="button" class="plain" ?disabled=${isRunning('enter')} @click=${() => finish(round, row)}>${texts.skip}</button>` : nothing}
    </div>
    ${row.text ? html`<p class="note"><span>${row.text}</span></p>` : nothing}
    <label class="field"
      >${texts.bagName}<input
        required
        pattern=".*\\S.*"
        maxlength="40"
        autocomplete="off"
        placeholder=${texts.bagNameExample}
        .value=${live(row.name)}
        @input=${rename}
    /></label>
    ${hasBag(sheet, row.name) && !isRunning('enter') ? html`<small class="hot">${texts.hasBag}</small>` : nothing}
    <ul class="list">
      ${items.map(item => itemRow(round, item, row.counts[item.sku] ?? 0))}
    </ul>
    <p class="wrong" role="alert">${error ? html`${icon('warn')}${error}` : nothing}</p>
    <button class="go big end" ?disabled=${!chosen.length || isRunning('enter')}>
      <span class="grow">${isRunning('enter') ? commonTexts.sending : texts.enter}</span
      >${chosen[0] ? formatMoney({ ...chosen[0].price, amount }) : nothing}
    </button>
  </form>`;
}

/**
 * @param {Round} round
 * @param {Row[]} known
 */
function knownRows(round, known) {
  const reopen = (/** @type {Row} */ row) =>
    draftOf(round, draft => {
      draft.known = draft.known.filter(({ key }) => key !== row.key);
      Object.assign(draft, { rows: [row, ...draft.rows.filter(({ text }) => text)] });
      scrollTo(0, 0);
    });
  return known.length
    ? html`<details>
        <summary>${texts.known(known.length)}</summary>
        <ul class="card list">
          ${known.map(row => html`<li><span class="grow">${row.text}</span><button @click=${() => reopen(row)}>${texts.enterAnyway}</button></li>`)}
        </ul>
      </details>`
    : nothing;
}

/**
 * @param {Round} round
 * @param {Sheet} sheet
 */
export function enterView(round, sheet) {
  const items = itemsOf(round, cachedResource(itemsPath(round)));
  const { rows, known } = draftOf(round);
  const paste = html`<form
    class="card"
    @submit=${(/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
      readList(round, items, formValuesOf(event).list ?? '');
      event.target.reset();
      scrollTo(0, 0);
    }}
  >
    <label class="field"
      >${texts.paste}<small>${texts.pasteHint}</small><textarea name="list" rows="3" required></textarea>
    </label>
    <button ?disabled=${!items.length}>${texts.readList}</button>
  </form>`;
  return html`<p class="soft" role="status">${lastEntered || (rows[0].text ? nothing : texts.paidInPerson)}</p>
    ${
      !canJoin(round)
        ? html`<p class="note hot">${icon('warn')}<span>${texts.takesNoOrders(stateText(round))}</span></p>`
        : html`${rows[0].text ? nothing : paste}${items.length ? rowForm(round, sheet, items) : html`<p class="ghost"></p>`}${knownRows(round, known)}${rows[0].text ? paste : nothing}`
    }`;
}
