/// A store's own page: the shop, limited to that store, under a header. It needs no login and no address.
import { ApiError } from '../../../shared/api.js';
import { addressOf, nameOf } from '../../../shared/names.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { linkPanel, shortLink } from '../../../shared/short-link/link.js';
import { loadStyles } from '../../../shared/styles.js';
import { cachedGet, loadErrorOf, withData } from '../../shared/cache.js';
import { deliveryPlace } from '../addresses.js';
import { basket, chooseFulfilment, scope } from '../basket.js';
import { promiseText, sellers, timeText } from '../catalogue.js';
import { goodsView } from '../goods.js';
import '../sheet-styles.js';
import { openSheet, sheetOf, sheetWithClose } from '../sheets.js';
import { texts as shopTexts } from '../texts.js';
import { storePicture } from './picture.js';
import { hoursToday, ratingSummary, ratingsPath, sellerCard } from './seller.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Seller} Seller */
/** @typedef {import('../../shared/frame.js').View} View */

await loadStyles(new URL('store.css', import.meta.url));

const SHOP = '/resident/shop/';

const path = () => `/v1/sellers/${scope.storeId}`;

/** @param {string} text */
const noOrdersCard = text =>
  html`<div class="card empty">
    ${icon('shop')}
    <p><b>${text}</b></p>
    <a class="button go" href=${SHOP}>${texts.otherStores}</a>
  </div>`;

/**
 * The page until the store has loaded, and for a link that names none.
 * @returns {View}
 */
export function unknownStoreView() {
  const failure = loadErrorOf(path());
  const isUnknown = failure instanceof ApiError && [400, 404].includes(failure.status);
  return {
    title: shopTexts.shop,
    back: SHOP,
    content: isUnknown ? noOrdersCard(texts.unknown) : withData(path(), () => ''),
  };
}

/**
 * Whether the store takes no orders within seven days, even from a buyer at its door.
 * @param {Seller} seller
 */
const isShut = ({ retired, openNow, point, storeId }) =>
  retired ||
  (!openNow &&
    cachedGet(`/v1/sellers?lat=${point.lat}&lng=${point.lng}&fulfilment=pickup&onlyStoreId=${storeId}`)?.items
      .length === 0);

/**
 * @param {Seller} seller
 * @param {boolean} isTooFar
 */
const headerCard = (seller, isTooFar) =>
  html`<section class="stack storefront" aria-label=${nameOf(seller)}>
    <div class="row">
      ${storePicture(seller)}
      <div class="grow">
        <h2>${nameOf(seller)}</h2>
        <small>${hoursToday(seller)} · ${addressOf(seller)}</small>
      </div>
    </div>
    <div class="title">
      <small>${ratingSummary(seller.storeId) || (cachedGet(ratingsPath(seller.storeId)) && texts.noRatings)}</small>
      <button class="plain" aria-haspopup="dialog" @click=${() => openSheet('store')}>
        ${texts.sellerAndLicences}
      </button>
      <button class="plain" aria-haspopup="dialog" @click=${() => openSheet('share')}>${texts.share}</button>
    </div>
    ${isTooFar ? html`<p class="note hot"><span>${texts.tooFar}</span><button @click=${() => chooseFulfilment('pickup')}>${shopTexts.pickUpInstead}</button></p>` : nothing}
  </section>`;

/** @param {Seller} seller */
function sheet(seller) {
  const { storeId } = seller;
  if (sheetOf('store'))
    return sheetWithClose(
      texts.sellerAndLicences,
      html`<h2>${texts.sellerAndLicences}</h2>
        ${sellerCard(storeId)}`,
    );
  return sheetOf('share')
    ? sheetWithClose(
        texts.share,
        html`<h2>${nameOf(seller)}</h2>
          ${linkPanel(shortLink('s', storeId), nameOf(seller))}`,
      )
    : nothing;
}

/**
 * @param {string} query
 * @param {string} categoryId
 * @returns {View}
 */
export function storeView(query, categoryId) {
  /** @type {Seller} */
  const seller = cachedGet(path());
  const name = nameOf(seller);
  if (seller.unattended) {
    location.replace(`?machine=${seller.storeId}`);
    return unknownStoreView();
  }
  if (isShut(seller))
    return {
      title: name,
      back: SHOP,
      content: html`${noOrdersCard(shopTexts.storeClosed(name, Boolean(seller.retired)))}${sellerCard(seller.storeId)}`,
    };
  const isOutOfReach = sellers()?.length === 0;
  const isDelivery = basket.fulfilment === 'delivery';
  // Without an address, the time and the fee are those at the store's door.
  const promise =
    isDelivery && !deliveryPlace() && sellers()?.[0]?.promiseSeconds ? texts.nextDoor(promiseText()) : promiseText();
  const view = goodsView(query, categoryId, {
    name,
    search: texts.searchStore,
    popular: texts.popularHere,
    card: headerCard(seller, isOutOfReach && isDelivery),
    promise: !isOutOfReach ? promise : seller.openNow ? texts.pickupOnly : timeText(seller),
  });
  return { ...view, footer: sheet(seller) };
}
