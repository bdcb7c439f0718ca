/// The frame of the resident's pages: the current user, the header, the tabs, and an agent's banner.
import { logIn, retryLater, sleep } from '../../shared/api.js';
import { redraw, html, icon, offlineNote, nothing, repeat, setTitle, showPage } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { queueImport, lazyView } from '../../shared/lazy.js';
import { connection, onConnectionChange, watchConnection } from '../../shared/connection.js';
import { commonTexts, textSize } from '../../shared/i18n.js';
import { actingFor, saveStored, takeFromGuest, loadCurrentUser } from '../offline.js';
import { errorNote, retryReads } from './cache.js';
import { loadHome } from './place.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/render.js').Template} Template */
/**
 * @typedef {{
 *   title: string,
 *   windowTitle?: string,
 *   subtitle?: string,
 *   back?: string,
 *   side?: Template,
 *   tab?: keyof typeof texts.tabs,
 *   content: Template,
 *   aside?: Template,
 *   header?: Template,
 *   layout?: string,
 *   footer?: Template,
 *   key?: string,
 * }} View `aside` stands beside the rest on a wide screen, and below it on a phone. `header` replaces the usual bar;
 *   `layout` is the class of `main`. A new `key`, or without one a new `layout`, replaces `main` instead of moving it, as when the header's height changes
 */

/**
 * The resident whom the page is about, and the logged-in user. For an agent, `query` and `bodyFields` add the
 * resident's ID to a URL or a request body. A guest has no `id`.
 */
export const me = {
  id: '',
  subject: '',
  name: '',
  isAgent: false,
  query: '',
  bodyFields: /** @type {{residentId?: string}} */ ({}),
};

/** These pages are cached for offline use even if they were never opened. */
const OFFLINE_PAGES = ['/resident/', '/resident/order/', '/resident/codes/', '/resident/me/'];
/** The first screen's requests get the connection first. */
const CACHING_DELAY_MS = 1500;

const TABS = /** @type {const} */ ([
  ['home', '/resident/', 'home'],
  ['orders', '/resident/order/', 'bag'],
  ['codes', '/resident/codes/', 'key'],
  ['me', '/resident/me/', 'user'],
]);

/**
 * Returns the URL's segments after `#/`.
 * @returns {string[]}
 */
export const routeParts = () => location.hash.slice(2).split('/').map(decodeURIComponent);

/**
 * @param {string} path the part after `#/`
 * @param {boolean} [replacesHistory] the back button skips the current view
 */
export function goTo(path, replacesHistory = false) {
  if (replacesHistory) location.replace(`#/${path}`);
  else location.hash = `#/${path}`;
}

const none = () => /** @type {Template} */ (nothing);
const voiceModule = lazyView(() => import('./voice.js'), none);
const actingModule = lazyView(() => import('../agent/acting.js'), none);
const scriptsModule = lazyView(() => import('../agent/scripts.js'), none);
/**
 * Renders a sentence for an agent to read to the resident.
 * @param {(module: typeof import('../agent/scripts.js')) => string} sentence
 */
export const agentScript = sentence =>
  me.isAgent ? scriptsModule(module => module.scriptCard(sentence(module))) : nothing;

/**
 * The tab bar. On a phone, only the four main pages show it.
 * @param {View['tab']} [tab]
 */
export const tabs = tab =>
  html`<nav class="tabs ${tab ? '' : 'wideonly'}" aria-label=${commonTexts.pages}>
    ${TABS.map(
      ([name, path, iconName]) =>
        html`<a href=${path} aria-current=${name === tab ? 'page' : nothing}>${icon(iconName)}${texts.tabs[name]}</a>`,
    )}
  </nav>`;

