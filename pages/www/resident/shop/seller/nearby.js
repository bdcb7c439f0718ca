/// The shop's links to the vending machines near the resident.
import { html, icon } from '../../../shared/render.js';
import { illustration } from '../../../shared/goods.js';
import { nameOf } from '../../../shared/names.js';
import { cachedGet } from '../../shared/cache.js';
import { byWalk, walkText } from '../../shared/walks.js';
import { point } from '../catalogue.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Seller} Seller */

const MOST = 3;

export function machinesNearby() {
  const at = point();
  /** @type {Seller[]} */
  const sellers = (at && cachedGet(`/v1/sellers?lat=${at.lat}&lng=${at.lng}&fulfilment=pickup`)?.items) ?? [];
  const machines = sellers.filter(each => each.unattended && each.openNow);
  return html`${(byWalk(machines, machine => machine.point, at) ?? []).slice(0, MOST).map(
    machine =>
      html`<a class="card row machine" href="?machine=${machine.storeId}"
        >${illustration('locker', 'sky')}<span class="grow"
          ><b>${nameOf(machine)}</b><small>${texts.selfService} · ${walkText(machine.point, at)}</small></span
        >${icon('go', 'faint')}</a
      >`,
  )}`;
}
