/// The round of an order, on the order's page.
import { html, icon, nothing } from '../../shared/draw.js';
import { one } from '../../shared/fresh.js';
import { canJoin, closingChip, isOpen, placeText, progress, roundPage, shareButton, windowText } from '../../shared/rounds/round.js';
import { isOver } from '../orders.js';
import { words } from './words.js';

/** Other buyers' orders cause no event for this one, so the count is read again, in ms. */
const FRESH_FOR = 5000;

/** @param {import('../../types.js').Order} order */
export function joinedPart(order) {
  /** @type {import('../../types.js').Round | undefined} */
  const round = one(`/v1/rounds/${order.roundId}`, FRESH_FOR);
  if (!round) return nothing;
  return html`<section class="card round"><div class="title"><h2>${round.title}</h2>${closingChip(round)}</div>${progress(round)}
    ${isOver(order) || order.fulfilment !== 'pickup' ? nothing : html`<p class="row">${icon('pin')}<span class="grow"><b>${placeText(round)}</b><small>${windowText(round)}</small></span></p>`}
    ${isOpen(round) && !isOver(order) ? html`<p class="soft">${words.rules}</p>` : nothing}
    ${canJoin(round) ? html`${shareButton(round)}<a class="button plain" href=${roundPage(round)}>${words.toRound}</a>` : nothing}</section>`;
}
