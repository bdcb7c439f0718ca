/// Takes, shrinks, uploads and shows photos.
import { requestWithRetry } from './api.js';
import { redraw, html, icon, nothing, showToast } from './render.js';
import { pendingLinks, fetchLink, cachedLink } from './photo-links.js';
import { commonTexts } from './i18n.js';

/** @typedef {{side: number, bytes: number}} Size the longer side in pixels, and the target file size */

/** The size to which photos are shrunk. It is enough to show a door, and far below a phone's several megabytes. */
const FULL_SIZE = { side: 1600, bytes: 300_000 };
/** The size for photos that are only shown small. */
export const THUMBNAIL_SIZE = { side: 480, bytes: 50_000 };

/**
 * @param {File} file @param {Size} size
 * @returns {Promise<Blob>}
 */
export async function shrink(file, { side, bytes }) {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, side / Math.max(picture.width, picture.height));
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(picture.width * scale);
  canvas.height = Math.round(picture.height * scale);
  const context = canvas.getContext('2d');
  if (!context) throw new Error('It cannot be drawn.');
  // Product pictures are often transparent, and JPEG would turn that black.
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  for (let quality = 0.8; ; quality -= 0.2) {
    const blob = await new Promise(done => canvas.toBlob(done, 'image/jpeg', quality));
    if (!blob) throw new Error('It cannot be drawn.');
    if (blob.size < bytes || quality < 0.3) return blob;
  }
}

/**
 * A button that opens the camera.
 * @param {string} text
 * @param {(picture: Blob) => void} onPhoto receives the shrunk photo
 * @param {string} [more] additional CSS classes
 * @param {Size} [size] with any but the default, the user may also pick an existing picture
 */
export const cameraButton = (text, onPhoto, more = '', size = FULL_SIZE) =>
  html`<label class="button ${more}"
    ><input
      class="sr"
      type="file"
      accept="image/*"
      capture=${size === FULL_SIZE ? 'environment' : nothing}
      @change=${async (/** @type {Event & {target: HTMLInputElement}} */ event) => {
        const file = event.target.files?.[0];
        if (!file) return;
        const picture = await shrink(file, size).catch(() => null);
        event.target.value = '';
        if (picture) onPhoto(picture);
        else showToast(commonTexts.problems.photo_broken);
      }}
    />${icon('camera')}${text}</label
  >`;

/**
 * Uploads a photo, which any service can then refer to by its ID.
 * @param {Blob} picture
 * @returns {Promise<string>} its `photoId`
 */
export async function uploadPhoto(picture) {
  const { photoId } = await requestWithRetry('POST', '/v1/photos', picture, { type: 'application/octet-stream' });
  return photoId;
}

/**
 * @param {string} id
 * @returns {string} empty until the link has loaded
 */
function linkOf(id) {
  if (!cachedLink(id) && !pendingLinks.has(id))
    fetchLink(id).then(link => {
      if (link) redraw();
    });
  return cachedLink(id);
}

/**
 * Shows stored photos, each linked to its full size.
 * @param {string[]} ids
 * @param {string} alt
 */
export const photosOf = (ids, alt) =>
  ids.map(id => {
    const link = linkOf(id);
    return link ? html`<a href=${link} target="_blank"><img src=${link} alt=${alt} /></a>` : nothing;
  });
