/// The keeper app: the day's and the week's bookings, medicine, lockers, and the rooms and tools.
import { requestJson, logOut } from '../shared/api.js';
import { redraw, html, icon, offlineNote, nothing, setTitle, showPage } from '../shared/render.js';
import { helpLink } from '../shared/help.js';
import { lazyView, queueImport } from '../shared/lazy.js';
import { connection } from '../shared/connection.js';
import { addressOf, nameOf } from '../shared/names.js';
import { sign } from '../shared/signs.js';
import { startApp } from '../shared/start-app.js';
import { onWake } from '../shared/wake.js';
import { formatDay, commonTexts } from '../shared/i18n.js';
import { dayPage } from './day.js';
import { handOutDialog } from './hand-out.js';
import { dayOrToday, emptyParts, loadFacility, facilityState, refresh, today } from './facility.js';
import { texts } from './texts.js';

const TABS = /** @type {const} */ ([
  ['#/', 'clock', 'day'],
  ['#/week', 'calendar', 'week'],
  ['#/medicine', 'box', 'medicine'],
  ['#/cells', 'lock', 'cells'],
  ['#/things', 'key', 'things'],
  ['#/borrowers', 'people', 'borrowers'],
  ['#/takings', 'till', 'takings'],
]);
/**
 * The tab to highlight for each view.
 * @type {Record<string, string>}
 */
const TAB_OF = {
  week: '#/week',
  medicine: '#/medicine',
  cells: '#/cells',
  things: '#/things',
  hours: '#/things',
  market: '#/things',
  care: '#/things',
  borrowers: '#/borrowers',
  takings: '#/takings',
};

const OPERATOR_TABS = ['#/things', '#/borrowers'];

const currentHash = () =>
  facilityState.isOperator && !OPERATOR_TABS.includes(TAB_OF[location.hash.split('/')[1] ?? ''] ?? '')
    ? '#/things'
    : location.hash || '#/';

const facilityName = () => nameOf(facilityState.profile ?? { name: '' });

/** @param {string} name */
function bar(name) {
  const waiting =
    facilityState.overdue.length +
    facilityState.requested.length +
    new Set(facilityState.unsent.map(each => each.resourceId)).size;
  const tab = TAB_OF[name] ?? (facilityState.week ? '#/week' : '#/');
  return html`<header class="bar screen">
    ${icon('mark', 'mark')}
    <h1>
      ${
        tab === '#/'
          ? `${facilityState.day === today() ? `${commonTexts.today}${commonTexts.comma}${commonTexts.days[(new Date(facilityState.day).getUTCDay() + 6) % 7]}` : formatDay(facilityState.day)}`
          : name === 'hours' || name === 'market' || name === 'care'
            ? texts[name]
            : texts.tabs[/** @type {'cells'} */ (tab.slice(2))]
      }<small
        >${facilityState.hasOthers ? html`<a class="facility-switch" href="/keeper/">${facilityName()}<span class="sr">${texts.whichHouse}</span>${icon('down')}</a>` : facilityName()}</small
      >
    </h1>
    <nav class="tabs" aria-label=${commonTexts.pages}>
      ${TABS.filter(
        ([hash, , each]) =>
          hash === tab || ((!facilityState.isOperator || OPERATOR_TABS.includes(hash)) && !emptyParts()[each]),
      ).map(
        ([hash, iconName, each]) =>
          html` <a href=${hash} aria-current=${tab === hash ? 'page' : nothing}
            >${iconName === 'calendar' ? sign(iconName) : icon(iconName)}${texts.tabs[each]}${each === 'day' && waiting ? html`<i>${waiting}</i>` : nothing}</a
          >`,
      )}
    </nav>
    ${
      facilityState.isOperator
        ? html`<a class="button plain" href="/city/?view=facilities&id=${facilityState.id}">${commonTexts.back}</a>`
        : html`<a class="button plain" href="#/paper/${facilityState.day}">${texts.print}</a>`
    }
    ${helpLink()}
  </header>`;
}

