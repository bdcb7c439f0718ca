/// The store's page: orders ring, are packed and fetched; stock, hours, and whether the store takes orders.
import { Away, all, logIn, logOut, who } from '../shared/api.js';
import { draw, ghost, html, icon, lostNote, nothing, setTitle, show } from '../shared/draw.js';
import { inTurn, later } from '../shared/later.js';
import { line, onLine, watchLine } from '../shared/line.js';
import { nameOf } from '../shared/names.js';
import { onScan } from '../shared/scanner.js';
import { keepDeviceReady } from '../shared/sound.js';
import { reason, say } from '../shared/words.js';
import { beat, ringing, waiting } from './offers.js';
import { printAccepted } from './printing.js';
import { enter, shop } from './shop.js';
import { isOpen, statePage, stateName } from './state.js';
import { words } from './words.js';

/** Each tab has its icon and its views; it opens on the first. */
const TABS = /** @type {const} */ ([['orders', 'bell', ['']], ['stock', 'shelf', ['stock']], ['sales', 'till', ['sales', 'rounds', 'ratings']], ['settings', 'user', ['settings', 'hours', 'store']]]);

const board = later(() => import('./orders.js'));
const choice = later(() => import('./choose.js'));
const stock = later(() => import('./stock.js'));
const hours = later(() => import('./hours.js'));
const terms = later(() => import('./terms/page.js'));
const sales = later(() => import('./sales/sales.js'));
const ratings = later(() => import('./ratings/ratings.js'));
const rounds = later(() => import('./rounds/rounds.js'));
const counter = later(() => import('./counter.js'));
const members = later(() => import('./members/members.js'));
const part = later(() => import('./part.js'));
const settings = later(() => import('./settings.js'));

const orders = () => board(module => module.orders());

/** By the first part of the address. @type {Record<string, () => unknown>} */
const VIEWS = {
  stock: () => stock(module => module.stock()),
  sales: () => sales(module => module.salesPage()),
  rounds: () => rounds(module => module.roundsPage(here().split('/')[2] ?? '')),
  ratings: () => ratings(module => module.ratingsPage()),
  settings: () => settings(module => module.settingsPage()),
  hours: () => hours(module => module.hoursPage()),
  store: () => terms(module => module.termsPage()),
  state: statePage,
  counter: () => (shop.isStaff ? counter(module => module.counterPage()) : orders()),
  members: () => (shop.isStaff ? members(module => module.membersPage()) : orders()),
};

const here = () => location.hash || '#/';

/** @param {string} view @param {unknown} notes shown between the two rows of tabs */
function bar(view, notes) {
  const current = TABS.find(([, , views]) => views.some(each => each === view));
  const siblings = /** @type {readonly (keyof typeof words.views)[]} */ (current?.[2] ?? []);
  return html`<header class="bar">
    ${icon('mark', 'mark')}<h1>${shop.profile && nameOf(shop.profile)}<small>${shop.profile?.address}</small></h1>
    <nav class="tabs" aria-label=${say.pages}>${TABS.map(([name, picture, [first]]) => html`
      <a href="#/${first}" aria-current=${name === current?.[0] ? 'page' : nothing}>${icon(picture)}${words.tabs[name]}${name === 'orders' && waiting() ? html`<i>${waiting()}</i>` : nothing}</a>`)}</nav>
    <a class="button state ${isOpen() ? '' : 'hot'}" href="#/state">${stateName()}${icon('down')}</a>
  </header>${notes}
  ${current && siblings.length > 1 ? html`<nav class="row wrap views" aria-label=${words.tabs[current[0]]}>${siblings.map(each => html`
    <a class="button ${each === view ? 'go' : ''}" href="#/${each}" aria-current=${each === view ? 'page' : nothing}>${words.views[each]}</a>`)}</nav>` : nothing}`;
}

/** A store that is not confirmed gets no orders, and its staff must see why. @param {string} name of the view */
function reviewNote(name) {
  const { confirmed = true, proposed } = shop.profile ?? {};
  if (!proposed || (confirmed && name)) return nothing;
  const isRefused = proposed.state === 'refused';
  return html`<a class="note ${isRefused || !confirmed ? 'hot' : ''}" href="#/store">${icon('clock')}<span>${isRefused ? words.review.refused(proposed.reason ?? '') : confirmed ? words.review.change : words.review.store}</span>${icon('go')}</a>`;
}

