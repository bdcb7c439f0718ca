/// English texts. The keys match those of zh.js.
import { many } from '../../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  jobInterrupted: job => `The server stopped during a background job: ${job}`,
  routePlanning: 'route planning',
  jobRetry: (count, time) => `${many(count, 'time', 'times')} · ${time ? `next try at ${time}` : 'trying again now'}`,
  retryNow: 'Retry now',
  retryRequested: 'The job starts shortly',
};
