/// The vending machines near the resident, each with its goods. Only a pickup can have them.
import { html, nothing, repeat } from '../../../shared/draw.js';
import { nameOf } from '../../../shared/names.js';
import { known } from '../../shared/known.js';
import { basket } from '../basket.js';
import { fulfilmentSwitch } from '../cart.js';
import { point, productsPath } from '../catalogue.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').Seller} Seller */

const MOST = 3;

/** @param {(products: import('../../../types.js').Product[]) => import('../../../shared/draw.js').Part} list */
export function machinesNearby(list) {
  const at = point();
  /** @type {Seller[]} */
  const sellers = (at && known(`/v1/sellers?lat=${at.lat}&lng=${at.lng}&fulfilment=pickup`)?.items) ?? [];
  return html`${repeat(sellers.filter(each => each.unattended && each.openNow).slice(0, MOST), each => each.storeId, machine => html`
    <details class="machine"><summary>${words.machineNearby(nameOf(machine))}</summary>
      <div class="stack"><p class="soft">${machine.address} · ${words.machine}</p>${fulfilmentSwitch()}
        ${basket.fulfilment === 'pickup' ? list(known(productsPath(`&limit=60&onlyStoreId=${machine.storeId}`))?.items ?? []) : nothing}</div></details>`)}`;
}
