/// All rounds of one day: what to pack in all and for each place, on paper with a page for each.
import { requestJson } from '../../shared/api.js';
import { dialogView } from '../../shared/forms.js';
import { addDays, formatDay, startOfDay } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { placeText, stateText, titleOf, windowText } from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { byName } from '../points/list.js';
import { ensureItemsLoaded, storeState } from '../store-state.js';
import { openRoundForm } from './form.js';
import { allReadyButton, tables, totalsCard } from './sheet.js';
import { texts } from './texts.js';

/** @typedef {[import('../../types.js').Round, import('../../types.js').RoundSheet]} Packed */

/** @param {string} day */
const startOf = day => new Date(startOfDay(day)).toISOString();

const days = polledByKey(async day => {
  /** @type {Packed[0][]} */
  const rounds = await fetchAll(
    `/v1/rounds?kind=any&storeId=${storeState.id}&from=${startOf(day)}&until=${startOf(addDays(day, 1))}`,
  );
  /** @type {Packed[]} */
  const packed = [];
  for (const round of rounds.sort((one, other) => byName(placeText(one), placeText(other))))
    packed.push([round, await requestJson('GET', `/v1/rounds/${round.roundId}/sheet`)]);
  return packed;
}, 30);

/** @param {Packed[]} packed */
function totalsOf(packed) {
  /** @type {Map<string, Packed[1]['totals'][number]>} */
  const totals = new Map();
  for (const line of packed.flatMap(([, sheet]) => sheet.totals)) {
    const { quantity = 0, weightGrams = 0 } = totals.get(line.sku) ?? {};
    totals.set(line.sku, {
      ...line,
      quantity: quantity + line.quantity,
      weightGrams: weightGrams + (line.weightGrams ?? 0),
    });
  }
  return [...totals.values()];
}

/** @param {Packed} packed */
const placeRow = ([round, { bags }]) =>
  html`<li>
    <a class="grow row quiet" href="#/rounds/${round.roundId}"
      ><span class="grow"><b>${placeText(round)}</b><small>${titleOf(round)} · ${stateText(round)}</small></span
      ><b>${texts.bagCount(bags.length)}</b>${icon('go', 'faint on-screen')}</a
    >
  </li>`;

/** @param {Packed} packed */
const paperPage = ([round, sheet]) =>
  html`<div class="on-paper">
    <h2>${placeText(round)}<small>${titleOf(round)} · ${windowText(round)}</small></h2>
    ${tables(sheet, placeText(round))}
  </div>`;

/**
 * @param {Packed[]} packed
 * @param {() => Promise<unknown>} reload
 */
function content(packed, reload) {
  const filled = packed.filter(([, sheet]) => sheet.bags.length);
  const rounds = packed
    .map(([round]) => round)
    .filter(round => round.pickupPointId && !round.kind && round.reason !== 'round_cancelled');
  const isOneOffer = rounds.length && rounds.every(({ title }) => title === rounds[0]?.title);
  return html`<div class="row wrap on-screen">
      ${allReadyButton(packed, reload)}
      ${filled.length ? html`<button @click=${() => globalThis.print()}>${texts.printAll}</button>` : nothing}
      ${isOneOffer ? html`<button @click=${() => openRoundForm(...rounds)}>${icon('again')}${texts.again}</button>` : nothing}
    </div>
    ${filled.length ? totalsCard(totalsOf(filled)) : html`<p class="card soft">${texts.noOrders}</p>`}
    ${
      packed.length
        ? html`<ul class="card list">
            ${packed.map(placeRow)}
          </ul>`
        : nothing
    }${filled.map(paperPage)}`;
}

/** @param {string} day */
export function dayPage(day) {
  ensureItemsLoaded();
  const source = days(day);
  return html`<main class="narrow packing">
      <h2>${texts.ofDay(formatDay(day))}</h2>
      ${loadingNote(source)}${source.value ? content(source.value, source.reload) : nothing}
    </main>
    ${dialogView()}`;
}
