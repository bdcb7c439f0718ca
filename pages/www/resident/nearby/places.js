/// Shops and services near the resident, found by search words or by category. The pins have the numbers of the list.
import { now } from '../../shared/api.js';
import { distance } from '../../shared/distance.js';
import { illustration } from '../../shared/goods.js';
import { commonTexts } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { pageQuery } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { siteOf } from '../../shared/outlet.js';
import { reachMap } from '../../shared/reach/map.js';
import { categoryPicture } from '../../shared/reach/pictures.js';
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { topDown } from '../../shared/top-down.js';
import { tabs } from '../shared/frame.js';
import { cachedGet, withData } from '../shared/cache.js';
import { userPlace } from '../shared/place.js';
import { typedSearch } from '../shared/search.js';
import { outletsByWalk } from '../shared/walks.js';
import { categoryName, locationNote, mapAndList, origin, rules, viewTabs } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Outlet} Outlet */
/** @typedef {import('../../shared/map/map.js').Point} Point */

const LIMIT = 30;
const PAGE = 6;
/** These categories come first; the others are behind "All". */
const COMMON = ['repair', 'pharmacy', 'breakfast', 'hairdresser'];
/** The map shows at least this far around the resident, in metres. */
const MIN_RADIUS = 100;

const sections = topDown();
const listParts = lazyView(
  () => import('./list.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);

const query = new URLSearchParams(location.search);
const state = {
  category: query.get('category') ?? '',
  showsAllCategories: false,
  /** The time for the filter "Open now"; empty while it is off. */
  openAt: '',
  shown: PAGE,
  /** @type {Outlet | null} the outlet whose sheet is open */
  opened: null,
};
const search = typedSearch((query.get('q') ?? '').slice(0, 60), () => filter({ category: '' }));

/** @param {Partial<typeof state>} change */
function update(change) {
  Object.assign(state, change);
  redraw();
}

/**
 * Changes the list, and keeps the search in the URL for a reload or the way back from a map app.
 * @param {Partial<typeof state>} change
 */
function filter(change) {
  update({ ...change, shown: PAGE });
  const parameters = Object.entries({ q: search.query, category: state.category }).filter(([, value]) => value);
  history.replaceState(null, '', `?${new URLSearchParams(parameters)}`);
}

/** @param {string} code */
function choose(code) {
  search.clear();
  filter({ category: state.category === code ? '' : code, showsAllCategories: false });
}

function categoryButtons() {
  const all = rules()?.categories.map(({ code }) => code) ?? [];
  const sorted = [...new Set([...COMMON.filter(code => all.includes(code)), ...all])];
  const listed = state.showsAllCategories ? sorted : sorted.slice(0, COMMON.length);
  if (all.includes(state.category) && !listed.includes(state.category)) listed[listed.length - 1] = state.category;
  return html`<div class="needs ${state.showsAllCategories ? 'all' : ''}" role="group" aria-label=${texts.categories}>
    ${listed.map(
      code =>
        html`<button aria-pressed=${code === state.category} @click=${() => choose(code)}>
          ${categoryPicture(code)}${categoryName(code)}
        </button>`,
    )}${
      listed.length < all.length
        ? html`<button @click=${() => update({ showsAllCategories: true })}>
            ${illustration('stall', 'gold')}${texts.all(all.length)}
          </button>`
        : nothing
    }
  </div>`;
}

/** @param {Point} from */
const outletsPath = ({ lat, lng }) =>
  `/v1/outlets?lat=${lat}&lng=${lng}&${pageQuery(LIMIT)}${state.openAt && `&openAt=${state.openAt}`}${
    search.query
      ? `&q=${encodeURIComponent(search.query)}`
      : state.category && `&category=${encodeURIComponent(state.category)}`
  }`;

/** @param {Point} from */
const outlets = from => outletsByWalk(cachedGet(outletsPath(from))?.items, from);

/** @param {Point} from */
function results(from) {
  const sorted = outlets(from);
  const count = sorted?.length;
  return html`<div class="row wrap">
      <h2 class="grow" aria-live="polite">
        ${count === undefined || count === LIMIT ? texts.nearest : texts.found(count)}
      </h2>
      <label class="tick"
        ><small>${texts.openNow}</small
        ><input
          type="checkbox"
          .checked=${live(Boolean(state.openAt))}
          @change=${() => filter({ openAt: state.openAt ? '' : new Date(now()).toISOString() })}
      /></label>
    </div>
    ${listParts(({ outletList }) => withData(outletsPath(from), () => (sorted ? outletList(sorted, { ...state, from, query: search.query, update, step: PAGE }) : html`<p class="ghost"></p>`)))}`;
}

/** @param {Point} from */
function placesMap(from) {
  const shown = outlets(from)?.slice(0, state.shown) ?? [];
  const radius = Math.max(MIN_RADIUS, ...shown.map(outlet => distance(from, siteOf(outlet).point)));
  return reachMap(texts.mapOfPlaces, {
    from,
    radius,
    isHome: Boolean(userPlace.point),
    metresPerSecond: rules()?.walking?.metresPerSecond,
    spots: shown.map((outlet, at) => ({
      at: siteOf(outlet).point,
      text: String(at + 1),
      name: nameOf(outlet),
      onTap: () => update({ opened: outlet }),
    })),
  });
}

/** @returns {import('../shared/frame.js').View} */
export function placesView() {
  const from = origin();
  return {
    title: texts.nearby,
    layout: 'around',
    header: html`<header class="bar slim">
        <a class="button plain square" href="/resident/" aria-label=${commonTexts.back}>${icon('back')}</a>
        <h1 class="sr" tabindex="-1">${texts.nearby}</h1>
        <label class="find"
          >${icon('search')}<input
            type="search"
            maxlength="60"
            aria-label=${texts.search}
            placeholder=${texts.example}
            .value=${live(search.typed)}
            @input=${search.onInput}
        /></label>
        ${tabs()}${helpLink()}
      </header>
      ${viewTabs(false)}`,
    content: mapAndList(
      from ? placesMap(from) : nothing,
      sections(categoryButtons, locationNote, () => (from ? results(from) : nothing)),
    ),
    footer: from ? listParts(({ dialogs }) => dialogs(state.opened, () => update({ opened: null }))) : nothing,
  };
}
