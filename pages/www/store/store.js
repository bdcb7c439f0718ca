/// The store app's entry point: the order board, stock, opening hours and availability.
import { hasRole, logOut } from '../shared/api.js';
import { redraw, html, icon, offlineNote, nothing, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { queueImport, lazyView } from '../shared/lazy.js';
import { connection } from '../shared/connection.js';
import { addressOf, nameOf } from '../shared/names.js';
import { onScan } from '../shared/scanner.js';
import { keepDeviceReady } from '../shared/sound.js';
import { startApp } from '../shared/start-app.js';
import { commonTexts } from '../shared/i18n.js';
import { fetchAll } from '../shared/lists.js';
import { ringIfNeeded, ringingOffers, openTaskCount, strandedOffers } from './offers.js';
import { managesAlerts, printAccepted } from './printing.js';
import { loadStore, storeState } from './store-state.js';
import { isOpen, stateName } from './availability.js';
import { texts } from './texts.js';

/** Each tab has its icon and its views; it opens on the first. */
const TABS = /** @type {const} */ ([
  ['orders', 'bell', ['', 'coming', 'history']],
  ['stock', 'shelf', ['stock']],
  ['deals', 'card', ['rounds', 'points', 'menu', 'regulars', 'coupons']],
  ['sales', 'till', ['sales', 'sold', 'ratings']],
  ['settings', 'user', ['settings', 'handling', 'hours', 'store', 'link']],
]);

const board = lazyView(() => import('./orders.js'));
const storePicker = lazyView(() => import('./choose.js'));
const coming = lazyView(() => import('./coming/coming.js'));
const history = lazyView(() => import('./history/history.js'));
const stock = lazyView(() => import('./stock/stock.js'));
const hours = lazyView(() => import('./hours.js'));
const terms = lazyView(() => import('./terms/page.js'));
const poster = lazyView(() => import('./poster/poster.js'));
const sales = lazyView(() => import('./sales/sales.js'));
const state = lazyView(() => import('./state-page.js'));
const sold = lazyView(() => import('./till/sold.js'));
const ratings = lazyView(() => import('./ratings/ratings.js'));
const rounds = lazyView(() => import('./rounds/rounds.js'));
const points = lazyView(() => import('./points/points.js'));
const menu = lazyView(() => import('./menu/menu.js'));
const regulars = lazyView(() => import('./regulars/regulars.js'));
const regularNotes = lazyView(
  () => import('./regulars/board.js'),
  () => /** @type {unknown} */ (nothing),
);
const coupons = lazyView(() => import('./coupons/campaigns.js'));
const counter = lazyView(() => import('./counter.js'));
const members = lazyView(() => import('./members/members.js'));
const partialAccept = lazyView(() => import('./partial-accept.js'));
const deliver = lazyView(
  () => import('./deliver/deliver.js'),
  () => html``,
);
const holidays = lazyView(
  () => import('./holiday-note.js'),
  () => html``,
);
const alerts = lazyView(
  () => import('./cloud-printer/status.js'),
  () => html``,
);
const settings = lazyView(() => import('./settings.js'));
const changes = lazyView(
  () => import('./changes/changes.js'),
  () => /** @type {unknown} */ (nothing),
);

const orders = () => board(module => module.orders());

/**
 * The views, by the first segment of the URL's fragment.
 * @type {Record<string, () => unknown>}
 */
const VIEWS = {
  coming: () => coming(module => module.comingPage()),
  history: () => history(module => module.historyPage(currentHash().split('/')[2] ?? '', viewTabs('history'))),
  stock: () => stock(module => module.stock()),
  sales: () => sales(module => module.salesPage()),
  sold: () => sold(module => module.soldPage()),
  rounds: () => rounds(module => module.roundsPage(...currentHash().split('/').slice(2))),
  points: () => points(module => module.pointsPage(...currentHash().split('/').slice(2))),
  menu: () => menu(module => module.menuPage(...currentHash().split('/').slice(2))),
  regulars: () =>
    storeState.servesOrders ? regulars(module => module.regularsPage(...currentHash().split('/').slice(2))) : orders(),
  coupons: () => coupons(module => module.campaignsPage()),
  ratings: () => ratings(module => module.ratingsPage()),
  settings: () => settings(module => module.settingsPage()),
  alerts: () => settings(module => module.storeAlertsPage()),
  hours: () => hours(module => module.hoursPage()),
  store: () => terms(module => module.termsPage()),
  handling: () => terms(module => module.handlingPage()),
  link: () => poster(module => module.posterPage()),
  state: () => state(module => module.statePage()),
  counter: () => (storeState.servesOrders ? counter(module => module.counterPage()) : orders()),
  courier: () => (storeState.servesOrders ? counter(module => module.counterPage(true)) : orders()),
  members: () => (storeState.isStaff ? members(module => module.membersPage()) : orders()),
};

const currentHash = () => location.hash || '#/';

/** @param {string} view */
const tabOf = view => TABS.find(([, , views]) => views.some(each => each === view));

/**
 * The links to the other views of the same tab.
 * @param {string} view
 */
function viewTabs(view) {
  const tab = tabOf(view);
  const siblings = /** @type {readonly (keyof typeof texts.views)[]} */ (tab?.[2] ?? []).filter(
    each =>
      (each !== 'handling' || !storeState.profile?.unattended) && (each !== 'regulars' || storeState.servesOrders),
  );
  return tab && siblings.length > 1
    ? html`<nav class="views" aria-label=${texts.tabs[tab[0]]}>
        ${siblings.map(each => html`<a href="#/${each}" aria-current=${each === view ? 'page' : nothing}>${texts.views[each]}</a>`)}
      </nav>`
    : nothing;
}

/** Leads a chain's head office from a branch back to all of them. */
const chainLink = () =>
  hasRole('chain') && storeState.profile?.chainId
    ? html`<a class="note" href="/store/?chain=${storeState.profile.chainId}"
        >${icon('shop')}<span>${texts.allBranches}</span>${icon('go')}</a
      >`
    : nothing;

/**
 * @param {string} view
 * @param {unknown} notes shown between the two rows of tabs
 */
function bar(view, notes) {
  const current = tabOf(view);
  return html`<header class="bar">
      ${icon('mark', 'mark wideonly')}
      <h1>${storeState.profile && nameOf(storeState.profile)}<small>${addressOf(storeState.profile)}</small></h1>
      <nav class="tabs" aria-label=${commonTexts.pages}>
        ${TABS.map(
          ([name, iconName, [first]]) =>
            html` <a href="#/${first}" aria-current=${name === current?.[0] ? 'page' : nothing}
              >${icon(iconName)}${texts.tabs[name]}${
                name === 'orders' && openTaskCount() ? html`<i>${openTaskCount()}</i>` : nothing
              }</a
            >`,
        )}
      </nav>
      <a class="button state ${isOpen() ? '' : 'hot'}" href="#/state">${stateName()}${icon('down')}</a>
      ${helpLink()}
    </header>
    ${chainLink()}${notes} ${view !== 'history' ? viewTabs(view) : nothing}`;
}

/**
 * Renders the state of the operator's review, because a store gets no orders until it is confirmed.
 * @param {string} name the current view's name
 */
function reviewNote(name) {
  const { confirmed = true, proposed } = storeState.profile ?? {};
  if (!proposed || (confirmed && name)) return nothing;
  const isRefused = proposed.state === 'refused';
  return html`<a class="note ${isRefused || !confirmed ? 'hot' : ''}" href="#/store"
    >${icon('clock')}<span>${
      isRefused ? texts.review.refused(proposed.reason ?? '') : confirmed ? texts.review.change : texts.review.store
    }</span>${icon('go')}</a
  >`;
}

function page() {
  const [, name = '', id = ''] = currentHash().split('/');
  const statusNotes = html`${offlineNote(connection)}
    <p class="sr" role="status">${ringingOffers().length ? texts.newOrders(ringingOffers().length) : ''}</p>`;
  if (name === 'part') return html`${partialAccept(module => module.partialAcceptPage(id))}${statusNotes}`;
  // Other views link to the board while an order rings.
  const ringsFor = ringingOffers().length
    ? texts.newOrders(ringingOffers().length)
    : strandedOffers().length && texts.noCourier;
  const newOrderLink =
    name && ringsFor
      ? html`<section aria-label=${texts.tabs.orders}>
          <a class="note now-rings" href="#/">${icon('bell')}<span>${ringsFor}</span>${icon('go')}</a>
        </section>`
      : nothing;
  const notices = storeState.isStaff ? changes(module => module.noticesView()) : nothing;
  if (name === 'deliver' && storeState.isStaff)
    return html`${newOrderLink}${notices}${deliver(module => module.deliverPage(id))}${statusNotes}`;
  const delivers = storeState.isStaff && [...storeState.deliveries.values()].some(each => each.handledBy);
  const ownHours = storeState.profile?.hours;
  const closure = !name && ownHours?.holidays?.length ? holidays(module => module.holidayNote(ownHours)) : nothing;
  const warnings = managesAlerts() ? alerts(module => module.alertNotes(!name)) : nothing;
  const unfed = !name && storeState.servesOrders ? regularNotes(module => module.boardNotes()) : nothing;
  return html`${bar(
    name,
    html`${statusNotes}${newOrderLink}${unfed}${notices}${delivers ? deliver(module => module.tripLink()) : nothing}${reviewNote(name)}${closure}${warnings}${
      storeState.profile?.unattended ? html`<p class="note">${texts.machine}</p>` : nothing
    }`,
  )}${(VIEWS[name] ?? orders)()}`;
}

const noStorePage = () =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${commonTexts.yike}</h1>
    </header>
    <main>
      <div class="card empty">
        ${icon('shop')}
        <p><b>${texts.noStore}</b></p>
        <p class="soft">${texts.noStoreWhy}</p>
        <button @click=${logOut}>${commonTexts.logOut}</button>
      </div>
    </main>`;

/** @param {import('../shared/api.js').Person} person */
async function openStore(person) {
  const requestedStoreId = new URLSearchParams(location.search).get('store');
  const ownStoreIds = person.parties
    .filter(party => party.startsWith('store:'))
    .map(party => party.slice('store:'.length));
  const ownChainId = person.parties.find(party => party.startsWith('chain:'))?.slice('chain:'.length);
  const chainId = new URLSearchParams(location.search).get('chain') ?? (ownStoreIds.length ? undefined : ownChainId);
  if (!requestedStoreId && chainId && (hasRole('chain') || hasRole('operator'))) {
    (await queueImport(() => import('./branches/branches.js'))).openBranches(chainId);
    return;
  }
  if (!requestedStoreId && ownStoreIds.length !== 1) {
    const stores =
      ownStoreIds.length || person.roles.some(role => role === 'chain' || role === 'operator')
        ? await fetchAll('/v1/stores')
        : [];
    showPage(() => (stores.length ? storePicker(module => module.storePicker(stores)) : noStorePage()));
    return;
  }
  storeState.isOperator = person.roles.includes('operator');
  const id = requestedStoreId ?? /** @type {string} */ (ownStoreIds[0]);
  storeState.isStaff = person.roles.includes('store') && ownStoreIds.includes(id);
  storeState.servesOrders = storeState.isStaff || (hasRole('chain') && !storeState.isOperator);
  await loadStore(id, () => {
    ringIfNeeded();
    printAccepted();
  });
  setTitle(storeState.profile ? nameOf(storeState.profile) : '');
  showPage(page);
  import('../shared/announcements/watch.js').catch(() => {});
  // Preloads the views that a clerk needs first.
  for (const load of [
    () => import('./orders.js'),
    () => import('./partial-accept.js'),
    () => import('./stock/stock.js'),
    () => import('./item.js'),
    () => import('./state-page.js'),
  ])
    queueImport(/** @type {() => Promise<unknown>} */ (load)).catch(() => {});
  setInterval(() => {
    ringIfNeeded();
    if (openTaskCount()) redraw();
  }, 500);
}

addEventListener('hashchange', () => {
  scrollTo(0, 0);
  redraw();
});
// On views with a search field, typing anywhere focuses it.
addEventListener('keydown', ({ key, ctrlKey, metaKey, target }) => {
  if (
    key.length > 1 ||
    ctrlKey ||
    metaKey ||
    target !== document.body ||
    document.querySelector('dialog') ||
    !['#/stock', '#/counter', '#/history'].includes(currentHash())
  )
    return;
  /** @type {HTMLInputElement | null} */ (document.querySelector('input[type=search]'))?.focus();
});
/**
 * The views that handle scanned codes.
 * @type {Record<string, () => Promise<{scanned: (code: string) => unknown}>>}
 */
const SCANNING_VIEWS = {
  '#/': () => import('./orders.js'),
  '#/stock': () => import('./stock/stock.js'),
  '#/counter': () => import('./counter.js'),
  '#/members': () => import('./members/members.js'),
};
onScan(code => {
  const view = SCANNING_VIEWS[currentHash()];
  // A code scanned into a SKU or code field stays in that field.
  if (!view || ['sku', 'code'].includes(document.activeElement?.getAttribute('name') ?? '')) return false;
  queueImport(view).then(
    module => module.scanned(code),
    () => {},
  );
  return true;
});
keepDeviceReady({ rings: true });
// The board loads while the login is checked.
if (currentHash() === '#/') orders();
startApp([], openStore, { isAlwaysOn: true });
