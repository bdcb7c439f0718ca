/// The recycling page: recycling points, credit, and pickups of bulky items. Visitors can browse it without a login.
import { redraw } from '../../shared/render.js';
import { routeParts, lazyPage, me, openPage } from '../shared/frame.js';
import { refreshOnEvents, cachedGet, refreshEvery, refresh } from '../shared/cache.js';
import { pointsView } from './bins.js';
import { overview } from './overview.js';
import { loginView } from './parts.js';

const credit = lazyPage(() => import('./records/credit.js'));
const history = lazyPage(() => import('./records/history.js'));
const dropOff = lazyPage(() => import('./records/drop-off.js'));
const pickupForm = lazyPage(() => import('./pickup/form.js'));
const pickup = lazyPage(() => import('./pickup/page.js'));

const POLL_MS = 3000;

const showsDropOff = () => routeParts()[0] === 'drop-off';

function view() {
  const [name = '', id = '', more = ''] = routeParts();
  if (name === 'points') return pointsView();
  if (name === 'point') return pointsView(id);
  if (name === 'fetch') return pickupForm(module => module.pickupFormView(id));
  if (!me.id && ['credit', 'history', 'pickup', 'drop-off'].includes(name)) return loginView();
  if (name === 'credit' && !me.isAgent) return credit(module => module.creditView());
  if (name === 'drop-off') return dropOff(module => module.dropOffView(id));
  if (name === 'history') return history(module => module.historyView());
  if (name === 'pickup') return pickup(module => module.pickupView(id, more));
  return overview();
}

/**
 * Returns the displayed pickup if its state is `held`, that is, reserved but not yet confirmed.
 * @returns {import('../../types.js').Pickup | null}
 */
function heldPickup() {
  const found = routeParts()[0] === 'pickup' ? cachedGet(`/v1/pickups/${routeParts()[1]}`) : null;
  return found?.state === 'held' ? found : null;
}

function followChanges() {
  if (!me.id) return;
  if (me.isAgent) refreshEvery(10_000);
  else refreshOnEvents(`resident:${me.id}`);
  setInterval(() => {
    if (document.hidden) return;
    // No event reports that a bin was opened, so poll.
    if (showsDropOff()) {
      refresh('/v1/drop-offs/');
      refresh('/v1/weigh-ins');
    }
    // No event reports a declined payment, so poll.
    if (heldPickup()?.paymentState === 'pending') refresh(`/v1/pickups/${routeParts()[1]}`);
    if (showsDropOff() || heldPickup()) redraw();
  }, POLL_MS);
}

openPage(view, followChanges, { guests: true });
