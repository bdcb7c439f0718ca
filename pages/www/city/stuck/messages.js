/// Stuck messages: disabled webhook endpoints, dead letters, and background jobs that a crash interrupted.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { queueImport } from '../../shared/lazy.js';
import { fetchAll } from '../../shared/lists.js';
import { polled } from '../../shared/polling.js';
import { texts } from '../texts.js';
import { decide, pollSeconds } from './item.js';

/** @typedef {import('./item.js').StuckItem} StuckItem */

const SERVICES = [
  'identity-service',
  'order-service',
  'store-service',
  'dispatch-service',
  'webhook-service',
  'booking-service',
  'recycling-service',
  'city-service',
];

/** @type {() => import('../../shared/polling.js').Polled<StuckItem[]>} */
const endpoints = polled(async () => {
  /** @type {import('../../types.js').Endpoint[]} */
  const disabled = await fetchAll('/v1/webhook-endpoints?state=disabled');
  if (!disabled.length) return [];
  const { endpointItem } = await queueImport(() => import('./endpoints.js'));
  return disabled.map(endpoint => endpointItem(endpoint, endpoints));
}, pollSeconds(30));

/** The open dead letters, grouped by service and event type, so that the operator handles each group at once. */
const deadLetters = polled(async () => {
  /** @type {any[][]} */
  const found = await Promise.all(SERVICES.map(service => fetchAll(`/v1/services/${service}/dead-letters?state=open`)));
  /** @type {Map<string, import('../../types.js').DeadLetters>} */
  const groups = new Map();
  for (const letter of found.flat()) {
    const key = `${letter.service} ${letter.type ?? ''}`;
    /** @type {import('../../types.js').DeadLetters} */
    const group = groups.get(key) ?? {
      service: letter.service,
      type: letter.type,
      since: letter.diedAt,
      error: letter.error,
      ids: [],
    };
    if (letter.diedAt < group.since) group.since = letter.diedAt;
    group.ids.push(letter.deadLetterId);
    groups.set(key, group);
  }
  return [...groups.values()];
}, pollSeconds(30));

/** @type {() => import('../../shared/polling.js').Polled<StuckItem[]>} */
const jobs = polled(async () => {
  const found = await Promise.all(
    SERVICES.map(service => requestJson('GET', `/v1/services/${service}/interrupted-jobs`)),
  );
  const items = found.flatMap(list => list.items);
  return items.length ? (await queueImport(() => import('./jobs/jobs.js'))).jobItems(items, jobs) : [];
}, pollSeconds(30));

/**
 * @param {import('../../types.js').DeadLetters} group
 * @returns {StuckItem}
 */
const deadLettersItem = group => ({
  key: `${group.service} ${group.type}`,
  group: 'messages',
  urgency: 9,
  since: group.since,
  title: texts.deadLetters(group.ids.length),
  details: () => ({
    more: group.type ?? texts.noEvent,
    where: group.service,
    who: group.error.slice(0, 120),
    actions: [
      ...(group.type
        ? [
            {
              name: texts.replay,
              run: () =>
                requestWithRetry('POST', `/v1/services/${group.service}/dead-letter-replays`, {
                  type: group.type,
                }).then(deadLetters().reload),
              done: texts.replayed,
            },
          ]
        : []),
      {
        name: texts.discard,
        run: () => decide(({ discardDeadLetters }) => discardDeadLetters(group, deadLetters().reload)),
      },
    ],
  }),
});

/** @type {import('./item.js').Source[]} */
export const SOURCES = [
  { name: texts.sources.endpoints, source: endpoints, toItem: item => item },
  { name: texts.sources.letters, source: deadLetters, toItem: deadLettersItem },
  { name: texts.sources.backgroundJobs, source: jobs, toItem: item => item },
];
