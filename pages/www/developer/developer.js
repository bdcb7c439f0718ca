/// The page of whoever builds a platform on this one: keys, webhooks, and the way of each order.
import { logOut } from '../shared/api.js';
import { followAddress, link, view } from '../shared/address.js';
import { questionPart } from '../shared/deed.js';
import { html, icon, lostNote, nothing, setTitle, show } from '../shared/draw.js';
import { enter } from '../shared/enter.js';
import { keepFresh, one } from '../shared/fresh.js';
import { languageSwitch } from '../shared/languages.js';
import { later } from '../shared/later.js';
import { line } from '../shared/line.js';
import { say } from '../shared/words.js';
import { organisationId, own, shortId } from './known.js';
import { recordsPage } from './records.js';
import { zonePicks } from './time.js';
import { words } from './words.js';

const orders = later(() => import('./orders.js'));
const endpoints = later(() => import('./endpoints.js'));
const keys = later(() => import('./keys.js'));
const record = later(() => import('./record.js'));

const TABS = /** @type {const} */ ([['', 'send', 'records'], ['orders', 'bag', 'orders'], ['endpoints', 'way', 'endpoints'], ['keys', 'key', 'keys']]);

function page() {
  const { view: here = '', id } = view();
  setTitle(words.tabs[TABS.find(([name]) => name === here)?.[2] ?? 'records']);
  return html`<header class="bar">${icon('mark', 'mark')}<h1>${one(`/v1/organisations/${organisationId()}`)?.name ?? words.developer}<small><code>${shortId(own.party)}</code></small></h1>
    <nav class="tabs" aria-label=${say.pages}>${TABS.map(([name, picture, text]) => html`<a href=${link({ view: name }, {})} aria-current=${name === here ? 'page' : nothing}>${icon(picture)}${words.tabs[text]}</a>`)}</nav>
    ${zonePicks()}<a class="button plain wideonly" href="/docs">${say.api}</a>${languageSwitch()}<button class="plain" @click=${logOut}>${say.logOut}</button>
  </header>
  ${lostNote(line, say.lineLost)}
  ${here === 'orders' ? orders(({ ordersPage }) => ordersPage()) : here === 'endpoints' ? endpoints(({ endpointsPage }) => endpointsPage())
    : here === 'keys' ? keys(({ keysPage }) => keysPage()) : id ? record(({ recordPage }) => recordPage(id)) : recordsPage()}
  ${questionPart()}`;
}

enter(['platform'], person => {
  own.party = person.parties.find(party => party.startsWith('platform:')) ?? '';
  followAddress();
  keepFresh();
  show(page);
});
