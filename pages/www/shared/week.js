/// "This week nearby" on the resident's home and the circle's page: open rounds, and the markets of the next seven days.
import { html, nothing } from './draw.js';
import { marketCard } from './markets/markets.js';
import { words } from './markets/words.js';
import { roundCard, roundsPath } from './rounds/card.js';

/**
 * It needs no login.
 * @param {{lat: number, lng: number}} point
 * @param {(path: string) => {items: any[]} | null | undefined} read from the page's own cache
 */
export function thisWeek(point, read) {
  const rounds = read(roundsPath(point))?.items ?? [];
  const markets = read(`/v1/markets?lat=${point.lat}&lng=${point.lng}&withinDays=7`)?.items ?? [];
  return rounds.length || markets.length ? html`<section class="stack" aria-labelledby="week-nearby"><h2 id="week-nearby">${words.thisWeek}</h2>
    ${rounds.map(roundCard)}${markets.length ? html`<ul class="card list">${markets.map(marketCard)}</ul>` : nothing}</section>` : nothing;
}
