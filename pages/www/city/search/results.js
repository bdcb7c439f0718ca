/// The results of the console's search: orders, residents, people, and the records whose names match.
import { requestJson } from '../../shared/api.js';
import { commonTexts, errorMessage, formatMoney } from '../../shared/i18n.js';
import { pageOf, pageQuery } from '../../shared/lists.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { viewLink } from '../../shared/url-state.js';
import { itemsOf, pickupChip, windowText } from '../collections/pickup-parts.js';
import { timeText } from '../figures.js';
import { allCouriers, facilities, organisations, recordLink, residentLink, storeNameOf, stores } from '../lists.js';
import { foundOrders, numberIn } from '../orders/find.js';
import { itemCount, numberOf, orderChip } from '../orders/state.js';
import { pointPage } from '../points.js';
import { courierChip, pointChip, storeChip } from '../records/states.js';
import { foundResidents, looksLikeEmail, looksLikePhone } from '../residents/find.js';
import { settledText } from '../settled.js';
import { texts } from './texts.js';

await loadStyles(new URL('results.css', import.meta.url));

/** @typedef {{href: string, title: string, icon?: string, note?: string, chip?: unknown}} Result */
/** @typedef {{title: string, source: {value: unknown, error: unknown}, results: Result[]}} Group */

const MAX_ORDERS = 5;
const MAX_RECORDS = 3;

const settled = settledText();
/** @type {(text: string) => import('../../shared/polling.js').Polled<{items: import('../../types.js').User[]}>} */
const users = polledByKey(
  text => requestJson('GET', pageOf(`/v1/users?q=${encodeURIComponent(text)}`, MAX_RECORDS)),
  60,
);

/**
 * @param {string} text
 * @returns {Group}
 */
function orderGroup(text) {
  const source = foundOrders(text, pageQuery(MAX_ORDERS));
  /** @type {Result[]} */
  const results = (source.value?.items ?? []).slice(0, MAX_ORDERS).map(order => ({
    href: recordLink('orders', order.orderId),
    icon: 'bag',
    title: [numberOf(order), storeNameOf(order)].filter(Boolean).join(' · '),
    note: [timeText(order.placedAt), commonTexts.pieces(itemCount(order)), formatMoney(order.total)].join(' · '),
    chip: orderChip(order),
  }));
  if (results.length > 1)
    results.push({ href: viewLink({ view: 'orders', day: 'all', search: text }, {}), title: texts.allOrders });
  return { title: numberIn(text) ? texts.numberedOrders : texts.sections.orders, source, results };
}

/**
 * @template {{name: string, secondName?: string, address?: string, phone?: string}} T
 * @param {string} text
 * @param {string} title
 * @param {import('../../shared/polling.js').Polled<T[]>} source
 * @param {(record: T) => Omit<Result, 'title'>} describe
 * @returns {Group}
 */
function recordGroup(text, title, source, describe) {
  const words = text.toLowerCase().split(/\s+/);
  const digits = looksLikePhone(text) && text.replace(/\D/g, '');
  const matches = (/** @type {T} */ { name, secondName = '', address = '', phone }) => {
    // A short number is in very many addresses.
    const searched = `${name} ${secondName} ${numberIn(text) ? '' : address}`.toLowerCase();
    return (digits && phone?.includes(digits)) || words.every(word => searched.includes(word));
  };
  const results = (source.value ?? []).filter(matches).slice(0, MAX_RECORDS);
  return {
    title,
    source,
    results: results.map(record => ({ title: nameOf(record), note: addressOf(record), ...describe(record) })),
  };
}

/**
 * @param {string} text
 * @returns {Group}
 */
const peopleGroup = text => ({
  title: texts.sections.people,
  source: users(text),
  results: (users(text).value?.items ?? []).map(({ id, displayName, username }) => ({
    href: recordLink('people', id),
    icon: 'user',
    title: displayName || username,
    // A resident who logs in with codes has a generated user name.
    note: /^resident-[\da-f-]{36}$/.test(username) ? undefined : username,
  })),
});

/**
 * @param {string} text a phone number or an email address
 * @returns {Group}
 */
const residentGroup = text => ({
  title: texts.residents,
  source: foundResidents(text),
  results: (foundResidents(text).value ?? []).map(({ residentId, displayName }) => ({
    href: residentLink(residentId),
    icon: 'user',
    title: displayName || text,
    note: texts.openRecord,
  })),
});

/** @type {(code: string) => import('../../shared/polling.js').Polled<{items: import('../../types.js').Booking[]}>} */
const bookingsByCode = polledByKey(code => requestJson('GET', `/v1/booking-lookups?code=${code}`), 60);

/**
 * The results name nobody, because only opening a resident's record is audit-logged.
 * @param {string} code
 * @returns {Group}
 */
