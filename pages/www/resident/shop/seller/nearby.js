/// The shop's links to the stores and vending machines near the resident.
import { html, icon, nothing } from '../../../shared/render.js';
import { illustration } from '../../../shared/goods.js';
import { nameOf } from '../../../shared/names.js';
import { loadStyles } from '../../../shared/styles.js';
import { storePage } from '../../../shared/store-page.js';
import { cachedGet } from '../../shared/cache.js';
import { byWalk, walkText } from '../../shared/walks.js';
import { point, sellers, timeText } from '../catalogue.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Seller} Seller */

await loadStyles(new URL('store.css', import.meta.url));

const MOST = 3;
/** The search and Nearby lead to the others. */
const MOST_STORES = 12;

function storesNearby() {
  const stores = (sellers() ?? [])
    .filter(each => !each.unattended)
    .sort((one, other) => (one.distanceMetres ?? 0) - (other.distanceMetres ?? 0))
    .slice(0, MOST_STORES);
  return stores.length
    ? html`<h2>${texts.storesNearby}</h2>
        <ul class="storestrip" aria-label=${texts.storesNearby}>
          ${stores.map(
            store =>
              html`<li>
                <a class="quiet" href=${storePage(store.storeId)}
                  ><b>${nameOf(store)}</b><small>${timeText(store)}</small></a
                >
              </li>`,
          )}
        </ul>`
    : nothing;
}

export const sellersNearby = () => html`${storesNearby()}${machinesNearby()}`;

function machinesNearby() {
  const at = point();
  /** @type {Seller[]} */
  const all = (at && cachedGet(`/v1/sellers?lat=${at.lat}&lng=${at.lng}&fulfilment=pickup`)?.items) ?? [];
  const machines = all.filter(each => each.unattended && each.openNow);
  return html`${(byWalk(machines, machine => machine.point, at) ?? []).slice(0, MOST).map(
    machine =>
      html`<a class="card row machine" href="?machine=${machine.storeId}"
        >${illustration('locker', 'sky')}<span class="grow"
          ><b>${nameOf(machine)}</b><small>${texts.selfService} · ${walkText(machine.point, at)}</small></span
        >${icon('go', 'faint')}</a
      >`,
  )}`;
}
