/// The entry to the setup page. It is small, because every visit of an operator asks whether the city is open.
import { later } from '../../shared/later.js';
import { firstCourier, firstStore } from './state.js';

const page = later(() => import('./page.js'));

export const setupPage = () => page(({ checklistPage }) => checklistPage());

/**
 * Whether the city can take orders: it has a store with items on sale, and a courier. A service that is unavailable
 * does not make a running city look new.
 * @returns {boolean | undefined} undefined while loading
 */
export function isOpen() {
  const required = [firstStore(), firstCourier()];
  if (required.some(source => source.value?.isDone === false)) return false;
  return required.every(source => source.value || source.wrong) || undefined;
}
