/// Orders that are late, or whose money did not move.
import { now } from '../../shared/api.js';
import { formatMoney, formatTime, localDate } from '../../shared/i18n.js';
import { overviewOf, recordLink, storeNameOf } from '../lists.js';
import { texts as cityTexts } from '../frame/texts.js';
import { texts } from '../today/texts.js';

/** Other sources list these kinds, with the actions that decide them. */
const LISTED_ELSEWHERE = ['no_courier', 'refund_claim'];

/**
 * @param {import('../../shared/statement/types.js').Attention} item
 * @returns {import('./item.js').StuckItem | null}
 */
function orderItem({ kind, orderId, since, amount, storeName, promiseAt }) {
  if (LISTED_ELSEWHERE.includes(kind)) return null;
  return {
    key: `${kind} ${orderId} ${since}`,
    group: kind === 'late' ? 'deliveries' : 'money',
    urgency: kind === 'late' ? 2 : 4,
    since,
    title: [texts.kinds[kind], amount && formatMoney(amount)].filter(Boolean).join(cityTexts.comma),
    details: () => ({
      where: storeNameOf({ storeName }),
      more: kind === 'late' && promiseAt ? texts.promised(formatTime(promiseAt)) : '',
      actions: [
        kind === 'cash_refund'
          ? { name: texts.seeAccounts, href: '?view=refunds' }
          : { name: texts.seeOrder, href: recordLink('orders', orderId) },
      ],
    }),
  };
}

function source() {
  const overview = overviewOf(localDate(now()));
  return { ...overview, value: overview.value?.attention ?? null };
}

/** @type {import('./item.js').Source[]} */
export const SOURCES = [{ name: texts.orders, source, toItem: orderItem }];
