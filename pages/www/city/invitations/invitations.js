/// One-time invitation links: create one, list the open ones, revoke one.
import { all, insist } from '../../shared/api.js';
import { toCopy } from '../../shared/copy.js';
import { askFor, isUnderWay, once } from '../../shared/deed.js';
import { html, icon, nothing, repeat } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { clock, date, dayName } from '../../shared/words.js';
import { words as cityWords } from '../words.js';
import { words } from './words.js';

/** @typedef {import('../../../target/types/identity-service').components['schemas']['Invitation']} Invitation */
/** @typedef {{role: import('../../types.js').Role, party?: string, label?: string}} Grant `label` is shown on the invitation page */

/** By party; the empty key lists all. */
const invitations = freshBy(party => /** @type {Promise<Invitation[]>} */ (all(party ? `/v1/invitations?party=${encodeURIComponent(party)}` : '/v1/invitations', 5)), 30);
/** @param {string} [party] */
const refresh = party => Promise.all([party ? invitations(party).look() : null, invitations('').look()]);

/** @param {Invitation} invitation */
const title = ({ role, label }) => [cityWords.roles[role], label].filter(Boolean).join(' · ');
/** @param {Invitation} invitation */
const validity = ({ expiresAt }) => words.validUntil(`${dayName(date(expiresAt))} ${clock(expiresAt)}`);

/** Creates an invitation and shows its link. @param {Grant} grant */
export const inviteByLink = ({ role, party, label }) => once('invite', async () => {
  /** @type {Invitation} */
  const invitation = await insist('POST', '/v1/invitations', { role, party, label: label || undefined });
  askFor({
    title: words.invitation, button: words.done, run: async () => {},
    text: () => html`<p><b>${title(invitation)}</b></p><p>${words.linkMeans} ${validity(invitation)}</p>${toCopy(words.link, invitation.link ?? '')}`,
  });
  await refresh(party);
});

/** @param {Invitation} invitation */
const revoke = ({ invitationId, party }) => once(`revoke ${invitationId}`, () => insist('DELETE', `/v1/invitations/${invitationId}`).finally(() => refresh(party)), words.revoked);

/** @param {string} party */
function openList(party) {
  const open = (invitations(party).value ?? []).filter(each => each.state === 'open');
  return open.length ? html`<ul class="list" aria-label=${words.openInvitations}>${repeat(open, each => each.invitationId, each => html`
    <li>${icon('send')}<span class="grow">${words.invited(title(each))}<small class="line">${validity(each)}</small></span>
      <button class="plain" ?disabled=${isUnderWay(`revoke ${each.invitationId}`)} @click=${() => revoke(each)}>${words.revoke}</button></li>`)}</ul>` : nothing;
}

/** @param {string} text @param {Grant} grant */
const inviteButton = (text, grant) => html`<button ?disabled=${isUnderWay('invite')} @click=${() => inviteByLink(grant)}>${icon('send')}${text}</button>`;

/** The open invitations of one party, and the button for another. @param {Grant & {party: string}} grant */
export const partyInvitations = grant => html`${openList(grant.party)}${inviteButton(words.inviteByLink, grant)}`;

/**
 * All open invitations, and the logins that belong to no store, courier or other party.
 * @param {(title: string) => void} createResident opens the form for a resident's login
 */
export const cityInvitations = createResident => html`<div class="card"><h3>${words.newLogins}</h3>
  <div class="row wrap">${inviteButton(words.operatorLink, { role: 'operator' })}${inviteButton(words.agentLink, { role: 'agent' })}${inviteButton(words.residentLink, { role: 'resident' })}
    <button @click=${() => createResident(words.createResident)}>${icon('plus')}${words.createResident}</button></div>
  ${openList('')}</div>`;
