/// The orders that the store holds for later, by day and time slot, with the goods that each day needs.
import { requestWithRetry } from '../../shared/api.js';
import { dialogView, openFormDialog } from '../../shared/forms.js';
import { itemPicture } from '../../shared/goods.js';
import { commonTexts, formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { inLanguage } from '../../shared/names.js';
import { cachedResource, polled, startPolling } from '../../shared/polling.js';
import { html, icon, nothing, redraw } from '../../shared/render.js';
import { LONG_CACHE_MS, loadingNote } from '../../shared/statement/parts.js';
import { weight } from '../../shared/weights.js';
import { pieces } from '../offers.js';
import { itemOf, lineName, storeState } from '../store-state.js';
import { groupsOf, slotsOf, timesOf } from './slots.js';
import { texts as storeTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('./slots.js').ComingOrder} ComingOrder */
/** @typedef {import('./slots.js').Group} Group */

await new Promise(loaded => {
  const href = new URL('coming.css', import.meta.url).pathname;
  document.head.append(
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: loaded, onerror: loaded }),
  );
});
startPolling();

const coming = polled(
  () => /** @type {Promise<ComingOrder[]>} */ (fetchAll(`/v1/stores/${storeState.id}/coming-orders`)),
  15,
);
let chosenDay = '';

/** @param {ComingOrder} order */
const dayOf = order => localDate(order.window.start);

/** @param {Group} orders */
const totalOf = orders =>
  formatMoney({ ...orders[0].storeTotal, amount: orders.reduce((sum, order) => sum + order.storeTotal.amount, 0) });

/** @param {ComingOrder[]} orders */
const namesOf = orders => [...new Set(orders.flatMap(order => order.lines.map(lineName)))].join(commonTexts.comma);

/** @param {ComingOrder} order */
const decline = order =>
  openFormDialog({
    title: `${timesOf(order)} · ${namesOf([order])}`,
    text: () => html`<p>${texts.declineMeans}</p>`,
    fields: [
      { name: 'reason', label: commonTexts.whyNot, kind: 'choice', options: Object.entries(storeTexts.reasons) },
    ],
    button: texts.decline,
    isDestructive: true,
    run: async ({ reason }) => {
      await requestWithRetry('POST', `/v1/stores/${storeState.id}/coming-orders/${order.orderId}/decline`, { reason });
      await coming().reload();
    },
    successText: texts.declined,
  });

/** @param {ComingOrder} order */
const orderRow = order =>
  html`<li>
    <span class="grow"
      ><b>${namesOf([order])}</b
      ><small
        >${[
          texts.fulfilments[order.fulfilment],
          commonTexts.pieces(pieces(order.lines)),
          texts.ringsAt(formatTime(order.offerAt ?? order.window.start)),
        ].join(' · ')}</small
      ></span
    ><b>${formatMoney(order.storeTotal)}</b
    ><button class="plain" @click=${() => decline(order)}>${texts.decline}</button>
  </li>`;

/** @param {ComingOrder} order */
function kindAndPlaceOf({ roundId }) {
  /** @type {import('../../types.js').Round | undefined} */
  const round = cachedResource(`/v1/rounds/${roundId}`, LONG_CACHE_MS);
  return [round?.kind ? round.title : texts.round, inLanguage(round?.place, round?.secondPlace)]
    .filter(Boolean)
    .join(' · ');
}

/** @param {Group} orders */
const roundRow = orders =>
  html`<li>
    <span class="grow"><b>${namesOf(orders)}</b><small>${kindAndPlaceOf(orders[0])}</small></span
    ><a class="button" href="#/rounds/${orders[0].roundId}">${texts.sheet}</a><b>${totalOf(orders)}</b>
  </li>`;

/** @param {Group} orders */
const slot = orders =>
  html`<section class="slot">
    <h2>${timesOf(orders[0])}<small class="line">${texts.orders(orders.length)}</small></h2>
    <ul class="list">
      ${orders[0].roundId ? roundRow(orders) : orders.map(orderRow)}
    </ul>
  </section>`;

/** @param {Group} orders */
function neededCard(orders) {
  /** @type {Map<string, {line: ComingOrder['lines'][number], amount: number}>} */
  const needed = new Map();
  for (const line of orders.flatMap(order => order.lines))
    needed.set(line.sku, { line, amount: (needed.get(line.sku)?.amount ?? 0) + (line.weightGrams ?? line.quantity) });
  return html`<section class="card" aria-labelledby="needed">
    <h2 id="needed">${texts.needed}<small class="line">${texts.orders(orders.length)} · ${totalOf(orders)}</small></h2>
    <ul class="list">
      ${[...needed.values()].map(({ line, amount }) => {
        const format = line.weightGrams ? weight : String;
        return html`<li>
          ${itemPicture(itemOf(line.sku) ?? line)}<span class="grow"
            >${lineName(line)}${line.uncounted ? nothing : html`<small>${texts.inStock(format(line.counted))}</small>`}${
              line.shortage ? html`<small class="hot">${texts.short(format(line.shortage))}</small>` : nothing
            }</span
          ><b class="say">${format(amount)}</b>
        </li>`;
      })}
    </ul>
    <button @click=${() => globalThis.print()}>${texts.print}</button>
    ${orders.some(order => order.roundId) ? html`<a class="button" href="#/rounds/day/${dayOf(orders[0])}">${texts.byPlace}</a>` : nothing}
  </section>`;
}

/**
 * @param {Group[]} days
 * @param {Group} shown
 */
const dayPicker = (days, shown) =>
  html`<fieldset class="coming-days">
    <legend class="sr">${texts.day}</legend>
    ${days.map(
      orders =>
        html`<label class="pick"
          ><input
            type="radio"
            name="day"
            .checked=${orders === shown}
            @change=${() => {
              chosenDay = dayOf(orders[0]);
              redraw();
            }}
          /><span>${formatDay(dayOf(orders[0]))}<small>${texts.orders(orders.length)}</small></span></label
        >`,
    )}
  </fieldset>`;

export function comingPage() {
  const source = coming();
  const orders = source.value ?? [];
  const days = groupsOf(orders, dayOf);
  const shown = days.find(day => dayOf(day[0]) === chosenDay) ?? days[0];
  return html`<main>
      <p class="soft">${texts.explains}</p>
      ${loadingNote(source)}
      ${
        orders.some(order => order.lines.some(line => line.shortage))
          ? html`<p class="note hot">
              ${icon('warn')}<span>${texts.shortage}</span><a href="#/stock">${texts.toItems}</a>
            </p>`
          : nothing
      }
      ${
        shown
          ? html`${dayPicker(days, shown)}
              <div class="coming">
                <div class="card">${slotsOf(shown).map(slot)}</div>
                ${neededCard(shown)}
              </div>`
          : source.value
            ? html`<p class="card soft empty">${texts.none}</p>`
            : nothing
      }
    </main>
    ${dialogView()}`;
}
