/// Who logs in, and what each may do: for one party, and for all.
import { all, insist, send } from '../shared/api.js';
import { link, view } from '../shared/address.js';
import { toCopy } from '../shared/copy.js';
import { askFor, isUnderWay, once } from '../shared/deed.js';
import { html, icon, nothing, repeat } from '../shared/draw.js';
import { fresh, freshBy, one } from '../shared/fresh.js';
import { aLine, later } from '../shared/later.js';
import { say } from '../shared/words.js';
import { MOST } from './kinds.js';
import { asOf } from './parts.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Membership} Membership */
/** @typedef {import('../types.js').Role} Role */

const ROWS = 100;
/** Whom a role is for; those without stand for nobody in particular. @type {Partial<Record<Role, string>>} */
const PARTIES = { platform: 'platform', chain: 'chain', store: 'store', fleet: 'fleet', courier: 'courier', resident: 'resident', keeper: 'facility', crew: 'crew', plant: 'plant' };
const GIVEN = /** @type {const} */ (['operator', 'agent', 'platform', 'chain', 'store', 'fleet', 'courier', 'keeper', 'crew', 'plant']);

const invitations = later(() => import('./invitations/invitations.js'), aLine);
const contacts = later(() => import('./contacts.js'), aLine);
const users = fresh(() => all('/v1/users', MOST / 200), 60);
export const ofParty = freshBy(party => all(`/v1/memberships?party=${encodeURIComponent(party)}`, MOST / 200), 30);
const ofSubject = freshBy(subject => all(`/v1/memberships?subjectId=${encodeURIComponent(subject)}`, MOST / 200), 30);

/** Easily read aloud and typed: no 0 or O, no 1 or l. */
const LETTERS = 'abcdefghijkmnpqrstuvwxyz23456789';
const newPassword = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte, at) => (at && at % 4 === 0 ? '-' : '') + LETTERS[byte % LETTERS.length]).join('');

/** @param {string} username @param {string} password */
const showLogin = (username, password) => askFor({ title: words.giveThem, text: () => html`<p>${words.shownOnce}</p>${toCopy(words.login, `${location.origin}/\n${words.username}: ${username}\n${words.password}: ${password}`)}`, button: words.haveIt, run: async () => {} });

/** @param {{role: string, party?: string}} gives @param {string} [title] */
const invite = (gives, title = words.invite) => askFor({
  title, button: title,
  text: () => html`<p class="soft">${words.roles[/** @type {'store'} */ (gives.role)] ?? gives.role}</p>`,
  fields: [{ name: 'displayName', label: say.name, max: 100 }, { name: 'username', label: words.username, min: 3, max: 64, hint: words.usernameMay }],
  run: async ({ displayName, username = '' }) => {
    const password = newPassword();
    const user = await insist('POST', '/v1/users', { username, password, displayName });
    // A resident can order only with a party of their own.
    const party = gives.role === 'resident' ? `resident:${user.id}` : gives.party;
    await insist('POST', '/v1/memberships', { subjectKind: 'user', subjectId: user.id, role: gives.role, party });
    await Promise.all([users().look(), gives.party ? ofParty(gives.party).look() : null]);
    queueMicrotask(() => showLogin(username, password));
  },
});

/** @param {Membership} membership @param {() => Promise<void>} then */
const end = (membership, then) => askFor({
  title: words.endRole, text: () => html`<p>${words.endRoleMeans}</p>`, button: words.endRole, isHot: true, done: words.roleEnded,
  run: () => insist('DELETE', `/v1/memberships/${membership.id}`).then(then),
});

/** @param {Membership} membership */
const subject = ({ subjectKind, subjectId }) => (subjectKind === 'user' ? one(`/v1/users/${subjectId}`) : one(`/v1/clients/${subjectId}`));

/** @param {string} party @param {Role} role that is given there */
export function peopleOf(party, role) {
  const source = ofParty(party);
  const found = (source.value ?? []).filter(each => each.role !== 'resident');
  return html`<div class="card"><h3>${words.whoLogsIn}</h3>
    ${found.length ? html`<ul class="list">${repeat(found.slice(0, ROWS), each => each.id, each => html`<li>${icon(each.subjectKind === 'user' ? 'user' : 'key')}
      ${each.subjectKind === 'user' ? html`<a class="grow" href=${link({ view: 'book', kind: 'people', id: each.subjectId }, {})}>${subject(each)?.displayName || subject(each)?.username || '…'}</a>` : html`<span class="grow">${subject(each)?.name ?? '…'}<small class="line">${words.program}</small></span>`}
      <button class="plain" @click=${() => end(each, source.look)}>${words.endRole}</button></li>`)}</ul>` : html`<p class="soft">${source.value ? words.nobodyYet : words.reading}</p>`}
    ${invitations(({ partyInvitations }) => partyInvitations({ role, party, label: partyName(party) }))}
    <button @click=${() => invite({ role, party })}>${icon('plus')}${words.invite}</button></div>`;
}

/** @param {string} party */
function partyName(party) {
  const [kind, id = ''] = party.split(':');
  if (kind === 'store') return one(`/v1/stores/${id}`)?.name;
  if (kind === 'courier') return one(`/v1/couriers/${id}`)?.name;
  if (kind === 'facility') return one(`/v1/facilities/${id}`)?.name;
  if (kind === 'crew') return one(`/v1/crews/${id}`)?.name;
  if (kind === 'plant') return one(`/v1/plants/${id}`)?.name;
  return kind === 'resident' ? '' : one(`/v1/organisations/${id}`)?.name;
}

