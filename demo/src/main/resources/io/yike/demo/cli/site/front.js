/// The demo's front page: the tours, and a login link for each role.
import { circleIllustration } from '/0/circle-illustration.js';
import { illustration } from '/0/shared/goods.js';
import { cityName, commonTexts, formatCode, language, setTextSize, textSize } from '/0/shared/i18n.js';
import { languageSwitch } from '/0/shared/languages.js';
import { html, icon, nothing, redraw, setTitle, showPage } from '/0/shared/render.js';
import { demo, demoIcon, isReachable, loginLink, texts } from './demo.js';

/** Each person's icon, by the name of their login link. */
const PEOPLE = {
  resident: 'home',
  clerk: 'shop',
  courier: 'scooter',
  operator: 'city',
  keeper: 'key',
  crew: 'truck',
  organiser: 'people',
  agent: 'help',
  developer: 'code',
};

const CODES_POLL_MS = 3000;

let hasHostNames = true;
/** The pickup and delivery code of the courier's delivery, which a store and a recipient would show her. */
let courierCodes = [];

function watchCourier() {
  setInterval(async () => {
    if (document.hidden) return;
    courierCodes = await fetch('/devices/courier-codes')
      .then(response => response.json())
      .catch(() => []);
    redraw();
  }, CODES_POLL_MS);
}

const shortTour = (path, picture, { title, means }) =>
  html`<a class="card row" href=${path}
    >${picture}<span class="grow"><b>${title}</b><small>${means}</small></span
    >${icon('go')}</a
  >`;

const hostOf = person => (hasHostNames ? `${person}.localhost` : location.hostname);

const gapMapTile = () =>
  html`<a class="card row across" target="_blank" href=${loginLink('operator', hostOf('operator'), 'view=missing&kind=convenience_store')}
    >${illustration('shopfront', 'red')}<span class="grow"
      ><b>${texts.gapMap.title}</b><small>${texts.gapMap.means}</small></span
    >${icon('go')}</a
  >`;

const tile = ([person, iconName]) =>
  html`<a
    class="card row"
    target="_blank"
    href=${loginLink(person, hostOf(person))}
    ><span class="badge">${icon(iconName)}</span
    ><span class="grow"><b>${texts.people[person][0]}</b><small>${texts.people[person][1]}</small></span
    >${icon('go')}</a
  >`;

const { acts } = texts.tours.order;
const act = (iconName, name) => html`<li><span class="badge">${icon(iconName)}</span>${name}</li>`;
const arrow = html`<li aria-hidden="true">${demoIcon('arrow')}</li>`;

function toggleTextSize() {
  setTextSize(textSize() ? '' : 'elder');
  redraw();
}

const page = () =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.yike} <span class="chip">${texts.demo}</span></h1>
      <a class="button plain minor" href="${demo.gateway}/docs">${texts.apiDocs}</a>
      <button class="plain minor" @click=${toggleTextSize}>
        ${textSize() ? commonTexts.usualSize : commonTexts.largeType}
      </button>
      ${languageSwitch()}
    </header>
    <main>
      <div class="opening">
        <div class="stack">
          <h2 class="loud">${texts.slogan[0]}<br />${texts.slogan[1]}</h2>
          <p class="lead">${texts.lead(cityName, demo.scene.stores, demo.scene.couriers)}</p>
          <section class="card start">
            <ol class="three">
              ${act('home', acts[0])}${arrow}${act('shop', acts[1])}${arrow}${act('scooter', acts[2])}
            </ol>
            <a class="button big go" href="/tour"
              ><span>${texts.tours.order.title}<small>${texts.tours.order.means}</small></span
              >${demoIcon('arrow')}</a
            >
          </section>
          <div class="more-tours">
            ${shortTour('/borrow', illustration('drill', 'gold'), texts.tours.borrow)}
            ${shortTour('/recycle', illustration('shirt', 'plum'), texts.tours.recycle)}
            ${gapMapTile()}
          </div>
        </div>
        ${circleIllustration()}
      </div>
      <section class="stack">
        <div class="title">
          <h2>${texts.openApp}</h2>
          <small>${texts.openAppMeans}</small>
        </div>
        ${hasHostNames ? nothing : html`<p class="note" role="status"><span>${texts.oneAtATime}</span></p>`}
        ${courierCodes.length ? html`<p class="note" role="status">${icon('scooter')}<span>${texts.courierCodes(...courierCodes.map(formatCode))}</span></p>` : nothing}
        <div class="people">${Object.entries(PEOPLE).map(tile)}</div>
      </section>
      <footer class="row wrap">
        <a href="${demo.gateway}/resident/">${texts.asGuest}</a>
        <a href="${demo.gateway}/circle/">${texts.coverage}</a>
        <a href="${demo.gateway}/join/">${texts.join}</a>
        <a href="${demo.provider}/cashier?lang=${language}">${texts.cashier}</a>
        <a href="/inbox?lang=${language}">${texts.inbox}</a>
        <a href="/printer?lang=${language}">${texts.printer}</a>
        <a href="/bin">${texts.bin}</a>
        <a href="/keypad">${texts.machine}</a>
        <a href="${demo.gateway}/docs">${texts.apiDocs}</a>
        <small class="push">${texts.licence}</small>
      </footer>
    </main>`;

watchCourier();
setTitle(texts.demo);
showPage(page);
hasHostNames = await isReachable('resident.localhost');
redraw();
