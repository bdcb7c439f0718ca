/// Unmet demand by place, reason and week, and what would help.
import { now } from '../../shared/api.js';
import { navigate, viewLink, urlState } from '../../shared/url-state.js';
import { toCsv, download } from '../../shared/csv.js';
import { html, icon, live, nothing } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { map } from '../../shared/map/map.js';
import { localDate, formatDay } from '../../shared/i18n.js';
import { pagesOf } from '../../shared/lists.js';
import { stores } from '../lists.js';
import { nameByStore } from '../place-names.js';
import { freshnessNote, memoized } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').UnmetDemand} UnmetDemand */
/**
 * @typedef {{
 *   at: string,
 *   week: string,
 *   reason: UnmetDemand['reason'],
 *   place: string,
 *   fulfilment: string,
 *   pieces: number,
 * }} Demand
 */

const WEEKS = ['1', '4', '13'];
const DEFAULT_WEEKS = '4';
const DAY = 86_400_000;
/** The placeholder used as the place of pickup orders, which have no destination. */
const PICKUP_PLACE = '-';
/** At most this many pages of 200 are loaded; the page says if older entries are left out. */
const MAX_PAGES = 25;
/**
 * Returns the Monday of the day's week.
 * @param {string} day
 */
function weekOf(day) {
  const at = new Date(`${day}T12:00:00Z`);
  return new Date(at.getTime() - ((at.getUTCDay() + 6) % 7) * DAY).toISOString().slice(0, 10);
}

/**
 * @param {UnmetDemand} demand
 * @returns {Demand}
 */
const toDemand = demand => ({
  at: demand.at,
  week: weekOf(localDate(demand.at)),
  reason: demand.reason,
  fulfilment: demand.fulfilment,
  place: demand.destination
    ? `${demand.destination.lat.toFixed(3)},${demand.destination.lng.toFixed(3)}`
    : PICKUP_PLACE,
  pieces: demand.lines.reduce((sum, line) => sum + line.quantity, 0),
});

const unmet = polledByKey(async weeks => {
  /** @type {Demand[]} */
  const demands = [];
  const since = new Date(now() - Number(weeks) * 7 * DAY).toISOString();
  let count = 0;
  for await (const { items, nextCursor } of pagesOf(`/v1/unmet-demand?since=${since}`)) {
    demands.push(...items.map(toDemand));
    if (++count === MAX_PAGES) return { demands, isComplete: !nextCursor };
  }
  return { demands, isComplete: true };
}, 60);

/** @param {string} place */
function pointOf(place) {
  const [lat = 0, lng = 0] = place.split(',').map(Number);
  return { lat, lng };
}

const namesBy = memoized(
  (/** @type {(point: import('../../shared/map/map.js').Point) => string} */ near) => (/** @type {string} */ place) =>
    place === PICKUP_PLACE ? texts.fetchedThemselves : near(pointOf(place)) || place,
);

/**
 * @param {Demand[]} demands
 * @param {'reason' | 'place' | 'week'} by
 * @returns {[string, number][]} each value with its count, the highest count first
 */
function countBy(demands, by) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const entry of demands) counts.set(entry[by], (counts.get(entry[by]) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]);
}

/**
 * @param {Demand[]} demands
 * @param {string[]} ignored the filters to ignore
 */
const filtered = (demands, ...ignored) =>
  demands.filter(entry =>
    /** @type {const} */ (['reason', 'place', 'week']).every(
      by => ignored.includes(by) || !urlState()[by] || urlState()[by] === entry[by],
    ),
  );

const spotsOf = memoized(
  (/** @type {string} */ counted, /** @type {string} */ place, /** @type {(place: string) => string} */ name) =>
    /** @type {[string, number][]} */ (JSON.parse(counted))
      .filter(([each]) => each !== PICKUP_PLACE)
      .map(([each, count]) => ({
        at: pointOf(each),
        colour: each === place ? /** @type {const} */ ('ink') : /** @type {const} */ ('now'),
        radius: Math.min(40, 8 + 4 * Math.sqrt(count)),
        name: `${name(each)}: ${count}`,
        onTap: () => navigate(viewLink({ place: each === place ? '' : each })),
      })),
);
const cornersOf = memoized((/** @type {string} */ places) =>
  places
    .split(' ')
    .filter(each => each && each !== PICKUP_PLACE)
    .map(pointOf),
);

/**
 * @param {Demand[]} demands
 * @param {(place: string) => string} name
 */
