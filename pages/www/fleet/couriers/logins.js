/// Whether each of a fleet's couriers has a login or an open invitation, and the buttons that change that.
import { requestWithRetry } from '../../shared/api.js';
import { copyableText } from '../../shared/copy.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { formatDay, localDate } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { polled } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { noValue, stateChip } from '../../shared/table/table.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Courier} Courier */
/** @typedef {import('../../../target/types/identity-service').components['schemas']} Identity */

/** @type {() => import('../../shared/polling.js').Polled<{memberships: Identity['Membership'][], invitations: Identity['Invitation'][]}>} */
export const logins = polled(async () => {
  const [memberships, invitations] = await Promise.all([fetchAll('/v1/memberships'), fetchAll('/v1/invitations')]);
  return { memberships, invitations: invitations.filter(each => each.state === 'open') };
}, 60);

/** @param {Courier} courier */
function loginOf({ courierId }) {
  const { memberships = [], invitations = [] } = logins().value ?? {};
  const party = `courier:${courierId}`;
  return {
    party,
    roles: memberships.filter(each => each.party === party),
    links: invitations.filter(each => each.party === party),
  };
}

/** @param {Courier} courier */
export const hasLogin = courier => loginOf(courier).roles.length > 0;

/** @param {Courier} courier */
export function loginState(courier) {
  if (!logins().value) return noValue;
  const [link] = loginOf(courier).links;
  if (hasLogin(courier)) return stateChip(texts.hasLogin);
  return stateChip(link ? texts.invitedUntil(formatDay(localDate(link.expiresAt))) : texts.noLogin, 'off');
}

/** @param {Courier} courier */
export const revokeLinks = courier =>
  Promise.all(
    loginOf(courier).links.map(each => requestWithRetry('DELETE', `/v1/invitations/${each.invitationId}`)),
  ).finally(logins().reload);

/** @param {Courier} courier */
async function invite(courier) {
  /** @type {Identity['Invitation']} */
  const { link = '', expiresAt } = await requestWithRetry('POST', '/v1/invitations', {
    role: 'courier',
    party: loginOf(courier).party,
    label: courier.name,
  });
  openFormDialog({
    title: courier.name,
    text: () =>
      html`<p>${texts.linkMeans(formatDay(localDate(expiresAt)))}</p>
        ${copyableText(texts.link, link)}`,
    button: texts.done,
    run: async () => {},
  });
  await logins().reload();
}

/** @param {Courier} courier */
const askToRemoveLogin = courier =>
  openFormDialog({
    title: texts.removeLoginOf(courier.name),
    text: () => html`<p>${texts.removeLoginMeans}</p>`,
    button: texts.removeLogin,
    isDestructive: true,
    run: () =>
      Promise.all(loginOf(courier).roles.map(each => requestWithRetry('DELETE', `/v1/memberships/${each.id}`))).finally(
        logins().reload,
      ),
  });

/** @param {Courier} courier */
export function loginButtons(courier) {
  if (!logins().value) return nothing;
  const key = `login ${courier.courierId}`;
  const isInvited = loginOf(courier).links.length > 0;
  /** @type {(text: string, press: () => unknown) => unknown} */
  const button = (text, press) =>
    html`<button class="plain" ?disabled=${isRunning(key)} @click=${press}>${text}</button>`;
  return html`${
    hasLogin(courier)
      ? button(texts.removeLogin, () => askToRemoveLogin(courier))
      : courier.retired
        ? nothing
        : button(isInvited ? texts.newLink : texts.invite, () => runAction(key, () => invite(courier)))
  }${isInvited ? button(texts.revoke, () => runAction(key, () => revokeLinks(courier), texts.revoked)) : nothing}`;
}
