/// Background jobs that were running when their process ended. That is rare, so this loads on demand.
import { requestWithRetry } from '../../../shared/api.js';
import { formatTime } from '../../../shared/i18n.js';
import { texts } from './texts.js';

/**
 * @param {{service: string, kind: string, interruptions: number, aliveAt: string, retryAt?: string}[]} jobs
 * @param {() => {reload: () => Promise<unknown>}} source
 * @returns {import('../item.js').StuckItem[]}
 */
export const jobItems = (jobs, source) =>
  jobs.map(({ service, kind, interruptions, aliveAt, retryAt }) => {
    const run = () =>
      requestWithRetry('POST', `/v1/services/${service}/interrupted-jobs/${kind}/retry`).then(source().reload);
    return {
      key: `${service} ${kind}`,
      group: 'messages',
      urgency: interruptions > 1 ? 2 : 6,
      since: aliveAt,
      title: texts.jobInterrupted(kind === 'plan-routes' ? texts.routePlanning : kind),
      details: () => ({
        more: texts.jobRetry(interruptions, retryAt && formatTime(retryAt)),
        where: service,
        actions: retryAt ? [{ name: texts.retryNow, run, done: texts.retryRequested }] : [],
      }),
    };
  });
