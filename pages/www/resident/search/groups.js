/// The search's results for things to borrow, services and recycling.
import { city } from '../../shared/city.js';
import { html, icon, nothing } from '../../shared/render.js';
import { isHomeService, isStall } from '../../shared/features.js';
import { illustration, itemPicture } from '../../shared/goods.js';
import { nameOf } from '../../shared/names.js';
import { placeNameOf, siteOf } from '../../shared/outlet.js';
import { storePage } from '../../shared/store-page.js';
import { formatMoney } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import {
  availabilityLine,
  facilityNameOf,
  findResources,
  isFreeNow,
  pictureOf,
  priceText,
  walkTo,
} from '../borrow/listing/listing.js';
import { cachedGet, loadErrorOf } from '../shared/cache.js';
import { canRecycle } from '../shared/offered.js';
import { userPlace } from '../shared/place.js';
import { outletsByWalk, walkText } from '../shared/walks.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/render.js').Template} Template */
/**
 * @typedef {{
 *   rows?: Template[],
 *   found?: {name?: string, secondName?: string}[],
 *   failure?: unknown,
 *   note?: string,
 *   isApproximate?: boolean,
 *   hasMore?: boolean,
 *   morePath?: string,
 * }} Group it has neither `rows` nor `failure` while loading. `found` has the records behind the rows, and `morePath` is
 *   the page with further results
 */

export const MAX_ROWS = 20;
/** The nearest outlets by straight line, of which those with the shortest walks are shown. */
const OUTLETS_COMPARED = 30;

/**
 * Marks the search text in a name.
 * @param {string} name
 * @param {string} query
 */
function marked(name, query) {
  const at = name.toLowerCase().indexOf(query.toLowerCase());
  const end = at + query.length;
  return at < 0 ? name : html`${name.slice(0, at)}<mark>${name.slice(at, end)}</mark>${name.slice(end)}`;
}

/**
 * @param {string} path
 * @param {Template} picture
 * @param {Template} name
 * @param {Template} details
 * @param {Template} [action]
 */
const row = (path, picture, name, details, action = icon('go')) =>
  html`<li>
    <a class="row" href=${path}
      >${picture}<span class="grow"><b>${name}</b>${details}</span></a
    >${action}
  </li>`;

/**
 * @param {string} query
 * @returns {Group}
 */
export function borrowGroup(query) {
  const { items, failure } = findResources(query);
  const rows = items?.slice(0, MAX_ROWS).map(found => {
    const path = `/resident/borrow/#/thing/${found.resourceId}`;
    const isTool = found.kind === 'items' && !isStall(found) && !isHomeService(found);
    return row(
      path,
      pictureOf(found, 'medium'),
      marked(nameOf(found), query),
      html`${availabilityLine(found)}<small>${priceText(found)} · ${walkTo(found) || facilityNameOf(found)}</small>`,
      html`<a class="button ${isFreeNow(found) ? 'go' : ''}" href=${path}
        >${!isTool ? texts.book : isFreeNow(found) ? texts.borrow : texts.reserve}<span class="sr">
          ${nameOf(found)}</span
        ></a
      >`,
    );
  });
  const hasMore = (items?.length ?? 0) > MAX_ROWS;
  return { rows, found: items, failure, hasMore, morePath: `/resident/borrow/?q=${encodeURIComponent(query)}` };
}

/**
 * @param {string} query
 * @returns {Group}
 */
export function servicesGroup(query) {
  const point = userPlace.point ?? city.centre;
  if (!point) return { rows: [] };
  const path = pageOf(`/v1/outlets?lat=${point.lat}&lng=${point.lng}&q=${encodeURIComponent(query)}`, OUTLETS_COMPARED);
  const outlets = outletsByWalk(cachedGet(path)?.items, point);
  const rows = outlets
    ?.slice(0, MAX_ROWS)
    .map(outlet =>
      row(
        outlet.storeId ? storePage(outlet.storeId) : `/resident/nearby/?q=${encodeURIComponent(nameOf(outlet))}`,
        outlet.categories.includes('repair')
          ? illustration('toolbox', 'red', 'medium')
          : illustration('shopfront', 'pine', 'medium'),
        marked(nameOf(outlet), query),
        html`${
            outlet.isOpen === undefined
              ? nothing
              : html`<span class="avail ${outlet.isOpen ? 'yes' : ''}"
                  >${outlet.isOpen ? texts.open : texts.closed}</span
                >`
          }<small>${walkText(siteOf(outlet).point) || placeNameOf(outlet)}</small>`,
        outlet.phone
          ? html`<a class="button" href="tel:${outlet.phone.replace(/[^\d+]/g, '')}"
              >${icon('call')}${texts.call}<span class="sr"> ${nameOf(outlet)}</span></a
            >`
          : undefined,
      ),
    );
  const morePath = `/resident/nearby/?q=${encodeURIComponent(query)}`;
  return { rows, found: outlets, failure: loadErrorOf(path), hasMore: (outlets?.length ?? 0) > MAX_ROWS, morePath };
}

/**
 * What the resident gets or pays. The two are never netted, because they depend on the item's condition.
 * @param {import('../../types.js').PickupItem} item
 */
function pickupTerms({ terms }) {
  const [credit] = terms.map(each => each.credit).sort((one, other) => other.amount - one.amount);
  const [price] = terms.map(each => each.price).sort((one, other) => one.amount - other.amount);
  return html`<small>${price?.amount ? texts.pickupFrom(formatMoney(price)) : texts.pickup}</small>${
      credit?.amount ? html`<span class="avail gain">${texts.youGet(formatMoney(credit))}</span>` : nothing
    }`;
}

/**
 * @param {string} query
 * @returns {Group}
 */
export function recycleGroup(query) {
  const isOffered = canRecycle(['pickups']);
  if (!isOffered) return isOffered === undefined ? {} : { rows: [] };
  const path = `/v1/pickup-items?q=${encodeURIComponent(query)}`;
  /** @type {import('../../types.js').PickupItem[] | undefined} */
  const found = cachedGet(path)?.items;
  const withoutCrew = cachedGet('/v1/recycling-services')?.itemsWithoutCrew ?? [];
  const items = found?.filter(item => !withoutCrew.includes(item.code));
  const rows = items
    ?.slice(0, MAX_ROWS)
    .map(item =>
      row(
        `/resident/away/?item=${encodeURIComponent(item.code)}#/fetch/what`,
        itemPicture({ picture: item.picture ?? 'goods/bin/pine' }, 'medium'),
        marked(nameOf(item), query),
        pickupTerms(item),
      ),
    );
  const morePath = `/resident/away/?q=${encodeURIComponent(query)}#/fetch/what`;
  return { rows, found: items, failure: loadErrorOf(path), hasMore: (items?.length ?? 0) > MAX_ROWS, morePath };
}
