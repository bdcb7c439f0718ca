/// An operator verifies a resident in person, so that the resident can take vouchers without an SMS code.
import { ApiError, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { commonTexts, formatLongDay, localDate, UserError } from '../../shared/i18n.js';
import { html } from '../../shared/render.js';
import { titledCard } from '../records/layout.js';
import { texts } from './texts.js';

/**
 * @param {string} id
 * @param {() => unknown} reload
 */
const verify = (id, reload) =>
  openFormDialog({
    title: texts.desk.verify,
    text: () => html`<p>${texts.desk.how}</p>`,
    fields: [
      { name: 'phone', label: texts.desk.phone, hint: texts.desk.phoneMeans, kind: 'tel', max: 40, isOptional: true },
      { name: 'hasNoPhone', label: texts.desk.noPhone, kind: 'tick' },
    ],
    button: texts.desk.confirm,
    successText: commonTexts.saved,
    async run({ phone, hasNoPhone }) {
      if (!phone && !hasNoPhone) throw new UserError(texts.desk.needsPhone);
      const body = { phone: phone || '' };
      await requestWithRetry('PUT', `/v1/residents/${id}/desk-verification`, body).catch(failure => {
        throw failure instanceof ApiError && failure.code === 'contact_taken'
          ? new UserError(texts.desk.taken)
          : failure;
      });
      await reload();
    },
  });

/**
 * @param {string} id
 * @param {() => unknown} reload
 */
const withdraw = (id, reload) =>
  openFormDialog({
    title: texts.desk.withdraw,
    text: () => html`<p>${texts.desk.withdrawMeans}</p>`,
    button: texts.desk.withdraw,
    isDestructive: true,
    run: () => requestWithRetry('DELETE', `/v1/residents/${id}/desk-verification`).then(() => reload()),
  });

/**
 * @param {import('../../types.js').ResidentProfile} profile
 * @param {() => unknown} reload
 */
export const deskCard = ({ residentId, deskVerifiedAt }, reload) =>
  titledCard(
    texts.desk.title,
    deskVerifiedAt
      ? html`<p>${texts.desk.verifiedOn(formatLongDay(localDate(deskVerifiedAt)))}</p>
          <button @click=${() => withdraw(residentId, reload)}>${texts.desk.withdraw}</button>`
      : html`<p class="soft">${texts.desk.means}</p>
          <button @click=${() => verify(residentId, reload)}>${texts.desk.verify}</button>`,
  );
