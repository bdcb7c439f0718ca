/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  jobInterrupted: job => `O servidor parou durante uma tarefa em segundo plano: ${job}`,
  routePlanning: 'planeamento de rotas',
  jobRetry: (count, time) =>
    `${many(count, 'vez', 'vezes')} · ${time ? `nova tentativa às ${time}` : 'a tentar de novo'}`,
  retryNow: 'Tentar agora',
  retryRequested: 'A tarefa começa dentro de momentos',
};
