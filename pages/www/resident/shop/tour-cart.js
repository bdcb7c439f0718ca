/// The cart and the address with which the demo's tour begins. Only the tour may frame this app.
import { useAddress } from './addresses.js';
import { fillFromOrder } from './reorder.js';

/** @param {string} json an order that has not been placed, with its saved address as `door` */
export function fillForTour(json) {
  if (globalThis.parent === globalThis.self) return;
  const order = JSON.parse(json);
  useAddress(order.door);
  fillFromOrder(order);
}
