/// A fleet's page: its couriers' cash and pay, and its own account with the city.
import { interceptLinks, urlState } from '../shared/url-state.js';
import { logOut } from '../shared/api.js';
import { dialogView } from '../shared/forms.js';
import { html, icon, offlineNote, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { startApp } from '../shared/start-app.js';
import { startPolling } from '../shared/polling.js';
import { languageSwitch } from '../shared/languages.js';
import { lazyView } from '../shared/lazy.js';
import { connection } from '../shared/connection.js';
import { commonTexts } from '../shared/i18n.js';
import { texts } from './texts.js';

const accounts = lazyView(() => import('./accounts.js'));
const couriers = lazyView(() => import('./couriers/couriers.js'));

/** @param {string | undefined} party */
const page = party =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.title}</h1>
      ${helpLink({ view: urlState().view ?? '' })}${languageSwitch()}<button class="plain" @click=${logOut}>
        ${commonTexts.logOut}
      </button>
    </header>
    ${offlineNote(connection)}
    ${
      party
        ? urlState().view === 'couriers'
          ? couriers(({ couriersPage }) => couriersPage(party))
          : accounts(({ fleetAccounts }) => fleetAccounts(party))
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
