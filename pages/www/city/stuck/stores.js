/// Stores whose changes or old connections wait for the operator's review.
import { now, requestJson } from '../../shared/api.js';
import { queueImport } from '../../shared/lazy.js';
import { fetchAll } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { polled, cachedResource } from '../../shared/polling.js';
import { texts } from '../texts.js';
import { decide, pollSeconds } from './item.js';

/** @typedef {import('./item.js').StuckItem} StuckItem */

const storeProposals = polled(() => fetchAll('/v1/stores?waiting=true'), pollSeconds(30));

/** @type {() => import('../../shared/polling.js').Polled<StuckItem[]>} */
const connections = polled(async () => {
  const { items } = await requestJson('GET', '/v1/connection-reviews');
  return items.length
    ? (await queueImport(() => import('./connections/connections.js'))).reviewItems(items, connections)
    : [];
}, 600);

/**
 * @param {import('../../types.js').StoreSummary} summary
 * @returns {StuckItem}
 */
const storeItem = summary => ({
  key: summary.id,
  group: 'stores',
  urgency: 6,
  since: '',
  title: summary.confirmed ? texts.storeChange : texts.newStore,
  details() {
    const proposed = cachedResource(`/v1/stores/${summary.id}`)?.proposed;
    return {
      since: proposed?.proposedAt ?? new Date(now()).toISOString(),
      more: proposed?.address,
      where: nameOf(summary),
      actions: [
        {
          name: texts.look,
          icon: 'search',
          run: () => decide(({ reviewStore }) => reviewStore(summary.id, storeProposals().reload)),
        },
      ],
    };
  },
});

/** @type {import('./item.js').Source[]} */
export const SOURCES = [
  { name: texts.sources.stores, source: storeProposals, toItem: storeItem },
  { name: texts.sources.connections, source: connections, toItem: item => item },
];
