/// The store's past orders, by day or by number.
import { dialogView } from '../../shared/forms.js';
import { itemPicture } from '../../shared/goods.js';
import { addDays, commonTexts, formatDay, formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { cachedResource, startPolling } from '../../shared/polling.js';
import { html, icon, live, nothing, redraw } from '../../shared/render.js';
import { today } from '../../shared/statement/range.js';
import { loadStyles } from '../../shared/styles.js';
import { dataTable, formatCount, noValue, totalsCard } from '../../shared/table/table.js';
import { pieces } from '../offers.js';
import { lineName } from '../store-state.js';
import { texts as storeTexts } from '../texts.js';
import { detailsCard, numberOf, resultChip } from './details.js';
import { historyOf, ledgerLineOf, missedIn, orderEntry, searchedDays, totalsOf, watchLedger } from './entries.js';
import { texts } from './texts.js';

await loadStyles(new URL('../panes.css', import.meta.url));

/** @typedef {import('./entries.js').Entry} Entry */
/** @typedef {import('../../shared/statement/range.js').Range} Range */

const PICTURES = 3;

const view = { search: '', period: 'today', day: '', result: '' };

/** @param {keyof typeof view} name */
const update = name => (/** @type {Event & {target: HTMLInputElement}} */ event) => {
  view[name] = event.target.value;
  // The chosen order may not be in the new list.
  history.replaceState(null, '', '#/history');
  redraw();
};

/** @returns {Range} */
function chosenDays() {
  const { period, day } = view;
  // A date field reports years such as 0002 while the user types.
  const to =
    period === 'yesterday' ? addDays(today(), -1) : period === 'day' && day >= '2000' && day < today() ? day : today();
  return { from: addDays(to, period === 'week' ? -6 : period === 'month' ? -29 : 0), to };
}

/**
 * @param {'period' | 'result'} name
 * @param {Record<string, string>} options
 * @param {boolean} [isDisabled]
 */
const select = (name, options, isDisabled = false) =>
  html`<select aria-label=${texts[name]} ?disabled=${isDisabled} @change=${update(name)}>
    ${Object.entries(options).map(([value, text]) => html`<option value=${value} .selected=${value === view[name]}>${text}</option>`)}
  </select>`;

/** @param {Range} range */
function totals(range) {
  const statement = totalsOf(range).value;
  const missed = missedIn(range).value;
  const sum = (/** @type {string} */ code) =>
    statement && formatMoney({ amount: Math.abs(statement.totals.amounts[code] ?? 0), currency: statement.currency });
  return totalsCard([
    { label: texts.orders, value: statement && formatCount(statement.totals.orders) },
    { label: texts.sales, value: sum('goods') },
    { label: texts.results.refunded, value: sum('refund') },
    { label: texts.filters.missed, value: missed && formatCount(missed.length) },
  ]);
}

/** @type {import('../../shared/table/table.js').Column<Entry>[]} */
const COLUMNS = [
  { label: texts.order, cell: numberOf },
  {
    label: texts.time,
    cell: ({ at }) =>
      html`${formatTime(at)}${localDate(at) === today() ? nothing : html`<small>${formatDay(localDate(at))}</small>`}`,
  },
  {
    label: texts.items,
    cell: ({ goods }) =>
      html`<span class="row"
        ><span class="pics">${goods.slice(0, PICTURES).map(good => itemPicture(good))}</span
        ><span
          ><span class="cut">${goods.map(lineName).join(commonTexts.comma)}</span
          ><small>${commonTexts.pieces(pieces(goods))}</small></span
        ></span
      >`,
  },
  { label: texts.result, cell: resultChip },
  {
    label: texts.youGet,
    isNumber: true,
    cell({ id }) {
      const earned = ledgerLineOf(id)?.earned;
      return earned ? html`<b>${formatMoney(earned)}</b>` : noValue;
    },
  },
];

/**
 * Loads an order that the URL names but the list lacks, as after a reload.
 * @param {string} id
 */
function unlistedEntry(id) {
  /** @type {import('../../types.js').Order | undefined} */
  const order = /^[\w-]+$/.test(id) ? cachedResource(`/v1/orders/${id}`) : undefined;
  if (order) watchLedger([order]);
  return order && orderEntry(order);
}

startPolling();

/**
 * @param {string} id the chosen entry; empty shows the first beside the list
 * @param {unknown} tabs the links to the other views of orders
 */
export function historyPage(id, tabs) {
  const typed = view.search.normalize('NFKC').replace(/[#号\s]/g, '');
  const number = /^0*([1-9]\d{0,5})$/.exec(typed)?.[1] ?? '';
  const range = number ? searchedDays() : chosenDays();
  const { entries, sources, more } =
    typed && !number ? { entries: [], sources: [], more: undefined } : historyOf(range, view.result, number);
  const failed = sources.filter(source => source.error);
  const chosen = id && entries ? (entries.find(entry => entry.id === id) ?? unlistedEntry(id)) : undefined;
  const shown = id ? chosen : entries?.[0];
  return html`<main class="paned history">
      <div class="row wrap">
        ${tabs}
        <label class="find"
          >${icon('search')}<input
            type="search"
            inputmode="numeric"
            maxlength="10"
            aria-label=${texts.search}
            placeholder=${texts.search}
            .value=${live(view.search)}
            @input=${update('search')}
        /></label>
        ${select('period', texts.periods, Boolean(typed))}
        ${
          view.period === 'day' && !typed
            ? html`<input
                type="date"
                aria-label=${texts.day}
                max=${today()}
                value=${view.day || today()}
                @change=${update('day')}
              />`
            : nothing
        }
        ${select('result', texts.filters)}
      </div>
      <div class="panes">
        <div class="stack">
          ${typed ? html`<p class="soft">${number ? texts.searchesYear : texts.notANumber}</p>` : totals(range)}
          ${dataTable({
            label: storeTexts.views.history,
            isPlain: true,
            source: { error: failed[0]?.error, reload: () => failed.map(source => source.reload()) },
            rows: entries,
            key: entry => entry.id,
            href: entry => `#/history/${entry.id}`,
            rowClass: entry => (entry.id === shown?.id ? 'picked' : ''),
            columns: COLUMNS,
            empty: { icon: 'bag', text: texts.none, hint: typed ? '' : texts.noneHint },
          })}
          ${more}
        </div>
        ${detailsCard(shown, Boolean(chosen), () => Promise.all([...sources, totalsOf(range)].map(source => source.reload())))}
      </div>
    </main>
    ${dialogView()}`;
}
