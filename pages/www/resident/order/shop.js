/// The order's store, with its address and a call button.
import { html, icon, nothing } from '../../shared/render.js';
import { addressOf, nameOf } from '../../shared/names.js';
import { storeOf } from '../shared/order-store.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Order} Order */

/** @param {Order} order */
export function shopPart(order) {
  const shop = storeOf(order);
  return shop
    ? html`<ul class="card list">
        <li>
          ${icon('shop')}<span class="grow"><b>${nameOf(shop)}</b><small class="line">${addressOf(shop)}</small></span>
          ${
            shop.phone
              ? html`<a class="button plain" href="tel:${shop.phone}" aria-label=${texts.callShop(nameOf(shop))}
                  >${icon('call')}${texts.call}</a
                >`
              : nothing
          }
        </li>
      </ul>`
    : nothing;
}