const takeBack = lazyView(() => import('./take-back.js'));
const medicine = lazyView(() => import('./medicine.js'));
const cells = lazyView(() => import('./cells.js'));
const resources = lazyView(() => import('./resources.js'));
const hours = lazyView(() => import('./hours.js'));
const printout = lazyView(() => import('./printout.js'));
const withPolling = lazyView(() =>
  import('../shared/polling.js').then(module => {
    module.startPolling();
    return module;
  }),
);
const move = lazyView(() => import('./move.js'));
const market = lazyView(() => import('./market/market.js'));
const care = lazyView(() => import('./care/care.js'));
const membersLink = lazyView(
  () =>
    import('./care/members.js').then(module => {
      withPolling(() => nothing);
      return module;
    }),
  () => /** @type {import('../shared/render.js').Template} */ (nothing),
);
const changes = lazyView(
  () => import('./changes/changes.js'),
  () => /** @type {unknown} */ (nothing),
);
const alerts = lazyView(() => import('../shared/alerts/page.js'));
const alertStatus = lazyView(
  () => import('../shared/alerts/status.js'),
  () => /** @type {unknown} */ (nothing),
);
const remedies = lazyView(() => import('./remedies.js'));
const visits = lazyView(() => import('./visits/card.js'));
const series = lazyView(() => import('./series/series.js'));
const takings = lazyView(() => import('./takings.js'));
const borrowers = lazyView(() => import('./desk/borrowers.js'));
const runningLoans = lazyView(
  () => import('./desk/running.js'),
  () => /** @type {import('../shared/render.js').Template} */ (nothing),
);
const bookingDialogs = lazyView(
  () => import('./booking.js'),
  () => /** @type {import('../shared/render.js').Template} */ (nothing),
);
const week = lazyView(() => import('./week/week.js'));

/** @param {string} day any day of the week; default: today */
const weekView = day => withPolling(() => week(({ weekPage }) => weekPage(day)));

/** The page behind a booking's dialog. */
const listView = () => (facilityState.week ? weekView(facilityState.week) : dayPage(facilityState.day));

/**
 * @param {string} name
 * @param {string} id
 */
function view(name, id) {
  switch (name) {
    case 'week':
      return weekView(id);
    case 'medicine':
      return medicine(({ medicinePage }) => medicinePage(id));
    case 'cells':
      return cells(({ cellsPage }) => cellsPage(id));
    case 'things':
      return resources(({ resourcesPage }) => resourcesPage(id));
    case 'hours':
      return hours(({ hoursPage }) => hoursPage());
    case 'alerts':
      return alerts(({ alertsPage }) => alertsPage('keeper', `facility:${facilityState.id}`));
    case 'market':
      return withPolling(() => market(({ marketPage }) => marketPage()));
    case 'care':
      return withPolling(() => care(({ carePage }) => carePage()));
    case 'paper':
      return printout(({ printoutPage }) => printoutPage(id));
    case 'back':
    case 'damage':
      return takeBack(module => module.takeBackPage(id, name === 'damage'));
    case 'fix':
      return withPolling(() => remedies(({ remediesPage }) => remediesPage(id)));
    case 'series':
      return withPolling(() => series(({ seriesPage }) => seriesPage(id)));
    case 'takings':
      return withPolling(() => takings(({ takingsPage }) => takingsPage()));
    case 'borrowers':
      return withPolling(() => borrowers(({ borrowersPage }) => borrowersPage()));
    case 'renew':
      return html`${listView()}${runningLoans(({ renewSheet }) => renewSheet(id))}`;
    case 'call':
      return html`${listView()}${runningLoans(({ callSheet }) => callSheet(id))}`;
    case 'visit':
      return visits(({ visitSheet }) => html`${listView()}${visitSheet(id)}`);
    case 'move':
      return withPolling(() => move(({ moveSheet }) => html`${listView()}${moveSheet(id)}`));
    case '':
      return dayPage(
        today(),
        [...facilityState.resources.values()].some(resource => !resource.retired && resource.rules.groups?.length)
          ? membersLink(module => module.membersLink())
          : nothing,
      );
    case 'day':
      return dayPage(dayOrToday(id));
    default:
      return html`${listView()}${
        name === 'out'
          ? handOutDialog(id)
          : name === 'ask'
            ? bookingDialogs(({ approvalDialog }) => approvalDialog(id))
            : name === 'booking'
              ? bookingDialogs(({ bookingSheet }) => bookingSheet(id))
              : nothing
      }`;
  }
}