const bookingGroup = code => ({
  title: texts.pages.bookings,
  source: bookingsByCode(code),
  results: (bookingsByCode(code).value?.items ?? []).map(({ residentId, deskCode, facilityId, start }) => ({
    href: residentLink(residentId),
    icon: 'key',
    title: `${deskCode} · ${nameOf(facilities().value?.find(each => each.facilityId === facilityId) ?? { name: '' })}`,
    note: `${timeText(start)} · ${texts.openRecord}`,
  })),
});

/** @type {(text: string) => import('../../shared/polling.js').Polled<{items: import('../../types.js').Pickup[]}>} */
const pickups = polledByKey(text => requestJson('POST', '/v1/pickups/search', { body: { text } }), 60);

/**
 * @param {string} text
 * @returns {Group}
 */
const pickupGroup = text => ({
  title: texts.pages.pickups,
  source: pickups(text),
  results: (pickups(text).value?.items ?? []).slice(0, MAX_RECORDS).map(pickup => ({
    href: recordLink('pickups', pickup.pickupId),
    icon: 'truck',
    title: [pickup.contact, itemsOf(pickup)].filter(Boolean).join(' · '),
    note: [windowText(pickup.window), pickup.address].filter(Boolean).join(' · '),
    chip: pickupChip(pickup),
  })),
});

/**
 * @param {string} text
 * @returns {Group}
 */
function pointGroup(text) {
  const source = pointPage(`order=name&q=${encodeURIComponent(text.slice(0, 100))}&${pageQuery(MAX_RECORDS)}`);
  const results = (source.value?.items ?? []).map(point => ({
    href: recordLink('points', point.pointId),
    icon: 'again',
    title: nameOf(point),
    chip: pointChip(point),
  }));
  return { title: texts.points, source, results };
}

/** @param {string} text */
const groupsFor = text => [
  orderGroup(text),
  ...(looksLikePhone(text) || looksLikeEmail(text) ? [residentGroup(text)] : []),
  ...(/^[\da-z]{4}$/i.test(text) ? [bookingGroup(text)] : []),
  // A short number is in very many addresses.
  ...(text.length >= 2 && text.length <= 100 && !numberIn(text) ? [pickupGroup(text)] : []),
  recordGroup(text, texts.sections.stores, stores(), row => ({
    href: recordLink('stores', row.id),
    icon: 'shop',
    chip: storeChip(row),
  })),
  recordGroup(text, texts.sections.couriers, allCouriers(), row => ({
    href: recordLink('couriers', row.courierId),
    icon: 'scooter',
    chip: courierChip(row),
  })),
  // A phone number or email address must not get into a URL, and so into access logs.
  ...(numberIn(text) || looksLikeEmail(text) || /^[+\d ().-]+$/.test(text) ? [] : [peopleGroup(text)]),
  recordGroup(text, texts.pages.facilities, facilities(), row => ({
    href: recordLink('facilities', row.facilityId),
    icon: 'key',
  })),
  ...(looksLikePhone(text) || looksLikeEmail(text) ? [] : [pointGroup(text)]),
  recordGroup(text, texts.organisations, organisations(), row => ({
    href: recordLink(`${row.kind}s`, row.id),
    icon: 'city',
  })),
];

/**
 * @param {string} typed
 * @param {number} chosen the index of the result that Enter opens
 * @param {() => void} onOpen
 */
export function resultsPanel(typed, chosen, onOpen) {
  const text = settled(typed);
  // Results of an earlier text are not shown, so that Enter cannot open the wrong order.
  const groups = text === typed ? groupsFor(text) : [];
  const isLoading = (/** @type {Group} */ { source }) => !source.value && !source.error;
  const shown = groups[0] && !isLoading(groups[0]) ? groups.filter(group => group.results.length) : [];
  const all = shown.flatMap(group => group.results);
  const failure = groups.find(group => group.source.error)?.source.error;
  const option = (/** @type {Result} */ result) =>
    html`<a
      class="row"
      role="option"
      tabindex="-1"
      id="found-${all.indexOf(result)}"
      aria-selected=${all[chosen] === result}
      href=${result.href}
      @click=${onOpen}
      >${result.icon ? html`<span class="badge">${icon(result.icon)}</span>` : nothing}<span class="grow"
        ><b>${result.title}</b><small>${result.note}</small></span
      >${result.chip}</a
    >`;
  const status = failure
    ? errorMessage(failure)
    : !groups.length || groups.some(isLoading)
      ? texts.searching
      : all.length
        ? ''
        : texts.nothingFound;
  // The field keeps the focus while a result is clicked.
  const panel = html`<div class="found" @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>
    <div id="found" role="listbox" aria-label=${texts.results} aria-busy=${!all.length}>
      ${shown.map(
        ({ title, results }) =>
          html`<div role="group" aria-label=${title}>
            <p class="soft" aria-hidden="true">${title}</p>
            ${results.map(option)}
          </div>`,
      )}
    </div>
    <p role="status">${status}</p>
    <p class="soft hint">${texts.hint}</p>
  </div>`;
  return { panel, hasResults: chosen < all.length };
}
