/// The app for a platform's developers: API keys, webhooks and order timelines.
import { logOut } from '../shared/api.js';
import { interceptLinks, viewLink, urlState } from '../shared/url-state.js';
import { chooser, dialogView } from '../shared/forms.js';
import { html, icon, offlineNote, nothing, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { startApp } from '../shared/start-app.js';
import { startPolling, cachedResource } from '../shared/polling.js';
import { languageSwitch } from '../shared/languages.js';
import { lazyView } from '../shared/lazy.js';
import { connection } from '../shared/connection.js';
import { commonTexts } from '../shared/i18n.js';
import { pageOf } from '../shared/lists.js';
import { organisationId, platform, shortId } from './platform.js';
import { recordsPage } from './records.js';
import { zoneSwitch } from './time.js';
import { nameOf } from '../shared/names.js';
import { texts } from './texts.js';

const orders = lazyView(() => import('./orders.js'));
const endpoints = lazyView(() => import('./endpoints.js'));
const keys = lazyView(() => import('./keys.js'));
const vouchers = lazyView(() => import('./vouchers.js'));
const record = lazyView(() => import('./record.js'));

const TABS = /** @type {const} */ ([
  ['', 'send', 'records'],
  ['orders', 'bag', 'orders'],
  ['endpoints', 'way', 'endpoints'],
  ['keys', 'key', 'keys'],
  ['vouchers', 'card', 'vouchers'],
]);

const isSponsor = () => cachedResource(pageOf(`/v1/campaigns?payer=${platform.party}&all=true`, 1))?.items.length;

const FEED = 'yike.developer.feed';

/** Lets a platform that is also a chain manage the webhooks of its stores' events. */
const feedChoice = () =>
  html`<div class="feed-choice">
    ${chooser({
      label: texts.feed,
      options: [
        [platform.party, texts.ownOrdersFeed],
        [platform.chain, texts.storesFeed],
      ],
      value: platform.feed,
      choose(party) {
        sessionStorage.setItem(FEED, party);
        location.assign(location.pathname + viewLink({ view: urlState().view }, {}));
      },
    })}
  </div>`;

function page() {
  const { view: currentView = '', id } = urlState();
  setTitle(texts.tabs[TABS.find(([name]) => name === currentView)?.[2] ?? 'records']);
  return html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>
        ${nameOf(cachedResource(`/v1/organisations/${organisationId()}`) ?? { name: texts.developer })}<small
          ><code>${shortId(platform.party)}</code></small
        >
      </h1>
      <nav class="tabs" aria-label=${commonTexts.pages}>
        ${TABS.filter(([name]) => name !== 'vouchers' || isSponsor()).map(
          ([name, iconName, text]) =>
            html`<a href=${viewLink({ view: name }, {})} aria-current=${name === currentView ? 'page' : nothing}
              >${icon(iconName)}${texts.tabs[text]}</a
            >`,
        )}
      </nav>
      ${zoneSwitch()}<a class="button plain wideonly" href="/docs">${commonTexts.api}</a
      >${helpLink({ view: currentView })}${languageSwitch()}<button class="plain" @click=${logOut}>
        ${commonTexts.logOut}
      </button>
    </header>
    ${offlineNote(connection)} ${platform.chain && ['', 'endpoints'].includes(currentView) ? feedChoice() : nothing}
    ${
      currentView === 'orders'
        ? orders(({ ordersPage }) => ordersPage())
        : currentView === 'endpoints'
          ? endpoints(({ endpointsPage }) => endpointsPage())
          : currentView === 'keys'
            ? keys(({ keysPage }) => keysPage())
            : currentView === 'vouchers'
              ? vouchers(({ vouchersPage }) => vouchersPage(id))
              : id
                ? record(({ recordPage }) => recordPage(id))
                : recordsPage()
    }
    ${dialogView()}`;
}

startApp(['platform'], person => {
  platform.party = person.parties.find(party => party.startsWith('platform:')) ?? '';
  const chain = `chain:${organisationId()}`;
  platform.chain = person.roles.includes('chain') && person.parties.includes(chain) ? chain : '';
  platform.feed = (sessionStorage.getItem(FEED) === chain && platform.chain) || platform.party;
  interceptLinks();
  startPolling();
  showPage(page);
});
