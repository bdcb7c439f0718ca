/// Buying: the goods, the cart and checkout. A guest logs in at checkout.
import { ask } from '../../shared/api.js';
import { draw, html, icon } from '../../shared/draw.js';
import { inTurn } from '../../shared/later.js';
import { say } from '../../shared/words.js';
import { recall } from '../offline.js';
import { go, here, later, me, open } from '../shared/frame.js';
import { retryReads } from '../shared/known.js';
import { articleOf, basket, changed, chooseFulfilment, fill, openBasket, pieces, shareBasket, underWay } from './basket.js';
import { findSizes, itemOf, point } from './catalogue.js';
import { door, findDoors, home } from './doors.js';
import { checkOut } from './steps.js';
import { words } from './words.js';

/** @typedef {import('../shared/frame.js').View} View */

const goods = later(() => import('./goods.js'));
const newDoor = later(() => import('./new-door.js'));
const till = later(() => import('./till.js'));
const programmes = later(() => import('./programmes/programmes.js'));
/** The views that need a login. */
const TILL = new Set(['basket', 'door', 'payment', 'new-door']);

/** Whether earlier orders have been looked through for doors. */
let isReady = false;

/** @returns {View} */
const loginView = () => ({
  title: words.checkOut, back: '#/',
  content: html`<div class="card empty">${icon('user')}<p><b>${words.logInFirst}</b></p><p class="soft">${words.cartIsKept}</p><button class="go" @click=${checkOut}>${say.logIn}</button></div>`,
});

/** The address form, which a buyer who picks the order up can skip. @param {string} from the page that opened it, unless checkout did @returns {View} */
function addressView(from) {
  const form = newDoor(module => module.newDoorView(from));
  const pickUp = () => { chooseFulfilment('pickup'); go('basket', true); };
  return !from && pieces() && !door() && home() ? { ...form, side: html`<button class="plain" @click=${pickUp}>${words.pickUpInstead}</button>` } : form;
}

/** Gives the lines today's prices, stores and pictures. */
function refreshLines() {
  const before = JSON.stringify(basket.lines);
  for (const { product, size } of findSizes(basket.lines.map(line => line.sku))) Object.assign(basket.lines.find(line => line.sku === size.sku) ?? {}, articleOf(itemOf(product, size)));
  if (JSON.stringify(basket.lines) !== before) changed();
}

/** @returns {View} */
function view() {
  const [name = '', what = ''] = here();
  if (name === 'place') return newDoor(module => module.placeView());
  if (!me.id && (TILL.has(name) || name === 'programmes')) return loginView();
  if (name === 'programmes') return programmes(module => module.programmesView());
  if (!isReady) return { title: words.shop, back: '/resident/', content: '' };
  if (name === 'new-door' || (TILL.has(name) && !door() && (name === 'door' || basket.fulfilment === 'delivery'))) return addressView(what);
  if (!point() || (TILL.has(name) && !home())) return newDoor(module => module.placeView());
  if (name === 'basket') refreshLines();
  if (TILL.has(name)) return till(module => module[/** @type {keyof typeof module} */ (name)]());
  return goods(module => module.goodsView(name === 'find' ? what : '', name === 'kind' ? what : ''));
}

/** Where an earlier order is wanted again. */
async function takeAgain() {
  // But whoever left while they ordered sees that order first.
  const placed = recall(underWay()) ? inTurn(() => import('./checkout/quote.js')).then(({ isOrdered }) => isOrdered()).catch(() => false) : false;
  if (await placed) return;
  const id = new URLSearchParams(location.search).get('again');
  if (!id) return;
  fill(await ask('GET', `/v1/orders/${encodeURIComponent(id)}`));
  // A reload keeps the basket as it is then.
  history.replaceState(null, '', `${location.pathname}${location.hash}`);
}

// The goods load beside the session, unless the page opens on an address or on checkout.
if (['', 'find', 'kind'].includes(here()[0] ?? '')) inTurn(() => import('./goods.js')).catch(() => {});

open(view, () => {
  openBasket();
  shareBasket();
  retryReads();
  // It will be wanted in a moment.
  if (me.id) setTimeout(() => inTurn(() => import('./till.js')).catch(() => {}), TILL.has(here()[0] ?? '') ? 0 : 1500);
  Promise.allSettled([me.id && findDoors(), takeAgain()]).then(() => { isReady = true; draw(); });
  // A quote does not hold for ever.
  setInterval(draw, 20_000);
}, { guests: true });
