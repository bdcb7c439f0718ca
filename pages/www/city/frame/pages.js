/// The console's pages: where each is in the sidebar and in its section's tabs, and the module that renders it. A
/// page's key is the URL parameter `view`, or `view.section`.
import { lazyView } from '../../shared/lazy.js';
import { viewLink } from '../../shared/url-state.js';

/**
 * @typedef {{name: string, icon: string, tabs: string[][]}} Section each tab lists its pages, and opens
 *   on the first
 */

/**
 * @param {string} name
 * @param {string} icon
 * @param {string[]} tabs the keys of each tab's pages, separated by spaces
 * @returns {Section}
 */
const section = (name, icon, ...tabs) => ({ name, icon, tabs: tabs.map(tab => tab.split(' ')) });

export const SECTIONS = [
  section('today', 'clock', '', 'places'),
  section('orders', 'bag', 'orders'),
  section('stuck', 'warn', 'stuck'),
  section('money', 'card', 'accounts', 'accounts.transfers', 'refunds', 'bills', 'accounts.journal accounts.internal'),
  section('stores', 'shop', 'stores', 'stores.applications', 'chains'),
  section('couriers', 'scooter', 'couriers', 'couriers.applications', 'fleets'),
  section('sharing', 'key', 'sharing', 'bookings', 'facilities'),
  section(
    'recycling',
    'again',
    'recycling',
    'points recycling.materials recycling.weighins',
    'pickups recycling.slots',
    'recycling.crews recycling.plants',
  ),
  section('programmes', 'pot', 'programmes', 'campaigns', 'festivals'),
  section('planning', 'city', 'missing', 'unmet', 'plans', 'circles', 'outlets'),
  section('people', 'people', 'people', 'announcements'),
  section(
    'settings',
    'sliders',
    'setup',
    'tariffs',
    'recycling.checklist recycling.items recycling.prices recycling.devices recycling.sensors',
    'rules categories',
    'platforms',
    'addresses',
  ),
];

const REGISTERS = ['stores', 'chains', 'couriers', 'fleets', 'facilities', 'points', 'platforms'];
const KEYS = SECTIONS.flatMap(({ tabs }) => tabs.flat());

/**
 * @param {Record<string, string>} state the URL's parameters
 * @returns {string} Today's key for an unknown page
 */
export const pageKey = ({ view = '', section: part }) =>
  [`${view}.${part}`, view].find(key => KEYS.includes(key)) ?? '';

/** @param {string} key */
export function pageLink(key) {
  const [view, part] = key.split('.');
  return viewLink({ view, section: part }, {});
}

/**
 * Whether the URL shows one record, which has its own heading instead of the section's.
 * @param {Record<string, string>} state
 */
export const isRecord = state =>
  Boolean(state.id) && [...REGISTERS, 'bookings', 'orders', 'pickups', 'people'].includes(pageKey(state));

const today = lazyView(() => import('../today/today.js'));
const orders = lazyView(() => import('../orders/orders.js'));
const order = lazyView(() => import('../orders/record/order.js'));
const stuck = lazyView(() => import('../stuck.js'));
const accounts = lazyView(() => import('../accounts/accounts.js'));
const refunds = lazyView(() => import('../refunds.js'));
const bills = lazyView(() => import('../bills/bills.js'));
const tariffs = lazyView(() => import('../setup/tariffs-page.js'));
const places = lazyView(() => import('../places.js'));
const stores = lazyView(() => import('../records/stores.js'));
const register = lazyView(() => import('../records/register.js'));
const record = lazyView(() => import('../records/record.js'));
const applications = lazyView(() => import('../applications/applications.js'));
const categories = lazyView(() => import('../stores/categories.js'));
const sharing = lazyView(() => import('../sharing/overview.js'));
const bookings = lazyView(() => import('../sharing/bookings.js'));
const booking = lazyView(() => import('../sharing/booking.js'));
const recyclingOverview = lazyView(() => import('../collections/overview.js'));
const pickups = lazyView(() => import('../collections/pickups.js'));
const pickup = lazyView(() => import('../collections/support/pickup.js'));
const recycling = lazyView(() => import('../recycling/recycling.js'));
const programmes = lazyView(() => import('../programmes/programmes.js'));
const campaigns = lazyView(() => import('../festivals/campaigns.js'));
const festivals = lazyView(() => import('../festivals/festivals.js'));
const missing = lazyView(() => import('../missing/missing.js'));
const unmet = lazyView(() => import('../unmet/unmet.js'));
const plans = lazyView(() => import('../plans/plans.js'));
const circles = lazyView(() => import('../plans/circles.js'));
const outlets = lazyView(() => import('../outlets/outlets.js'));
const addresses = lazyView(() => import('../outlets/addresses.js'));
const rules = lazyView(() => import('../rules/rules.js'));
const announcements = lazyView(() => import('../announcements/announcements.js'));
const people = lazyView(() => import('../records/people.js'));
const person = lazyView(() => import('../records/person.js'));
const setup = lazyView(() => import('../setup/page.js'));

/** @type {Record<string, (id?: string) => import('../../shared/render.js').Template>} */
const PAGES = {
  '': () => today(m => m.todayPage()),
  orders: id => (id ? order(m => m.orderPage(id)) : orders(m => m.ordersPage())),
  stuck: () => stuck(m => m.stuckPage()),
  accounts: () => accounts(m => m.accountsPage()),
  refunds: () => refunds(m => m.refundsPage()),
  bills: () => bills(m => m.billsPage()),
  tariffs: () => tariffs(m => m.tariffsPage()),
  places: () => places(m => m.placesPage()),
  'stores.applications': () => applications(m => m.applicationsPage('store')),
  'couriers.applications': () => applications(m => m.applicationsPage('courier')),
  categories: () => categories(m => m.categoriesPage()),
  sharing: () => sharing(m => m.sharingPage()),
  bookings: id => (id ? booking(m => m.bookingPage(id)) : bookings(m => m.bookingsPage())),
  recycling: () => recyclingOverview(m => m.overviewPage()),
  pickups: id => (id ? pickup(m => m.pickupPage(id)) : pickups(m => m.pickupsPage())),
  programmes: () => programmes(m => m.programmesPage()),
  campaigns: () => campaigns(m => m.campaignsPage()),
  festivals: () => festivals(m => m.festivalsPage()),
  missing: () => missing(m => m.missingPage()),
  unmet: () => unmet(m => m.unmetPage()),
  plans: () => plans(m => m.plansPage()),
  circles: () => circles(m => m.circlesPage()),
  outlets: () => outlets(m => m.outletsPage()),
  rules: () => rules(m => m.rulesPage()),
  announcements: () => announcements(m => m.announcementsPage()),
  people: id => (id ? person(m => m.personPage(id)) : people(m => m.peoplePage())),
  setup: () => setup(m => m.checklistPage()),
  addresses: () => addresses(m => m.addressesPage()),
};

/**
 * @param {string} key
 * @param {string} [id] the record that the URL names
 */
export function renderPage(key, id) {
  if (REGISTERS.includes(key) && id) return record(m => m.recordPage(key, id));
  if (REGISTERS.includes(key))
    return key === 'stores' ? stores(m => m.storesPage()) : register(m => m.registerPage(key));
  if (key.startsWith('recycling.')) return recycling(m => m.recyclingPage());
  return (PAGES[key] ?? PAGES[key.replace(/\..*/, '')])?.(id);
}