/** @param {View} view */
const frame = ({
  title,
  subtitle,
  back,
  side = nothing,
  tab,
  content,
  aside,
  header,
  layout = '',
  footer = nothing,
  key,
}) =>
  html` ${
    header ??
    html`<header class="bar">
      ${
        back
          ? html`<a class="button plain square" href=${back} aria-label=${commonTexts.back}>${icon('back')}</a>`
          : icon('mark', 'mark')
      }
      <h1 tabindex="-1">${title}${subtitle ? html`<small>${subtitle}</small>` : nothing}</h1>
      ${tabs(tab)}${side}${helpLink()}
    </header>`
  }
  ${me.isAgent ? actingModule(({ actingBanner }) => actingBanner(me.name)) : nothing}
  ${offlineNote(connection, texts.lost)}${
    textSize() && !me.isAgent ? voiceModule(({ listenButton }) => listenButton()) : nothing
  }
  ${
    aside
      ? html`<main class="two ${layout}">
          <div>${content}</div>
          <div>${aside}</div>
        </main>`
      : repeat([key ?? layout], String, () => html`<main class=${layout}>${content}</main>`)
  }${footer}`;

/** @returns {View} */
const loadingView = () => ({
  title: commonTexts.yike,
  back: '#/',
  content: html`<div class="card late">
    <p class="ghost"></p>
    <p class="ghost"></p>
  </div>`,
});

/**
 * Wraps a view whose module is imported on first use.
 * @template T
 * @param {() => Promise<T>} load
 * @returns {(view: (module: T) => View) => View}
 */
export const lazyPage = load => lazyView(load, loadingView);

/**
 * @param {boolean} allowsGuests
 * @returns {Promise<boolean>} whether the page can open, for a resident or a guest
 */
async function identifyUser(allowsGuests) {
  const person = await loadCurrentUser();
  if (!person && allowsGuests) return true;
  if (!person) {
    showPage(
      () =>
        html`<main>
          <div class="card empty">
            ${icon('user')}
            <p><b>${commonTexts.loggedOut}</b></p>
            <button class="go" @click=${() => logIn(true)}>${commonTexts.logIn}</button>
          </div>
        </main>`,
    );
    logIn();
    return false;
  }
  // Clears the tab's drafts if the user has changed.
  if (sessionStorage.getItem('by') !== person.subject) sessionStorage.clear();
  sessionStorage.setItem('by', person.subject);
  const party = person.parties.find(each => each.startsWith('resident:'));
  me.subject = person.subject;
  me.name = person.name ?? '';
  if (party) {
    me.id = party.slice('resident:'.length);
    const home = takeFromGuest('home');
    if (home) saveStored('home', { ...home, isFromGuest: Boolean(home.address) });
    return true;
  }
  const isAgent = person.roles.includes('agent');
  const resident = actingFor();
  if (!isAgent || !resident) {
    queueImport(() => import('../agent/agent.js')).then(({ agentPage, noAccessPage }) =>
      showPage(isAgent ? agentPage(person.subject) : noAccessPage),
    );
    return false;
  }
  Object.assign(me, {
    id: resident.id,
    name: resident.name,
    isAgent: true,
    query: `&residentId=${resident.id}`,
    bodyFields: { residentId: resident.id },
  });
  return true;
}

/**
 * Starts a page.
 * @param {() => View} view returns the view for the current URL
 * @param {() => void} [onReady] called once the user is identified
 * @param {{guests?: boolean}} [options] `guests`: the page opens without a login
 */
export function openPage(view, onReady = () => {}, { guests = false } = {}) {
  watchConnection();
  onConnectionChange(redraw);
  retryReads();
  addEventListener('hashchange', () => {
    scrollTo(0, 0);
    redraw();
    // Moves the focus to the heading, so that a screen reader announces the new view.
    setTimeout(() => document.querySelector('h1')?.focus());
  });
  const start = () =>
    identifyUser(guests)
      .then(isIdentified => {
        if (!isIdentified) return;
        loadHome();
        onReady();
        showPage(() => {
          const next = view();
          setTitle(next.windowTitle ?? next.title);
          return frame(next);
        });
        if (me.id)
          sleep(CACHING_DELAY_MS)
            .then(() => import('../../shared/offline-cache.js'))
            .then(({ cachePages }) => cachePages('resident', [location.pathname, ...OFFLINE_PAGES]))
            .catch(() => {});
      })
      .catch(failure => {
        showPage(() => html`<main>${errorNote(failure)}</main>`);
        retryLater(failure, start);
      });
  start();
}
