/// The operator's view of one store: the review of its proposal, and its licences, services and delivery area.
import { bothAddresses } from '../../shared/names.js';
import { requestJson } from '../../shared/api.js';
import { openFormDialog, isRunning, runAction } from '../../shared/forms.js';
import { UserError } from '../../shared/i18n.js';
import { html, nothing } from '../../shared/render.js';
import { termsCards } from '../../store/terms/cards.js';
import { licencePart, rowsOf } from '../../store/terms/licences.js';
import { changeStore } from '../../shared/store-profile.js';
import { awaitsDecision } from '../kinds.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Store} Store */
/** @typedef {(request: () => Promise<unknown>) => Promise<void>} Write sends a request and reloads the record */

/**
 * Renders a store's proposal for review. `match` is the ETag of the version shown, so a newer proposal is never
 * confirmed unseen.
 * @param {Store} store
 * @param {string} match
 * @param {Write} write
 */
export function reviewCard(store, match, write) {
  const { id, confirmed, point, proposed } = store;
  if (!proposed) return nothing;
  const decide = (/** @type {object} */ body) =>
    write(() => requestJson('POST', `/v1/stores/${id}/review`, { body, match }));
  const refuse = () =>
    openFormDialog({
      title: texts.refuse,
      button: texts.refuse,
      isDestructive: true,
      successText: texts.refused,
      fields: [{ name: 'reason', label: texts.reason, hint: texts.reasonMeans, kind: 'long', max: 500 }],
      run: ({ reason }) => decide({ decision: 'refuse', reason }),
    });
  const changes = rowsOf(store).filter(({ state }) => state !== 'confirmed' && state !== 'expired');
  const isWaiting = proposed.state === 'waiting';
  const isMoved =
    !confirmed ||
    bothAddresses(proposed) !== bothAddresses(store) ||
    proposed.point.lat !== point.lat ||
    proposed.point.lng !== point.lng;
  return html`<section class="card now" aria-labelledby="review">
    <h3 id="review">${!isWaiting ? texts.wasRefused : confirmed ? texts.changedStore : texts.newStore}</h3>
    ${
      isMoved
        ? html`<p>
            ${texts.proposedPlace(bothAddresses(proposed), proposed.point.lat.toFixed(5), proposed.point.lng.toFixed(5))}
          </p>`
        : nothing
    }
    ${
      changes.length
        ? html`<ul class="list">
            ${changes.map(row => html`<li>${licencePart(row)}</li>`)}
          </ul>`
        : nothing
    }
    <p class="soft">${texts.reviewMeans}</p>
    <div class="pair">
      <button
        class="go"
        ?disabled=${isRunning('review')}
        @click=${() => runAction('review', () => decide({ decision: 'confirm' }), texts.confirmed)}
      >
        ${texts.confirm}
      </button>
      ${isWaiting ? html`<button @click=${refuse}>${texts.refuse}</button>` : nothing}
    </div>
  </section>`;
}

/**
 * Returns the request that corrects the seller's details. Replacing both would record a new owner, which has its own
 * dialog. A store without a login is handed over by either, and must then state its licences and phone.
 * @param {Store} store
 * @param {{legalName?: unknown, registrationNumber?: unknown}} change
 */
function correctionOf(store, change) {
  const fields = /** @type {const} */ (['legalName', 'registrationNumber']);
  if (fields.every(name => store[name] && change[name] && store[name] !== change[name]))
    throw new UserError(texts.anotherCompany);
  return { licences: store.licences, phone: store.phone ?? '', ...change };
}

/**
 * @param {Store} store
 * @param {string} match the store's ETag
 * @param {Write} write
 */
export function storeCards(store, match, write) {
  const isLocked = awaitsDecision(store);
  const { licences, area } = termsCards({
    store,
    isLocked,
    edit: change =>
      write(() => changeStore(store, 'legalName' in change ? correctionOf(store, change) : change, match)),
  });
  return html`${licences}${area}`;
}
