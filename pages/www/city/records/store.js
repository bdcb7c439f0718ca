/// A store's record: today's figures, its latest orders and sales, and its details.
import { requestWithRetry, now } from '../../shared/api.js';
import { openFormDialog, isRunning, runAction } from '../../shared/forms.js';
import { formatEnd, unlessToday } from '../../shared/end-time.js';
import { addDays, commonTexts, formatClock, formatLongDay, localDate } from '../../shared/i18n.js';
import { lazyView, linePlaceholder } from '../../shared/lazy.js';
import { pageOf } from '../../shared/lists.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { formatPhone } from '../../shared/phone.js';
import { cachedResource } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { formatCount, totalsCard } from '../../shared/table/table.js';
import { urlState, viewLink } from '../../shared/url-state.js';
import { averageTime, punctuality, today } from '../figures.js';
import { awaitsDecision } from '../kinds.js';
import { organisationName, overviewOf, recordLink } from '../lists.js';
import { callButton, factList, titledCard } from './layout.js';
import { latestOrders, logins, payoutFigure, placeMap } from './overviews.js';
import { storeChip } from './states.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Store} Store */
/** @typedef {import('./record.js').Opened} Opened */

const cards = lazyView(() => import('../stores/store.js'), linePlaceholder);
const standing = lazyView(() => import('../stores/standing/standing.js'), linePlaceholder);
const machine = lazyView(() => import('../stores/machine.js'), linePlaceholder);
const merchants = lazyView(() => import('../payees/merchants.js'), linePlaceholder);
const plots = lazyView(
  () => import('../../shared/statement/plot.js'),
  () => /** @type {unknown} */ (''),
);

const PAUSE_MINUTES = [15, 30, 60, 0];
const CHART_DAYS = 7;

/** @param {string} id */
const partyOf = id => `store:${id}`;

/** @param {Opened} opened */
function pauseButton({ record: { id, availability, confirmed }, write }) {
  /** @param {object} next */
  const change = next => write(() => requestWithRetry('PUT', `/v1/stores/${id}/availability`, next));
  if (confirmed === false || availability.standing) return nothing;
  if (availability.state === 'paused' || availability.state === 'closed')
    return html`<button
      ?disabled=${isRunning('resume')}
      @click=${() => runAction('resume', () => change({ state: 'open' }), commonTexts.saved)}
    >
      ${texts.reopen}
    </button>`;
  const pause = () =>
    openFormDialog({
      title: texts.pause,
      text: () => html`<p>${texts.pauseMeans}</p>`,
      fields: [
        {
          name: 'minutes',
          label: texts.howLong,
          kind: 'choice',
          options: PAUSE_MINUTES.map(minutes => [String(minutes), commonTexts.forTime(minutes)]),
        },
      ],
      button: texts.pause,
      successText: commonTexts.saved,
      run: ({ minutes }) =>
        change({
          state: 'paused',
          until: Number(minutes) ? new Date(now() + Number(minutes) * 60_000).toISOString() : undefined,
        }),
    });
  return html`<button @click=${pause}>${texts.pause}</button>`;
}

/**
 * @param {string} id
 * @param {Record<'orders' | 'statement' | 'ratings', string>} links
 */
function figures(id, links) {
  const overview = overviewOf(today()).value;
  const own = overview?.stores.find(store => store.storeId === id)?.figures;
  const account = cachedResource(`/v1/accounts/${partyOf(id)}`);
  const ratings = cachedResource(pageOf(`/v1/ratings?storeId=${id}`, 1));
  return totalsCard([
    {
      label: texts.ordersToday,
      value: overview && formatCount(own?.placed ?? 0),
      note: overview && texts.inProgress(own?.open ?? 0),
      href: links.orders,
    },
    {
      label: texts.onTime,
      value: own && punctuality(own),
      note: own?.timed ? texts.onAverage(averageTime(own)) : '',
      href: `${links.orders}&show=completed`,
    },
    payoutFigure(account?.payable, links.statement),
    {
      label: texts.rating,
      value:
        ratings?.averageStars &&
        texts.outOfFive(ratings.averageStars.toLocaleString(commonTexts.language, { maximumFractionDigits: 1 })),
      note: ratings && texts.ratingCount(ratings.count),
      href: links.ratings,
    },
  ]);
}

