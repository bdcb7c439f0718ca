/// The demo's front page: the tour, and a login link for each role.
import { circleIllustration } from '/0/circle-illustration.js';
import { cityName, commonTexts, setTextSize, textSize } from '/0/shared/i18n.js';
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
  agent: 'help',
  developer: 'code',
};

let hasHostNames = true;

const tile = ([person, iconName]) =>
  html`<a
    class="card row"
    target="_blank"
    href=${loginLink(person, hasHostNames ? `${person}.localhost` : location.hostname)}
    ><span class="badge">${icon(iconName)}</span
    ><span class="grow"><b>${texts.people[person][0]}</b><small>${texts.people[person][1]}</small></span
    >${icon('go')}</a
  >`;

const act = (iconName, name) => html`<li><span class="badge">${icon(iconName)}</span>${name}</li>`;
const arrow = html`<li aria-hidden="true">${demoIcon('arrow')}</li>`;

function toggleTextSize() {
  setTextSize(textSize() ? '' : 'elder');
  redraw();
}

const page = () =>
  html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${commonTexts.yike} <span class="chip">${texts.demo}</span></h1>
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
              ${act('home', texts.acts[0])}${arrow}${act('shop', texts.acts[1])}${arrow}${act('scooter', texts.acts[2])}
            </ol>
            <a class="button big go" href="/tour"
              ><span>${texts.follow}<small>${texts.followMeans}</small></span
              >${demoIcon('arrow')}</a
            >
          </section>
        </div>
        ${circleIllustration()}
      </div>
      <section class="stack">
        <div class="title">
          <h2>${texts.openApp}</h2>
          <small>${texts.openAppMeans}</small>
        </div>
        ${hasHostNames ? nothing : html`<p class="note" role="status"><span>${texts.oneAtATime}</span></p>`}
        <div class="people">${Object.entries(PEOPLE).map(tile)}</div>
      </section>
      <footer class="row wrap">
        <a href="${demo.gateway}/resident/">${texts.asGuest}</a>
        <a href="${demo.gateway}/circle/">${texts.coverage}</a>
        <a href="${demo.gateway}/join/">${texts.join}</a>
        <a href="${demo.provider}/cashier">${texts.cashier}</a>
        <a href="${demo.provider}/inbox">${texts.inbox}</a>
        <a href="/keypad">${texts.machine}</a>
        <a href="${demo.gateway}/docs">${texts.apiDocs}</a>
        <small class="push">${texts.licence}</small>
      </footer>
    </main>`;

setTitle(texts.demo);
showPage(page);
hasHostNames = await isReachable('resident.localhost');
redraw();
