/// The keeper's page: who gets what today, medicine, lockers, and what there is to lend.
import { ask, logIn, logOut, who } from '../shared/api.js';
import { draw, ghost, html, icon, lostNote, nothing, setTitle, show } from '../shared/draw.js';
import { later } from '../shared/later.js';
import { line, onLine, watchLine } from '../shared/line.js';
import { onWake } from '../shared/wake.js';
import { dayName, reason, say } from '../shared/words.js';
import { askSheet, bookingSheet } from './booking.js';
import { dayPage } from './day.js';
import { handSheet } from './hand.js';
import { enter, house, look, today } from './house.js';
import { words } from './words.js';

const TABS = /** @type {const} */ ([['#/', 'clock', 'day'], ['#/medicine', 'box', 'medicine'], ['#/cells', 'lock', 'cells'], ['#/things', 'key', 'things'], ['#/takings', 'till', 'takings']]);
/** What belongs to a tab without being named in its address. @type {Record<string, string>} */
const TAB_OF = { medicine: '#/medicine', cells: '#/cells', things: '#/things', hours: '#/things', market: '#/things', care: '#/things', takings: '#/takings' };

const here = () => (house.isOperator && TAB_OF[location.hash.split('/')[1] ?? ''] !== '#/things' ? '#/things' : location.hash || '#/');

/** @param {string} name */
function bar(name) {
  const waiting = house.overdue.length + house.asked.length + new Set(house.unsent.map(each => each.resourceId)).size;
  const tab = TAB_OF[name] ?? '#/';
  return html`<header class="bar screen">
    ${icon('mark', 'mark')}<h1>${tab === '#/' ? `${house.day === today() ? `${say.today}${say.comma}${say.days[(new Date(house.day).getUTCDay() + 6) % 7]}` : dayName(house.day)}` : name === 'hours' || name === 'market' || name === 'care' ? words[name] : words.tabs[/** @type {'cells'} */ (tab.slice(2))]}<small>${house.profile?.name}</small></h1>
    <nav class="tabs" aria-label=${say.pages}>${TABS.filter(([hash]) => !house.isOperator || hash === '#/things').map(([hash, picture, each]) => html`
      <a href=${hash} aria-current=${tab === hash ? 'page' : nothing}>${icon(picture)}${words.tabs[each]}${each === 'day' && waiting ? html`<i>${waiting}</i>` : nothing}</a>`)}</nav>
    ${house.isOperator ? html`<a class="button plain" href="/city/?view=book&kind=facilities&id=${house.id}">${say.back}</a>` : html`<a class="button plain" href="#/paper/${house.day}">${words.print}</a>`}
  </header>`;
}

const back = later(() => import('./back.js'));
const medicine = later(() => import('./medicine.js'));
const cells = later(() => import('./cells.js'));
const things = later(() => import('./things.js'));
const hours = later(() => import('./hours.js'));
const paper = later(() => import('./paper.js'));
const refreshing = later(() => import('../shared/fresh.js').then(module => { module.keepFresh(); return module; }));
const move = later(() => import('./move.js'));
const market = later(() => import('./market/market.js'));
const care = later(() => import('./care/care.js'));
const membersLink = later(() => import('./care/members.js').then(module => { refreshing(() => nothing); return module; }), () => /** @type {import('../shared/draw.js').Part} */ (nothing));
const takings = later(() => import('./takings.js'));

/** @param {string} name @param {string} id */
function view(name, id) {
  switch (name) {
    case 'medicine': return medicine(({ medicinePage }) => medicinePage(id));
    case 'cells': return cells(({ cellsPage }) => cellsPage(id));
    case 'things': return things(({ thingsPage }) => thingsPage(id));
    case 'hours': return hours(({ hoursPage }) => hoursPage());
    case 'market': return refreshing(() => market(({ marketPage }) => marketPage()));
    case 'care': return refreshing(() => care(({ carePage }) => carePage()));
    case 'paper': return paper(({ paperPage }) => paperPage(id));
    case 'back': return back(module => module.backPage(id));
    case 'takings': return refreshing(() => takings(({ takingsPage }) => takingsPage()));
    case 'move': return refreshing(() => move(({ moveSheet }) => html`${dayPage(house.day)}${moveSheet(id)}`));
    case '': return dayPage(today(), [...house.things.values()].some(thing => !thing.retired && thing.rules.groups?.length) ? membersLink(module => module.membersLink()) : nothing);
    case 'day': return dayPage(id);
    default: return html`${dayPage(house.day)}${name === 'out' ? handSheet(id) : name === 'ask' ? askSheet(id) : name === 'booking' ? bookingSheet(id) : nothing}`;
  }
}

function page() {
  const [, name = '', id = ''] = here().split('/');
  return html`${bar(name)}${lostNote(line, say.lineLost)}${view(name, id)}`;
}

/** @param {import('./house.js').Facility[]} houses */
const choice = houses => html`<header class="bar">${icon('mark', 'mark')}<h1>${words.whichHouse}</h1></header>
  <main class="narrow"><ul class="card list">${houses.map(each => html`<li><a class="grow" href="?house=${each.facilityId}"><b>${each.name}</b><small class="line">${each.address}</small></a>${icon('go')}</li>`)}</ul></main>`;

const nobody = () => html`<header class="bar">${icon('mark', 'mark')}<h1>${say.yike}</h1></header>
  <main class="narrow"><div class="card empty">${icon('key')}<p><b>${words.noHouse}</b></p><p class="soft">${words.noHouseWhy}</p><button @click=${logOut}>${say.logOut}</button></div></main>`;

async function begin() {
  const person = await who();
  if (!person) {
    show(() => html`<main><div class="card empty">${icon('user')}<p><b>${say.loggedOut}</b></p><button class="go" @click=${() => logIn(true)}>${say.logIn}</button></div></main>`);
    logIn();
    return;
  }
  const own = person.parties.filter(party => party.startsWith('facility:')).map(party => party.slice('facility:'.length));
  const asked = new URLSearchParams(location.search).get('house') ?? own[0];
  house.isOperator = !own.includes(asked ?? '') && person.roles.includes('operator');
  house.hasOthers = own.length > 1;
  if (!asked || !(own.includes(asked) || house.isOperator)) {
    show(nobody);
    return;
  }
  if (own.length > 1 && !location.search) {
    const houses = await Promise.all(own.map(id => ask('GET', `/v1/facilities/${id}`)));
    show(() => choice(houses));
    return;
  }
  await enter(asked);
  setTitle(house.profile?.name);
  show(page);
  // How late somebody is changes by itself.
  setInterval(draw, 30_000);
}

watchLine();
onLine(draw);
addEventListener('hashchange', () => { scrollTo(0, 0); draw(); });
onWake(() => { if (!document.hidden && house.id && !house.isOperator) look().catch(() => {}); });
const waits = setTimeout(() => show(ghost), 300);
begin()
  .catch(failure => show(() => html`<main><p class="note hot" role="alert">${icon('warn')}<span>${reason(failure)}</span><button @click=${() => location.reload()}>${say.again}</button></p></main>`))
  .finally(() => clearTimeout(waits));
