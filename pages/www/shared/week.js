/// "This week nearby" on the resident's home and the circle's page: open rounds, and the festivals and markets of the
/// next seven days.
import { distance } from './distance.js';
import { lazyView } from './lazy.js';
import { allOf } from './lists.js';
import { html, nothing, redraw } from './render.js';
import { marketCard } from './markets/markets.js';
import { texts } from './markets/texts.js';
import { canteenCard, roundCard } from './rounds/card.js';

const festivals = lazyView(
  () => import('./coupons/week.js'),
  () => /** @type {unknown[]} */ ([]),
);

const ROUNDS_PER_STEP = 10;
let shownRounds = ROUNDS_PER_STEP;

function showMoreRounds() {
  shownRounds += ROUNDS_PER_STEP;
  redraw();
}

/**
 * @param {import('../types.js').Round[]} rounds
 * @param {{lat: number, lng: number}} point
 */
const nearestFirst = (rounds, point) =>
  [...rounds].sort((one, other) => distance(point, one.point) - distance(point, other.point));

/**
 * Keeps only the first of the rounds that a store has opened alike at several pickup points, and a canteen's next meal.
 * @param {import('../types.js').Round[]} rounds
 */
function onePerOffer(rounds) {
  const offers = rounds.map(each =>
    each.kind ? each.storeId : each.pickupPointId ? each.storeId + each.title + each.window.start : each.roundId,
  );
  const nextMeal = (/** @type {string} */ storeId) =>
    rounds
      .filter(each => each.kind && each.storeId === storeId)
      .sort((one, other) => Date.parse(one.window.start) - Date.parse(other.window.start))[0];
  return rounds
    .filter((_, at) => offers.indexOf(offers[at] ?? '') === at)
    .map(each => (each.kind && nextMeal(each.storeId)) || each);
}

/**
 * Returns the festivals near a point, as items of a `.list`.
 * @param {{lat: number, lng: number}} point
 * @param {(path: string) => any} read
 */
export function festivalsNear(point, read) {
  /** @type {import('../types.js').Campaign[]} */
  const campaigns = read(allOf('/v1/campaigns?festivals=true'))?.items ?? [];
  return campaigns.length ? festivals(({ festivalItems }) => festivalItems(campaigns, point, read)) : [];
}

/**
 * Renders the rounds, festivals and markets near a point. It needs no login.
 * @param {{lat: number, lng: number}} point
 * @param {(path: string) => any} read reads an API path through the page's own cache
 * @param {unknown[]} [festivalRows] empty for a page that shows them elsewhere
 */
export function thisWeek(point, read, festivalRows = festivalsNear(point, read)) {
  const rounds = onePerOffer(
    nearestFirst(read(allOf(`/v1/rounds?lat=${point.lat}&lng=${point.lng}&kind=any`))?.items ?? [], point),
  );
  const markets = read(`/v1/markets?lat=${point.lat}&lng=${point.lng}&withinDays=7`)?.items ?? [];
  const events = [...festivalRows, ...markets.map(marketCard)];
  return rounds.length || events.length
    ? html`<section class="stack" aria-labelledby="week-nearby">
        <h2 id="week-nearby">${texts.thisWeek}</h2>
        ${rounds.slice(0, shownRounds).map(round => (round.kind ? canteenCard : roundCard)(round))}${
          rounds.length > shownRounds ? html`<button @click=${showMoreRounds}>${texts.moreRounds}</button>` : nothing
        }${
          events.length
            ? html`<ul class="card list">
                ${events}
              </ul>`
            : nothing
        }
      </section>`
    : nothing;
}
