/// One-time invitation links: create one, list the open ones, revoke one.
import { requestWithRetry } from '../../shared/api.js';
import { copyableText } from '../../shared/copy.js';
import { openFormDialog, isRunning, runAction } from '../../shared/forms.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { formatTime, localDate, formatDay, sentences } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { texts as cityTexts } from '../records/texts.js';
import { texts } from './texts.js';

/** @typedef {import('../../../target/types/identity-service').components['schemas']['Invitation']} Invitation */
/**
 * @typedef {{role: import('../../types.js').Role, party?: string, label?: string}} Grant `label` is shown on the
 *   invitation page
 */

/** The open invitations by party. The empty key lists those of all parties. */
const invitations = polledByKey(
  party =>
    /** @type {Promise<Invitation[]>} */ (
      fetchAll(party ? `/v1/invitations?party=${encodeURIComponent(party)}` : '/v1/invitations', 5)
    ),
  30,
);
/** @param {string} [party] */
const refresh = party => Promise.all([party ? invitations(party).reload() : null, invitations('').reload()]);

/** @param {Invitation} invitation */
const title = ({ role, label }) => [cityTexts.roles[role], label].filter(Boolean).join(' · ');
/** @param {Invitation} invitation */
const validity = ({ expiresAt }) => texts.validUntil(`${formatDay(localDate(expiresAt))} ${formatTime(expiresAt)}`);

/**
 * Creates an invitation and shows its link.
 * @param {Grant} grant
 */
export const inviteByLink = ({ role, party, label }) =>
  runAction('invite', async () => {
    /** @type {Invitation} */
    const invitation = await requestWithRetry('POST', '/v1/invitations', { role, party, label: label || undefined });
    openFormDialog({
      title: texts.invitation,
      button: texts.done,
      run: async () => {},
      text: () =>
        html`<p><b>${title(invitation)}</b></p>
          <p>${sentences(texts.linkMeans, validity(invitation))}</p>
          ${copyableText(texts.link, invitation.link ?? '')}`,
    });
    await refresh(party);
  });

/** @param {Invitation} invitation */
const revoke = ({ invitationId, party }) =>
  runAction(
    `revoke ${invitationId}`,
    () => requestWithRetry('DELETE', `/v1/invitations/${invitationId}`).finally(() => refresh(party)),
    texts.revoked,
  );

/** @param {string} party */
function openList(party) {
  const open = (invitations(party).value ?? []).filter(each => each.state === 'open');
  return open.length
    ? html`<ul class="list" aria-label=${texts.openInvitations}>
        ${repeat(
          open,
          each => each.invitationId,
          each =>
            html` <li>
              ${icon('send')}<span class="grow"
                >${texts.invited(title(each))}<small class="line">${validity(each)}</small></span
              >
              <button class="plain" ?disabled=${isRunning(`revoke ${each.invitationId}`)} @click=${() => revoke(each)}>
                ${texts.revoke}
              </button>
            </li>`,
        )}
      </ul>`
    : nothing;
}

/**
 * @param {string} text
 * @param {Grant} grant
 */
const inviteButton = (text, grant) =>
  html`<button ?disabled=${isRunning('invite')} @click=${() => inviteByLink(grant)}>${icon('send')}${text}</button>`;

/**
 * Renders one party's open invitations, and a button that creates a new one.
 * @param {Grant & {party: string}} grant
 */
export const partyInvitations = grant => html`${openList(grant.party)}${inviteButton(texts.inviteByLink, grant)}`;

/** The open invitations of all parties. */
export function cityInvitations() {
  const list = openList('');
  return list === nothing
    ? nothing
    : html`<div class="card">
        <h2>${texts.openInvitations}</h2>
        ${list}
      </div>`;
}

/**
 * The button that adds a person who belongs to no store, courier or other party.
 * @param {(grant: Grant) => void} createLogin
 */
export function addPersonButton(createLogin) {
  const open = () =>
    openFormDialog({
      title: texts.addPerson,
      text: () => html`<p class="soft">${texts.staffElsewhere}</p>`,
      fields: [
        {
          name: 'role',
          label: cityTexts.role,
          kind: 'choice',
          options: /** @type {const} */ (['resident', 'agent', 'operator']).map(role => [role, cityTexts.roles[role]]),
        },
        {
          name: 'way',
          label: texts.way,
          kind: 'choice',
          options: [
            ['link', texts.inviteByLink],
            ['login', cityTexts.invite],
          ],
        },
      ],
      button: texts.next,
      run: async ({ role, way }) => (way === 'link' ? inviteByLink : createLogin)(/** @type {Grant} */ ({ role })),
    });
  return html`<button class="go" @click=${open}>${icon('plus')}${texts.addPerson}</button>`;
}
