/// One person: their roles and their login, and for a resident the cards of `residents/record.js`.
import { requestWithRetry, sendRequest } from '../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts, formatLongDay, localDate } from '../../shared/i18n.js';
import { lazyView, linePlaceholder } from '../../shared/lazy.js';
import { fetchAll } from '../../shared/lists.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { stateChip } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { MAX_PAGES } from '../lists.js';
import { endMembership, newPassword, partyName, showLogin } from '../people.js';
import { factList, recordLayout, recordPlaceholder, titledCard } from './layout.js';
import { texts } from './texts.js';
import { loginOf, userName } from './user-name.js';

/** @typedef {import('../../types.js').Role} Role */

/**
 * The kind of party that each role belongs to. Other roles have no party.
 * @type {Partial<Record<Role, string>>}
 */
const PARTIES = {
  platform: 'platform',
  chain: 'chain',
  store: 'store',
  fleet: 'fleet',
  courier: 'courier',
  resident: 'resident',
  keeper: 'facility',
  worker: 'resource',
  crew: 'crew',
  plant: 'plant',
};
const GRANTABLE_ROLES = /** @type {const} */ ([
  'operator',
  'agent',
  'platform',
  'chain',
  'store',
  'fleet',
  'courier',
  'keeper',
  'worker',
  'crew',
  'plant',
]);

const residentPages = lazyView(() => import('../residents/record.js'));
const residentCards = lazyView(() => import('../residents/record.js'), linePlaceholder);
const membershipsOfSubject = polledByKey(
  subject => fetchAll(`/v1/memberships?subjectId=${encodeURIComponent(subject)}`, MAX_PAGES),
  30,
);

/** @param {string} id */
const giveRole = id =>
  openFormDialog({
    title: texts.giveRole,
    button: texts.giveRole,
    successText: commonTexts.saved,
    fields: [
      {
        name: 'role',
        label: texts.role,
        kind: 'choice',
        options: GRANTABLE_ROLES.map(role => /** @type {const} */ ([role, texts.roles[role]])),
      },
      { name: 'party', label: texts.forWhom, isOptional: true, hint: texts.forWhomMeans, max: 64 },
    ],
    run: ({ role = '', party = '' }) => {
      const kind = PARTIES[/** @type {Role} */ (role)];
      return requestWithRetry('POST', '/v1/memberships', {
        subjectKind: 'user',
        subjectId: id,
        role,
        ...(kind && party && { party: party.includes(':') ? party : `${kind}:${party}` }),
      }).then(membershipsOfSubject(id).reload);
    },
  });

const person = polledByKey(async id => {
  const response = await sendRequest('GET', `/v1/users/${id}`);
  return {
    tag: response.headers.get('ETag') ?? '',
    user: /** @type {import('../../types.js').User} */ (await response.json()),
  };
}, 60);

/** @param {string} id a user's ID, or `resident:` and a resident's */
export function personPage(id) {
  const [, residentId] = id.split('resident:');
  return residentId
    ? residentPages(m => m.residentPage(residentId, userId => userPage(userId, residentId)))
    : userPage(id);
}

/**
 * @param {string} id
 * @param {string} [knownResidentId] default: the resident among the user's roles
 */
function userPage(id, knownResidentId) {
  const source = person(id);
  const roles = membershipsOfSubject(id);
  const back = viewLink({ view: 'people' }, {});
  if (!source.value) return recordPlaceholder(back, source.error, source.reload);
  const { user, tag } = source.value;
  const residentId =
    knownResidentId ?? roles.value?.find(each => each.party?.startsWith('resident:'))?.party?.split(':')[1];
  /** @param {Partial<import('../../types.js').User>} change */
  const save = change =>
    requestWithRetry(
      'PUT',
      `/v1/users/${id}`,
      { username: user.username, displayName: user.displayName, disabled: user.disabled, ...change },
      { match: tag },
    ).then(source.reload);
  const rename = () =>
    openFormDialog({
      title: texts.correct,
      button: commonTexts.save,
      successText: commonTexts.saved,
      fields: [
        { name: 'displayName', label: commonTexts.name, value: user.displayName, max: 100 },
        { name: 'username', label: texts.username, value: user.username, min: 3, max: 64 },
      ],
      run: save,
    });
  const resetPassword = () =>
    openFormDialog({
      title: texts.newPassword,
      text: () => html`<p>${texts.newPasswordMeans}</p>`,
      button: texts.newPassword,
      run: async () => {
        const password = newPassword();
        await requestWithRetry('PUT', `/v1/users/${id}/password`, { password });
        queueMicrotask(() => showLogin(user.username, password));
      },
    });
  const rolesCard = html`<div class="card">
    <h3>${texts.may}</h3>
    ${
      roles.value?.length
        ? html`<ul class="list">
            ${repeat(
              roles.value,
              each => each.id,
              each =>
                html`<li>
                  <b class="grow"
                    >${texts.roles[/** @type {'store'} */ (each.role)] ?? each.role}<small
                      >${each.party ? partyName(each.party) : ''}</small
                    ></b
                  ><button class="plain" @click=${() => endMembership(each, roles.reload)}>${texts.endRole}</button>
                </li>`,
            )}
          </ul>`
        : html`<p class="soft">${roles.value ? texts.mayNothing : texts.reading}</p>`
    }
    <button @click=${() => giveRole(id)}>${icon('plus')}${texts.giveRole}</button>
  </div>`;
  return recordLayout({
    back,
    title: userName(user),
    chip: user.disabled ? stateChip(texts.blocked, 'off') : stateChip(texts.active),
    subtitle: user.displayName ? loginOf(user) : '',
    actions: html`<button @click=${resetPassword}>${texts.newPassword}</button
      ><button @click=${rename}>${texts.correct}</button>`,
    main: html`${residentId ? residentCards(m => m.activityCards(residentId)) : nothing}${rolesCard}`,
    side: html`${residentId ? residentCards(m => m.sideCards(residentId, userName(user))) : nothing}${titledCard(
      texts.login,
      html`${factList([
          [texts.login, loginOf(user)],
          [texts.added, formatLongDay(localDate(user.createdAt))],
        ])}
        <button
          ?disabled=${isRunning('out')}
          @click=${() =>
            runAction('out', () => requestWithRetry('DELETE', `/v1/users/${id}/sign-ins`), texts.isLoggedOut)}
        >
          ${texts.logOutEverywhere}
        </button>
        <button
          ?disabled=${isRunning('block')}
          @click=${() =>
            runAction(
              'block',
              () => save({ disabled: !user.disabled }),
              user.disabled ? texts.isBack : texts.isBlocked,
            )}
        >
          ${user.disabled ? texts.unblock : texts.block}
        </button>`,
    )}`,
  });
}
