/// Buying: what can be had at the door, the basket, and the order.
import { ask } from '../../shared/api.js';
import { draw } from '../../shared/draw.js';
import { inTurn } from '../../shared/later.js';
import { recall } from '../offline.js';
import { here, later, open } from '../shared/frame.js';
import { fill, openBasket, shareBasket, underWay } from './basket.js';
import { door, findDoors, home } from './doors.js';
import { goodsView } from './goods.js';
import { words } from './words.js';

const newDoor = later(() => import('./new-door.js'));
const till = later(() => import('./till.js'));
/** What is looked at once there is something in the basket. */
const TILL = new Set(['basket', 'door', 'swap', 'payment', 'ways']);

/** Whether earlier orders have been looked through for doors. */
let isReady = false;

/** @returns {import('../shared/frame.js').View} */
function view() {
  const [name = '', what = ''] = here();
  if (name === 'new-door' || name === 'place') return newDoor(module => (name === 'place' ? module.placeView() : module.newDoorView(what)));
  if (!isReady) return { title: words.buy, back: '/resident/', content: '' };
  if (!home() || (!door() && TILL.has(name))) return newDoor(module => module.newDoorView(''));
  if (TILL.has(name)) return till(module => module[/** @type {keyof typeof module} */ (name)]());
  return goodsView(name === 'find' || name === 'kind' ? name : '', what);
}

/** Where an earlier order is wanted again. */
async function takeAgain() {
  // But whoever left while they ordered sees that order first.
  const placed = recall(underWay()) ? inTurn(() => import('./quote.js')).then(({ isOrdered }) => isOrdered()).catch(() => false) : false;
  if (await placed) return;
  const id = new URLSearchParams(location.search).get('again');
  if (!id) return;
  fill(await ask('GET', `/v1/orders/${id}`));
  // A reload keeps the basket as it is then.
  history.replaceState(null, '', `${location.pathname}${location.hash}`);
}

open(view, () => {
  openBasket();
  shareBasket();
  // It will be wanted in a moment.
  setTimeout(() => inTurn(() => import('./till.js')).catch(() => {}), TILL.has(here()[0] ?? '') ? 0 : 1500);
  Promise.allSettled([findDoors(), takeAgain()]).then(() => { isReady = true; draw(); });
  // A quote does not hold for ever.
  setInterval(draw, 20_000);
});
