/// The card and form for the store's public seller details: legal name, registration number and second name.
import { openFormDialog } from '../../shared/forms.js';
import { html, nothing } from '../../shared/render.js';
import { commonTexts } from '../../shared/i18n.js';
import { licencePicture, pictureField, readRegistrationNumber } from './papers.js';
import { duties } from '../../shared/duties.js';
import { texts } from './texts.js';

/** The seller's fields with their maximum lengths. */
const FIELDS = /** @type {const} */ ([
  ['legalName', 200],
  ['registrationNumber', 64],
  ['secondName', 100],
]);

/** @param {import('./cards.js').Editor} editor */
function askForSeller({ store, edit, propose }) {
  // Only an operator adds the picture, after checking the licence.
  const picture = propose ? undefined : pictureField(store.registrationPhotoId);
  const hasPicture = store.registrationPhotoId || duties.isRegistrationNumber;
  openFormDialog({
    text: () => picture?.view() ?? (hasPicture ? html`<p class="soft">${texts.operatorAddsPicture}</p>` : nothing),
    title: texts.seller,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: FIELDS.map(([name, max]) => ({
      name,
      label: texts.sellerFields[name],
      value: store[name],
      max,
      isOptional: true,
    })),
    async run({ legalName = '', registrationNumber: typed, secondName = '' }) {
      const registrationNumber = readRegistrationNumber(typed, store.registrationNumber);
      const photoId = await picture?.save();
      const isRemoved = !registrationNumber && photoId === store.registrationPhotoId;
      await edit({ legalName, registrationNumber, secondName, registrationPhotoId: isRemoved ? undefined : photoId });
    },
  });
}

/** @param {import('./cards.js').Editor} editor */
export const sellerCard = editor =>
  html`<section class="card" aria-labelledby="seller">
    <h3 id="seller">${texts.seller}</h3>
    <p class="soft">${texts.sellerIsPublic}</p>
    ${FIELDS.map(([name]) => html`<p><small>${texts.sellerFields[name]}</small>${editor.store[name] ?? '–'}</p>`)}
    ${licencePicture(editor.store.registrationPhotoId)}
    <button ?disabled=${editor.isLocked} @click=${() => askForSeller(editor)}>${texts.editSeller}</button>
  </section>`;
