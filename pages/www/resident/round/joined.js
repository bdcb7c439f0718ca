/// The round of an order, on the order's page.
import { html, nothing } from '../../shared/render.js';
import { cachedResource } from '../../shared/polling.js';
import {
  canJoin,
  closingChip,
  dishesOf,
  isOpen,
  progress,
  roundPage,
  shareButton,
  titleOf,
  weekPage,
} from '../../shared/rounds/round.js';
import { hasEnded } from '../orders.js';
import { rulesOf, texts } from './texts.js';

/** How long the round's order count is cached, in ms. Other buyers' orders send no event to this page. */
const FRESH_FOR = 5000;

/** @param {import('../../types.js').Order} order */
export function joinedPart(order) {
  /** @type {import('../../types.js').Round | undefined} */
  const round = cachedResource(`/v1/rounds/${order.roundId}`, FRESH_FOR);
  // A round that goes ahead says nothing about an order that has left it.
  if (!round || (hasEnded(order) && round.state === 'going_ahead')) return nothing;
  return html`<section class="card round">
    <div class="title">
      <h2>${titleOf(round)}</h2>
      ${closingChip(round)}
    </div>
    ${dishesOf(round)}${progress(round)}
    ${isOpen(round) && !hasEnded(order) ? html`<p class="soft">${rulesOf(round)}</p>` : nothing}
    ${
      round.kind
        ? html`<a class="button plain" href=${weekPage(round.storeId)}>${texts.toWeek}</a>`
        : canJoin(round)
          ? html`${shareButton(round)}<a class="button plain" href=${roundPage(round)}>${texts.toRound}</a>`
          : nothing
    }
  </section>`;
}
