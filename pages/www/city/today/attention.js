/// The most urgent items of Needs attention.
import { viewLink, urlState } from '../../shared/url-state.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { card, dayAndTime } from '../../shared/statement/parts.js';
import { commonTexts } from '../../shared/i18n.js';
import { SOURCES } from '../stuck/sources.js';
import { actionButton, stuckItems } from '../stuck.js';
import { texts as cityTexts } from '../texts.js';
import { texts } from './texts.js';

/** @typedef {import('../stuck/item.js').StuckItem} StuckItem */

const ROWS = 6;
const PICTURES = { deliveries: 'scooter', recycling: 'truck', money: 'card', stores: 'shop', messages: 'send' };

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
  const items = stuckItems();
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
