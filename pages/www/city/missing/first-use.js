/// First use: shows the homes that the map has, and estimates the population from one number.
import { requestWithRetry } from '../../shared/api.js';
import { distance } from '../../shared/distance.js';
import { errorMessage, sentences } from '../../shared/i18n.js';
import { html, icon, nothing, redraw, showToast } from '../../shared/render.js';
import { rulebook } from '../../shared/rules.js';
import { navigate, viewLink } from '../../shared/url-state.js';
import { memoized } from '../parts.js';
import { population } from './data.js';
import { parsePopulation } from './figures.js';
import { homesInView, homesLayer } from './homes.js';
import { cornersOf, mapFigure, unmappedLines } from './map-figure.js';
import { focusPanel, formatNumber, legendKey } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').PopulationStatus} PopulationStatus */
/** @typedef {import('../../types.js').MapHomes} MapHomes */

/** @type {string | undefined} */
let typed;
let problem = '';
let isRunning = false;

/**
 * @param {SubmitEvent} event
 * @param {number | undefined} people
 * @param {PopulationStatus} status
 */
async function estimate(event, people, status) {
  event.preventDefault();
  if (isRunning) return;
  problem = people ? '' : texts.notAPopulation;
  isRunning = Boolean(people);
  redraw();
  if (!people) return;
  try {
    const importsOutlets = status.source === 'none';
    const { outletsAdded } = await requestWithRetry('POST', '/v1/population-estimates', { people, importsOutlets });
    await population().reload();
    typed = undefined;
    if (outletsAdded) showToast(texts.outletsAdded(outletsAdded));
    navigate(viewLink({ people: '', study: '', count: '', gap: '' }), true);
    focusPanel();
  } catch (failure) {
    problem = errorMessage(failure);
  }
  isRunning = false;
  redraw();
}

/** @param {number} metres */
const kilometres = metres => Number((metres / 1000).toPrecision(2));

/**
 * @param {PopulationStatus} status
 * @param {MapHomes} found
 */
function form(status, found) {
  const text = typed ?? (status.people ? formatNumber(status.people) : '');
  const people = parsePopulation(text);
  const density = !people
    ? ''
    : found.method === 'streets'
      ? texts.perStreet(Math.max(1, Math.round((100 * people) / Math.max(1, found.streetMetres))))
      : texts.perBuilding(Math.max(1, Math.round(people / Math.max(1, found.certainHomes + found.possibleHomes))));
  const onInput = (/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
    [typed, problem] = [target.value, ''];
    redraw();
  };
  return html`<form
    class="stack"
    novalidate
    @submit=${(/** @type {SubmitEvent} */ event) => estimate(event, people, status)}
  >
    <label class="field"
      >${texts.population}<input
        name="people"
        inputmode="numeric"
        autocomplete="off"
        aria-describedby="people-hint"
        aria-invalid=${problem ? 'true' : nothing}
        .value=${text}
        @input=${onInput}
    /></label>
    <p id="people-hint" class=${problem ? 'wrong' : 'soft'} aria-live="polite">
      ${problem || sentences(density, texts.roundFigure)}
    </p>
    <button class="go gap-next" ?disabled=${isRunning}>${isRunning ? texts.looking : texts.showGaps}</button>
  </form>`;
}

/** @param {MapHomes} found */
function foundPart({ method, certainHomes, possibleHomes, streetMetres, streetMetresWithoutBuildings }) {
  /** @type {(key: unknown, figure: string) => unknown} */
  const row = (key, figure) =>
    html`<div>
      <dt>${key}</dt>
      <dd><b>${figure}</b></dd>
    </div>`;
  const length = (/** @type {number} */ metres) => `${formatNumber(kilometres(metres))} km`;
  return html`<section class="gap-found">
    <h3>${texts.foundOnMap}</h3>
    <dl class="bill">
      ${
        method === 'streets'
          ? row(legendKey('home-near', texts.residentialStreets, 'line'), length(streetMetres))
          : [
              row(legendKey('home-gained', texts.certainHomes), formatNumber(certainHomes)),
              row(legendKey('home-near', texts.possibleHomes), formatNumber(possibleHomes)),
              row(legendKey('unmapped', texts.unmappedStreets, 'line'), length(streetMetresWithoutBuildings)),
            ]
      }
    </dl>
    ${
      method === 'streets' || streetMetresWithoutBuildings
        ? html`<p class="soft">${method === 'streets' ? texts.fewBuildings : texts.unmappedMeans}</p>`
        : nothing
    }
  </section>`;
}

const linesOf = memoized(
  /**
   * @param {import('../../types.js').HomeMap | null} homes
   * @param {MapHomes | undefined} found
   * @returns {import('../../shared/map/map.js').Line[]}
   */
  (homes, found) => {
    const corners = found ? cornersOf(found.bounds) : [];
    return [
      ...unmappedLines(homes, 2.5),
      { points: [...corners, ...corners.slice(0, 1)], colour: 'go-text', width: 3, isDotted: true },
    ];
  },
);

/** @param {MapHomes} found */
function squareKilometres({ bounds: { south, west, north, east } }) {
  const corner = { lat: south, lng: west };
  return kilometres((distance(corner, { lat: south, lng: east }) * distance(corner, { lat: north, lng: west })) / 1000);
}

/** @param {PopulationStatus} status */
export function firstUsePage(status) {
  const found = status.map;
  const homes = found ? homesInView('', found) : { value: null, error: undefined, isCurrent: true };
  const shownHomes = homes.isCurrent ? homes.value : null;
  const importLink = viewLink({ view: 'outlets', tab: 'register' }, {});
  const kind = rulebook().value?.rules.categories[0]?.code;
  return html`<main class="gap-page gap-first">
    <section class="gap-panel" tabindex="-1" aria-labelledby="first-use">
      ${
        found
          ? html`<h2 class="say" id="first-use">${texts.howManyPeople}</h2>
              <p class="gap-lead">${found.method === 'streets' ? texts.spreadsAlongStreets : texts.spreadsOverHomes}</p>
              ${form(status, found)}
              <a class="button plain" href=${importLink}>${texts.importInstead}</a>
              <p class="note gap-caution"><span>${texts.alwaysEstimate}</span></p>
              ${foundPart(found)}`
          : html`<h2 class="say" id="first-use">${texts.peopleUnknown}</h2>
              <p class="gap-lead">${texts.noHomes}</p>
              <a class="button go gap-next" href=${importLink}>${texts.sayWhere}</a>`
      }
      ${
        status.source === 'none'
          ? html`<a href=${viewLink({ kind, layers: 'unmet', people: '' })}>${texts.withoutPeople}</a>`
          : html`<a href=${viewLink({ people: '' })}>${texts.backToMap}</a>`
      }
    </section>
    <div class="gap-stage">
      ${found ? html`<p class="gap-bounds">${icon('pin')}${texts.bounds(squareKilometres(found))}</p>` : nothing}
      ${mapFigure({
        label: texts.foundOnMap,
        homes,
        place: found ? cornersOf(found.bounds) : [],
        content: { ground: homesLayer(shownHomes, 'found'), lines: linesOf(shownHomes, found) },
      })}
    </div>
  </main>`;
}
