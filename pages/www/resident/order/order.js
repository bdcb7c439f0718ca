/// The resident's orders: the list, or one order's page.
import { redraw } from '../../shared/render.js';
import { hasEnded } from '../orders.js';
import { routeParts, lazyPage, me, openPage } from '../shared/frame.js';
import { cachedGet, refresh, refreshOnEvents, refreshEvery } from '../shared/cache.js';
import { trackingView } from './tracking.js';

/** @typedef {import('../../types.js').Order} Order */

const cancel = lazyPage(() => import('./cancel.js'));
const collect = lazyPage(() => import('./waiting.js'));
const invoice = lazyPage(() => import('./after-sales/parts.js'));
const list = lazyPage(() => import('./list.js'));
const refund = lazyPage(() => import('./refund.js'));
const wishes = lazyPage(() => import('./hand-over.js'));

const id = new URLSearchParams(location.search).get('id');

/** @returns {import('../shared/frame.js').View} */
function view() {
  if (!id) return list(module => module.listView());
  const [name] = routeParts();
  if (name === 'cancel') return cancel(module => module.cancelView(id));
  if (name === 'collect') return collect(module => module.changeToPickupView(id));
  if (name === 'invoice') return invoice(module => module.invoiceView(id));
  if (name === 'refund') return refund(module => module.refundView(id));
  if (name === 'wishes') return wishes(module => module.handOverView(id));
  return trackingView(id);
}

openPage(view, () => {
  if (me.isAgent) refreshEvery(5000);
  else refreshOnEvents(`resident:${me.id}`);
  setInterval(() => {
    // The order may show a delivery's event only after the page has received that event.
    /** @type {Order | undefined} */
    const order = id && cachedGet(`/v1/orders/${id}`);
    if (order?.delivery && !hasEnded(order) && !document.hidden) refresh(`/v1/orders/${id}`);
    redraw();
  }, 10_000);
});