function page() {
  const [, name = '', id = ''] = currentHash().split('/');
  if (!name || name === 'day' || name === 'paper' || (TAB_OF[name] && name !== 'week')) facilityState.week = '';
  const warning = name ? nothing : alertStatus(module => module.unreachableNote(`facility:${facilityState.id}`));
  return html`${bar(name)}${offlineNote(connection)}${facilityState.isOperator ? nothing : changes(module => module.noticesView())}${warning}${view(name, id)}`;
}

/** @param {import('./facility.js').Facility[]} facilities */
const facilityPicker = facilities =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.whichHouse}</h1>
      ${helpLink()}
    </header>
    <main class="narrow">
      <ul class="card list">
        ${facilities.map(
          each =>
            html`<li>
              <a class="grow" href="?house=${each.facilityId}"
                ><b>${nameOf(each)}</b><small class="line">${addressOf(each)}</small></a
              >${icon('go')}
            </li>`,
        )}
      </ul>
    </main>`;

const noFacilityPage = () =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${commonTexts.yike}</h1>
    </header>
    <main class="narrow">
      <div class="card empty">
        ${icon('key')}
        <p><b>${texts.noHouse}</b></p>
        <p class="soft">${texts.noHouseWhy}</p>
        <button @click=${logOut}>${commonTexts.logOut}</button>
      </div>
    </main>`;

/** @param {string[]} services */
async function openAsWorker(services) {
  Object.assign(facilityState, { services, isOperator: false });
  const [{ watchVisits, workerPage }, service] = await Promise.all([
    queueImport(() => import('./visits/own.js')),
    requestJson('GET', `/v1/resources/${services[0]}`),
  ]);
  await loadFacility(service.facilityId);
  setTitle(facilityName());
  showPage(workerPage);
  watchVisits();
  setInterval(redraw, 30_000);
}

/** @param {import('../shared/api.js').Person} person */
async function openFacility(person) {
  const ownFacilityIds = person.parties
    .filter(party => party.startsWith('facility:'))
    .map(party => party.slice('facility:'.length));
  const facilityId = new URLSearchParams(location.search).get('house') ?? ownFacilityIds[0];
  facilityState.isOperator = !ownFacilityIds.includes(facilityId ?? '') && person.roles.includes('operator');
  facilityState.hasOthers = ownFacilityIds.length > 1;
  facilityState.keeperName = person.name ?? '';
  const services = person.parties
    .filter(party => party.startsWith('resource:'))
    .map(party => party.split(':')[1] ?? '');
  if (!ownFacilityIds.length && !(facilityId && facilityState.isOperator) && services.length)
    return openAsWorker(services);
  if (!facilityId || !(ownFacilityIds.includes(facilityId) || facilityState.isOperator)) {
    showPage(noFacilityPage);
    return;
  }
  if (ownFacilityIds.length > 1 && !location.search) {
    const facilities = await Promise.all(ownFacilityIds.map(id => requestJson('GET', `/v1/facilities/${id}`)));
    showPage(() => facilityPicker(facilities));
    return;
  }
  await loadFacility(facilityId);
  setTitle(facilityName());
  showPage(page);
  import('../shared/announcements/watch.js').catch(() => {});
  // Preloads the dialogs, so that the first tap on a booking does not wait for the network.
  bookingDialogs(() => nothing);
  // Rerenders regularly, so that the minutes of lateness stay current.
  setInterval(redraw, 30_000);
}

addEventListener('hashchange', () => {
  scrollTo(0, 0);
  redraw();
});
// A scanner types wherever the focus is. Outside a field, its Enter could press a button of another loan.
addEventListener('keydown', ({ key, ctrlKey, metaKey, altKey, target }) => {
  const isInField = target instanceof Element && target.matches('input, textarea, select');
  if (!/^\S$/.test(key) || ctrlKey || metaKey || altKey || isInField || document.querySelector('dialog')) return;
  /** @type {HTMLInputElement | null} */
  const search = document.querySelector('.find input');
  search?.focus();
  search?.select();
});
onWake(() => {
  if (!document.hidden && facilityState.id && !facilityState.isOperator) refresh().catch(() => {});
});
startApp([], openFacility);
