/// The list of orders, newest first, with the day's figures.
import { addDays, formatMoney, startOfDay } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { html, nothing } from '../../shared/render.js';
import { dataTable, formatCount, totalsCard, cursorPager, cursorQuery } from '../../shared/table/table.js';
import { topDown } from '../../shared/top-down.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { averageTime, chosenDay, dayField, punctuality } from '../figures.js';
import { organisationOptions, overviewOf, recordLink, stores } from '../lists.js';
import { settledText } from '../settled.js';
import { COLUMNS, orderPages } from './table.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/statement/types.js').Figures} Figures */
/** @typedef {import('../../types.js').Order} Order */

/** @type {Record<string, string[]>} */
const STATES = {
  open: ['placed', 'offered', 'accepted', 'ready'],
  completed: ['completed'],
  failed: ['cancelled', 'unfulfilled', 'returned'],
};

const finder = lazyView(
  () => import('./find.js'),
  () => /** @type {import('./table.js').OrderPage | null} */ (null),
);
const settled = settledText();
/** The table waits for its filters, because a long list of stores adds a search field, which can take another line. */
const tableSection = topDown();

/** @param {Figures} figures */
const failedCount = ({ cancelled, unfulfilled, returned }) => cancelled + unfulfilled + returned;

/** @param {string} day empty for all days */
function filterQuery(day) {
  const { show = '', store, type, platform, resident } = urlState();
  const instant = (/** @type {string} */ date) => day && new Date(startOfDay(date)).toISOString();
  const filters = { storeId: store, fulfilment: type, platformId: platform, residentId: resident };
  const days = day ? { placedFrom: instant(day), placedUntil: instant(addDays(day, 1)) } : {};
  return [viewLink({ ...filters, ...days }, {}).slice(1), ...(STATES[show] ?? []).map(state => `state=${state}`)]
    .filter(Boolean)
    .join('&');
}

/**
 * Applies the filters in the browser, because a search by phone has none.
 * @param {Order} order
 */
function matches(order) {
  const { show = '', store, type, platform } = urlState();
  return (
    (STATES[show]?.includes(order.state) ?? true) &&
    (!store || order.storeId === store) &&
    (!type || order.fulfilment === type) &&
    (!platform || order.platformId === platform)
  );
}

/**
 * @param {Figures | undefined} figures
 * @param {string} day
 */
function totals(figures, day) {
  const overview = overviewOf(day).value;
  const link = (/** @type {string} */ show) => viewLink({ view: 'orders', day, store: urlState().store, show }, {});
  const isCity = overview && !urlState().store;
  return totalsCard([
    {
      label: texts.placedOrders,
      value: figures && formatCount(figures.placed),
      note: isCity ? texts.weekBefore(formatCount(overview.weekBefore.placed)) : '',
      href: link(''),
    },
    {
      label: texts.onTime,
      value: figures && punctuality(figures),
      note: figures?.timed ? texts.onAverage(averageTime(figures)) : '',
      href: link('completed'),
    },
    {
      label: texts.charged,
      value: figures && formatMoney(figures.paid),
      note: isCity ? texts.refundedSum(formatMoney(overview.money.refunded)) : '',
      href: link('completed'),
    },
    {
      label: texts.views.failed,
      value: figures && formatCount(failedCount(figures)),
      note: figures && texts.failures(figures.cancelled, figures.unfulfilled, figures.returned),
      href: link('failed'),
    },
  ]);
}

export function ordersPage() {
  const { day: wanted, search = '', show = '', store, type, platform, resident } = urlState();
  const text = settled(search.trim());
  const day = wanted === 'all' || text ? '' : chosenDay();
  const paging = cursorQuery();
  const filters = filterQuery(day);
  const source = text
    ? finder(m => m.foundOrders(text, paging, filters))
    : orderPages(`${paging}${filters && `&${filters}`}`);
  const overview = overviewOf(chosenDay()).value;
  const figures = store ? overview?.stores.find(each => each.storeId === store)?.figures : overview?.orders;
  // The day's figures can be split by store, but not by the other filters.
  /** @type {Record<string, number>} */
  const counts =
    figures && day && !type && !platform && !resident
      ? { '': figures.placed, open: figures.open, completed: figures.completed, failed: failedCount(figures) }
      : {};
  const rows = source?.value?.items.filter(order => !text || matches(order));
  const pager = cursorPager(source?.value ?? null, counts[show]);
  // The figures and the list are read at different times.
  if (pager.total !== undefined && rows && (!pager.next || pager.total < pager.first + rows.length))
    pager.total = pager.first + rows.length;
  return html`<main>
    <div class="page-actions">
      <a class="button plain" href=${viewLink({ day: day ? 'all' : '', search: day ? search : '', page: '' })}
        >${day ? texts.allDays : texts.sections.today}</a
      >
      ${dayField(day)}
    </div>
    ${wanted === 'all' ? nothing : totals(figures, chosenDay())}
    ${tableSection(() =>
      dataTable({
        label: texts.sections.orders,
        source: source ?? undefined,
        rows,
        pager,
        key: order => order.orderId,
        href: order => recordLink('orders', order.orderId),
        sort: '-placed',
        views: /** @type {const} */ (['', 'open', 'completed', 'failed']).map(name => ({
          name,
          label: texts.views[name || 'all'],
          count: counts[name],
        })),
        search: { label: texts.numberOrPhone },
        filters: [
          {
            name: 'store',
            label: texts.store,
            options: (stores().value ?? [])
              .map(each => /** @type {const} */ ([each.id, nameOf(each)]))
              .sort((a, b) => a[1].localeCompare(b[1], undefined, { numeric: true })),
          },
          { name: 'type', label: texts.type, options: Object.entries(texts.types) },
          { name: 'platform', label: texts.platform, options: organisationOptions('platform') },
        ],
        empty: { icon: 'bag', text: day ? texts.noOrdersThatDay : texts.noOrders },
        columns: COLUMNS,
      }),
    )}
    ${text ? html`<p class="soft">${texts.searchMeans}</p>` : nothing}
  </main>`;
}