/** @param {string} id */
const giveRole = id => askFor({
  title: words.giveRole, button: words.giveRole, done: say.saved,
  fields: [{ name: 'role', label: words.role, kind: 'choice', options: GIVEN.map(role => /** @type {const} */ ([role, words.roles[role]])) }, { name: 'party', label: words.forWhom, isOptional: true, hint: words.forWhomMeans, max: 64 }],
  run: ({ role = '', party = '' }) => {
    const kind = PARTIES[/** @type {Role} */ (role)];
    return insist('POST', '/v1/memberships', { subjectKind: 'user', subjectId: id, role, ...(kind && party && { party: party.includes(':') ? party : `${kind}:${party}` }) }).then(ofSubject(id).look);
  },
});

const person = freshBy(async id => {
  const answer = await send('GET', `/v1/users/${id}`);
  return { tag: answer.headers.get('ETag') ?? '', user: /** @type {import('../types.js').User} */ (await answer.json()) };
}, 60);

/** @param {string} id */
function personPage(id) {
  const source = person(id);
  const roles = ofSubject(id);
  if (!source.value) return html`<main class="narrow"><div class="card"><p class="ghost"></p></div></main>`;
  const { user, tag } = source.value;
  const residentId = roles.value?.find(each => each.party?.startsWith('resident:'))?.party?.split(':')[1];
  /** @param {Partial<import('../types.js').User>} change */
  const save = change => insist('PUT', `/v1/users/${id}`, { username: user.username, displayName: user.displayName, disabled: user.disabled, ...change }, { match: tag }).then(() => Promise.all([source.look(), users().look()]));
  const rename = () => askFor({ title: words.correct, button: say.save, done: say.saved, fields: [{ name: 'displayName', label: say.name, value: user.displayName, max: 100 }, { name: 'username', label: words.username, value: user.username, min: 3, max: 64 }], run: save });
  const renew = () => askFor({ title: words.newPassword, text: () => html`<p>${words.newPasswordMeans}</p>`, button: words.newPassword, run: async () => {
    const password = newPassword();
    await insist('PUT', `/v1/users/${id}/password`, { password });
    queueMicrotask(() => showLogin(user.username, password));
  } });
  return html`<main class="narrow">
    <div class="row"><a class="button plain square" href=${link({ id: '' })} aria-label=${say.back}>${icon('back')}</a><h2 class="grow">${user.displayName || user.username}<small>${user.username}</small></h2>${user.disabled ? html`<span class="chip off">${words.blocked}</span>` : nothing}</div>
    <div class="card"><h3>${words.may}</h3>
      ${roles.value?.length ? html`<ul class="list">${repeat(roles.value, each => each.id, each => html`<li><b class="grow">${words.roles[/** @type {'store'} */ (each.role)] ?? each.role}<small>${each.party ? partyName(each.party) : ''}</small></b><button class="plain" @click=${() => end(each, roles.look)}>${words.endRole}</button></li>`)}</ul>` : html`<p class="soft">${roles.value ? words.mayNothing : words.reading}</p>`}
      <button @click=${() => giveRole(id)}>${icon('plus')}${words.giveRole}</button></div>
    <div class="pair"><button @click=${rename}>${words.correct}</button><button @click=${renew}>${words.newPassword}</button>
      ${residentId ? contacts(({ contactsButton }) => contactsButton(residentId, user.displayName || user.username)) : nothing}
      <button ?disabled=${isUnderWay('out')} @click=${() => once('out', () => insist('DELETE', `/v1/users/${id}/sign-ins`), words.isLoggedOut)}>${words.logOutEverywhere}</button>
      <button ?disabled=${isUnderWay('block')} @click=${() => once('block', () => save({ disabled: !user.disabled }), user.disabled ? words.isBack : words.isBlocked)}>${user.disabled ? words.unblock : words.block}</button></div>
  </main>`;
}

/** @param {import('../shared/draw.js').Part} picks @param {(label: string) => import('../shared/draw.js').Part} searchPart */
export function peoplePage(picks, searchPart) {
  const { id, search = '' } = view();
  if (id) return personPage(id);
  const source = users();
  const found = (source.value ?? []).filter(user => `${user.displayName ?? ''} ${user.username}`.toLowerCase().includes(search.toLowerCase()));
  return html`<main>${picks}
    <div class="row wrap">${searchPart(words.findPerson)}<button @click=${() => invite({ role: 'operator' })}>${icon('plus')}${words.inviteOperator}</button>${contacts(({ findButton }) => findButton())}</div>
    ${search ? nothing : invitations(({ cityInvitations }) => cityInvitations(title => invite({ role: 'resident' }, title)))}
    ${source.value && !found.length ? html`<div class="card empty">${icon('people')}<p><b>${words.nothingHere}</b></p></div>` : html`<ul class="card list book">${repeat(found.slice(0, ROWS), user => user.id, user => html`
      <li class=${user.disabled ? 'over' : ''}>${icon('user')}<a class="grow" href=${link({ id: user.id })}>${user.displayName || user.username}</a><span class="soft">${user.disabled ? words.blocked : user.username}</span></li>`)}</ul>`}
    ${found.length > ROWS ? html`<p class="soft">${words.moreFound(found.length - ROWS)}</p>` : nothing}
    ${(source.value?.length ?? 0) >= MOST ? html`<p class="soft">${words.onlyNewest(MOST)}</p>` : nothing}
    ${asOf([{ name: words.book.people, source }])}</main>`;
}