const downloadCsv = (demands, name) =>
  download(
    `yike-unmet-${localDate(now())}.csv`,
    toCsv([
      [texts.time, texts.week, texts.reason, texts.place, texts.latitude, texts.longitude, texts.pieces],
      ...demands.map(entry => [
        entry.at,
        entry.week,
        texts.unmet[entry.reason].what,
        name(entry.place),
        ...(entry.place === PICKUP_PLACE ? ['', ''] : entry.place.split(',')),
        entry.pieces,
      ]),
    ]),
  );

/**
 * @param {string} by
 * @param {string} value
 * @param {string} text
 * @param {number} count
 * @param {number} most
 */
const bar = (by, value, text, count, most) =>
  html`<li>
    <a
      class="grow"
      href=${viewLink({ [by]: urlState()[by] === value ? '' : value })}
      aria-current=${urlState()[by] === value ? 'true' : nothing}
      >${text}
      <svg class="gauge" viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true">
        <path d="M0 4H100"></path>
        <path d="M0 4H${Math.round((100 * count) / most)}"></path></svg></a
    ><b>${count}</b>
  </li>`;

export function unmetPage() {
  const { weeks = DEFAULT_WEEKS, reason = '', place = '' } = urlState();
  const source = unmet(WEEKS.includes(weeks) ? weeks : DEFAULT_WEEKS);
  const demands = source.value?.demands ?? [];
  const listed = filtered(demands);
  const name = namesBy(nameByStore(stores().value));
  const reasons = countBy(filtered(demands, 'reason'), 'reason');
  const places = countBy(filtered(demands, 'place'), 'place');
  const perWeek = countBy(filtered(demands, 'week'), 'week').sort(([a], [b]) => b.localeCompare(a));
  const most = Math.max(1, ...perWeek.map(([, count]) => count));
  return html`<main>
    <section class="stack" aria-label=${texts.filter}>
      <p class="figure"><b>${source.value ? listed.length : '…'}</b><span>${texts.nobodyCould}</span></p>
      <fieldset class="row">
        <legend>${texts.weeks}</legend>
        ${WEEKS.map(
          each =>
            html`<label class="pick"
              ><input
                type="radio"
                name="weeks"
                .checked=${live(weeks === each)}
                @change=${() => navigate(viewLink({ weeks: each === DEFAULT_WEEKS ? '' : each, week: '' }), true)}
              /><span>${each}</span></label
            >`,
        )}
      </fieldset>
      <fieldset class="stack kinds">
        <legend>${texts.reason}</legend>
        <label class="pick line"
          ><input
            type="radio"
            name="reason"
            .checked=${live(!reason)}
            @change=${() => navigate(viewLink({ reason: '' }), true)}
          /><span><b class="grow">${texts.everyReason}</b>${filtered(demands, 'reason').length}</span></label
        >
        ${reasons.map(
          ([each, count]) =>
            html`<label class="pick line"
              ><input
                type="radio"
                name="reason"
                .checked=${live(reason === each)}
                @change=${() => navigate(viewLink({ reason: each }), true)}
              />
              <span
                ><b class="grow"
                  >${texts.unmet[/** @type {UnmetDemand['reason']} */ (each)].what}<small
                    >${texts.unmet[/** @type {UnmetDemand['reason']} */ (each)].helps}</small
                  ></b
                >${count}</span
              ></label
            >`,
        )}
      </fieldset>
      <button ?disabled=${!listed.length} @click=${() => downloadCsv(listed, name)}>CSV</button>
      ${freshnessNote([{ name: texts.pages.unmet, source }])}
      ${
        source.value && !source.value.isComplete
          ? html`<p class="soft">${texts.onlyNewest(demands.length)}</p>`
          : nothing
      }
    </section>
    ${
      source.value && !demands.length
        ? html`<div class="card empty rows">
            ${icon('check')}
            <p><b>${texts.allServed}</b></p>
            <p class="soft">${texts.allServedMeans}</p>
          </div>`
        : html` ${map(
              texts.unmetMap,
              {
                spots: spotsOf(JSON.stringify(places), place, name),
                fit: cornersOf(
                  demands.length
                    ? countBy(demands, 'place')
                        .map(([each]) => each)
                        .sort()
                        .join(' ')
                    : '',
                ),
              },
              'city',
            )}
            <section class="stack beside">
              <h2>${texts.where}</h2>
              <ol class="list bars">
                ${places
                  .slice(0, 12)
                  .map(([each, count]) => bar('place', each, name(each), count, places[0]?.[1] ?? 1))}
              </ol>
              <h2>${texts.when}</h2>
              <ol class="list bars">
                ${perWeek.map(([each, count]) => bar('week', each, texts.weekFrom(formatDay(each)), count, most))}
              </ol>
            </section>`
    }
  </main>`;
}
