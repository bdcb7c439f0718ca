/// The store's pickup points, by name.
import { language } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { polled } from '../../shared/polling.js';
import { storeState } from '../store-state.js';

export const byName = new Intl.Collator(language, { numeric: true }).compare;

export const pointList = polled(async () => {
  /** @type {import('../../types.js').PickupPoint[]} */
  const points = await fetchAll(`/v1/pickup-points?storeId=${storeState.id}`);
  return points.sort((one, other) => byName(nameOf(one), nameOf(other)));
}, 15);
