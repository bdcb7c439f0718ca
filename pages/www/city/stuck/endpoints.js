/// Disabled webhook endpoints. A city seldom has any, so this loads on demand.
import { requestWithRetry } from '../../shared/api.js';
import { cachedResource } from '../../shared/polling.js';
import { texts } from '../texts.js';
import { nameIfLoaded } from './item.js';

/**
 * Returns the name of an endpoint's owner, if that is an organisation.
 * @param {string} party
 */
function ownerOf(party) {
  const [kind = '', id] = party.split(':');
  return ['platform', 'chain', 'fleet'].includes(kind)
    ? nameIfLoaded(cachedResource(`/v1/organisations/${id}`))
    : undefined;
}

/**
 * @param {import('../../types.js').Endpoint} endpoint
 * @param {() => {reload: () => Promise<unknown>}} source
 * @returns {import('./item.js').StuckItem}
 */
export const endpointItem = (endpoint, source) => ({
  key: endpoint.endpointId,
  group: 'messages',
  urgency: 8,
  since: endpoint.disabled?.at ?? endpoint.changedAt,
  title: texts.endpointOff,
  details: () => ({
    more: new URL(endpoint.url).host,
    where: ownerOf(endpoint.party),
    actions: [
      {
        name: texts.resume,
        run: () =>
          requestWithRetry('POST', `/v1/webhook-endpoints/${endpoint.endpointId}/resume`).then(source().reload),
        done: texts.resumed,
      },
    ],
  }),
});
