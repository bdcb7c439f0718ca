/// A fleet's page: its deliveries, its couriers, their cash and pay, and its own account with the city.
import { interceptLinks, urlState, viewLink } from '../shared/url-state.js';
import { logOut } from '../shared/api.js';
import { dialogView } from '../shared/forms.js';
import { html, icon, nothing, offlineNote, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { startApp } from '../shared/start-app.js';
import { startPolling } from '../shared/polling.js';
import { languageSwitch } from '../shared/languages.js';
import { lazyView } from '../shared/lazy.js';
import { connection } from '../shared/connection.js';
import { commonTexts } from '../shared/i18n.js';
import { texts } from './texts.js';

const now = lazyView(() => import('./now/now.js'));
const accounts = lazyView(() => import('./accounts.js'));
const couriers = lazyView(() => import('./couriers/couriers.js'));

/** Each tab's icon, and its content for the fleet's party. */
const TABS = {
  now: { icon: 'scooter', view: () => now(({ nowPage }) => nowPage()) },
  accounts: {
    icon: 'till',
    view: (/** @type {string} */ party) => accounts(({ fleetAccounts }) => fleetAccounts(party)),
  },
  couriers: {
    icon: 'people',
    view: (/** @type {string} */ party) => couriers(({ couriersPage }) => couriersPage(party)),
  },
};
const TAB_NAMES = /** @type {(keyof typeof TABS)[]} */ (Object.keys(TABS));

/** A link to a party's statement needs no `view`. */
function currentTab() {
  const { view, party } = urlState();
  return TAB_NAMES.find(name => name === view) ?? (party ? 'accounts' : 'now');
}

const tabs = () =>
  html`<nav class="tabs" aria-label=${commonTexts.pages}>
    ${TAB_NAMES.map(
      name =>
        html`<a href=${viewLink({ view: name }, {})} aria-current=${name === currentTab() ? 'page' : nothing}
          >${icon(TABS[name].icon)}${texts.tabs[name]}</a
        >`,
    )}
  </nav>`;

/** @param {string | undefined} party */
const page = party =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.title}</h1>
      ${party ? tabs() : nothing}${helpLink({ view: currentTab() })}${languageSwitch()}<button
        class="plain"
        @click=${logOut}
      >
        ${commonTexts.logOut}
      </button>
    </header>
    ${offlineNote(connection)}
    ${
      party
        ? TABS[currentTab()].view(party)
        : html`<main>
            <div class="card empty">
              ${icon('people')}
              <p><b>${texts.noFleet}</b></p>
            </div>
          </main>`
    }
    ${dialogView()}`;

setTitle(texts.title);
startApp(['fleet'], ({ parties }) => {
  interceptLinks();
  startPolling();
  showPage(() => page(parties.find(party => party.startsWith('fleet:'))));
});
