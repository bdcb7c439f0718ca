/// The shop's notice while a store is open but cannot deliver: pickup, and the next time slot.
import { now } from '../../shared/api.js';
import { html } from '../../shared/render.js';
import { formatMoment } from '../orders.js';
import { cachedGet } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { chooseFulfilment, scope } from './basket.js';
import { point } from './catalogue.js';
import { texts } from './texts.js';

export function noDeliveryNotice() {
  const path = `/v1/time-slots?lat=${point()?.lat}&lng=${point()?.lng}&fulfilment=delivery${scope.storeId && `&onlyStoreId=${scope.storeId}`}`;
  /** @type {{start: string}[] | undefined} the slots need a login */
  const slots = me.id ? cachedGet(path)?.slots : undefined;
  const next = slots?.find(({ start }) => Date.parse(start) > now());
  return html`<p class="note hot no-delivery">
    <span
      >${next ? texts.deliveryFrom(formatMoment(next.start)) : slots ? texts.noLaterDelivery : texts.laterAtCheckout}</span
    >
    <button @click=${() => chooseFulfilment('pickup')}>${texts.pickUpInstead}</button>
  </p>`;
}
