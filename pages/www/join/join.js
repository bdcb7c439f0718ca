/// A shop owner or courier applies to join, and follows the application.
import { all, insist, logIn, logOut, who } from '../shared/api.js';
import { city } from '../shared/city.js';
import { askFor, isUnderWay, once, questionPart } from '../shared/deed.js';
import { ghost, html, icon, nothing, repeat, setTitle, show } from '../shared/draw.js';
import { fresh, keepFresh, one } from '../shared/fresh.js';
import { languageSwitch } from '../shared/languages.js';
import { reason, say } from '../shared/words.js';
import { words } from './words.js';

/** @typedef {import('../../target/types/identity-service').components['schemas']['JoinApplication']} Application */
/** @typedef {import('../shared/api.js').Person} Person */
/** @typedef {import('../shared/deed.js').Field} Field */

const KINDS = /** @type {const} */ (['store', 'courier']);
const ICONS = { store: 'shop', courier: 'scooter' };
const SIGN_UP = `/login/sign-up?next=${encodeURIComponent('/session/start?to=/join/')}`;

const applications = fresh(() => /** @type {Promise<Application[]>} */ (all('/v1/applications', 5)), 10);

/** @param {Application['kind']} kind @param {Person} person @param {Partial<Application>} before a refused application, to correct */
function apply(kind, person, before) {
  /** @type {Field[]} */
  const address = kind === 'store' ? [{ name: 'address', label: words.address, value: before.address, max: 200 }] : [];
  askFor({
    title: words.apply[kind], button: words.send, done: words.sent,
    text: () => html`<p class="soft">${words.whoReadsIt}</p>`,
    fields: [
      { name: 'name', label: words.name[kind], value: before.name ?? (kind === 'courier' ? person.name : ''), max: 80 },
      ...address,
      { name: 'phone', label: words.phone, kind: 'tel', value: before.phone ?? one(`/v1/users/${person.subject}`)?.phone },
      { name: 'note', label: words.note, kind: 'long', value: before.note, isOptional: true, max: 500 },
    ],
    run: ({ note, ...answers }) => insist('POST', '/v1/applications', { kind, ...answers, note: note || undefined }).then(applications().look),
  });
}

/** @param {Application} application */
const withdraw = ({ applicationId }) => once('withdraw', () => insist('DELETE', `/v1/applications/${applicationId}`).finally(applications().look), words.deleted);

/** @param {Application} application */
function applicationCard(application) {
  const { kind, name, address, state } = application;
  return html`<section class="card" aria-label=${name}>
    <div class="row">${icon(ICONS[kind])}<h2 class="grow">${name}${address ? html`<small>${address}</small>` : nothing}</h2></div>
    <p class="note ${state === 'refused' ? 'hot' : ''}" role="status">${icon(state === 'confirmed' ? 'check' : state === 'refused' ? 'warn' : 'clock')}<span><b>${words.states[state]}</b>${application.reason ? html`<br>${application.reason}` : nothing}</span></p>
    ${/* A new session, because the current token does not have the new role. */ state === 'confirmed' ? html`<a class="button go big" href="/session/start?to=/${kind}/">${words.open[kind]}</a>` : nothing}
    ${state === 'pending' || state === 'refused' ? html`<button class="plain" ?disabled=${isUnderWay('withdraw')} @click=${() => withdraw(application)}>${state === 'pending' ? words.withdraw : words.remove}</button>` : nothing}
  </section>`;
}

/** @param {unknown} failure */
const failed = failure => html`<p class="note hot" role="alert">${icon('warn')}<span>${reason(failure)}</span><button @click=${() => location.reload()}>${say.again}</button></p>`;

/** @param {Person} person */
function applicantPart(person) {
  // Read now, so that the form can offer the phone number of the login.
  one(`/v1/users/${person.subject}`);
  const source = applications();
  if (!source.value) return source.wrong ? failed(source.wrong) : html`<div class="card"><p class="ghost"></p></div>`;
  // An operator's list has everyone's applications.
  const own = source.value.filter(each => each.applicantId === person.subject);
  const offered = KINDS.filter(kind => !own.some(each => each.kind === kind && (each.state === 'pending' || each.state === 'confirming')));
  return html`${repeat(own, each => each.applicationId, applicationCard)}
    ${own.length ? nothing : html`<p>${words.howItWorks}</p>`}
    ${offered.map(kind => html`<button class=${own.length ? '' : 'big'} @click=${() => apply(kind, person, own.find(each => each.kind === kind && each.state === 'refused') ?? {})}>${icon(ICONS[kind])}${words.apply[kind]}</button>`)}`;
}

const visitorPart = () => html`<div class="card"><p>${words.howItWorks}</p><p>${words.loginNeeded}</p>
  <a class="button go big" href=${SIGN_UP}>${words.signUp}</a><button @click=${() => logIn(true)}>${say.logIn}</button></div>`;

/** @param {Person | null} person @param {import('../shared/draw.js').Part} content */
const page = (person, content) => html`
  <header class="bar"><a class="button plain square" href="/" aria-label=${say.back}>${icon('back')}</a><h1>${city.name || say.yike}</h1>
    ${languageSwitch()}${person ? html`<button class="plain" @click=${() => once('out', logOut)}>${say.logOut}</button>` : nothing}</header>
  <main class="narrow"><h2>${words.title}</h2>${content}
    ${city.helpPhone ? html`<p class="soft">${words.help} <a href="tel:${city.helpPhone}">${city.helpPhone}</a></p>` : nothing}</main>
  ${questionPart()}`;

setTitle(words.title);
show(ghost);
keepFresh();
who().then(
  person => show(() => page(person, person ? applicantPart(person) : visitorPart())),
  failure => show(() => page(null, failed(failure))),
);
