/// The staff's way in, at `/?staff`. It links to the apps; a logged-in user sees only their own. At `/`, visitors and
/// residents go on to the residents' home.
import { circleIllustration } from './circle-illustration.js';
import { logIn, logOut, loadSession, sleep } from './shared/api.js';
import { city } from './shared/city.js';
import { redraw, html, icon, nothing, setTitle, showPage, showToast } from './shared/render.js';
import { helpLink } from './shared/help.js';
import { legalLinks, operatorLine } from './shared/legal/footer.js';
import { lazyView } from './shared/lazy.js';
import { languageSwitch } from './shared/languages.js';
import { cityName, setTextSize, errorMessage, commonTexts, textSize } from './shared/i18n.js';
import { texts } from './texts.js';

/** @typedef {import('./shared/api.js').Person} Person */

/** The apps, with the roles that use them. */
const APPS = /** @type {const} */ ([
  { name: 'resident', path: '/resident/', icon: 'home', roles: ['resident', 'agent'] },
  { name: 'store', path: '/store/', icon: 'shop', roles: ['store', 'chain'] },
  { name: 'courier', path: '/courier/', icon: 'scooter', roles: ['courier'] },
  { name: 'fleet', path: '/fleet/', icon: 'people', roles: ['fleet'] },
  { name: 'keeper', path: '/keeper/', icon: 'key', roles: ['keeper', 'worker'] },
  { name: 'crew', path: '/crew/', icon: 'truck', roles: ['crew'] },
  { name: 'city', path: '/city/', icon: 'city', roles: ['operator'] },
  { name: 'developer', path: '/developer/', icon: 'code', roles: ['platform'] },
]);

const account = lazyView(
  () => import('./shared/account/card.js'),
  () => /** @type {import('./shared/render.js').Template} */ (nothing),
);

/** @type {Person | null} */
let person = null;

/**
 * The apps of parts that the city has not set up.
 * @type {string[]}
 */
let unused = [];

const isForUser = (/** @type {(typeof APPS)[number]} */ { name, roles }) =>
  person ? roles.some(role => person?.roles.includes(role)) : !unused.includes(name);

/**
 * Returns the app's name if none of its services exists. An app stays listed if that cannot be found out quickly.
 * @param {string} name
 * @param {string} path
 * @param {string[]} kinds
 */
const findUnused = (name, path, kinds) =>
  Promise.race([fetch(path).then(response => (response.ok ? response.json() : null)), sleep(1500)]).then(
    services => (services && !kinds.some(kind => services[kind]) ? [name] : []),
    () => [],
  );

const page = () =>
  html` <header class="bar">
      ${icon('mark', 'mark')}
      <h1>${commonTexts.yike}${cityName && !city.brand?.name ? html`<small>${cityName}</small>` : nothing}</h1>
      <button
        class="plain"
        @click=${() => {
          setTextSize(textSize() ? '' : 'elder');
          redraw();
        }}
      >
        ${textSize() ? commonTexts.usualSize : commonTexts.largeType}
      </button>
      ${languageSwitch()}
      ${
        person
          ? html`<button @click=${() => logOut().catch(failure => showToast(errorMessage(failure)))}>
              ${commonTexts.logOut}
            </button>`
          : html`<button @click=${() => logIn(true)}>${commonTexts.logIn}</button>`
      }
    </header>
    <main class="hero">
      <section class="stack">
        <h2 class="loud">${person ? texts.hello(person.name ?? '') : texts.whoAreYou}</h2>
        <nav class="doors" aria-label=${texts.whoAreYou}>
          ${APPS.filter(app => isForUser(app)).map(
            (app, at) =>
              html` <a class="card row ${at ? '' : 'go'}" href=${app.path}
                >${icon(app.icon)}<span class="grow"
                  ><b>${texts.doors[app.name].who}</b><small>${texts.doors[app.name].what}</small></span
                ></a
              >`,
          )}
        </nav>
        ${
          person && !APPS.some(app => isForUser(app))
            ? html`<p class="note">${icon('user')}<span>${texts.noPageYet}</span></p>`
            : nothing
        }
        <p class="row wrap soft">
          <a href="/join/">${texts.join}</a><a href="/circle/">${texts.circles}</a><a href="/docs">${commonTexts.api}</a
          ><a href="/status/">${texts.health}</a>
        </p>
        <div>
          <p>${helpLink({ isInBar: false })}</p>
          ${legalLinks()}${operatorLine()}
        </div>
        ${person?.roles.some(role => role !== 'resident') ? account(card => card.accountCard()) : nothing}
      </section>
      ${circleIllustration()}
    </main>`;

async function start() {
  const isForStaff = new URLSearchParams(location.search).has('staff');
  person = await loadSession().catch(() => null);
  if (!isForStaff && (!person || person.roles.join() === 'resident')) {
    location.replace('/resident/');
    return;
  }
  if (!person) {
    const found = await Promise.all([
      findUnused('keeper', '/v1/booking-services', ['rooms', 'tools', 'medicine', 'lockers', 'markets', 'care']),
      findUnused('crew', '/v1/recycling-services', ['points', 'pickups']),
    ]);
    unused = found.flat();
  }
  showPage(page);
}

setTitle();
start();
