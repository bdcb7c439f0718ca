/// A chain's page: all its branches with their orders, deliveries and balances, and the forms that change them at once.
import { hasRole, logOut } from '../../shared/api.js';
import { connection } from '../../shared/connection.js';
import { dialogView } from '../../shared/forms.js';
import { helpLink } from '../../shared/help.js';
import { commonTexts } from '../../shared/i18n.js';
import { languageSwitch } from '../../shared/languages.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { cachedResource, startPolling } from '../../shared/polling.js';
import { html, icon, nothing, offlineNote, setTitle, showPage } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { interceptLinks, urlState, viewLink } from '../../shared/url-state.js';
import { chain } from './chain.js';
import { texts } from './texts.js';

await loadStyles(new URL('branches.css', import.meta.url));

const list = lazyView(() => import('./list.js'));
const activity = lazyView(() => import('./activity.js'));
const catalogue = lazyView(() => import('./catalogue.js'));
const hours = lazyView(() => import('./hours.js'));

/** @type {Record<keyof typeof texts.views, () => unknown>} */
const VIEWS = {
  '': () => list(module => module.listPage()),
  orders: () => activity(module => module.ordersPage()),
  deliveries: () => activity(module => module.deliveriesPage()),
  balances: () => activity(module => module.balancesPage()),
  catalogue: () => catalogue(module => module.cataloguePage()),
  hours: () => hours(module => module.hoursPage()),
};

/** An operator's lists would have the whole city, which the console shows. */
const views = () =>
  /** @type {(keyof typeof VIEWS)[]} */ (Object.keys(VIEWS)).filter(
    view => !hasRole('operator') || !['orders', 'deliveries', 'balances'].includes(view),
  );

function page() {
  const current = views().find(view => view === urlState().view) ?? '';
  const organisation = cachedResource(`/v1/organisations/${chain.id}`);
  return html`<header class="bar">
      ${icon('mark', 'mark wideonly')}
      <h1>${texts.title}<small>${organisation && nameOf(organisation)}</small></h1>
      ${helpLink({ view: current ? `branches.${current}` : 'branches' })}${languageSwitch()}<button
        class="plain"
        @click=${logOut}
      >
        ${commonTexts.logOut}
      </button>
    </header>
    ${offlineNote(connection)}
    <nav class="views" aria-label=${commonTexts.pages}>
      ${views().map(
        view =>
          html`<a href=${viewLink({ chain: chain.id, view }, {})} aria-current=${view === current ? 'page' : nothing}
            >${texts.views[view]}</a
          >`,
      )}
    </nav>
    ${VIEWS[current]()}${dialogView()}`;
}

/** @param {string} chainId */
export function openBranches(chainId) {
  chain.id = encodeURIComponent(chainId);
  // A head office works at a desk, and has no tabs at the bottom.
  document.body.className = 'dense wide';
  setTitle(texts.title);
  interceptLinks();
  startPolling();
  showPage(page);
}
