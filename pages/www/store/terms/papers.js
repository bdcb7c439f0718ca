/// The pictures of a store's licences, and the check of its registration number.
import { duties } from '../../shared/duties.js';
import { UserError } from '../../shared/i18n.js';
import { cameraButton, photosOf, uploadPhoto } from '../../shared/photo.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { texts } from './texts.js';

/** Large enough to read the small print. */
const SIZE = { side: 2000, bytes: 500_000 };

/** @param {string} [photoId] */
export const licencePicture = photoId =>
  photoId ? html`<span class="row photos">${photosOf([photoId], texts.licencePicture)}</span>` : nothing;

/**
 * A dialog's part for choosing the picture of a licence.
 * @param {string} [savedId]
 */
export function pictureField(savedId) {
  /** @type {{picture: Blob, url: string, id?: string} | undefined} */
  let chosen;
  /** @param {Blob} picture */
  function choose(picture) {
    if (chosen) URL.revokeObjectURL(chosen.url);
    chosen = { picture, url: URL.createObjectURL(picture) };
    redraw();
  }
  return {
    view: () =>
      html`<div class="row wrap photos">
          ${chosen ? html`<img src=${chosen.url} alt=${texts.licencePicture} />` : licencePicture(savedId)}
          ${cameraButton(chosen || savedId ? texts.replacePicture : texts.addPicture, choose, '', SIZE)}
        </div>
        <p class="soft">${texts.pictureIsPublic}</p>`,
    /** Uploads a new picture once, and returns the ID of the one that is shown. */
    save: async () => (chosen ? (chosen.id ??= await uploadPhoto(chosen.picture)) : savedId),
  };
}

/**
 * Returns a typed registration number in its standard form, or throws if it cannot exist in the country.
 * @param {string} [typed]
 * @param {string} [saved] is not checked, so that other fields can still be edited
 */
export function readRegistrationNumber(typed = '', saved = '') {
  if (!typed || !duties.isRegistrationNumber) return typed;
  const number = typed.normalize('NFKC').replace(/[\s-]/g, '').toUpperCase();
  if (duties.isRegistrationNumber(number)) return number;
  if (typed === saved) return typed;
  throw new UserError(texts.wrongRegistrationNumber);
}
