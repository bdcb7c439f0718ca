/// Shows what became of an order that was being placed when the buyer left the page.
import { queueImport } from '../../shared/lazy.js';
import { loadStored } from '../offline.js';
import { pendingOrderKey } from './basket.js';

/** @returns {Promise<boolean> | false} whether such an order was placed */
export const checkPendingOrder = () =>
  Boolean(loadStored(pendingOrderKey())) &&
  queueImport(() => import('./checkout/quote.js'))
    .then(module => module.showInterruptedOrder())
    .catch(() => false);
