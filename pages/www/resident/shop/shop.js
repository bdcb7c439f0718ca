/// Buying: the goods, the cart and checkout. A guest logs in at checkout.
import { redraw, html, icon } from '../../shared/render.js';
import { queueImport } from '../../shared/lazy.js';
import { commonTexts } from '../../shared/i18n.js';
import { goTo, routeParts, lazyPage, me, openPage } from '../shared/frame.js';
import { cachedGet, withData } from '../shared/cache.js';
import { basket, chooseFulfilment, openBasket, pieceCount, scope, syncBasketAcrossTabs } from './basket.js';
import { checkPendingOrder } from './pending-order.js';
import { point } from './catalogue.js';
import { currentAddress, importAddresses, isNewDevice, deliveryPlace, savedAddresses } from './addresses.js';
import { checkOut, needsRecipient } from './steps.js';
import { texts } from './texts.js';

/** @typedef {import('../shared/frame.js').View} View */

const goods = lazyPage(() => import('./goods.js'));
const newAddress = lazyPage(() => import('./new-address.js'));
const checkout = lazyPage(() => import('./checkout-views.js'));
const machinePage = lazyPage(() => import('./seller/machine.js'));
const storePage = lazyPage(() => import('./seller/store.js'));
const programmes = lazyPage(() => import('./programmes/programmes.js'));
/** The views that need a login. */
const CHECKOUT_VIEWS = new Set(['basket', 'door', 'payment', 'new-door']);

/** Whether the addresses of earlier orders have been loaded. */
let isReady = false;

/** A buyer who chose the stores needs no address to pick the goods up. */
const canPickUp = () => deliveryPlace() || basket.lines.every(line => line.isPinned);

/** @returns {View} */
const loginView = () => ({
  title: texts.checkOut,
  back: '#/',
  content: html`<div class="card empty">
    ${icon('user')}
    <p><b>${texts.logInFirst}</b></p>
    <p class="soft">${texts.cartIsKept}</p>
    <button class="go" @click=${checkOut}>${commonTexts.logIn}</button>
  </div>`,
});

/**
 * The address form, which a buyer who picks the order up can skip.
 * @param {string} from the page that opened it, unless checkout did
 * @returns {View}
 */
function addressView(from) {
  const form = newAddress(module => module.newAddressView(from));
  const pickUp = () => {
    chooseFulfilment('pickup');
    goTo('basket', true);
  };
  return !from && pieceCount() && !currentAddress() && canPickUp()
    ? { ...form, side: html`<button class="plain" @click=${pickUp}>${texts.pickUpInstead}</button>` }
    : form;
}

/**
 * The pages of the vending machine that `?machine=` names. They need no address.
 * @param {string} name
 * @returns {View}
 */
function machineView(name) {
  const path = `/v1/sellers/${scope.machineId}`;
  const machine = cachedGet(path);
  scope.point = machine?.point;
  if (!machine) return { title: texts.shop, back: '/resident/shop/', content: withData(path, () => '') };
  if (name !== 'basket' && name !== 'payment') return machinePage(module => module.machineView(machine));
  return checkout(module => module[name]());
}

/** @returns {View} */
function view() {
  const [name = '', argument = ''] = routeParts();
  if (scope.storeId) {
    scope.point = cachedGet(`/v1/sellers/${scope.storeId}`)?.point;
    if (!scope.point) return storePage(module => module.unknownStoreView());
  }
  if (name === 'place') return newAddress(module => module.placeView());
  if (!me.id && (CHECKOUT_VIEWS.has(name) || name === 'programmes')) return loginView();
  if (scope.machineId) return machineView(name);
  if (name === 'programmes') return programmes(module => module.programmesView());
  if (!isReady) return { title: texts.shop, back: '/resident/', content: '' };
  if (
    name === 'new-door' ||
    (name === 'door' ? !savedAddresses().length : CHECKOUT_VIEWS.has(name) && needsRecipient())
  )
    return addressView(argument);
  if (!point() || (CHECKOUT_VIEWS.has(name) && !canPickUp())) return newAddress(module => module.placeView());
  if (CHECKOUT_VIEWS.has(name)) return checkout(module => module[/** @type {keyof typeof module} */ (name)]());
  const [query, categoryId] = [name === 'find' ? argument : '', name === 'kind' ? argument : ''];
  return scope.storeId
    ? storePage(module => module.storeView(query, categoryId))
    : goods(module => module.goodsView(query, categoryId));
}

/**
 * Fills the cart from the order that `?again=` names.
 * @param {Promise<unknown>} addresses settles when the delivery address is known
 */
async function loadReorder(addresses) {
  if (await checkPendingOrder()) return;
  const { again, tour } = Object.fromEntries(new URLSearchParams(location.search));
  if (again) await (await queueImport(() => import('./reorder.js'))).orderAgain(again, addresses);
  else if (tour) (await queueImport(() => import('./tour-cart.js'))).fillForTour(tour);
  else return;
  // Removes `?again=`, so that a reload does not fill the cart again.
  history.replaceState(null, '', `${location.pathname}${location.hash}`);
}

const opensOnGoods = ['', 'find', 'kind'].includes(routeParts()[0] ?? '');
// Preloads the goods view in parallel with the session, unless the page opens on another view.
if (opensOnGoods) queueImport(() => import('./goods.js')).catch(() => {});

openPage(
  view,
  () => {
    scope.machineId = encodeURIComponent(new URLSearchParams(location.search).get('machine') ?? '');
    if (scope.machineId) basket.fulfilment = 'pickup';
    else scope.storeId = encodeURIComponent(new URLSearchParams(location.search).get('store') ?? '');
    openBasket();
    syncBasketAcrossTabs();
    // Preloads the checkout code.
    if (me.id)
      setTimeout(
        () => queueImport(() => import('./checkout-views.js')).catch(() => {}),
        CHECKOUT_VIEWS.has(routeParts()[0] ?? '') ? 0 : 1500,
      );
    const asksForFirstAddress = location.hash === '#/new-door' && pieceCount() && !currentAddress();
    // A resident who always picks up has no address, and should not wait for one at every visit.
    const waitsForAddresses = isNewDevice() || !opensOnGoods;
    const addresses = importAddresses().catch(() => {});
    Promise.allSettled([waitsForAddresses && addresses, loadReorder(addresses)]).then(() => {
      // On a new device, another page can start the checkout before the earlier addresses are known.
      if (asksForFirstAddress && currentAddress()) goTo('basket', true);
      isReady = true;
      redraw();
    });
    // Rerenders regularly, so that an expired quote is renewed.
    setInterval(redraw, 10_000);
  },
  { guests: true },
);
