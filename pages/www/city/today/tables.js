/// A day's figures by hour, by district and by store. A district is a circle.
import { requestJson } from '../../shared/api.js';
import { viewLink, urlState } from '../../shared/url-state.js';
import { distance } from '../../shared/distance.js';
import { html, nothing } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { localizedName } from '../../shared/rules.js';
import { card, loadingNote, shortId } from '../../shared/statement/parts.js';
import { plot } from '../../shared/statement/plot.js';
import { dataTable } from '../../shared/table/table.js';
import { formatMoney, localTime } from '../../shared/i18n.js';
import { averageTime, punctuality, today } from '../figures.js';
import { storeNameOf } from '../lists.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/statement/types.js').Overview} Overview */
/**
 * @typedef {Pick<import('../../shared/statement/types.js').Figures, 'placed' | 'delivered' | 'onTime' | 'timed' | 'deliverySeconds' | 'paid'>} Figures
 */
/** @typedef {import('../../types.js').Circle} Circle */

const ROWS = 8;
const METRES_A_MINUTE = 80;
/** The chart always shows these hours, and others if they have orders. */
const [FIRST_HOUR, LAST_HOUR] = [6, 21];

/** @type {() => import('../../shared/polling.js').Polled<Circle[]>} */
const circles = polled(async () => (await requestJson('GET', '/v1/circles')).items, 600);

/**
 * @param {Figures} a
 * @param {Figures} b
 * @returns {Figures}
 */
const sum = (a, b) => ({
  placed: a.placed + b.placed,
  delivered: a.delivered + b.delivered,
  onTime: a.onTime + b.onTime,
  timed: a.timed + b.timed,
  deliverySeconds: a.deliverySeconds + b.deliverySeconds,
  paid: { ...a.paid, amount: a.paid.amount + b.paid.amount },
});

/**
 * Returns the nearest circle that contains the point. Circles overlap, and an order must count only once.
 * @param {Circle[]} all
 * @param {Circle['point']} point
 */
const circleAt = (all, point) =>
  all
    .filter(circle => distance(circle.point, point) <= circle.minutes * METRES_A_MINUTE)
    .sort((a, b) => distance(a.point, point) - distance(b.point, point))[0];

/**
 * @param {string} name the value of the URL parameter `all` that expands this table
 * @param {string} title
 * @param {string} heading
 * @param {{name: string, href: string, figures: Figures}[]} rows
 */
function tableCard(name, title, heading, rows) {
  const shown = urlState().all === name ? rows : rows.slice(0, ROWS);
  return dataTable({
    label: title,
    title,
    aside:
      shown.length < rows.length ? html`<a href=${viewLink({ all: name })}>${texts.showAll(rows.length)}</a>` : nothing,
    isPlain: true,
    rows: shown,
    key: row => row.href,
    href: row => row.href,
    columns: [
      { label: heading, cell: row => html`<span class="cut">${row.name}</span>` },
      { label: texts.orders, isNumber: true, cell: row => row.figures.placed },
      { label: texts.onTime, isNumber: true, cell: row => punctuality(row.figures) },
      { label: texts.average, isNumber: true, cell: row => averageTime(row.figures) },
      { label: texts.paid, isNumber: true, cell: row => formatMoney(row.figures.paid) },
    ],
  });
}

/** @param {Overview} overview */
function districtsCard({ areas }) {
  const all = circles().value;
  if (!all) return card(texts.byDistrict, loadingNote(circles()));
  if (!all.length) return card(texts.byDistrict, html`<p class="soft">${texts.noDistricts}</p>`);
  /** @type {Map<Circle | undefined, Figures>} */
  const sums = new Map();
  for (const { point, figures } of areas) {
    const circle = circleAt(all, point);
    const before = sums.get(circle);
    sums.set(circle, before ? sum(before, figures) : figures);
  }
  const rows = [...sums].map(([circle, figures]) => ({
    name: circle ? localizedName(circle.name) : texts.elsewhere,
    href: circle ? `/circle/?id=${circle.circleId}` : viewLink({ view: 'circles' }, {}),
    figures,
  }));
  return rows.length
    ? tableCard(
        'districts',
        texts.byDistrict,
        texts.district,
        rows.sort((a, b) => b.figures.placed - a.figures.placed),
      )
    : nothing;
}

/** @param {Overview} overview */
const storesCard = ({ stores, day }) =>
  stores.length
    ? tableCard(
        'stores',
        texts.byStore,
        texts.store,
        stores.map(({ storeId, storeName, figures }) => ({
          name: storeNameOf({ storeId, storeName }) || shortId(storeId),
          href: viewLink({ view: 'orders', store: storeId, day }, {}),
          figures,
        })),
      )
    : nothing;

/**
 * @param {Overview} overview
 * @param {number} at when the figures were loaded
 */
function hoursCard({ day, hours }, at) {
  const busy = hours.filter(each => each.orders || each.weekBefore).map(each => each.hour);
  const shown = hours.filter(
    ({ hour }) => hour >= Math.min(FIRST_HOUR, ...busy) && hour <= Math.max(LAST_HOUR, ...busy),
  );
  const current = day === today() ? Number(localTime(at).slice(0, 2)) : -1;
  return card(
    texts.byHour,
    plot(
      shown.map(({ hour, orders, weekBefore }) => ({
        label: `${hour}:00`,
        value: orders,
        text: String(orders),
        title: `${hour}:00 ${orders}`,
        isNow: hour === current,
        before: weekBefore,
      })),
    ),
    html`<small>${texts.legend}</small>`,
  );
}

/**
 * @param {Overview} overview
 * @param {number} at when the figures were loaded
 */
export const dayCards = (overview, at) =>
  html`${hoursCard(overview, at)}${districtsCard(overview)}${storesCard(overview)}`;