function page() {
  const [, name = '', id = ''] = here().split('/');
  const news = html`${lostNote(line, say.lineLost)}<p class="sr" role="status">${ringing().length ? words.newOrders(ringing().length) : ''}</p>`;
  if (name === 'part') return html`${part(module => module.part(id))}${news}`;
  // Elsewhere, too, a new order is a tap away.
  const call = name && ringing().length ? html`<a class="note now-rings" href="#/">${icon('bell')}<span>${words.newOrders(ringing().length)}</span>${icon('go')}</a>` : nothing;
  return html`${bar(name, html`${news}${call}${reviewNote(name)}${shop.profile?.unattended ? html`<p class="note">${words.machine}</p>` : nothing}`)}${(VIEWS[name] ?? orders)()}`;
}

const nobody = () => html`<header class="bar">${icon('mark', 'mark')}<h1>${say.yike}</h1></header>
  <main><div class="card empty">${icon('shop')}<p><b>${words.noStore}</b></p><p class="soft">${words.noStoreWhy}</p><button @click=${logOut}>${say.logOut}</button></div></main>`;

async function begin() {
  const person = await who();
  if (!person) {
    show(() => html`<main><div class="card empty">${icon('user')}<p><b>${say.loggedOut}</b></p><button class="go" @click=${() => logIn(true)}>${say.logIn}</button></div></main>`);
    logIn();
    return;
  }
  const asked = new URLSearchParams(location.search).get('store');
  const own = person.parties.filter(party => party.startsWith('store:')).map(party => party.slice('store:'.length));
  if (!asked && own.length !== 1) {
    const stores = own.length || person.roles.some(role => role === 'chain' || role === 'operator') ? await all('/v1/stores') : [];
    show(() => (stores.length ? choice(module => module.choice(stores)) : nobody()));
    return;
  }
  shop.isOperator = person.roles.includes('operator');
  const id = asked ?? /** @type {string} */ (own[0]);
  shop.isStaff = person.roles.includes('store') && own.includes(id);
  await enter(id, () => { beat(); printAccepted(); });
  setTitle(shop.profile ? nameOf(shop.profile) : '');
  show(page);
  // They will be wanted at once.
  for (const soon of [() => import('./orders.js'), () => import('./part.js'), () => import('./stock.js'), () => import('./item.js')]) inTurn(/** @type {() => Promise<unknown>} */ (soon)).catch(() => {});
  setInterval(() => {
    beat();
    if (waiting()) draw();
  }, 500);
}

async function start() {
  try {
    await begin();
  } catch (failure) {
    show(() => html`<main><p class="note hot" role="alert">${icon('warn')}<span>${reason(failure)}</span><button @click=${() => location.reload()}>${say.again}</button></p></main>`);
    // Perhaps nobody stands there, as after a power cut: it opens by itself.
    if (failure instanceof Away) setTimeout(start, 5000);
  }
}

// A clerk knows within five seconds that orders do not come.
watchLine(2000);
onLine(draw);
addEventListener('hashchange', () => { scrollTo(0, 0); draw(); });
// Whatever is typed where there is a search goes to it.
addEventListener('keydown', ({ key, ctrlKey, metaKey, target }) => {
  if (key.length > 1 || ctrlKey || metaKey || target !== document.body || document.querySelector('dialog') || !['#/stock', '#/counter'].includes(here())) return;
  /** @type {HTMLInputElement | null} */ (document.querySelector('input[type=search]'))?.focus();
});
/** Views that know what to do with a code. @type {Record<string, () => Promise<{scanned: (code: string) => unknown}>>} */
const SCANNING = { '#/': () => import('./orders.js'), '#/stock': () => import('./stock.js'), '#/counter': () => import('./counter.js'), '#/members': () => import('./members/members.js') };
onScan(code => {
  const view = SCANNING[here()];
  // That of a new item is for its field, as is a customer's.
  if (!view || ['sku', 'code'].includes(document.activeElement?.getAttribute('name') ?? '')) return false;
  inTurn(view).then(module => module.scanned(code), () => {});
  return true;
});
keepDeviceReady({ rings: true });
// The board loads while the login is checked.
if (here() === '#/') orders();
const waits = setTimeout(() => show(ghost), 300);
start().finally(() => clearTimeout(waits));
