/// The items that need attention now: stuck items, and orders that are late or whose money did not move.
import { viewLink, urlState } from '../../shared/url-state.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { card, dayAndTime } from '../../shared/statement/parts.js';
import { formatTime, formatMoney, commonTexts } from '../../shared/i18n.js';
import { recordLink, storeNameOf } from '../lists.js';
import { SOURCES } from '../stuck/sources.js';
import { actionButton, stuckItems } from '../stuck.js';
import { texts as cityTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../stuck/item.js').StuckItem} StuckItem */
/** @typedef {import('../../shared/statement/types.js').Attention} Attention */

const ROWS = 6;
const PICTURES = { deliveries: 'scooter', recycling: 'truck', money: 'card', stores: 'shop', messages: 'send' };
/** The kinds that are also in the list of stuck items, where the operator can decide them. */
const STUCK_KINDS = ['no_courier', 'refund_claim'];

/**
 * @param {Attention} item
 * @returns {StuckItem}
 */
const asStuck = ({ kind, orderId, since, amount, storeName, promiseAt }) => ({
  key: `${kind} ${orderId} ${since}`,
  group: kind === 'late' ? 'deliveries' : 'money',
  urgency: kind === 'late' ? 2 : 4,
  since,
  title: [texts.kinds[kind], amount && formatMoney(amount)].filter(Boolean).join(commonTexts.comma),
  details: () => ({
    where: storeNameOf({ storeName }),
    more: kind === 'late' && promiseAt ? texts.promised(formatTime(promiseAt)) : '',
    actions: [
      kind === 'cash_refund'
        ? { name: texts.seeAccounts, href: '?view=refunds' }
        : { name: texts.seeOrder, href: recordLink('orders', orderId) },
    ],
  }),
});

/** @param {StuckItem} item */
function row(item) {
  const { since = item.since, where, more, actions } = item.details();
  return html`<li>
    <span class="badge ${item.urgency < 3 ? 'hot' : ''}">${icon(PICTURES[item.group])}</span>
    <span class="grow"
      ><b>${item.title}</b
      ><small>${[where, more, texts.since(dayAndTime(since))].filter(Boolean).join(' · ')}</small></span
    >
    <div class="row wrap">${actions.map(action => actionButton(item, action, false))}</div>
  </li>`;
}

/** @param {import('../../shared/statement/types.js').Overview | null} overview */
export function attentionCard(overview) {
  const { attention = [], attentionCount = 0 } = overview ?? {};
  const items = [...stuckItems(), ...attention.filter(item => !STUCK_KINDS.includes(item.kind)).map(asStuck)].sort(
    (a, b) => a.urgency - b.urgency || a.since.localeCompare(b.since),
  );
  const shown = urlState().all === 'attention' ? items : items.slice(0, ROWS);
  const failed = SOURCES.filter(({ source }) => source().error);
  const isRead = overview && SOURCES.every(({ source }) => source().value);
  return html`${card(
    items.length ? `${texts.attention} · ${items.length}` : texts.attention,
    html` ${
      items.length
        ? html`<ul class="list tasks">
            ${repeat(shown, item => item.key, row)}
          </ul>`
        : isRead
          ? html`<div class="stack empty">
              ${icon('check')}
              <p><b>${texts.allWell}</b></p>
            </div>`
          : nothing
    }
    ${
      shown.length < items.length
        ? html`<a class="button" href=${viewLink({ all: 'attention' })}>${texts.showAll(items.length)}</a>`
        : nothing
    }
    ${
      attentionCount > attention.length
        ? html`<p class="soft">${texts.notListed(attentionCount - attention.length)}</p>`
        : nothing
    }
    ${
      failed.length
        ? html`<p class="wrong" role="alert">
            ${cityTexts.oldFigures(failed.map(({ name }) => name).join(commonTexts.comma))}
          </p>`
        : nothing
    }`,
  )}`;
}
