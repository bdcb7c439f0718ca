/// The logins of one party, and the dialogs that create a login, remove a role or replace a client's secret.
import { requestWithRetry } from '../shared/api.js';
import { nameOf } from '../shared/names.js';
import { copyableText } from '../shared/copy.js';
import { openFormDialog, runAction } from '../shared/forms.js';
import { html, icon, nothing, repeat } from '../shared/render.js';
import { polledByKey, cachedResource } from '../shared/polling.js';
import { linePlaceholder, lazyView, queueImport } from '../shared/lazy.js';
import { commonTexts } from '../shared/i18n.js';
import { fetchAll } from '../shared/lists.js';
import { MAX_PAGES, recordLink } from './lists.js';
import { texts } from './records/texts.js';

/** @typedef {import('../types.js').Membership} Membership */
/** @typedef {import('../types.js').Role} Role */

const ROWS = 100;
const invitations = lazyView(() => import('./invitations/invitations.js'), linePlaceholder);
export const membershipsOfParty = polledByKey(
  party => fetchAll(`/v1/memberships?party=${encodeURIComponent(party)}`, MAX_PAGES),
  30,
);

/** The characters of generated passwords. It omits 0, O, 1 and l, which are easily confused. */
const PASSWORD_ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';
export const newPassword = () =>
  Array.from(
    crypto.getRandomValues(new Uint8Array(16)),
    (byte, at) => (at && at % 4 === 0 ? '-' : '') + PASSWORD_ALPHABET[byte % PASSWORD_ALPHABET.length],
  ).join('');

/**
 * @param {string} username
 * @param {string} password
 */
export const showLogin = (username, password) =>
  openFormDialog({
    title: texts.giveThem,
    text: () =>
      html`<p>${texts.shownOnce}</p>
        ${copyableText(
          texts.login,
          `${location.origin}/\n${texts.username}: ${username}\n${texts.password}: ${password}`,
        )}`,
    button: texts.haveIt,
    run: async () => {},
  });

/**
 * @param {{role: string, party?: string}} grant
 */
export const invite = grant =>
  openFormDialog({
    title: texts.invite,
    button: texts.invite,
    text: () => html`<p class="soft">${texts.roles[/** @type {'store'} */ (grant.role)] ?? grant.role}</p>`,
    fields: [
      { name: 'displayName', label: commonTexts.name, max: 100 },
      { name: 'username', label: texts.username, min: 3, max: 64, hint: texts.usernameMay },
    ],
    run: async ({ displayName, username = '' }) => {
      const password = newPassword();
      const user = await requestWithRetry('POST', '/v1/users', { username, password, displayName });
      // A resident can order only with a party of their own.
      const party = grant.role === 'resident' ? `resident:${user.id}` : grant.party;
      await requestWithRetry('POST', '/v1/memberships', {
        subjectKind: 'user',
        subjectId: user.id,
        role: grant.role,
        party,
      });
      if (grant.party) await membershipsOfParty(grant.party).reload();
      queueMicrotask(() => showLogin(username, password));
    },
  });

/**
 * @param {Membership} membership
 * @param {() => Promise<void>} reload
 */
export const endMembership = (membership, reload) =>
  runAction('role effects', async () => {
    const effects = await (await queueImport(() => import('./roles/effects.js'))).roleEffects(membership);
    const { role, party } = membership;
    openFormDialog({
      title: texts.endRoleOf([texts.roles[role], party && partyName(party)].filter(Boolean).join(' · ')),
      text: () => effects,
      button: texts.endRole,
      isDestructive: true,
      successText: texts.roleEnded,
      run: () => requestWithRetry('DELETE', `/v1/memberships/${membership.id}`).then(reload),
    });
  });

/** @param {string} clientId */
const rotateSecret = clientId =>
  openFormDialog({
    title: texts.newSecret,
    text: () => html`<p>${texts.newSecretMeans}</p>`,
    button: texts.newSecret,
    isDestructive: true,
    run: async () => {
      const { clientSecret } = await requestWithRetry('POST', `/v1/clients/${clientId}/secret`);
      openFormDialog({
        title: texts.giveThem,
        text: () =>
          html`<p>${texts.secretOnce}</p>
            ${copyableText(texts.program, `client_id: ${clientId}\nclient_secret: ${clientSecret}`)}`,
        button: texts.haveIt,
        run: async () => {},
      });
    },
  });

/** @param {Membership} membership */
const subject = ({ subjectKind, subjectId }) =>
  subjectKind === 'user' ? cachedResource(`/v1/users/${subjectId}`) : cachedResource(`/v1/clients/${subjectId}`);

/**
 * @param {string} party
 * @param {Role} role the role that a new login gets
 * @param {{hint?: string, action?: (membership: Membership) => unknown}} [more] `action` stands in each person's row
 */
export function loginsCard(party, role, { hint, action } = {}) {
  const source = membershipsOfParty(party);
  const found = (source.value ?? []).filter(each => each.role !== 'resident');
  return html`<div class="card">
    <h3>
      ${texts.whoLogsIn}${hint || role === 'platform' || role === 'chain' ? html`<small>${hint ?? texts.roles[role]}</small>` : nothing}
    </h3>
    ${
      found.length
        ? html`<ul class="list">
            ${repeat(
              found.slice(0, ROWS),
              each => each.id,
              each =>
                html`<li class=${action ? 'wrap' : ''}>
                  ${icon(each.subjectKind === 'user' ? 'user' : 'key')}
                  ${
                    each.subjectKind === 'user'
                      ? html`<a class="grow" href=${recordLink('people', each.subjectId)}
                          >${subject(each)?.displayName || subject(each)?.username || '…'}</a
                        >`
                      : html`<span class="grow"
                            >${subject(each)?.name ?? '…'}<small class="line">${texts.program}</small></span
                          >${subject(each)?.public === false ? html`<button class="plain" @click=${() => rotateSecret(each.subjectId)}>${texts.newSecret}</button>` : nothing}`
                  }
                  ${action?.(each) ?? nothing}
                  <button class="plain" @click=${() => endMembership(each, source.reload)}>${texts.endRole}</button>
                </li>`,
            )}
          </ul>`
        : html`<p class="soft">${source.value ? texts.nobodyYet : texts.reading}</p>`
    }
    ${invitations(({ partyInvitations }) => partyInvitations({ role, party, label: partyName(party) }))}
    <button @click=${() => invite({ role, party })}>${icon('plus')}${texts.invite}</button>
  </div>`;
}

/** @param {string} party */
export function partyName(party) {
  const [kind, id = ''] = party.split(':');
  const record = kind === 'resident' ? undefined : partyRecord(kind, id);
  return record ? nameOf(record) : '';
}

/**
 * @param {string | undefined} kind
 * @param {string} id
 */
function partyRecord(kind, id) {
  if (kind === 'store') return cachedResource(`/v1/stores/${id}`);
  if (kind === 'courier') return cachedResource(`/v1/couriers/${id}`);
  if (kind === 'facility') return cachedResource(`/v1/facilities/${id}`);
  if (kind === 'resource') return cachedResource(`/v1/resources/${id}`);
  if (kind === 'crew') return cachedResource(`/v1/crews/${id}`);
  if (kind === 'plant') return cachedResource(`/v1/plants/${id}`);
  return cachedResource(`/v1/organisations/${id}`);
}