/** @param {string} id */
function salesCard(id) {
  const statement = cachedResource(
    pageOf(`/v1/accounts/${partyOf(id)}/statement?from=${addDays(today(), 1 - CHART_DAYS)}&to=${today()}`, 1),
  );
  return statement?.days.length
    ? plots(m => m.daysCard(statement, totals => totals.earned.amount, texts.lastWeek))
    : nothing;
}

/** @param {Store} store */
function hoursText({ hours }) {
  const spans = new Set(
    hours.weekly.map(({ opens, closes }) =>
      opens === closes || `${opens}${closes}` === '00:0024:00'
        ? texts.allHours
        : `${formatClock(opens)}–${formatClock(closes)}`,
    ),
  );
  return spans.size === 1 && new Set(hours.weekly.map(each => each.day)).size === 7
    ? texts.daily([...spans].join(''))
    : texts.seeHours;
}

/** @param {Store} store */
const details = store =>
  titledCard(
    texts.details,
    factList([
      [texts.hours, html`<a href="/store/?store=${store.id}#/hours">${hoursText(store)}</a>`],
      [
        texts.chain,
        store.chainId &&
          html`<a href=${recordLink('chains', store.chainId)}>${organisationName(store.chainId) || texts.chain}</a>`,
      ],
      [texts.packingTime, texts.minutes(Math.round(store.preparationSeconds / 60))],
      [texts.ordersAtOnce, store.loadCap],
      [texts.acceptsOrders, store.autoAccept ? texts.automatically : texts.byHand],
      [texts.phone, store.phone && formatPhone(store.phone)],
    ]),
  );

/**
 * @param {Opened} opened
 * @returns {import('./record.js').Overview}
 */
export function storeOverview(opened) {
  const { match, write } = opened;
  /** @type {Store} */
  const store = opened.record;
  const { id, availability } = store;
  const isPayments = urlState().tab === 'payments';
  const links = {
    orders: viewLink({ view: 'orders', store: id }, {}),
    statement: viewLink({ view: 'accounts', party: partyOf(id) }, {}),
    ratings: `/store/?store=${id}#/ratings`,
  };
  const head = {
    chip: storeChip({
      ...availability,
      availability: availability.state,
      confirmed: store.confirmed,
      waiting: store.proposed?.state === 'waiting',
    }),
    subtitle: [
      store.unattended && texts.machine,
      addressOf(store),
      availability.standingReason,
      availability.until && texts.until(formatEnd(availability.until, unlessToday)),
      store.registeredAt && texts.since(formatLongDay(localDate(store.registeredAt))),
    ]
      .filter(Boolean)
      .join(' · '),
    actions: html`${callButton(store.phone, nameOf(store))}${pauseButton(opened)}`,
    // The review has its own card here.
    ids: [],
    tabs: [
      { label: texts.pages.sharing, href: viewLink({ tab: '' }), isCurrent: !isPayments },
      { label: texts.sections.orders, href: links.orders },
      { label: texts.items, href: `/store/?store=${id}#/stock` },
      { label: texts.statement, href: links.statement },
      { label: texts.ratings, href: links.ratings },
      { label: texts.paymentAccounts, href: viewLink({ tab: 'payments' }), isCurrent: isPayments },
    ],
  };
  if (isPayments) return { ...head, main: merchants(m => m.merchantsCard(id)) };
  return {
    ...head,
    main: html`${awaitsDecision(store) ? cards(m => m.reviewCard(store, match, write)) : nothing} ${figures(id, links)}
    ${store.unattended ? machine(m => m.machineCard(store)) : nothing}
    ${latestOrders(`storeId=${id}`, `${links.orders}&day=all`)} ${salesCard(id)}`,
    side: html`${placeMap(store.point, 'store')}${details(store)}${cards(m => m.storeCards(store, match, write))}
    ${logins(partyOf(id), 'store')}${standing(m => m.standingCard(opened))}`,
  };
}
