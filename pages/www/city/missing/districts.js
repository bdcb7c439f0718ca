/// The share of people who reach an outlet, day by day, for the city and each district.
import { requestJson } from '../../shared/api.js';
import { roundedPeople } from '../../shared/estimate.js';
import { html, nothing, svg } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { formatLongDay } from '../../shared/i18n.js';
import { chosenDays } from './data.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CoverageHistory} CoverageHistory */
/** @typedef {import('../../types.js').DistrictCoverage} DistrictCoverage */

/** @type {(query: string) => import('../../shared/polling.js').Polled<CoverageHistory>} */
const histories = polledByKey(query => requestJson('GET', `/v1/coverage-history?${query}`), 60);

const [LEFT, RIGHT, TOP, BOTTOM] = [24, 316, 16, 112];

/**
 * @param {DistrictCoverage} city
 * @param {number | undefined} target
 */
function curve({ days }, target) {
  const shares = days.map(day => day.reachedPercent);
  const [first = days[0], last = first] = [days[0], days.at(-1)];
  if (!first || !last || first === last) return html`<p class="soft">${texts.noHistory}</p>`;
  const least = Math.max(0, Math.min(...shares, target ?? 100) - 2);
  const most = Math.max(...shares, target ?? 0) + 2;
  const span = Math.max(1, Date.parse(last.day) - Date.parse(first.day));
  const x = (/** @type {string} */ day) =>
    Math.round(LEFT + ((RIGHT - LEFT) * (Date.parse(day) - Date.parse(first.day))) / span);
  const y = (/** @type {number} */ share) => Math.round(BOTTOM - ((BOTTOM - TOP) * (share - least)) / (most - least));
  const isAbove = last.reachedPercent >= (target ?? 0);
  const share = y(last.reachedPercent);
  // Puts the label clear of the target line and the dates.
  const shift = isAbove || share + 20 > BOTTOM ? -10 : 20;
  return html`<figure class="chart">
    <svg
      viewBox="0 0 340 140"
      role="img"
      aria-label=${texts.reachedOver(
        formatLongDay(first.day),
        first.reachedPercent,
        formatLongDay(last.day),
        last.reachedPercent,
      )}
    >
      ${
        target === undefined
          ? nothing
          : svg`<path class="aim" d="M${LEFT} ${y(target)}H${RIGHT}"></path><text x=${LEFT} y=${y(target) + (isAbove ? 16 : -6)} text-anchor="start">${texts.goal(target)}</text>`
      }
      <path class="line" d="M${days.map(day => `${x(day.day)} ${y(day.reachedPercent)}`).join('L')}"></path>
      <circle cx=${RIGHT} cy=${share} r="5"></circle>
      <text x=${RIGHT} y=${share + shift} text-anchor="end">${last.reachedPercent} %</text>
      <text x=${LEFT} y="134" text-anchor="start">${first.day}</text>
      <text x=${RIGHT} y="134" text-anchor="end">${last.day}</text>
    </svg>
  </figure>`;
}

/**
 * @param {DistrictCoverage} district
 * @param {number} target
 */
function row({ name, people, days }, target) {
  const now = days.at(-1)?.reachedPercent ?? 0;
  const change = Math.round(10 * (now - (days[0]?.reachedPercent ?? now))) / 10;
  return html`<li>
    <div class="grow">
      <b>${name}</b
      ><small
        >${texts.people(roundedPeople(people, days.at(-1)))}${change ? ` · ${texts.since(change, formatLongDay(days[0]?.day ?? ''))}` : ''}</small
      >
    </div>
    <b class=${now < target ? 'bad' : ''}>${now} %</b>
  </li>`;
}

/** @param {string} kind */
export function districtsPart(kind) {
  const history = histories(`category=${kind}&days=${chosenDays()}`).value;
  const [city, ...districts] = history?.districts ?? [];
  if (!city) return history ? html`<p class="soft">${texts.noHistory}</p>` : nothing;
  const target = history?.targetPercent;
  return html`<div class="stack">
    ${curve(city, target)}
    ${city.days.some(day => day.isPopulationEstimated) ? html`<p class="soft">${texts.historyIsEstimated}</p>` : nothing}
    ${
      districts.length
        ? html`<ul class="list">
            ${districts.map(each => row(each, target ?? 0))}
          </ul>`
        : html`<p class="soft">${texts.noDistricts}</p>`
    }
  </div>`;
}
