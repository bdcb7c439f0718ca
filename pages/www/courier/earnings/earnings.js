/// The courier's earnings: today's pay and trips, the cash to hand in, and the statement of earlier days.
import { requestJson } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { startPolling, cachedResource } from '../../shared/polling.js';
import { nameOf } from '../../shared/names.js';
import { linesPart, statementOf } from '../../shared/statement/lines.js';
import { card, loadingNote, LONG_CACHE_MS } from '../../shared/statement/parts.js';
import { daysCard } from '../../shared/statement/plot.js';
import { rangeOf } from '../../shared/statement/range.js';
import { accountOf, amountDue, statementView } from '../../shared/statement/statement.js';
import { texts as statementTexts } from '../../shared/statement/texts.js';
import { formatMoney, commonTexts } from '../../shared/i18n.js';
import { trip } from '../trip-state.js';
import { texts as courierTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/statement/types.js').Statement} Statement */

const ACCOUNT = `/v1/accounts/courier:${trip.id}`;
const TEXTS = { count: texts.trips, lines: texts.trips, noLines: texts.noTrips, noLinesYet: texts.noTripsYet };

/**
 * @param {import('../../types.js').Delivery} delivery
 * @returns {string | undefined}
 */
const storeName = ({ storeId, pickup }) =>
  trip.stores[storeId]?.name ??
  cachedResource(`/v1/stores?lat=${pickup.lat}&lng=${pickup.lng}&radiusMetres=100`, LONG_CACHE_MS)
    ?.items.filter((/** @type {{id: string}} */ store) => store.id === storeId)
    .map(nameOf)[0];

/**
 * Describes a statement line, showing the courier's pay separately from the money collected.
 * @param {import('../../shared/statement/types.js').Line} line
 * @returns {import('../../shared/statement/lines.js').Description}
 */
function describe(line) {
  /** @type {import('../../types.js').Delivery | undefined} */
  const delivery = line.orderId
    ? cachedResource(`/v1/deliveries?orderId=${line.orderId}`, LONG_CACHE_MS)?.items[0]
    : undefined;
  const collected = -(line.amounts.payment_held ?? 0);
  return {
    title: delivery && storeName(delivery),
    amount: line.net.amount + collected,
    note: [
      delivery?.rideMetres && courierTexts.distance(delivery.rideMetres),
      collected > 0 && texts.collected(formatMoney({ ...line.net, amount: collected })),
    ]
      .filter(Boolean)
      .join(' · '),
  };
}

/** @param {import('../../shared/statement/types.js').Account} account */
const cashCard = ({ cashHeld, settlesWith }) =>
  cashHeld && cashHeld.amount > 0
    ? html`<section class="card warn" aria-label=${statementTexts.cashHeld}>
        <div class="row wrap">
          <h2 class="grow">${statementTexts.cashHeld}<small>${texts.notPay}</small></h2>
          <b class="cost hot">${formatMoney(cashHeld)}</b>
        </div>
        <small>${settlesWith === 'city' ? texts.handToCity : texts.handToFleet}</small>
      </section>`
    : nothing;

function todayPage() {
  const account = accountOf(ACCOUNT);
  const trips = statementOf(ACCOUNT, rangeOf('today'));
  const week = statementOf(ACCOUNT, rangeOf('week')).source;
  /** @type {Statement | null} */
  const today = trips.source.value;
  return html`<main>
    ${loadingNote(account, trips.source, week)}${
      today && account.value && week.value
        ? html` <section class="card banner">
              <p>${texts.today(today.totals.orders)}</p>
              <b class="cost huge">${formatMoney(today.totals.earned)}</b>
              <small
                >${texts.week(formatMoney(week.value.totals.earned))} · ${amountDue(account.value).join(' ')}</small
              >
            </section>
            ${cashCard(account.value)}
            ${week.value.days.length ? daysCard(week.value, totals => totals.earned.amount, texts.thisWeek) : nothing}
            ${card(
              texts.todaysTrips,
              linesPart(trips, describe, TEXTS),
              html`<a href="#/earnings/all">${texts.earlier}</a>`,
            )}`
        : nothing
    }
  </main>`;
}

const statement = statementView({
  account: ACCOUNT,
  transfers: `/v1/transfers?party=courier:${trip.id}`,
  name: async () => (await requestJson('GET', `/v1/couriers/${trip.id}`)).name,
  texts: TEXTS,
  describe,
});

startPolling();

export function earningsPage() {
  const isAll = location.hash === '#/earnings/all';
  return html`<header class="bar">
      <a class="button plain square" href=${isAll ? '#/earnings' : '#/'} aria-label=${commonTexts.back}
        >${icon('back')}</a
      >
      <h1>${isAll ? texts.earlier : texts.title}</h1>
      ${helpLink()}
    </header>
    ${isAll ? statement() : todayPage()}`;
}
