/// The records of couriers, facilities, recycling points and organisations, and the cards that records share.
import { copyableText } from '../../shared/copy.js';
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { commonTexts, formatLongDay, formatMoney, localDate } from '../../shared/i18n.js';
import { lazyView, linePlaceholder } from '../../shared/lazy.js';
import { pageOf } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { formatPhone } from '../../shared/phone.js';
import { cachedResource, polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { dataTable, stateChip, totalsCard } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { timeText } from '../figures.js';
import { actsAs, allCouriers, organisationName, recordLink, storeNameOf, stores } from '../lists.js';
import { memoized } from '../parts.js';
import { callButton, factList, recordMap, titledCard } from './layout.js';
import { activeChip, courierChip, pointChip, storeChip } from './states.js';
import { texts } from './texts.js';

/** @typedef {import('./record.js').Overview} Overview */

const tablePlaceholder = () => html`<div class="card latest">${linePlaceholder()}</div>`;
const orders = lazyView(() => import('../orders/table.js'), tablePlaceholder);
const bookings = lazyView(() => import('../sharing/bookings.js'), tablePlaceholder);
const people = lazyView(() => import('../people.js'), linePlaceholder);
const staff = lazyView(() => import('../sharing/logins.js'), linePlaceholder);
const platform = lazyView(() => import('../payees/platform.js'), linePlaceholder);
const merchants = lazyView(() => import('../payees/merchants.js'), linePlaceholder);
const chain = lazyView(() => import('../stores/chain.js'), linePlaceholder);

const bins = lazyView(() => import('../recycling/bins/point-bins.js'), tablePlaceholder);

const ROWS = 10;

/** @type {(courierId: string) => import('../../shared/polling.js').Polled<import('../../types.js').Delivery[]>} */
const deliveriesOf = polledByKey(
  async id => (await requestJson('GET', pageOf(`/v1/deliveries?courierId=${id}`, ROWS))).items,
  15,
);

/**
 * @param {string} query the filter of `GET /v1/orders`
 * @param {string} allLink
 */
export const latestOrders = (query, allLink) => orders(m => m.latestOrders(query, allLink));

/**
 * @param {string} party
 * @param {import('../../types.js').Role} role
 */
export const logins = (party, role) => people(m => m.loginsCard(party, role));

const placeContent = memoized(
  (
    /** @type {number} */ lat,
    /** @type {number} */ lng,
    /** @type {import('../../shared/map/map-pins.js').Pin} */ pin,
  ) => ({
    spots: [{ at: { lat, lng }, pin }],
    fit: [{ lat, lng }],
    closest: 16,
  }),
);

/**
 * @param {import('../../shared/map/map.js').Point | undefined} point
 * @param {import('../../shared/map/map-pins.js').Pin} pin
 */
export const placeMap = (point, pin) =>
  point ? recordMap(texts.onTheMap, placeContent(point.lat, point.lng, pin)) : nothing;

/** @param {string} [at] */
const since = at => at && texts.since(formatLongDay(localDate(at)));

/**
 * What the city pays a party next, or what the party owes.
 * @param {import('../../types.js').Money | undefined} payable
 * @param {string} href
 */
export const payoutFigure = (payable, href) => ({
  label: payable && payable.amount < 0 ? texts.balanceDue : texts.nextPayout,
  value: payable && formatMoney({ ...payable, amount: Math.abs(payable.amount) }),
  href,
});

/** @param {string} party */
function accountCard(party) {
  const account = cachedResource(`/v1/accounts/${party}`);
  const href = viewLink({ view: 'accounts', party }, {});
  return totalsCard([
    payoutFigure(account?.payable, href),
    { label: texts.cashHeld, value: account && formatMoney(account.cashHeld), href },
  ]);
}

/** @param {string} courierId */
const deliveriesTable = courierId =>
  dataTable({
    label: texts.latestDeliveries,
    title: texts.latestDeliveries,
    isPlain: true,
    source: deliveriesOf(courierId),
    rows: deliveriesOf(courierId).value,
    key: row => row.deliveryId,
    href: row => recordLink('orders', row.orderId),
    empty: { icon: 'scooter', text: texts.noneYet },
    columns: [
      { label: texts.order, cell: row => (row.number ? `#${row.number}` : texts.order) },
      { label: texts.store, cell: storeNameOf },
      {
        label: texts.state,
        cell: ({ state }) =>
          state === 'delivered' || state === 'returned' || state === 'cancelled'
            ? stateChip(texts.deliveryEnds[state], 'off')
            : stateChip(texts.deliveryRuns),
      },
      { label: texts.updated, cell: row => timeText(row.changedAt) },
    ],
  });

/**
 * @param {string} courierId
 * @param {import('./record.js').Opened['write']} write
 */
const endShift = (courierId, write) =>
  openFormDialog({
    title: texts.endShift,
    text: () => html`<p>${texts.endShiftMeans}</p>`,
    button: texts.endShift,
    successText: commonTexts.saved,
    run: () => write(() => requestWithRetry('POST', `/v1/couriers/${courierId}/shift/end`)),
  });

/**
 * @param {import('../../types.js').Courier} courier
 * @param {import('./record.js').Opened['write']} write
 * @returns {Overview}
 */
const courierOverview = (courier, write) => ({
  chip: courierChip(courier),
  subtitle: since(courier.registeredAt),
  actions: html`${callButton(courier.phone, courier.name)}${courier.onShift ? html`<button @click=${() => endShift(courier.courierId, write)}>${texts.endShift}</button>` : nothing}`,
  main: html`${accountCard(`courier:${courier.courierId}`)}${deliveriesTable(courier.courierId)}`,
  side: html`${placeMap(courier.position?.point, 'courier')}${titledCard(
    texts.details,
    factList([
      [
        texts.fleet,
        courier.fleetId &&
          html`<a href=${recordLink('fleets', courier.fleetId)}
            >${organisationName(courier.fleetId) || texts.fleet}</a
          >`,
      ],
      [texts.phone, courier.phone && formatPhone(courier.phone)],
      [texts.bagsAtOnce, courier.capacity],
      [texts.onShift, courier.onShift && courier.shiftStartedAt && texts.sinceTime(timeText(courier.shiftStartedAt))],
    ]),
  )}${logins(`courier:${courier.courierId}`, 'courier')}`,
});

/**
 * @param {import('../../types.js').RecyclingPoint} point
 * @param {import('./record.js').Opened['write']} write
 * @returns {Overview}
 */
const pointOverview = (point, write) => ({
  chip: pointChip(point),
  subtitle: since(point.registeredAt),
  actions: html`<a class="button" href=${viewLink({ view: 'recycling', section: 'devices', id: point.pointId }, {})}
    >${texts.pages.devices}</a
  >`,
  main: bins(module => module.pointBins(point, write)),
  side: html`${placeMap(point.place, 'bin')}${
    point.residentsOnly
      ? html`<section class="card">
          <h2>${texts.residentsOnly}</h2>
          ${copyableText(texts.linkForResidents, `${location.origin}/resident/away/#/point/${point.pointId}`)}
        </section>`
      : nothing
  }`,
});

/**
 * @param {import('../../types.js').Facility} facility
 * @returns {Overview}
 */
const facilityOverview = ({ facilityId, retired, address, location, zone, createdAt }) => ({
  chip: activeChip(Boolean(retired)),
  subtitle: [address, since(createdAt)].filter(Boolean).join(' · '),
  actions: html`<a class="button" href="/keeper/?house=${facilityId}#/things">${icon('key')}${texts.facilitySetup}</a>`,
  main: html`${bookings(m => m.todaysBookings(facilityId))}${merchants(m => m.facilityMerchantsCard(facilityId))}`,
  side: html`${placeMap(location, 'house')}${titledCard(
    texts.details,
    factList([
      [texts.timeZone, zone],
      [
        texts.sections.money,
        html`<a href=${viewLink({ view: 'accounts', party: `facility:${facilityId}` }, {})}>${texts.statement}</a>`,
      ],
    ]),
  )}${staff(m => m.facilityLogins(facilityId))}`,
});

/**
 * The first of an organisation's stores or couriers, with a link to all.
 * @template {{name: string}} T
 * @param {'stores' | 'couriers'} view
 * @param {Record<string, string>} filter
 * @param {import('../../shared/polling.js').Polled<T[]>} source
 * @param {{isOwn: (row: T) => boolean, key: (row: T) => string, chip: (row: T) => unknown}} how
 */
function membersTable(view, filter, source, { isOwn, key, chip }) {
  const rows = source.value?.filter(isOwn);
  return dataTable({
    label: texts.sections[view],
    title: texts.sections[view],
    aside: rows?.length ? html`<a href=${viewLink({ view, ...filter }, {})}>${texts.seeAll(rows.length)}</a>` : nothing,
    isPlain: true,
    source,
    rows: rows?.slice(0, ROWS),
    key,
    href: row => recordLink(view, key(row)),
    empty: { icon: view === 'stores' ? 'shop' : 'scooter', text: texts.noneYet },
    columns: [
      { label: texts.name, cell: nameOf },
      { label: texts.state, cell: chip },
    ],
  });
}

/**
 * @param {string} id
 * @param {import('../lists.js').Organisation['kind']} kind
 */
function organisationMain(id, kind) {
  const party = `${kind}:${id}`;
  if (kind === 'chain')
    return html`${membersTable('stores', { chain: id }, stores(), {
        isOwn: row => row.chainId === id,
        key: row => row.id,
        chip: storeChip,
      })}<a class="button" href="/store/?chain=${id}">${texts.allBranches}</a>`;
  if (kind === 'platform')
    return html`${accountCard(party)}${latestOrders(`platformId=${id}`, viewLink({ view: 'orders', platform: id, day: 'all' }, {}))}`;
  return html`${accountCard(party)}${membersTable('couriers', { fleet: id }, allCouriers(), {
    isOwn: row => row.fleetId === id,
    key: row => row.courierId,
    chip: courierChip,
  })}`;
}

/** @param {import('../lists.js').Organisation} organisation */
const kindsOf = organisation =>
  /** @type {const} */ (['platform', 'chain', 'fleet']).filter(kind => actsAs(organisation, kind));

/**
 * @param {import('../lists.js').Organisation} organisation
 * @returns {Overview}
 */
const organisationOverview = organisation => ({
  chip: activeChip(Boolean(organisation.retiredAt)),
  subtitle: [...kindsOf(organisation).map(kind => texts.organisations[kind]), since(organisation.createdAt)]
    .filter(Boolean)
    .join(' · '),
  main: html`${kindsOf(organisation).map(kind => organisationMain(organisation.id, kind))}`,
  side: html`${kindsOf(organisation).map(kind => logins(`${kind}:${organisation.id}`, kind))}
  ${actsAs(organisation, 'chain') ? chain(m => m.trustCard(organisation.id)) : nothing}
  ${actsAs(organisation, 'platform') ? platform(m => m.platformTermsCards(organisation.id)) : nothing}`,
});

export const OVERVIEWS = {
  couriers: courierOverview,
  points: pointOverview,
  facilities: facilityOverview,
  organisations: organisationOverview,
};
