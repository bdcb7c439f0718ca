/// Suspends, retires or reinstates a store, and records its new owner. Each dialog first shows what is still open.
import { ApiError, requestWithRetry } from '../../../shared/api.js';
import { isRunning, openFormDialog, runAction } from '../../../shared/forms.js';
import { commonTexts } from '../../../shared/i18n.js';
import { html, nothing } from '../../../shared/render.js';
import { texts as termsTexts } from '../../../store/terms/texts.js';
import { changeStore } from '../../../shared/store-profile.js';
import { awaitsDecision } from '../../kinds.js';
import { membershipsOfParty } from '../../people.js';
import { openItemList, readOpenItems } from './open-items.js';
import { readRegistrationNumber } from '../../../store/terms/papers.js';
import { texts } from './texts.js';

/** @typedef {import('../../records/record.js').Opened} Opened */
/** @typedef {import('./open-items.js').OpenItems} OpenItems */

/**
 * @param {number} count
 * @param {string} name
 * @param {string} label
 * @param {boolean} isTicked
 * @returns {import('../../../shared/forms.js').Field[]} a checkbox, if there is anything that it applies to
 */
const tickFor = (count, name, label, isTicked) => (count ? [{ name, label, kind: 'tick', value: isTicked }] : []);

/**
 * Ignores that an order or login has ended in the meantime, so that the dialog can be sent again.
 * @param {unknown} failure
 */
function unlessEnded(failure) {
  if (!(failure instanceof ApiError && [404, 409].includes(failure.status))) throw failure;
}

/**
 * @param {string} id
 * @param {OpenItems} open
 */
async function removeLogins(id, { logins }) {
  for (const login of logins) await requestWithRetry('DELETE', `/v1/memberships/${login.id}`).catch(unlessEnded);
  await membershipsOfParty(`store:${id}`).reload();
}

/**
 * @param {Opened} opened
 * @param {'suspended' | 'retired'} standing
 */
async function askToClose({ record: { id }, write }, standing) {
  const open = await readOpenItems(id);
  openFormDialog({
    title: texts.actions[standing],
    text: () =>
      html`<p>${texts.meanings[standing]}</p>
        ${openItemList(open, texts.ifClosed)}`,
    fields: [
      { name: 'reason', label: texts.reason, hint: texts.reasonMeans, kind: 'long', max: 500 },
      ...tickFor(open.accepted.length, 'cancel', texts.cancelAccepted, false),
      ...tickFor(standing === 'retired' ? open.logins.length : 0, 'logins', texts.removeLogins, false),
    ],
    button: texts.actions[standing],
    isDestructive: true,
    successText: commonTexts.saved,
    run: ({ reason, cancel, logins }) =>
      write(async () => {
        const path = `/v1/stores/${id}/standing?cancelsAtMost=${open.later.length}`;
        await requestWithRetry('PUT', path, { standing, reason: reason || undefined });
        // The store may have accepted more since the dialog opened.
        const left = await readOpenItems(id);
        const request = { reason: 'store_closed', fault: 'store' };
        for (const { orderId } of cancel ? left.accepted : [])
          await requestWithRetry('POST', `/v1/orders/${orderId}/cancel`, request).catch(unlessEnded);
        if (logins) await removeLogins(id, left);
      }),
  });
}

/** @param {Opened} opened */
const askToReinstate = ({ record: { id }, write }) =>
  openFormDialog({
    title: texts.actions.active,
    text: () => html`<p>${texts.meanings.active}</p>`,
    button: texts.actions.active,
    successText: commonTexts.saved,
    run: () => write(() => requestWithRetry('PUT', `/v1/stores/${id}/standing`, { standing: 'active' })),
  });

/** @param {Opened} opened */
async function askForOwner({ record: store, match, write }) {
  const open = await readOpenItems(store.id);
  openFormDialog({
    title: texts.newOwner,
    text: () =>
      html`<p>${texts.newOwnerMeans}</p>
        ${openItemList(open, texts.ifSold)}`,
    fields: [
      { name: 'legalName', label: termsTexts.sellerFields.legalName, max: 200 },
      { name: 'registrationNumber', label: termsTexts.sellerFields.registrationNumber, max: 64, isOptional: true },
      { name: 'phone', label: texts.phone, hint: texts.phoneMeans, kind: 'tel', isOptional: true },
      ...tickFor(store.licences.length, 'licences', texts.removeLicences, true),
      ...tickFor(open.logins.length, 'logins', texts.removeConnections, true),
    ],
    button: texts.recordOwner,
    successText: texts.ownerRecorded,
    run: ({ legalName, registrationNumber: typed, phone, licences, logins }) =>
      write(async () => {
        const registrationNumber = readRegistrationNumber(typed);
        // The logins go first, because store-service takes another name alone for a correction while one is left.
        if (logins) await removeLogins(store.id, open);
        const kept = licences ? [] : store.licences;
        await changeStore(store, { legalName, registrationNumber, phone, licences: kept }, match);
      }),
  });
}

/** @param {Opened} opened */
export function standingCard(opened) {
  /** @type {import('../../../types.js').Store} */
  const store = opened.record;
  const { standing } = store.availability;
  const button = (/** @type {string} */ label, /** @type {() => unknown} */ ask) =>
    html`<button ?disabled=${isRunning('standing')} @click=${() => runAction('standing', async () => ask())}>
      ${label}
    </button>`;
  return html`<section class="card" aria-labelledby="standing">
    <h3 id="standing">${texts.title}</h3>
    <div class="row wrap">
      ${awaitsDecision(store) ? nothing : button(texts.newOwner, () => askForOwner(opened))}
      ${
        standing
          ? button(texts.actions.active, () => askToReinstate(opened))
          : button(texts.actions.suspended, () => askToClose(opened, 'suspended'))
      }
      ${standing === 'retired' ? nothing : button(texts.actions.retired, () => askToClose(opened, 'retired'))}
    </div>
  </section>`;
}
