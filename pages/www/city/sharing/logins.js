/// The logins of a facility: its workers, who see only their own visits, and its keepers.
import { requestWithRetry } from '../../shared/api.js';
import { isHomeService } from '../../shared/features.js';
import { chooser, openFormDialog } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { cachedResource } from '../../shared/polling.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { loginsCard, membershipsOfParty } from '../people.js';
import { texts } from '../records/texts.js';

/** @typedef {import('../../types.js').Resource} Resource */

let chosenId = '';

/** @param {Resource[]} services */
const optionsOf = services =>
  services.map(
    service =>
      /** @type {const} */ ([
        service.resourceId,
        service.retired ? `${nameOf(service)} · ${texts.unlisted}` : nameOf(service),
      ]),
  );

/**
 * Replaces a keeper's role. The new role comes first, so that a failure in between can be repeated.
 * @param {import('../../types.js').Membership} keeper
 * @param {Resource[]} services
 */
const askToNarrow = ({ id, subjectKind, subjectId, party = '' }, services) =>
  openFormDialog({
    title: texts.narrow,
    text: () => html`<p>${texts.narrowMeans}</p>`,
    fields: [{ name: 'resourceId', label: texts.homeService, kind: 'choice', options: optionsOf(services) }],
    button: texts.narrow,
    successText: commonTexts.saved,
    async run({ resourceId = '' }) {
      const service = `resource:${resourceId}`;
      await membershipsOfParty(service).reload();
      if (!membershipsOfParty(service).value?.some(each => each.subjectId === subjectId))
        await requestWithRetry('POST', '/v1/memberships', { subjectKind, subjectId, role: 'worker', party: service });
      await requestWithRetry('DELETE', `/v1/memberships/${id}`);
      chosenId = resourceId;
      await Promise.all([service, party].map(each => membershipsOfParty(each).reload()));
    },
  });

/** @param {string} facilityId */
export function facilityLogins(facilityId) {
  /** @type {Resource[]} */
  const services = (cachedResource(`/v1/facilities/${facilityId}/resources`)?.items ?? []).filter(isHomeService);
  const listed = services.filter(service => !service.retired);
  const chosen = services.find(({ resourceId }) => resourceId === chosenId) ?? listed[0] ?? services[0];
  if (!chosen) return loginsCard(`facility:${facilityId}`, 'keeper');
  const choose = (/** @type {string} */ id) => {
    chosenId = id;
    redraw();
  };
  return html`${services.length > 1 ? html`<div class="card">${chooser({ label: texts.workersOf, options: optionsOf(services), value: chosen.resourceId, choose })}</div>` : nothing}
  ${loginsCard(`resource:${chosen.resourceId}`, 'worker', { hint: texts.workerSees(nameOf(chosen)) })}
  ${loginsCard(`facility:${facilityId}`, 'keeper', {
    hint: texts.keeperSees,
    action: keeper =>
      listed.length && keeper.role === 'keeper' && keeper.subjectKind === 'user'
        ? html`<button class="plain" @click=${() => askToNarrow(keeper, listed)}>${texts.narrow}</button>`
        : nothing,
  })}`;
}
