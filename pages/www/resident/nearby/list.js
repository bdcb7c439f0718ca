/// The numbered list of places, and the dialogs that it opens.
import { mapAppDialog, directionsButton } from '../../shared/directions.js';
import { commonTexts } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { siteOf } from '../../shared/outlet.js';
import { html, icon, nothing } from '../../shared/render.js';
import { userPlace } from '../shared/place.js';
import { texts as residentTexts } from '../shared/texts.js';
import { walkText } from '../shared/walks.js';
import { openingStatus } from './opening.js';
import { categoryName } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Outlet} Outlet */
/** @typedef {import('../../shared/map/map.js').Point} Point */
/**
 * @typedef {{
 *   from: Point,
 *   query: string,
 *   category: string,
 *   openAt: string,
 *   shown: number,
 *   step: number,
 *   update: (change: {shown?: number, opened?: Outlet}) => void,
 * }} ListState `shown` rows are listed, and "Show more" adds `step`
 */

const outletSheet = lazyView(
  () => import('./outlet.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

/**
 * @param {Outlet} outlet
 * @param {number} at
 * @param {ListState} state
 */
function row(outlet, at, { category, update }) {
  const { point } = siteOf(outlet);
  const kinds = category ? [category] : outlet.categories.slice(0, 2);
  const facts = [
    userPlace.point && walkText(point),
    outlet.stop?.place,
    kinds.map(categoryName).join(commonTexts.comma),
  ];
  return html`<li class="outlet">
    <span class="number first">${at + 1}</span>
    <button class="grow" aria-haspopup="dialog" @click=${() => update({ opened: outlet })}>
      <b>${nameOf(outlet)}</b>${openingStatus(siteOf(outlet))}<small>${facts.filter(Boolean).join(' · ')}</small>
    </button>
    ${directionsButton(point, nameOf(outlet))}
  </li>`;
}

/**
 * @param {Outlet[]} items
 * @param {ListState} state
 */
export function outletList(items, state) {
  const isFiltered = state.query || state.category || state.openAt;
  return items.length
    ? html`<ul class="list">
          ${items.slice(0, state.shown).map((outlet, at) => row(outlet, at, state))}
        </ul>
        ${state.shown < items.length ? html`<button @click=${() => state.update({ shown: state.shown + state.step })}>${residentTexts.older}</button>` : nothing}`
    : html`<div class="stack empty">
        ${icon('search')}
        <p><b>${isFiltered ? texts.noResults : texts.noOutlets}</b></p>
        ${isFiltered ? html`<p class="soft">${texts.tryOther}</p>` : nothing}
        <a class="button" href="#/circle">${texts.request}</a>
      </div>`;
}

/**
 * The choice of a map app, or else the sheet of the opened outlet.
 * @param {Outlet | null} opened
 * @param {() => void} close
 */
export function dialogs(opened, close) {
  const mapApps = mapAppDialog();
  return mapApps === nothing && opened ? outletSheet(module => module.outletSheet(opened, close)) : mapApps;
}
