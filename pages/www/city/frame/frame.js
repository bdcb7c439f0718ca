/// The console's frame: the sidebar, the top bar with the search, and each section's heading and tabs.
import { logOut } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { cityName, commonTexts } from '../../shared/i18n.js';
import { languageSwitch } from '../../shared/languages.js';
import { lazyView } from '../../shared/lazy.js';
import { html, icon, nothing, redraw, setTitle } from '../../shared/render.js';
import { urlState } from '../../shared/url-state.js';
import { helpLink } from '../../shared/help.js';
import { sign } from '../../shared/signs.js';
import { pageLink, SECTIONS } from './pages.js';
import { searchBox } from './search-box.js';
import { texts } from './texts.js';

/** @typedef {import('./pages.js').Section} Section */

/** @type {Record<string, string>} */
const SECTION_NAMES = texts.sections;
/** @type {Record<string, string>} */
const PAGE_NAMES = texts.pages;

const stuck = lazyView(
  () => import('../stuck.js'),
  () => 0,
);
const setup = lazyView(
  () => import('../setup/state.js'),
  () => 0,
);

/** The features that the city does not use. The last visit's list keeps the menu still while they are checked. */
let unused = localStorage.getItem('unused features')?.split(' ') ?? [];
const features = lazyView(
  () => import('./features.js'),
  () => unused,
);

/** @param {string} kind */
const waitingApplications = kind => setup(m => m.applications().value?.filter(each => each.kind === kind).length ?? 0);

/**
 * How many things wait for the operator on a page.
 * @type {Record<string, () => number>}
 */
const COUNTS = {
  stuck: () => stuck(m => m.stuckItems().length),
  refunds: () => stuck(m => m.stuckItems().filter(item => item.group === 'money').length),
  'stores.applications': () => waitingApplications('store'),
  'couriers.applications': () => waitingApplications('courier'),
};

/** Below 1024 px, whether the sidebar is shown. */
let isMenuOpen = false;

/** @param {boolean} isOpen */
function setMenu(isOpen) {
  isMenuOpen = isOpen;
  redraw();
}

/**
 * @param {string} key
 * @param {boolean} isCurrent
 * @param {unknown} content
 * @param {string} [feature] hides the link while the city does not use this feature, unless its page is open
 * @param {string} [title] names the link while only its icon is shown
 */
function link(key, isCurrent, content, feature = '', title = '') {
  if (feature && !isCurrent && unused.includes(feature)) return nothing;
  const count = COUNTS[key]?.();
  return html`<a
    href=${pageLink(key)}
    title=${title || nothing}
    aria-current=${isCurrent ? 'page' : nothing}
    @click=${() => setMenu(false)}
    >${content}${count ? html` <i class="count-hot">${count}</i>` : nothing}</a
  >`;
}

/** @param {string} key */
const pageName = key => PAGE_NAMES[key.replace(/.*\./, '') || 'today'] ?? SECTION_NAMES[key];

/**
 * @param {string[]} pages
 * @param {boolean} isCurrent
 */
const tab = ([key = ''], isCurrent) =>
  key === 'recycling.checklist'
    ? link(key, isCurrent, SECTION_NAMES.recycling, 'recycling')
    : link(key, isCurrent, pageName(key), key in SECTION_NAMES ? '' : key);

/** @param {Section} [current] */
const sidebar = current =>
  html`<nav class="side" id="menu" aria-label=${commonTexts.pages}>
    <div class="row">
      ${icon('mark', 'mark')}<span class="grow"
        ><b>${city.brand?.name || cityName || commonTexts.yike}</b><small>${texts.city}</small></span
      >
    </div>
    ${SECTIONS.map(section => link(section.tabs[0]?.[0] ?? '', section === current, [section.icon === 'sliders' ? sign('sliders') : icon(section.icon), html`<span>${SECTION_NAMES[section.name]}</span>`], section.name, SECTION_NAMES[section.name]))}
  </nav>`;

/**
 * @param {Section} section
 * @param {string} key
 */
function sectionHead({ name, tabs }, key) {
  const siblings = tabs.find(pages => pages.includes(key)) ?? [];
  return html`<section class="section-head" aria-labelledby="section-name">
    <h1 id="section-name">${SECTION_NAMES[name]}</h1>
    ${
      tabs.length > 1
        ? html`<nav class="sections" aria-label=${texts.tabs}>
            ${tabs.map(pages => tab(pages, pages === siblings))}
          </nav>`
        : nothing
    }
    ${
      siblings.length > 1
        ? html`<div class="subsections row wrap">
            ${siblings.map(each => link(each, each === key, pageName(each)))}
          </div>`
        : nothing
    }
  </section>`;
}

/**
 * A page's editors and tabs can have their own help, such as `setup.holidays`.
 * @param {string} key
 */
const helpView = key => [key, urlState().edit || urlState().tab].filter(Boolean).join('.');

/**
 * @param {string} key the current page
 * @param {boolean} hasHead false for a record, which has its own heading
 * @param {unknown} content
 */
export function frame(key, hasHead, content) {
  const section = SECTIONS.find(({ tabs }) => tabs.flat().includes(key));
  setTitle(SECTION_NAMES[section?.name ?? '']);
  unused = features(m => m.unusedFeatures());
  const hasMap = ['places', 'unmet'].includes(key);
  // The gap map fills the window: the sidebar shrinks to icons, and the tabs move to the top bar.
  const isFull = key === 'missing';
  const head = hasHead && section ? sectionHead(section, key) : nothing;
  return html`<div class="console ${isFull ? 'full-window' : ''} ${isMenuOpen ? 'menu-open' : ''}">
    <header class="top">
      <button class="menu" aria-controls="menu" aria-expanded=${isMenuOpen} @click=${() => setMenu(!isMenuOpen)}>
        ${texts.menu}
      </button>
      ${isFull ? head : nothing} ${searchBox()}
      <div class="account row wrap">
        ${helpLink({ view: helpView(key), isInBar: false })}${languageSwitch()}<button class="plain" @click=${logOut}>
          ${commonTexts.logOut}
        </button>
      </div>
    </header>
    ${sidebar(section)}
    <div class="content ${hasMap ? 'plan' : ''}">${isFull ? nothing : head}${content}</div>
  </div>`;
}
