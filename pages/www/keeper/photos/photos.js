/// Adds photos to many rooms and tools, from files that are named after them.
import { requestWithRetry, sendRequest } from '../../shared/api.js';
import { UserError, commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { shrink, uploadPhoto } from '../../shared/photo.js';
import { Batch, batchPart } from '../../shared/photos/batch.js';
import { html, icon, modal, nothing, redraw } from '../../shared/render.js';
import { helpLink } from '../../shared/help.js';
import { facilityState } from '../facility.js';
import { PHOTO_SIZE, editableFields } from '../resource-edit.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {{name: string, photoId?: string, resource: Resource}} Item */

let isOpen = false;
/** @type {Batch<Item> | null} */
let batch = null;

const listed = () => [...facilityState.resources.values()].filter(resource => !resource.retired);

/**
 * Returns the names under which a list's file may have been saved. A link encodes it, sometimes twice.
 * @param {string} name
 */
function stemsOf(name) {
  const stems = [name.replace(/\.\w{3,4}$/, '')];
  try {
    for (const times of [0, 1]) stems.push(decodeURIComponent(stems[times] ?? ''));
  } catch {
    // The percent sign is a part of the name.
  }
  return stems;
}

/**
 * Makes a picture the cover of these rooms and tools. Their further photos stay.
 * @param {File} file
 * @param {Item[]} items
 */
async function save(file, items) {
  const picture = await shrink(file, PHOTO_SIZE).catch(() => {
    throw new UserError(commonTexts.problems.photo_broken);
  });
  const photoId = await uploadPhoto(picture);
  for (const { resourceId } of items.map(item => item.resource)) {
    const response = await sendRequest('GET', `/v1/resources/${resourceId}`);
    /** @type {Resource} */
    const current = await response.json();
    const saved = await requestWithRetry(
      'PUT',
      `/v1/resources/${resourceId}`,
      { ...editableFields(current), photoIds: [photoId, ...(current.photoIds ?? []).slice(1)] },
      { match: response.headers.get('ETag') ?? '' },
    );
    facilityState.resources.set(resourceId, saved);
  }
}

/** @param {Event & {target: HTMLInputElement}} event */
function chooseFiles({ target }) {
  const files = [...(target.files ?? [])];
  target.value = '';
  if (!files.length) return;
  /** @type {Item[]} */
  const items = listed().map(resource => ({ name: nameOf(resource), photoId: resource.photoIds?.[0], resource }));
  batch = new Batch(files, {
    items,
    namesOf: ({ resource }) => ({
      id: resource.resourceId,
      codes: resource.units.map(unit => unit.code),
      // Several tools may share a file, which a code would not allow.
      fullNames: (resource.photoNames ?? []).flatMap(stemsOf),
      names: [resource.name, resource.secondName],
    }),
    hasPhoto: ({ resource }) => Boolean(facilityState.resources.get(resource.resourceId)?.photoIds?.length),
    save,
    isCurrent: () => true,
    texts,
  });
  redraw();
}

/** @param {boolean} next */
function setOpen(next) {
  batch?.close();
  batch = null;
  isOpen = next;
  redraw();
}

export const photosButton = () => html`<button @click=${() => setOpen(true)}>${icon('camera')}${texts.title}</button>`;

const startPart = () =>
  html`<p>${texts.howToName}</p>
    <p class="soft">${texts.without(listed().filter(resource => !resource.photoIds?.length).length)}</p>
    <label class="button go"
      ><input class="sr" type="file" accept="image/*" multiple @change=${chooseFiles} />${texts.choose}</label
    >`;

export const photosSheet = () =>
  isOpen
    ? modal(
        texts.title,
        html`${batch ? batchPart(batch) : startPart()}${helpLink({ view: 'things.photos', isInBar: false })}`,
        () => setOpen(false),
      )
    : nothing;
