/// A pickup point's lasting link. It leads to the point's open round, or lists several.
import { now } from '../../shared/api.js';
import { html, icon } from '../../shared/render.js';
import { roundCard } from '../../shared/rounds/card.js';
import { isOpen, roundPage } from '../../shared/rounds/round.js';
import { texts as roundsTexts } from '../../shared/rounds/texts.js';
import { withFullList } from '../shared/cache.js';
import { texts } from './texts.js';

/** A window lasts at most a day. */
const from = new Date(now() - 86_400_000).toISOString();
let isLeaving = false;

/** @param {import('../../types.js').Round[]} rounds */
function content(rounds) {
  const open = rounds.filter(isOpen);
  const shown = open.length
    ? open
    : rounds.filter(round => round.state !== 'cancelled' && Date.parse(round.window.end) > now());
  if (shown[0] && shown.length === 1 && !isLeaving) {
    isLeaving = true;
    location.replace(roundPage(shown[0]));
  }
  return shown.length
    ? html`${shown.sort((one, other) => Date.parse(one.closesAt) - Date.parse(other.closesAt)).map(roundCard)}`
    : html`<div class="card empty">
        ${icon('bag')}
        <p><b>${texts.noRound}</b></p>
        <p class="soft">${texts.noRoundWhy}</p>
        <a class="button" href="/resident/shop/">${texts.goShopping}</a>
      </div>`;
}

/**
 * @param {string} id
 * @returns {import('../shared/frame.js').View}
 */
export const pointView = id => ({
  title: roundsTexts.groupBuy,
  back: '/resident/',
  layout: 'snug',
  content: withFullList(`/v1/rounds?pickupPointId=${encodeURIComponent(id)}&from=${from}&kind=any`, content),
});
